// Simulates a request without creating it. It uses the same policy resolution as real requests and
// returns the same structure as an explanation.
#pragma once

#include "server/requests/query/request_explanation.h"
#include "server/requests/submit/request_submission.h"

namespace sb::services {

class PolicySimulation
{
public:
    PolicySimulation(const UnitOfWork &unitOfWork, const RequestSubmission &submission)
        : m_unitOfWork(unitOfWork), m_submission(submission)
    {}

    /// Simulates a request by the caller. Nothing is stored and no notification is sent. Returns
    /// the same target, project and environment errors as a real submission.
    ///
    /// Can return two more warnings than the explanation of a real request. `no_workflow` means
    /// that submitting would fail because no policy matches. `justification_required` means that
    /// the justification or its ticket number is missing. Only a caller who may list the secret
    /// gets `unseen_secret`.
    [[nodiscard]] core::Result<api::Explanation> simulate(const domain::CallContext &call,
                                                          const Submission &submission) const;

private:
    const UnitOfWork &m_unitOfWork;
    const RequestSubmission &m_submission;
};

} // namespace sb::services
