// An access request with what only the server keeps of it (table access_requests).
#pragma once

#include "server/platform/common/enum_names.h"
#include "server/policies/snapshot.h"
#include "shared/api/access_request.h"

namespace sb::domain {

using api::Approval;
using api::Decision;
using api::RequestStatus;
using api::RequestType;

struct AccessRequest : api::AccessRequest
{
    Snapshot snapshot = {};
    std::optional<core::Timestamp> decidedAt = {};
    std::optional<core::Timestamp> finishedAt = {};
    /// For a patch that an agent has or may have written: a delete of its secret that was executed
    /// later, and not restored.
    std::optional<QUuid> laterDeleteId = {};
    /// For a delete: the version of the secret that has its name now. Empty if none is known.
    QString liveVersion = {};
    /// The caller lacks the keys of the secret for a decision, and an agent may know them.
    bool mayAskForKeys = false;

    bool operator==(const AccessRequest &) const = default;
};

} // namespace sb::domain
