// Builds the sentences for folders whose rules get weaker in some ways and change in others.
#pragma once

#include "shared/api/effect.h"

namespace sb::domain {

/// Returns the row's summary along with its folder and number of secrets, or an empty string if it
/// has no summary.
[[nodiscard]] QString summaryLineOf(const api::EffectRow &row);

/// Sets the `summaryLine` of each row. Folders with the same summary share one line, which has
/// their total number of secrets.
void addSummaryLines(std::vector<api::EffectRow> &rows);

} // namespace sb::domain
