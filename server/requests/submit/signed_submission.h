// Creates the request for a signed order.
#pragma once

#include "server/requests/submit/request_undo.h"
#include "shared/lock/order.h"

namespace sb::services {

class SignedSubmission
{
public:
    SignedSubmission(const UnitOfWork &unitOfWork, const RequestSubmission &submission,
                     const RequestUndo &undo)
        : m_unitOfWork(unitOfWork), m_submission(submission), m_undo(undo)
    {}

    /// `sent` has the order, one signature, the sealed values, and what an order does not say.
    /// Returns InvalidValue, NotInLock, and the errors of the other two services.
    [[nodiscard]] core::Result<domain::AccessRequest> submit(const domain::CallContext &call,
                                                             Submission sent) const;

private:
    /// Adds what the request of an undo takes from the undone one.
    [[nodiscard]] core::Result<void> addUndone(const domain::CallContext &call,
                                               const lock::Order &order, Submission &undo) const;

    const UnitOfWork &m_unitOfWork;
    const RequestSubmission &m_submission;
    const RequestUndo &m_undo;
};

} // namespace sb::services
