// Creates a request to revert the keys of an executed patch to their previous values. An undo is an
// ordinary request, except that it carries no values: an agent takes them from the version that the
// patch replaced.
#pragma once

#include "server/requests/submit/request_submission.h"

namespace sb::services {

class RequestUndo
{
public:
    RequestUndo(const UnitOfWork &unitOfWork, const RequestSubmission &submission)
        : m_unitOfWork(unitOfWork), m_submission(submission)
    {}

    /// Returns NotFound if the caller cannot see the request, and the errors of
    /// domain::checkMayUndo. The secret's team may undo its finished changes, even if they cannot
    /// see the requests.
    [[nodiscard]] core::Result<api::UndoPreview> preview(const domain::CallContext &call,
                                                         const QUuid &id) const;

    /// Reads only `justification`, `notBefore`, `correctsId` and `overwriteNewer` of `wanted`.
    /// Returns the errors of `preview` and of RequestSubmission::submit.
    [[nodiscard]] core::Result<domain::AccessRequest>
    submit(const domain::CallContext &call, const QUuid &id,
           const api::AccessRequest &wanted) const;
    /// Returns what `submit` would submit.
    [[nodiscard]] core::Result<Submission> submissionFor(const domain::CallContext &call,
                                                         const QUuid &id,
                                                         const api::AccessRequest &wanted) const;

private:
    [[nodiscard]] core::Result<domain::AccessRequest>
    findUndoable(storage::Transaction &tx, const domain::CallContext &call, const QUuid &id) const;

    const UnitOfWork &m_unitOfWork;
    const RequestSubmission &m_submission;
};

} // namespace sb::services
