// Stops approved requests. A patch can be stopped until an agent has fetched one of its values. A
// read can be stopped until one of its values has been revealed.
#pragma once

#include "server/identity/users/account_switch.h"
#include "server/platform/transactions/audit_log.h"
#include "server/requests/access_request.h"
#include "shared/core/result.h"

#include <vector>

#include <QJsonObject>
#include <QUuid>

namespace sb::services {

enum class AccessEnder { Requester, Approver, Disabling };

class RequestStop
{
public:
    /// Returns NotPending when it is too late to stop the request, which the caller must have
    /// locked. No value can be fetched or revealed until the transaction ends.
    [[nodiscard]] core::Result<void> checkInTime(storage::Transaction &tx,
                                                 const domain::AccessRequest &request) const;

    /// Ends the request, which the caller must have locked. Sets its status to `to`, ends its job
    /// and shreds its values. An agent that has claimed the job gets an error on its next call.
    /// Other members of its set are left to stopRestOfSet().
    ///
    /// Returns the metadata for the audit event, or the error of `checkInTime`. The locks on the
    /// job and values prevent races with claim, fetch, complete and reveal.
    [[nodiscard]] core::Result<QJsonObject> end(storage::Transaction &tx,
                                                const domain::AccessRequest &request,
                                                domain::RequestStatus to,
                                                const QString &reason = {}) const;

    /// Ends the timed access started by `first`, stops its repeat reveals and shreds the values of
    /// all these requests. Returns the audit events, or none if the access is not active.
    [[nodiscard]] std::vector<AuditEvent>
    endAccess(storage::Transaction &tx, const domain::AccessRequest &first, AccessEnder by) const;
};

/// Rejects all approved requests of a user or service account, as well as executed reads with no
/// revealed value. Also ends the account's timed accesses and its links for entering values. Call
/// this after disabling the account, in the same transaction, so that it catches approvals that
/// commit concurrently. Later approvals fail because the account is disabled.
[[nodiscard]] EndedRequests endRequestsOfDisabled(storage::Transaction &tx, const QUuid &userId);

} // namespace sb::services
