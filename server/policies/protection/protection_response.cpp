#include "server/policies/protection/protection_response.h"

#include "server/identity/roles/access_results.h"
#include "server/identity/roles/access_sentences.h"
#include "server/identity/roles/holding_repository.h"
#include "server/identity/roles/role_repository.h"
#include "server/identity/roles/user_role_repository.h"
#include "server/platform/common/selector_keys.h"
#include "server/platform/common/sentence_text.h"
#include "server/policies/coverage/coverage_repository.h"
#include "server/policies/coverage/rule_index.h"
#include "server/policies/database_user_advice.h"
#include "server/policies/policy_rule_repository.h"
#include "server/policies/policy_voters.h"
#include "server/projects/environment_repository.h"
#include "shared/api/provider_types.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"

#include <algorithm>

namespace sb::services {

using namespace Qt::StringLiterals;
using domain::FolderGrant;
using storage::Transaction;

namespace {

class ProtectionDescriber
{
public:
    ProtectionDescriber(Transaction &tx, const ProtectionOutcome &outcome,
                        api::Protection &response)
        : m_tx(tx), m_outcome(outcome), m_folder(outcome.folder), m_response(response),
          m_rules(storage::coverage::readRules(tx)), m_voters(storage::policies::possibleVoters(tx))
    {}

    void describe(const domain::CallContext &call)
    {
        m_response.folder = m_folder.name;
        m_response.secrets = m_folder.check.secrets;
        m_response.text = domain::needsSentence(m_folder, m_rules);
        m_response.isSaved = !m_outcome.input.dryRun;
        if (m_outcome.made.policyId.isNull()) {
            describeJoin();
        } else {
            describeHolders(AccessResults(m_tx, call));
            describeOwnRule();
        }
        if (m_outcome.input.production)
            m_response.notes += domain::partsOutsideProduction(m_folder, m_rules);
        if (api::factsOf(m_folder.store.providerType).createsDatabaseUsers)
            checkTimedAccess();
        else if (const domain::FolderOwner &owner = m_outcome.owner;
                 !storage::environments::noticesOutsideChanges(m_tx, owner.project.id,
                                                               owner.environment.name))
            m_response.notes.append(domain::unwatchedText(owner.name()));
        m_response.notes.removeDuplicates();
        m_response.warnings.removeDuplicates();
    }

private:
    void object(QStringList shortages)
    {
        shortages.removeAll(QString());
        shortages.removeDuplicates();
        m_response.objections = domain::objectionsTo(m_outcome.input, m_folder, m_response.effect,
                                                     shortages.join(u' '));
    }

    void checkTimedAccess()
    {
        const domain::RuleIndex index(m_rules, domain::Caller());
        const api::Workflow *workflow =
            index.choiceAt(index.withOwner(m_folder.place), api::RequestType::Read).workflow;
        if (!workflow || workflow->maxAccessSeconds != 0)
            return;
        const QString advice = domain::timedAccessAdvice(workflow->name);
        // The lint gives the same advice for a new rule, but only as a note, so replace that with a
        // warning.
        m_response.notes.removeIf([&](const QString &note) { return note.endsWith(advice); });
        addProtectionWarning(m_response, advice);
    }

    void describeJoin()
    {
        const domain::FolderOwner &owner = m_outcome.owner;
        const domain::PlaceSearch places(m_rules);
        const auto grants = domain::grantsOfVoters(places, m_voters);
        api::Policy folder{.selector = m_folder.scope};
        folder.selector.insert({{domain::projectKey, core::toText(owner.project.id)},
                                {domain::environmentKey, owner.environment.name}});
        QStringList names;
        QStringList shortages;
        for (const domain::PolicyChoice &rule : domain::productionRulesOf(m_folder, m_rules)) {
            names.append(u"the rule %1"_s.arg(core::quoted(rule.policy->name)));
            const domain::PolicyVoters voters(places, grants, folder, *rule.workflow);
            shortages.append(domain::shortageOf(api::groupsOf(*rule.workflow),
                                                voters.membersIn(voters.areas())));
        }
        object(shortages);
        const QString joined = core::enumeration(names);
        m_response.text.prepend(u"The folder uses %1. "_s.arg(joined));
        m_response.summary = u"If you add no approvers, the folder will use %1. %2"_s.arg(
            joined, domain::needsSummary(m_folder, m_rules, {}, {}));
        describeHowToUndoJoin();
    }

    void describeHowToUndoJoin()
    {
        const domain::FolderOwner &owner = m_outcome.owner;
        const QString name = core::quoted(owner.name());
        const auto &environments = m_outcome.before.environments;
        const auto former =
            std::ranges::find(environments, owner.environment.id, &api::Environment::id);
        QStringList steps;
        if (former == environments.end()) {
            steps.append(u"delete the environment %1"_s.arg(name));
        } else {
            if (owner.needsTarget)
                steps.append(u"remove the folder from the environment %1"_s.arg(name));
            if (former->type != api::EnvironmentType::Prod)
                steps.append(u"change the type of the environment %1 back to “%2”"_s.arg(
                    name, former->type.text()));
        }
        if (!steps.isEmpty())
            m_response.notes.append(u"To undo this, %1."_s.arg(core::enumeration(steps)));
    }

    /// Mentions people whose access differs from what the steps suggest, because they still have
    /// the role or their grant expires.
    void describeHolders(const AccessResults &results)
    {
        const api::Role role = storage::roles::find(m_tx, m_outcome.made.roleId).value();
        const auto grants = storage::user_roles::listOfRole(m_tx, role.id);
        for (const FolderGrant &former : m_outcome.formerGrants) {
            if (!former.hasHolderAmong(m_outcome.holders) &&
                std::ranges::contains(grants, former.userId, &api::UserRole::userId))
                addProtectionWarning(
                    m_response,
                    api::withGrantEnds(
                        results.revoked(api::UserRole{.userId = former.userId, .roleId = role.id})
                            .text));
        }
        for (const api::UserRole &grant : grants) {
            if (grant.endsAt)
                m_response.notes.append(
                    api::withGrantEnds(results.granted(grant, role, false).access.value().text));
        }
    }

    /// Sets the summary that names the approvers. Returns a warning for each group that has no
    /// known members.
    QStringList nameApprovers()
    {
        QStringList names;
        QStringList unknown;
        const auto sizes = storage::holdings::groupSizes(m_tx);
        for (const FolderGrant &holder : m_outcome.holders) {
            if (!holder.userId.isNull()) {
                const auto voter =
                    std::ranges::find(m_voters, holder.userId, &domain::PossibleVoter::userId);
                names.append(voter == m_voters.end() ? holder.holder : voter->name);
            } else if (const qint64 count = sizes.value(holder.holder); count > 0) {
                const QString members = domain::countText(count, u"known member"_s);
                names.append(u"%1 with %2"_s.arg(holder.text(), members));
                m_response.notes.append(
                    u"The group %1 has %2."_s.arg(core::quoted(holder.holder), members));
            } else {
                names.append(holder.text());
                unknown.append(domain::emptyGroupWarning(holder.holder, sizes.keys()));
            }
        }
        m_response.summary = domain::needsSummary(m_folder, m_rules, m_outcome.made.roleId, names);
        return unknown;
    }

    void describeOwnRule()
    {
        const storage::MadeObjects &made = m_outcome.made;
        const int approvals = m_outcome.input.approvals;
        const auto approvers = std::ssize(domain::approversOf(
            m_rules, m_voters, {.selector = m_folder.scope}, {.approverRoleId = made.roleId}));
        QStringList shortages = nameApprovers();
        if (approvers < approvals)
            shortages.prepend(u"Requests need %1, but the folder has %2."_s.arg(
                domain::countText(approvals, u"approval"_s),
                domain::countText(approvers, u"approver"_s)));
        if (!shortages.isEmpty() && !m_outcome.input.approverGroups.isEmpty())
            shortages.append(u"Group members are counted only once the server knows about them."_s);
        object(shortages);
        if (const auto objection = domain::objectionToOutranking(
                m_folder, m_outcome.before, m_rules, made.policyId, m_outcome.input.weaken))
            m_response.objections.push_back(*objection);
        const api::Workflow &workflow =
            *std::ranges::find(m_rules.workflows, made.workflowId, &api::Workflow::id);
        if (workflow.allowSelfApproval)
            addProtectionWarning(m_response,
                                 u"The workflow lets approvers approve their own requests."_s);
        else if (approvers == approvals)
            m_response.notes.append(
                u"If an approver creates a request, there won't be enough people left to approve "
                u"it. Add another approver to avoid this."_s);
        if (workflow.emergencyRoleId)
            addProtectionWarning(
                m_response,
                u"The workflow lets anyone with the role %1 approve in an emergency."_s.arg(
                    core::quoted(workflow.emergencyRoleName)));
    }

    Transaction &m_tx;
    const ProtectionOutcome &m_outcome;
    const domain::ProtectedFolder &m_folder;
    api::Protection &m_response;
    domain::RuleSet m_rules;
    std::vector<domain::PossibleVoter> m_voters;
};

} // namespace

void describeProtection(Transaction &tx, const domain::CallContext &call,
                        const ProtectionOutcome &outcome, api::Protection &response)
{
    ProtectionDescriber(tx, outcome, response).describe(call);
}

QString editedPhrase(qint64 recordedRevision)
{
    return recordedRevision == 0 ? u"has custom settings"_s : u"was changed manually"_s;
}

void addProtectionWarning(api::Protection &response, const QString &text)
{
    response.notes.append(text);
    response.warnings.append(text);
}

} // namespace sb::services
