#include "server/policies/policy_voters.h"
#include "tests/server/policies/rule_sets.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::api;
using namespace sb::domain;

Q_DECLARE_METATYPE(std::vector<Grant>)
Q_DECLARE_METATYPE(std::optional<QUuid>)

namespace {

const QUuid leadRole = QUuid(u"00000000-0000-4000-8000-000000000001"_s);

Grant approver(const Scope &scope = {})
{
    return {.roleName = u"approver"_s, .permissions = {u"secret.approve"_s}, .scope = scope};
}

Grant lead(const Scope &scope = {})
{
    return {.roleId = leadRole, .roleName = u"lead"_s, .scope = scope};
}

Environment production()
{
    return {.projectId = QUuid::createUuid(),
            .name = u"prod"_s,
            .targets = {{.providerType = u"vault"_s, .secretRefPrefix = u"prod/"_s}}};
}

enum class VoterReach { None, Some, All };

VoterReach reachOf(const PossibleVoter &voter, const Selector &selector,
                   const std::optional<QUuid> &role, const std::vector<Environment> &environments)
{
    const auto found = approversOf(sb::test::withClaims({{.environments = environments}}), {voter},
                                   {.selector = selector}, {.approverRoleId = role});
    if (found.empty())
        return VoterReach::None;
    return found.front().approvesAll ? VoterReach::All : VoterReach::Some;
}

std::vector<GroupMember> membersOf(const Policy &policy, const Workflow &workflow,
                                   const std::vector<PossibleVoter> &people)
{
    const RuleSet rules;
    const PlaceSearch places(rules);
    const auto grants = grantsOfVoters(places, people);
    const PolicyVoters voters(places, grants, policy, workflow);
    return voters.membersIn(voters.areas());
}

} // namespace

class TestPolicyVoters : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void grantsDetermineWhetherUserApprovesAllSomeOrNone_data()
    {
        QTest::addColumn<std::vector<Grant>>("grants");
        QTest::addColumn<std::optional<QUuid>>("role");
        QTest::addColumn<VoterReach>("reach");
        const auto row = [](const char *what, const std::vector<Grant> &grants, VoterReach reach,
                            const std::optional<QUuid> &role = std::nullopt) {
            QTest::newRow(what) << grants << role << reach;
        };
        const Scope files{{u"provider_type"_s, u"file"_s}};
        const Scope prod{{u"environment"_s, u"prod"_s}};
        const Scope dev{{u"environment"_s, u"dev"_s}};
        const Scope shop{{u"secret_ref_prefix"_s, u"shop/"_s}};
        using enum VoterReach;
        row("no grant", {}, None);
        row("a role without the permission", {lead()}, None);
        row("everywhere", {approver()}, All);
        row("the same environment", {approver(prod)}, All);
        row("another environment", {approver(dev)}, None);
        row("another provider", {approver({{u"provider_type"_s, u"vault"_s}})}, None);
        row("some secrets", {approver(shop)}, Some);
        row("the widest grant counts", {approver(shop), approver(files)}, All);
        row("without the role", {approver()}, None, leadRole);
        row("with the role", {approver(), lead()}, All, leadRole);
        row("the role for some secrets", {approver(), lead(shop)}, Some, leadRole);
        row("role and permission for different secrets",
            {approver({{u"secret_ref_prefix"_s, u"crm/"_s}}), lead(shop)}, None, leadRole);
        row("the role elsewhere", {approver(), lead(dev)}, None, leadRole);
    }

    void grantsDetermineWhetherUserApprovesAllSomeOrNone()
    {
        QFETCH(const std::vector<Grant>, grants);
        QFETCH(const std::optional<QUuid>, role);
        QFETCH(const VoterReach, reach);
        const Selector selector{{u"provider_type"_s, u"file"_s}, {u"environment"_s, u"prod"_s}};
        QCOMPARE(reachOf({.grants = grants}, selector, role, {}), reach);
        QCOMPARE(membersOf({.selector = selector}, {.approverRoleId = role}, {{.grants = grants}})
                     .empty(),
                 reach == VoterReach::None);
    }

    void approverSearchContinuesOnlyForGroupsWithTooFewApprovers()
    {
        std::vector<PossibleVoter> voters(5000, {.name = u"Abe"_s, .grants = {approver()}});
        voters.push_back({.name = u"Zoe"_s, .grants = {approver(), lead()}});
        const ApproverGroups groups{{.minApprovers = 1},
                                    {.roleId = leadRole, .roleName = u"lead"_s, .minApprovers = 2}};
        const std::vector<GroupMember> members =
            membersOf({}, {.furtherGroups = {groups[1]}}, voters);
        QCOMPARE(members.size(), std::size_t{5});
        QVERIFY(shortageOf(groups, members)
                    .contains(u"2 approvals from “lead”, but only Zoe can approve"));
    }

    void grantForEnvironmentCoversItsTargetsInEveryMount()
    {
        const Scope prod{{u"environment"_s, u"prod"_s}};
        const std::vector<Environment> environments{production()};
        QCOMPARE(reachOf({.grants = {approver(prod)}}, prod, std::nullopt, environments),
                 VoterReach::All);
        const PossibleVoter vaults{.grants = {approver({{u"provider_type"_s, u"vault"_s}})}};
        const Selector both{{u"environment"_s, u"prod"_s}, {u"provider_type"_s, u"vault"_s}};
        QCOMPARE(reachOf(vaults, both, std::nullopt, environments), VoterReach::Some);
    }

    void grantForEnvironmentWithoutTargetsApprovesNothing()
    {
        const PossibleVoter voter{.grants = {approver({{u"environment"_s, u"prod"_s}})}};
        QCOMPARE(reachOf(voter, {}, std::nullopt, {{.name = u"prod"_s}}), VoterReach::None);
    }

    void approversAreSortedByNameAndShowApprovingRole()
    {
        const std::vector<PossibleVoter> voters{
            {.userId = QUuid::createUuid(), .name = u"Zoe"_s, .grants = {approver(), lead()}},
            {.userId = QUuid::createUuid(), .name = u"Dora"_s, .grants = {lead()}},
            {.userId = QUuid::createUuid(),
             .name = u"Abe"_s,
             .grants = {approver({{u"environment"_s, u"prod"_s}})}}};
        const std::vector<PolicyApprover> found =
            approversOf(sb::test::withClaims({{.environments = {production()}}}), voters, {}, {});
        QCOMPARE(found.size(), std::size_t{2});
        QCOMPARE(found[0], (PolicyApprover{voters[2].userId, u"Abe"_s, u"approver"_s, false}));
        QCOMPARE(found[1], (PolicyApprover{voters[0].userId, u"Zoe"_s, u"approver"_s, true}));
    }
};

QTEST_GUILESS_MAIN(TestPolicyVoters)
#include "tst_policy_voters.moc"
