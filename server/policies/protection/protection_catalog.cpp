#include "server/policies/protection/protection_catalog.h"

#include "server/identity/roles/role_repository.h"
#include "server/policies/policy_rule_repository.h"
#include "server/policies/protection/protection_content.h"

#include <algorithm>

#include <QSet>

namespace sb::services {

using storage::Transaction;

ProtectionCatalog::ProtectionCatalog(Transaction &tx, const domain::RuleSet &rules)
    : m_rules(rules), m_ownEnvironments(storage::protections::listOwnEnvironments(tx))
{
    for (const storage::MadeObjects &record : storage::protections::list(tx))
        m_records.insert(record.policyId, record);
    QHash<QUuid, const api::Workflow *> workflows;
    for (const api::Workflow &workflow : rules.workflows)
        workflows.insert(workflow.id, &workflow);

    QSet<QUuid> candidates = storage::protections::listCandidateEnvironments(tx);
    for (const api::Policy &policy : rules.policies) {
        const bool isRecorded = m_records.contains(policy.id);
        if (isRecorded || domain::looksLikeProtection(policy, *workflows.value(policy.workflowId)))
            m_policies.push_back(&policy);
        // The record shows that `protect` didn't create this folder's environment, so don't treat
        // it as generated even if its content matches.
        if (isRecorded && environmentOf(policy).isNull())
            candidates.remove(environmentTargeting(policy));
    }
    std::ranges::sort(m_policies, [this](const api::Policy *left, const api::Policy *right) {
        const bool isRecorded = m_records.contains(left->id);
        return isRecorded == m_records.contains(right->id) ? domain::ranksBefore(*left, *right)
                                                           : isRecorded;
    });
    for (const api::Environment &environment : rules.environments) {
        if (candidates.contains(environment.id) &&
            domain::matchesGeneratedEnvironment(environment, rules))
            m_ownEnvironments.append(environment.id);
    }
}

const api::Policy *ProtectionCatalog::policyOf(const domain::ProtectedFolder &folder) const
{
    const api::Policy *forOneMount = nullptr;
    for (const api::Policy *policy : m_policies) {
        if (domain::isSelectorOf(folder, policy->selector))
            return policy;
        if (!forOneMount && domain::isForOneMountOf(folder, *policy))
            forOneMount = policy;
    }
    if (forOneMount)
        return forOneMount;
    const auto narrowed = std::ranges::find_if(m_policies, [&](const api::Policy *policy) {
        return domain::isSelectorOf(folder, domain::folderSelectorOf(policy->selector));
    });
    return narrowed == m_policies.end() ? nullptr : *narrowed;
}

storage::MadeObjects ProtectionCatalog::objectsOf(Transaction &tx, const api::Policy &policy) const
{
    if (m_records.contains(policy.id))
        return m_records.value(policy.id);
    const api::Workflow &workflow =
        *std::ranges::find(m_rules.workflows, policy.workflowId, &api::Workflow::id);
    const api::Role role = storage::roles::find(tx, workflow.approverRoleId.value()).value();
    // Policies in a RuleSet don't have their revision, so look it up.
    const qint64 revision = storage::policies::find(tx, policy.id).value().revision;
    return {.policyId = policy.id,
            .policyRevision = domain::matchesGeneratedPolicy(policy) ? revision : 0,
            .workflowId = workflow.id,
            .workflowRevision =
                domain::matchesGeneratedWorkflow(workflow, policy, m_rules) ? workflow.revision : 0,
            .roleId = role.id,
            .roleRevision = domain::matchesGeneratedRole(role) ? role.revision : 0,
            .environmentId = environmentOf(policy)};
}

QUuid ProtectionCatalog::environmentOf(const api::Policy &policy) const
{
    if (m_records.contains(policy.id))
        return m_records.value(policy.id).environmentId;
    const QUuid id = environmentTargeting(policy);
    return ownsEnvironment(id) ? id : QUuid();
}

bool ProtectionCatalog::ownsEnvironment(const QUuid &id) const
{
    return m_ownEnvironments.contains(id);
}

QList<QUuid> ProtectionCatalog::extendableEnvironments() const
{
    QList<QUuid> ids = m_ownEnvironments;
    for (const storage::MadeObjects &record : m_records)
        ids.append(record.environmentId);
    return ids;
}

QUuid ProtectionCatalog::environmentTargeting(const api::Policy &policy) const
{
    const auto folder =
        domain::folderWithSelector(domain::folderSelectorOf(policy.selector), m_rules);
    return folder ? domain::environmentWithTarget(*folder, m_rules) : QUuid();
}

} // namespace sb::services
