// The preview for protecting a folder or removing its protection.
#pragma once

#include "console/forms/change_preview.h"
#include "shared/api/protection.h"

namespace sb::console {

/// Builds the preview from a dry run's response. The main lines show the result, any objections,
/// and everything that weakens a rule or widens access. The rest goes in the details.
[[nodiscard]] PreviewResult protectionPreview(const client::ApiResult<api::Protection> &response);

} // namespace sb::console
