// Warnings about a change that would create a secret, in case the requester used a folder's name by
// mistake, or wanted a plain value instead of JSON.
#pragma once

#include "server/platform/common/scope_match.h"
#include "server/platform/database/transaction.h"
#include "shared/api/access_request.h"
#include "shared/api/secret_details.h"

namespace sb::services {

/// Extends a change's `unseen_secret` warning if a folder has the same name as the secret.
void addFolderNote(storage::Transaction &tx, const domain::Caller &caller,
                   api::AccessRequest &request);

struct PreviewedSecret
{
    const api::RequestDraft &draft;
    const domain::ScopeTarget &place;
    /// An agent has listed, read or written the secret.
    bool wasSeen = false;
};

/// Adds the folder note and the `creates_json` warning to a preview. This also warns if no agent
/// has checked for the secret yet, because the requester needs to find out about a mistake before
/// entering values.
void addNewSecretWarnings(storage::Transaction &tx, const domain::Caller &caller,
                          const PreviewedSecret &secret, api::RequestPreview &preview);

} // namespace sb::services
