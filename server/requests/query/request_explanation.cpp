#include "server/requests/query/request_explanation.h"

#include "server/policies/policy_rule_repository.h"
#include "server/policies/policy_voters.h"
#include "server/policies/workflow_repository.h"
#include "server/requests/decide/voter_repository.h"
#include "server/requests/expiry.h"

#include <algorithm>
#include <utility>

namespace sb::services {

using namespace Qt::StringLiterals;
using core::failure;
using core::Result;
using storage::Transaction;

namespace {

int countRejects(const std::vector<domain::Approval> &votes)
{
    return static_cast<int>(
        std::count_if(votes.begin(), votes.end(), [](const domain::Approval &vote) {
            return vote.decision == domain::Decision::Reject && vote.counts;
        }));
}

bool haveChanged(const domain::Snapshot &rules, const domain::Resolution &today)
{
    const auto policy = today.policy ? std::optional(today.policy->id) : std::nullopt;
    const auto workflow = today.workflow ? std::optional(today.workflow->id) : std::nullopt;
    return policy != rules.policyId || workflow != rules.workflowId;
}

} // namespace

QStringList quorumWarnings(int votesMissing, const std::vector<api::EligibleApprover> &eligible)
{
    const bool isTooFew =
        std::cmp_less(eligible.size(), votesMissing) && eligible.size() < domain::maxApproversNamed;
    return isTooFew ? QStringList{u"quorum_unreachable"_s} : QStringList{};
}

api::Explanation explanationOf(const domain::AccessRequest &request,
                               const storage::AgentMatches &agents)
{
    const domain::ScopeTarget place = domain::placeOf(request);
    const domain::Snapshot &rules = request.snapshot;
    api::Explanation explanation{.location = place.location,
                                 .secretName = request.secretName,
                                 .targetScope = {.projectId = place.projectId,
                                                 .environment = place.environment,
                                                 .environmentType = place.environmentType},
                                 .agents = {.matching = agents.matching, .live = agents.live}};
    if (rules.policyId)
        explanation.policy = {.id = *rules.policyId, .name = rules.policyName};
    if (rules.workflowId.isNull())
        return explanation;
    explanation.workflow = {.id = rules.workflowId,
                            .name = rules.workflowName,
                            .minApprovers = rules.minApprovers,
                            .approverRoleId = rules.approverRoleId,
                            .approverRoleName = rules.approverRoleName,
                            .furtherGroups = rules.furtherGroups,
                            .remindAfterSeconds = rules.remindAfterSeconds,
                            .emergencyRoleName = rules.emergencyRoleName,
                            .allowSelfApproval = rules.allowSelfApproval,
                            .requireJustification = rules.requireJustification,
                            .justificationPattern = rules.justificationPattern,
                            .justificationHint = rules.justificationHint,
                            .revealTtlSeconds = domain::revealTtlSeconds(rules),
                            .maxAccessSeconds = rules.maxAccessSeconds};
    explanation.votes.required = api::approvalsNeeded(rules);
    explanation.quorum = request.quorum;
    return explanation;
}

domain::Resolution explainRules(Transaction &tx, const domain::ScopeTarget &place,
                                api::RequestType type)
{
    // A policy's workflow only matters if its selector matches, so only those workflows are loaded.
    return domain::resolvePolicy(storage::policies::listInOrder(tx),
                                 storage::workflows::listWithPoliciesFor(tx, place).workflows,
                                 place, type);
}

Result<api::Explanation> RequestExplainer::explain(const domain::CallContext &call,
                                                   const QUuid &id) const
{
    return m_unitOfWork.read([&](Transaction &tx) -> Result<api::Explanation> {
        tx.planOnce();
        const auto request = m_query.details(tx, call, id);
        if (!request)
            return failure(request);
        api::Explanation explanation =
            explanationOf(*request, storage::agents::countMatching(tx, *request));
        explanation.votes.approve = request->approveCount;
        explanation.votes.reject = countRejects(*request->approvals);
        explanation.eligibleApprovers =
            storage::voters::eligible(tx, id, domain::maxApproversNamed);
        explanation.emergencyApprovers =
            storage::voters::emergencyApprovers(tx, *request, domain::maxApproversNamed);
        domain::Resolution today = explainRules(tx, domain::placeOf(*request), request->type);
        explanation.warnings = request->warnings;
        if (haveChanged(request->snapshot, today))
            explanation.warnings.append(u"rules_changed"_s);
        if (request->isPending() && !request->quorum)
            explanation.warnings +=
                quorumWarnings(explanation.votes.required - explanation.votes.approve,
                               explanation.eligibleApprovers);
        explanation.warnings.removeDuplicates();
        explanation.considered = std::move(today.considered);
        return explanation;
    });
}

} // namespace sb::services
