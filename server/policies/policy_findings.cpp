#include "server/policies/policy_findings.h"

#include "server/policies/policy_rule_repository.h"
#include "server/policies/workflow_repository.h"
#include "server/projects/environment_repository.h"
#include "server/projects/project_repository.h"

#include <algorithm>

namespace sb::services {

using api::LintFinding;
using storage::Transaction;

namespace {

template <typename IsMeant>
std::vector<LintFinding> about(const domain::LintInput &input, const IsMeant &isMeant)
{
    std::vector<LintFinding> findings = domain::lintPolicies(input);
    std::erase_if(findings, [&](const LintFinding &finding) {
        return !isMeant(finding.policyId) &&
               !(finding.otherPolicyId && isMeant(*finding.otherPolicyId));
    });
    return findings;
}

} // namespace

domain::LintInput PolicyFindings::input(Transaction &tx) const
{
    return {.policies = storage::policies::listInOrder(tx),
            .workflows = storage::workflows::list(tx),
            .projects = storage::projects::listAll(tx),
            .environments = storage::environments::listAll(tx),
            .voters = storage::policies::possibleVoters(tx)};
}

std::vector<LintFinding> PolicyFindings::all(Transaction &tx) const
{
    return domain::lintPolicies(input(tx));
}

std::vector<LintFinding> PolicyFindings::ofPolicy(Transaction &tx, const QUuid &policyId) const
{
    return about(input(tx), [&](const QUuid &id) { return id == policyId; });
}

std::vector<LintFinding> PolicyFindings::ofWorkflow(Transaction &tx, const QUuid &workflowId) const
{
    const domain::LintInput rules = input(tx);
    std::vector<LintFinding> findings = about(rules, [&](const QUuid &id) {
        return std::any_of(rules.policies.begin(), rules.policies.end(),
                           [&](const api::Policy &policy) {
                               return policy.id == id && policy.workflowId == workflowId;
                           });
    });
    // A new workflow has no policy yet.
    const auto workflow = std::ranges::find(rules.workflows, workflowId, &api::Workflow::id);
    if (workflow == rules.workflows.end())
        return findings;
    const QString unheld =
        domain::validateEmergencyRole({}, *workflow, rules.voters, rules.environments);
    if (!unheld.isEmpty() &&
        std::ranges::find(findings, unheld, &LintFinding::detail) == findings.end())
        findings.push_back({.code = api::LintCode::QuorumTooLarge, .detail = unheld});
    return findings;
}

} // namespace sb::services
