// Tells a form what a request would do with the keys of its secret.
#pragma once

#include "server/platform/transactions/unit_of_work.h"
#include "shared/api/placed_draft.h"

namespace sb::services {

/// Also asks an agent for the names of the keys, if the secret has a row. Returns the errors of
/// findPlace, and MissingPermission unless the caller has secret.list for the secret.
[[nodiscard]] core::Result<api::RequestPreview> previewRequest(const UnitOfWork &unitOfWork,
                                                               const domain::CallContext &call,
                                                               const api::PlacedDraft &draft);

} // namespace sb::services
