// Uses and ends the timed access of a read. Both operations accept either its first request or any
// of its repeat reveals.
#pragma once

#include "server/requests/submit/request_submission.h"

namespace sb::services {

class TimedAccess
{
public:
    TimedAccess(const UnitOfWork &unitOfWork, const RequestSubmission &submission,
                const RequestQuery &query)
        : m_unitOfWork(unitOfWork), m_submission(submission), m_query(query)
    {}

    /// Submits a repeat reveal, which is approved immediately. `keys` defaults to the keys of
    /// request `id`. Returns NotFound, Forbidden, MissingPermission, WrongState,
    /// FreshLoginRequired, or InvalidValue for a key that was not approved.
    [[nodiscard]] core::Result<domain::AccessRequest>
    revealAgain(const domain::CallContext &call, const QUuid &id,
                const QStringList &keys = {}) const;

    /// Ends the access and returns request `id`, or fails with NotFound, Forbidden or WrongState.
    /// In a set, it ends every access that the caller may end, and adds a warning if others remain.
    [[nodiscard]] core::Result<domain::AccessRequest> end(const domain::CallContext &call,
                                                          const QUuid &id) const;

private:
    [[nodiscard]] core::Result<Submission> prepareRepeatReveal(storage::Transaction &tx,
                                                               const domain::CallContext &call,
                                                               const QUuid &id,
                                                               const QStringList &keys) const;
    /// Returns the first request of the access, or `request` itself if there is none.
    [[nodiscard]] domain::AccessRequest firstOf(storage::Transaction &tx,
                                                const domain::AccessRequest &request) const;

    const UnitOfWork &m_unitOfWork;
    const RequestSubmission &m_submission;
    const RequestQuery &m_query;
};

} // namespace sb::services
