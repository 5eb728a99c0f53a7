#include "console/texts/key_text.h"

#include "console/style/text_style.h"
#include "console/style/tr.h"
#include "shared/api/request_text.h"

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// Returns a line for each suspicious key of this tone, such as
/// `DB_PASWORD: new, one letter from “DB_PASSWORD”`.
QStringList keyLines(const api::KeyChanges &changes, Tone tone)
{
    QStringList lines;
    for (const api::KeyChange &key : changes.keys) {
        if (!key.isSuspicious || toneOfSuspiciousKey(key) != tone)
            continue;
        QStringList marks{labelOfKeyState(key.state), oneLine(key.note)};
        marks.removeAll(QString());
        lines.append(u"%1: %2"_s.arg(oneLine(key.keyName), marks.join(u", "_s)));
    }
    return lines;
}

} // namespace

QString labelOfKeyState(const api::OpenEnum<api::KeyState> &state)
{
    if (state == api::KeyState::Present)
        return {};
    return state == api::KeyState::Absent ? tr("not in the secret") : state.text();
}

Tone toneOfSuspiciousKey(const api::KeyChange &key)
{
    return key.state == api::KeyState::Replaced ? Tone::Warning : Tone::Bad;
}

Sentence sentenceOfValue(const QString &valueText)
{
    return Sentence().add(oneLine(valueText), Emphasis::Mono);
}

Sentence findingsOf(const api::AccessRequest &request, const QString &key)
{
    Sentence found;
    if (!request.valueChecks)
        return found;
    for (const api::ValueFinding &finding : request.valueChecks->findings) {
        if (finding.keyName == key)
            found.addItem(oneLine(finding.text),
                          finding.isProblem() ? Emphasis::Caution : Emphasis::None);
    }
    return found;
}

QStringList problemLines(const std::vector<api::ValueFinding> &findings)
{
    QStringList lines;
    for (const api::ValueFinding &finding : findings) {
        if (finding.isProblem())
            lines.append(u"%1: %2"_s.arg(oneLine(finding.keyName), oneLine(finding.text)));
    }
    return lines;
}

Tone toneOfLevel(const QString &level)
{
    if (level == "danger"_L1)
        return Tone::Bad;
    return level == "warning"_L1 ? Tone::Warning : Tone::Info;
}

QStringList previewWarnings(const api::RequestPreview &preview)
{
    return api::warningLines({.warnings = preview.warnings, .warningTexts = preview.warningTexts}) +
           keyLines(preview.keyChanges, Tone::Bad) + keyLines(preview.keyChanges, Tone::Warning);
}

Tone toneOfWarnings(const api::RequestPreview &preview)
{
    if (preview.warningLevels.contains(u"danger"_s) ||
        !keyLines(preview.keyChanges, Tone::Bad).isEmpty())
        return Tone::Bad;
    if (!keyLines(preview.keyChanges, Tone::Warning).isEmpty())
        return Tone::Warning;
    return preview.warningLevels.count(u"info"_s) == preview.warnings.size() ? Tone::Info
                                                                             : Tone::Warning;
}

} // namespace sb::console
