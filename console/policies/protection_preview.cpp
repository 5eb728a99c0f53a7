#include "console/policies/protection_preview.h"

#include "console/session/error_text.h"
#include "console/style/text_style.h"

namespace sb::console {

PreviewResult protectionPreview(const client::ApiResult<api::Protection> &response)
{
    if (!response)
        return {.lines = {problemText(response.error())},
                .tone = Tone::Warning,
                .isUnknown = true,
                .isRefused = refusesInput(response.error().status)};
    const api::Effect &effect = response->effect;
    PreviewResult result = previewResultOf(effect);
    QStringList shown{response->summary.isEmpty() ? response->text : response->summary};
    for (const api::Objection &objection : response->objections) {
        if (!objection.isMixed)
            result.tone = Tone::Warning;
        // If the effect is weaker, the first objection only says so. Skip it, because the effect's
        // lines give the details.
        if (&objection != &response->objections.front() || !effect.isWeaker ||
            effect.lines.isEmpty())
            shown.append(objection.text);
    }
    shown += effect.displayLines();
    for (const api::EffectRow &row : effect.rows) {
        if (!row.isWeaker)
            shown.removeAll(row.text);
    }
    // Without a summary, we can't tell which notes may be folded away, so show them all.
    shown += response->summary.isEmpty() ? response->notes : response->warnings;
    result.lines.clear();
    result.details.clear();
    QStringList all = shown + QStringList{response->text} + effect.displayLines() + response->notes;
    all.removeAll(QString());
    all.removeDuplicates();
    for (const QString &line : std::as_const(all))
        (shown.contains(line) ? result.lines : result.details).append(oneLine(line));
    return result;
}

} // namespace sb::console
