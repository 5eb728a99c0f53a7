#include "console/policies/protection_outlook.h"

#include "console/session/error_text.h"
#include "console/style/text_style.h"

namespace sb::console {

Outlook protectionOutlook(const client::ApiResult<api::Protection> &answer)
{
    if (!answer)
        return {.lines = {problemText(answer.error())},
                .tone = Tone::Warning,
                .isUnknown = true,
                .isRefused = refusesInput(answer.error().status)};
    const api::Effect &effect = answer->effect;
    Outlook outlook = outlookOf(effect);
    QStringList shown{answer->summary.isEmpty() ? answer->text : answer->summary};
    for (const api::Objection &objection : answer->objections) {
        outlook.tone = Tone::Warning;
        // The effect says the same with names.
        if (objection.code != api::ObjectionCode::Weaker || objection.isAccepted ||
            effect.lines.isEmpty())
            shown.append(objection.text);
    }
    shown += effect.lines;
    for (const api::EffectRow &row : effect.rows) {
        if (!row.isWeaker)
            shown.removeAll(row.text);
    }
    // Without a summary, nothing tells which notes may be folded.
    shown += answer->summary.isEmpty() ? answer->notes : answer->warnings;
    outlook.lines.clear();
    outlook.details.clear();
    QStringList all = shown + QStringList{answer->text} + effect.lines + answer->notes;
    all.removeAll(QString());
    all.removeDuplicates();
    for (const QString &line : std::as_const(all))
        (shown.contains(line) ? outlook.lines : outlook.details).append(oneLine(line));
    return outlook;
}

} // namespace sb::console
