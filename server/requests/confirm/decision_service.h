// Previews and makes decisions on one request, similar requests or a set. Each request is decided
// by the same code as on its own route, so permissions, fresh logins and audit events are the same.
#pragma once

#include "server/requests/confirm/decision_facts.h"
#include "server/requests/decide/request_decision.h"
#include "server/requests/decide/request_emergency.h"

namespace sb::services {

class DecisionService
{
public:
    DecisionService(const UnitOfWork &unitOfWork, const RequestQuery &query,
                    const RequestDecision &votes, const RequestEmergency &emergency)
        : m_unitOfWork(unitOfWork), m_query(query), m_votes(votes), m_emergency(emergency)
    {}

    /// The result has value checks, so it must never be stored. Returns NotFound, or InvalidValue
    /// if the requests can't be decided together.
    [[nodiscard]] core::Result<api::DecisionPreview>
    preview(const domain::CallContext &call, const api::DecisionPreviewInput &input) const;

    /// Decides all the requests or none, and returns them in the order of the input. Returns the
    /// errors of `preview`, PreconditionFailed if there is something that `seen` lacks, or the
    /// error of the first request that can't be decided.
    [[nodiscard]] core::Result<std::vector<api::AccessRequest>>
    decide(const domain::CallContext &call, const api::DecisionInput &input) const;

    /// Returns NotFound unless the caller may see all the requests.
    [[nodiscard]] core::Result<void> checkVisible(const domain::CallContext &call,
                                                  const QStringList &requestIds) const;

private:
    [[nodiscard]] domain::DecisionFacts load(storage::Transaction &tx, const domain::Caller &caller,
                                             domain::DecisionAction action,
                                             const std::vector<domain::AccessRequest> &named,
                                             api::Inclusion inclusion) const;
    [[nodiscard]] core::Result<void> apply(const domain::CallContext &call,
                                           const api::DecisionInput &input,
                                           const domain::DecisionFacts &facts) const;
    [[nodiscard]] core::Result<domain::AccessRequest> applyTo(const domain::CallContext &call,
                                                              const api::DecisionInput &input,
                                                              const domain::AccessRequest &request,
                                                              const QList<QUuid> &setMembers) const;

    const UnitOfWork &m_unitOfWork;
    const RequestQuery &m_query;
    const RequestDecision &m_votes;
    const RequestEmergency &m_emergency;
};

} // namespace sb::services
