// Approvals without votes, and the reviews that follow them. Rejected calls are audited.
#pragma once

#include "server/platform/transactions/unit_of_work.h"
#include "server/requests/decide/request_decision.h"
#include "server/requests/query/request_query.h"

namespace sb::services {

class RequestEmergency
{
public:
    RequestEmergency(const UnitOfWork &unitOfWork, const RequestQuery &query)
        : m_unitOfWork(unitOfWork), m_query(query)
    {}

    /// Approves the request immediately, queues its job, opens its review and notifies all eligible
    /// voters. For a set of changes, does the same for all of `setMembers`.
    ///
    /// Returns InvalidValue, NotFound, NotPending, NotEligible, WrongState, FreshLoginRequired,
    /// PreconditionFailed for an unseen warning or comment, or an error from addVoteSignature(). A
    /// set can also fail with the errors of requestsInEmergency().
    [[nodiscard]] core::Result<domain::AccessRequest>
    approve(const domain::CallContext &call, const QUuid &id, const QString &reason,
            const QString &signature = {}, const SeenByApprover &seen = {},
            const QList<QUuid> &setMembers = {}) const;
    /// Returns InvalidValue, NotFound, WrongState, SelfApproval, NotEligible, or FreshLoginRequired
    /// if the workflow requires a fresh login.
    [[nodiscard]] core::Result<domain::AccessRequest>
    closeReview(const domain::CallContext &call, const QUuid &id, const QString &comment) const;

private:
    [[nodiscard]] core::Result<storage::OpenedRequest>
    lockVisible(storage::Transaction &tx, const domain::CallContext &call, const QUuid &id) const;
    /// Checks that the caller may give the emergency approval, and returns the requests that it
    /// covers.
    [[nodiscard]] core::Result<std::vector<domain::AccessRequest>>
    findCovered(storage::Transaction &tx, const domain::CallContext &call,
                const storage::OpenedRequest &opened, const QList<QUuid> &setMembers) const;

    const UnitOfWork &m_unitOfWork;
    const RequestQuery &m_query;
    RequestDispatch m_dispatch;
};

} // namespace sb::services
