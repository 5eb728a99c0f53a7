// Tells a form what a request would do with the keys of its secret.
#pragma once

#include "server/platform/transactions/unit_of_work.h"
#include "shared/api/placed_draft.h"

namespace sb::services {

/// Also asks an agent for the keys, if the secret has a row. Returns the errors of a submission
/// about its place, and MissingPermission unless secret.list covers the secret.
[[nodiscard]] core::Result<api::RequestPreview> previewRequest(const UnitOfWork &unitOfWork,
                                                               const domain::CallContext &call,
                                                               const api::PlacedDraft &draft);

} // namespace sb::services
