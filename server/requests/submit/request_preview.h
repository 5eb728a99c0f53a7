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

/// Such a read works whatever the secret's keys are. So in a set, the server doesn't look them up,
/// which would double the agent's work and use up the caller's lookups.
[[nodiscard]] bool isReadOfWholeValue(const api::RequestDraft &draft);

/// Previews a member of a set. Returns no preview where `previewRequest` would refuse the draft,
/// and doesn't audit that as a refusal, because the caller didn't ask for a preview.
[[nodiscard]] core::Result<std::optional<api::RequestPreview>>
previewMember(const UnitOfWork &unitOfWork, const domain::CallContext &call,
              const api::PlacedDraft &draft);

} // namespace sb::services
