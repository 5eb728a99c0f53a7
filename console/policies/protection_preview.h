// The note about protecting a folder, or about taking that back.
#pragma once

#include "console/forms/change_preview.h"
#include "shared/api/protection.h"

namespace sb::console {

/// Shows the result of a dry run, its objections, and all that weakens a rule or widens access. The
/// rest are details.
[[nodiscard]] PreviewResult protectionPreview(const client::ApiResult<api::Protection> &response);

} // namespace sb::console
