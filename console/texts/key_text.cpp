#include "console/texts/key_text.h"

#include "console/style/text_style.h"
#include "console/style/tr.h"
#include "shared/api/request_text.h"

namespace sb::console {

using namespace Qt::StringLiterals;

QString labelOfKeyState(const api::OpenEnum<api::KeyState> &state)
{
    return state == api::KeyState::Absent ? tr("not in the secret") : state.text();
}

QStringList keyLines(const api::KeyChanges &changes, bool areSuspicious)
{
    QStringList lines;
    for (const api::KeyChange &key : changes.keys) {
        if (key.isSuspicious != areSuspicious)
            continue;
        const QString line = u"%1: %2"_s.arg(oneLine(key.keyName), labelOfKeyState(key.state));
        lines.append(key.note.isEmpty() ? line : u"%1, %2"_s.arg(line, oneLine(key.note)));
    }
    return lines;
}

bool hasMistake(const QStringList &warningLevels)
{
    return warningLevels.isEmpty() || warningLevels.contains(u"danger"_s);
}

QStringList previewWarnings(const api::RequestPreview &preview)
{
    return api::warningLines({.warnings = preview.warnings, .warningTexts = preview.warningTexts}) +
           keyLines(preview.keyChanges, true);
}

Tone toneOfWarnings(const api::RequestPreview &preview)
{
    return hasMistake(preview.warningLevels) || !keyLines(preview.keyChanges, true).isEmpty()
               ? Tone::Bad
               : Tone::Warning;
}

} // namespace sb::console
