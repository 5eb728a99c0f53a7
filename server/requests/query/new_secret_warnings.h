// Warnings about a change that would create a secret, where the requester may have meant a folder
// or a plain value.
#pragma once

#include "server/platform/common/scope_match.h"
#include "server/platform/database/transaction.h"
#include "shared/api/access_request.h"
#include "shared/api/secret_details.h"

namespace sb::services {

/// Extends the `unseen_secret` warning of a change if the name is also a folder.
void addFolderNote(storage::Transaction &tx, const domain::Caller &caller,
                   api::AccessRequest &request);

struct PreviewedSecret
{
    const api::RequestDraft &draft;
    const domain::ScopeTarget &place;
    /// An agent has listed, read or written the secret.
    bool wasSeen = false;
};

/// The same for a preview. This also warns where no agent has looked for the secret yet, because
/// the requester must learn of a mistake before entering values.
void addNewSecretWarnings(storage::Transaction &tx, const domain::Caller &caller,
                          const PreviewedSecret &secret, api::RequestPreview &preview);

} // namespace sb::services
