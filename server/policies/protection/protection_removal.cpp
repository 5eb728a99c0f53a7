// Removes a protection. ProtectionCatalog decides which objects belong to it.
#include "server/identity/roles/role_repository.h"
#include "server/policies/coverage/coverage_repository.h"
#include "server/policies/coverage/rule_change.h"
#include "server/policies/policy_rule_repository.h"
#include "server/policies/protection/protection_admin.h"
#include "server/policies/protection/protection_catalog.h"
#include "server/policies/protection/protection_response.h"
#include "server/projects/environment_repository.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"

#include <algorithm>

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using domain::FolderGrant;
using storage::Transaction;

namespace {

template <typename Object>
const Object *ruleObjectWith(const std::vector<Object> &objects, const QUuid &id)
{
    const auto found = std::ranges::find(objects, id, &Object::id);
    return found == objects.end() ? nullptr : &*found;
}

bool workflowNamesRole(const api::Workflow &workflow, const QUuid &roleId)
{
    return workflow.approverRoleId == roleId || workflow.emergencyRoleId == roleId ||
           std::ranges::contains(workflow.furtherGroups, roleId, &api::ApproverGroup::roleId);
}

core::Failure refusalOfEditedPolicy(const api::Policy &policy, qint64 recordedRevision)
{
    return failure(ErrorCode::Conflict,
                   u"The policy %1 %2, so it was kept. Remove that rule in the console, or delete "
                   u"its policy, workflow and role yourself."_s.arg(
                       core::quoted(policy.name), editedPhrase(recordedRevision)));
}

/// One attempt to remove a protection, inside an enclosing transaction.
class FolderUnprotection
{
public:
    FolderUnprotection(const ProtectionParts &parts, domain::CallContext call,
                       const api::ProtectionRemoval &input)
        : m_parts(parts), m_call(std::move(call)), m_input(input)
    {
        m_call.isPartOfSeries = true;
        m_call.skipsLint = true;
    }

    Result<api::Protection> run()
    {
        const auto planned =
            m_parts.unitOfWork.write(m_call, [this](Transaction &tx) -> Result<MaybeAudited<bool>> {
                if (const auto done = plan(tx); !done)
                    return failure(done);
                return MaybeAudited<bool>{};
            });
        if (!planned)
            return failure(planned);
        for (const auto &deletion : m_deletions) {
            if (const auto done = deletion(); !done)
                return failure(done);
        }
        return m_parts.unitOfWork.write(m_call, [this](Transaction &tx) { return conclude(tx); });
    }

private:
    /// Adds a step that will call the service's `remove`.
    template <typename Service, typename... Arguments>
    void addDeletion(const QString &step, const Service &service, const Arguments &...arguments)
    {
        m_response.steps.append(step);
        m_deletions.emplace_back([this, &service, arguments...]() -> Result<void> {
            if (const auto removed = service.remove(m_call, arguments...); !removed)
                return failure(removed);
            return {};
        });
    }

    void keep(const QString &what, const QString &name, const QString &why)
    {
        m_response.notes.append(
            u"The %1 %2 is kept because %3."_s.arg(what, core::quoted(name), why));
    }

    /// Takes the locks for rules and grants, and decides what to delete.
    Result<void> plan(Transaction &tx)
    {
        m_change.emplace(tx);
        storage::user_roles::lockChanges(tx);
        if (const auto may = currentActor(tx, m_call).andThen(checkMayProtect); !may)
            return may;
        m_rules = storage::coverage::readRules(tx);
        m_catalog.emplace(tx, m_rules);
        if (const auto found =
                m_input.policyId ? findByPolicy(tx, *m_input.policyId) : findByFolder(tx);
            !found)
            return found;
        if (!m_made.policyId.isNull()) {
            // Policies in a RuleSet don't have their revision, so look it up.
            const api::Policy policy = storage::policies::find(tx, m_made.policyId).value();
            if (!m_input.policyId && policy.revision != m_made.policyRevision)
                return refusalOfEditedPolicy(policy, m_made.policyRevision);
            addDeletion(u"Delete the policy %1"_s.arg(core::quoted(policy.name)), m_parts.policies,
                        policy.id, domain::RevisionMatch());
            planWorkflow();
            if (const auto planned = planRole(tx); !planned)
                return planned;
        }
        return planEnvironment(tx);
    }

    Result<void> findByPolicy(Transaction &tx, const QUuid &id)
    {
        const auto policy = std::ranges::find(m_catalog->policies(), id, &api::Policy::id);
        if (policy == m_catalog->policies().end())
            return failure(ErrorCode::NotFound, u"No protected folder uses this policy."_s);
        m_made = m_catalog->objectsOf(tx, **policy);
        return {};
    }

    Result<void> findByFolder(Transaction &tx)
    {
        const auto folder = domain::findFolder(m_input.folder, m_rules,
                                               storage::coverage::listSecrets(tx), m_call.actor);
        if (!folder)
            return failure(folder);
        m_folder = *folder;
        if (const api::Policy *policy = m_catalog->policyOf(*folder))
            m_made = m_catalog->objectsOf(tx, *policy);
        // Warn about any other protection for this folder. Applying a file with renamed objects but
        // without --prune leaves two.
        for (const api::Policy *other : m_catalog->policies()) {
            if (other->id != m_made.policyId && domain::isSelectorOf(*folder, other->selector))
                addProtectionWarning(
                    m_response, u"The folder is also protected by %1. Unprotect the folder again "
                                u"to remove that protection too."_s.arg(core::quoted(other->name)));
        }
        m_made.environmentId = domain::environmentWithTarget(*folder, m_rules);
        if (!m_made.policyId.isNull() || (m_input.environment && !m_made.environmentId.isNull()))
            return {};
        const QString advice = folder->check.advice.isEmpty()
                                   ? u"Check the coverage report to see which rule applies to it."_s
                                   : folder->check.advice;
        return failure(ErrorCode::NotFound, u"The folder %1 has no protection of its own. %2"_s.arg(
                                                core::quoted(folder->name), advice));
    }

    void planWorkflow()
    {
        const api::Workflow *workflow = ruleObjectWith(m_rules.workflows, m_made.workflowId);
        if (!workflow)
            return;
        const auto user = std::ranges::find_if(m_rules.policies, [this](const api::Policy &policy) {
            return policy.workflowId == m_made.workflowId && policy.id != m_made.policyId;
        });
        m_isWorkflowUsed = user != m_rules.policies.end() || workflow->isDefault;
        if (user != m_rules.policies.end())
            return keep(u"workflow"_s, workflow->name,
                        u"the rule %1 uses it"_s.arg(core::quoted(user->name)));
        if (workflow->revision != m_made.workflowRevision) {
            m_idleWorkflow = workflow;
            return keep(u"workflow"_s, workflow->name,
                        u"it %1"_s.arg(editedPhrase(m_made.workflowRevision)));
        }
        addDeletion(u"Delete the workflow %1"_s.arg(core::quoted(workflow->name)),
                    m_parts.workflows, workflow->id, domain::RevisionMatch());
    }

    Result<void> planRole(Transaction &tx)
    {
        const auto role = storage::roles::findForUpdate(tx, m_made.roleId);
        if (!role)
            return {};
        const QString name = core::quoted(role->name);
        for (const api::Workflow &workflow : m_rules.workflows) {
            if (workflowNamesRole(workflow, role->id) &&
                (workflow.id != m_made.workflowId || m_isWorkflowUsed)) {
                addProtectionWarning(
                    m_response,
                    u"The role %1 and its grants are kept because the workflow %2 needs the role."_s
                        .arg(name, core::quoted(workflow.name)));
                return {};
            }
        }
        if (const storage::RoleUse use = storage::roles::useOf(tx, role->id);
            use.byOpenRequest || use.isForEmergencies || use.byOpenReview)
            return failure(ErrorCode::Conflict,
                           u"The role %1 is still needed for an open request, active timed access "
                           u"or an emergency review. Close or end it first."_s.arg(name));
        const bool isHeld = planGrants(tx);
        if (role->revision != m_made.roleRevision)
            keep(u"role"_s, role->name, u"it %1"_s.arg(editedPhrase(m_made.roleRevision)));
        else if (m_idleWorkflow && workflowNamesRole(*m_idleWorkflow, role->id))
            keep(u"role"_s, role->name,
                 u"the workflow %1 refers to it"_s.arg(core::quoted(m_idleWorkflow->name)));
        else if (isHeld)
            keep(u"role"_s, role->name, u"it is still granted to someone"_s);
        else
            addDeletion(u"Delete the role %1"_s.arg(name), m_parts.roles, role->id,
                        domain::RevisionMatch());
        return {};
    }

    /// Plans the revocation of the role's grants. Returns whether any grant is kept.
    bool planGrants(Transaction &tx)
    {
        bool isHeld = false;
        for (const FolderGrant &grant : storage::protections::listGrants(tx, m_made.roleId)) {
            const QString id = core::toText(grant.id);
            // An expiry can only come from a person, so a grant that has one counts as manually
            // changed.
            if (!m_made.grantIds.contains(id) || grant.endsAt) {
                isHeld = true;
                addProtectionWarning(
                    m_response,
                    u"A grant to %1 is kept because it came from a file or was created or changed "
                    u"manually. It can still be used to approve requests."_s.arg(grant.text()));
                continue;
            }
            m_revokedIds.append(id);
            const QString step = u"Revoke the role from %1"_s.arg(grant.text());
            if (grant.userId.isNull())
                addDeletion(step, m_parts.groupRoles, grant.id);
            else
                addDeletion(step, m_parts.grants, grant.id);
        }
        return isHeld;
    }

    /// Returns why the environment must be kept, or an empty string if it can be deleted.
    QString validateEnvironment(Transaction &tx, const api::Environment &environment) const
    {
        if (environment.targets.size() != 1)
            return u"it has other targets"_s;
        if (!m_catalog->ownsEnvironment(environment.id))
            return u"it may have been created or changed manually"_s;
        if (const auto user = storage::protections::findUserOf(tx, environment.id, m_revokedIds))
            return u"%1 %2 uses it"_s.arg(user->kind, core::quoted(user->name));
        for (const api::Policy *policy : m_catalog->policies()) {
            if (policy->id == m_made.policyId ||
                !domain::isForPartOf(m_folder.value(), policy->selector))
                continue;
            if (const QUuid own = m_catalog->environmentOf(*policy);
                own.isNull() || own == environment.id)
                return u"it contains the folder covered by the rule %1"_s.arg(
                    core::quoted(policy->name));
        }
        return {};
    }

    Result<void> planEnvironment(Transaction &tx)
    {
        const auto environment =
            m_made.environmentId.isNull()
                ? std::nullopt
                : storage::environments::findForUpdate(tx, m_made.environmentId);
        if (!environment && m_input.environment)
            return failure(
                ErrorCode::Conflict,
                u"There is no environment to delete because the folder doesn't have its own."_s);
        if (!environment)
            return {};
        const QString project = ruleObjectWith(m_rules.projects, environment->projectId)->name;
        m_response.environment = project + u'/' + environment->name;
        const QString name = core::quoted(m_response.environment);
        if (!m_input.environment) {
            m_response.notes.append(u"The environment %1 is kept."_s.arg(name));
            return {};
        }
        if (const QString why = validateEnvironment(tx, *environment); !why.isEmpty())
            return failure(
                ErrorCode::Conflict,
                u"The environment %1 cannot be deleted because %2. Nothing was changed."_s.arg(
                    name, why));
        addDeletion(u"Delete the environment %1%2"_s.arg(
                        name, environment->watch ? u" and stop monitoring it"_s : QString()),
                    m_parts.environments, environment->id, domain::RevisionMatch());
        // Delete the environment first, because its service refuses a caller who has just lost a
        // grant.
        std::ranges::rotate(m_deletions, m_deletions.end() - 1);
        m_response.notes.append(u"The project %1 is kept."_s.arg(core::quoted(project)));
        return {};
    }

    Result<Audited<api::Protection>> conclude(Transaction &tx)
    {
        if (const auto may = currentActor(tx, m_call).andThen(checkMayProtect); !may)
            return failure(may);
        AuditEvent event{.action = u"protection.remove"_s,
                         .resource =
                             m_made.policyId.isNull()
                                 ? u"environment:%1"_s.arg(core::toText(m_made.environmentId))
                                 : u"policy:%1"_s.arg(core::toText(m_made.policyId)),
                         .metadata = {{u"weaken"_s, m_input.weaken}}};
        if (m_folder) {
            event.metadata.insert(u"folder"_s, m_folder->name);
            m_response.folder = m_folder->name;
            m_response.secrets = m_folder->check.secrets;
            m_response.text =
                domain::needsSummary(*m_folder, storage::coverage::readRules(tx), {}, {});
        }
        std::vector<AuditEvent> events{event};
        m_response.effect = m_change.value().finish(tx, m_call.actor, events);
        m_response.objections = domain::objectionsTo(m_response.effect, m_input.weaken);
        m_response.isSaved = !m_input.dryRun;
        // A holder can have several grants, which produce the same lines.
        for (QStringList *lines : {&m_response.steps, &m_response.notes, &m_response.warnings})
            lines->removeDuplicates();
        if (const auto accepted = domain::checkAccepted(m_response.objections);
            !accepted && !m_input.dryRun)
            return failure(accepted);
        return Audited<api::Protection>(m_response, std::move(events));
    }

    const ProtectionParts &m_parts;
    domain::CallContext m_call;
    const api::ProtectionRemoval &m_input;
    std::optional<RuleChange> m_change;
    /// The rules before the removal.
    domain::RuleSet m_rules;
    std::optional<ProtectionCatalog> m_catalog;
    /// Unset if the input names the policy.
    std::optional<domain::ProtectedFolder> m_folder;
    /// Has no policy if only the environment is left.
    storage::MadeObjects m_made;
    bool m_isWorkflowUsed = false;
    /// The folder's workflow, if it's kept even though no rule uses it.
    const api::Workflow *m_idleWorkflow = nullptr;
    QStringList m_revokedIds;
    std::vector<std::function<Result<void>()>> m_deletions;
    api::Protection m_response;
};

} // namespace

Result<api::Protection> ProtectionAdmin::unprotect(const domain::CallContext &call,
                                                   const api::ProtectionRemoval &input) const
{
    if (const auto may = checkMayProtect(call.actor); !may)
        return failure(may);
    if (input.policyId && (!input.folder.isEmpty() || input.environment))
        return failure(ErrorCode::InvalidValue,
                       u"cannot be combined with “folder” or “environment”"_s, u"/policy_id"_s);
    return saveOrTry(call, input.dryRun,
                     [&] { return FolderUnprotection(m_parts, call, input).run(); });
}

} // namespace sb::services
