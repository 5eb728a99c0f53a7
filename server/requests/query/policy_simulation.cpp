#include "server/requests/query/policy_simulation.h"

#include "server/policies/coverage/coverage_repository.h"
#include "server/policies/policy_voters.h"
#include "server/policies/ticket_rules.h"
#include "server/projects/secret_name_repository.h"
#include "server/requests/decide/approval_rules.h"
#include "server/requests/decide/voter_repository.h"
#include "server/requests/key_rules.h"
#include "server/requests/query/key_change_rules.h"
#include "server/requests/values/timed_access_rules.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::failure;
using core::Result;
using storage::Transaction;

namespace {

Result<void> checkSimulated(const Submission &submission)
{
    const auto text =
        domain::checkJustification(submission.justification, false, u"/justification"_s);
    if (!text)
        return text;
    return domain::checkTargetKeys(submission.targetKeys, u"/target_keys"_s);
}

bool lacksJustification(const Submission &submission, const domain::AccessRequest &request)
{
    return (request.snapshot.requireJustification &&
            submission.justification.trimmed().isEmpty()) ||
           !domain::ticketIn(submission.justification, request.snapshot);
}

} // namespace

Result<api::Explanation> PolicySimulation::simulate(const domain::CallContext &call,
                                                    const Submission &submission) const
{
    if (const auto shape = checkSimulated(submission); !shape)
        return failure(shape);
    return m_unitOfWork.read([&](Transaction &tx) -> Result<api::Explanation> {
        const auto resolved = m_submission.resolve(tx, submission);
        if (!resolved)
            return failure(resolved);
        domain::AccessRequest request = requestAt(resolved->place, submission, call.actor.id);
        request.secretName = storage::secret_names::load(tx, resolved->place.storeId)
                                 .nameOf(resolved->place.location);
        request.orderAgentId = resolved->lockingAgentId;
        const domain::Resolution rules = explainRules(tx, resolved->place, submission.type);
        const auto snapshot = domain::snapshotOf(rules);
        if (snapshot)
            request.snapshot = *snapshot;
        api::Explanation explanation =
            explanationOf(request, storage::agents::countMatching(tx, request));
        explanation.considered = rules.considered;
        if (explanation.agents.live == 0)
            explanation.warnings.append(u"no_live_agent"_s);
        if (resolved->isOutsideLocks)
            explanation.warnings.append(u"not_in_lock"_s);
        if (domain::mayListSecret(call.actor, resolved->place) &&
            storage::coverage::isUnseen(tx, resolved->place))
            explanation.warnings.append(u"unseen_secret"_s);
        if (!snapshot) {
            explanation.warnings.append(u"no_workflow"_s);
            return explanation;
        }
        explanation.eligibleApprovers =
            storage::voters::eligibleFor(tx, request, domain::maxApproversNamed);
        explanation.emergencyApprovers =
            storage::voters::emergencyApprovers(tx, request, domain::maxApproversNamed);
        explanation.quorum = storage::voters::quorumFor(tx, request);
        if (explanation.quorum)
            domain::markGroupsOf(call.actor, resolved->place, *explanation.quorum);
        else
            explanation.warnings +=
                quorumWarnings(snapshot->minApprovers, explanation.eligibleApprovers);
        if (explanation.quorum && !explanation.quorum->warning.isEmpty())
            explanation.warnings.append(u"quorum_unreachable"_s);
        if (!domain::checkRequestedDuration(request))
            explanation.warnings.append(u"access_not_allowed"_s);
        if (lacksJustification(submission, request))
            explanation.warnings.append(u"justification_required"_s);
        return explanation;
    });
}

} // namespace sb::services
