// Previews what a request would do to its secret's keys, for display in a form.
#pragma once

#include "server/platform/transactions/unit_of_work.h"
#include "shared/api/placed_draft.h"

namespace sb::services {

/// Returns the preview. Also asks an agent for the key names if the secret has a database row.
/// Returns the errors of findPlace, and MissingPermission unless the caller has secret.list for the
/// secret.
[[nodiscard]] core::Result<api::RequestPreview> previewRequest(const UnitOfWork &unitOfWork,
                                                               const domain::CallContext &call,
                                                               const api::PlacedDraft &draft);

} // namespace sb::services
