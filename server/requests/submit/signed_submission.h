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

    /// `sent` contains the order, one signature, the sealed values, and any fields that are not
    /// part of an order, such as `dueAt`. Returns InvalidValue, NotInLock, and the errors of
    /// RequestSubmission and RequestUndo.
    [[nodiscard]] core::Result<domain::AccessRequest> submit(const domain::CallContext &call,
                                                             Submission sent) const;

private:
    /// Copies the versions, keys, project and environment of the undone request to `undo`. Returns
    /// InvalidValue unless `order` is an undo of that request's signed order.
    [[nodiscard]] core::Result<void> addUndone(const domain::CallContext &call,
                                               const lock::Order &order, Submission &undo) const;

    const UnitOfWork &m_unitOfWork;
    const RequestSubmission &m_submission;
    const RequestUndo &m_undo;
};

} // namespace sb::services
