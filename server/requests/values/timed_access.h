// Uses and ends the access of a read. Both take its first request or any repeat reveal.
#pragma once

#include "server/requests/request_stop.h"
#include "server/requests/submit/request_submission.h"

namespace sb::services {

class TimedAccess
{
public:
    TimedAccess(const UnitOfWork &unitOfWork, const RequestSubmission &submission,
                const RequestQuery &query)
        : m_unitOfWork(unitOfWork), m_submission(submission), m_query(query)
    {}

    /// Submits a repeat reveal, which is approved at once. Without `keys`, it has those of the
    /// named request. Returns NotFound, Forbidden, MissingPermission, WrongState,
    /// FreshLoginRequired, or InvalidValue for a key that was not approved.
    [[nodiscard]] core::Result<domain::AccessRequest>
    revealAgain(const domain::CallContext &call, const QUuid &id,
                const QStringList &keys = {}) const;

    /// Returns the named request afterwards, or NotFound, Forbidden or WrongState.
    [[nodiscard]] core::Result<domain::AccessRequest> end(const domain::CallContext &call,
                                                          const QUuid &id) const;

private:
    [[nodiscard]] core::Result<Submission> prepareRepeatReveal(storage::Transaction &tx,
                                                               const domain::CallContext &call,
                                                               const QUuid &id,
                                                               const QStringList &keys) const;
    /// Returns the first request of the access. Without one, returns `request`.
    [[nodiscard]] domain::AccessRequest firstOf(storage::Transaction &tx,
                                                const domain::AccessRequest &request) const;

    const UnitOfWork &m_unitOfWork;
    const RequestSubmission &m_submission;
    const RequestQuery &m_query;
    RequestStop m_stop;
};

} // namespace sb::services
