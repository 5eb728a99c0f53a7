#include "console/texts/key_text.h"

#include "console/style/text_style.h"
#include "console/style/tr.h"

namespace sb::console {

using namespace Qt::StringLiterals;

QString wordOfKeyState(const api::Word<api::KeyState> &state)
{
    return state == api::KeyState::Absent ? tr("not in the secret") : state.text();
}

QStringList keyLines(const api::KeyChanges &changes, bool areSuspicious)
{
    QStringList lines;
    for (const api::KeyChange &key : changes.keys) {
        if (key.isSuspicious != areSuspicious)
            continue;
        const QString line = u"%1: %2"_s.arg(oneLine(key.keyName), wordOfKeyState(key.state));
        lines.append(key.note.isEmpty() ? line : u"%1, %2"_s.arg(line, oneLine(key.note)));
    }
    return lines;
}

} // namespace sb::console
