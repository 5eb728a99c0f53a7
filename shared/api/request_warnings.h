// The warnings of a request or a preview. In JSON, they are three parallel lists (codes, levels and
// texts), which these functions keep in sync.
#pragma once

#include "shared/api/request_text.h"

namespace sb::api {

struct Warning
{
    QString code = {};
    QString level = {};
    /// With placeholders, see `withLocalTimes`.
    QString text = {};
};

/// Inserts a warning at `position`, or at the end by default.
template <typename Warned>
void addWarning(Warned &warned, const Warning &warning, std::optional<qsizetype> position = {})
{
    const qsizetype at = position.value_or(warned.warnings.size());
    warned.warnings.insert(at, warning.code);
    // Some responses contain only the codes, so the other two lists can be shorter.
    if (at <= warned.warningLevels.size())
        warned.warningLevels.insert(at, warning.level);
    if (at <= warned.warningTexts.size())
        warned.warningTexts.insert(at, warning.text);
}

inline void removeWarning(AccessRequest &request, QStringView code)
{
    const qsizetype at = request.warnings.indexOf(code);
    for (QStringList *list : {&request.warnings, &request.warningLevels, &request.warningTexts}) {
        if (at >= 0 && at < list->size())
            list->removeAt(at);
    }
}

/// Returns the text of the warning with this code, if there is one. Times are formatted in local
/// time.
template <typename Warned>
[[nodiscard]] std::optional<QString> findWarning(const Warned &warned, QStringView code)
{
    const qsizetype at = warned.warnings.indexOf(code);
    if (at < 0)
        return std::nullopt;
    return warningLines({.warnings = warned.warnings, .warningTexts = warned.warningTexts}).at(at);
}

} // namespace sb::api
