// What a workflow with several groups may look like, and what people are told about them.
#include "server/policies/group_rules.h"
#include "server/policies/policy_lint.h"
#include "server/policies/workflow_rules.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::domain;

namespace {

const api::ApproverGroup team{.roleId = QUuid::createUuid(), .roleName = u"team"_s};
const api::ApproverGroup security{.roleId = QUuid::createUuid(), .roleName = u"security"_s};
const api::ApproverGroup legal{.roleId = QUuid::createUuid(), .roleName = u"legal"_s};

api::Workflow workflowWith(const api::ApproverGroups &further, int first = 1)
{
    return {.id = QUuid::createUuid(),
            .name = u"w"_s,
            .minApprovers = first,
            .approverRoleId = team.roleId,
            .approverRoleName = team.roleName,
            .furtherGroups = further};
}

PossibleVoter memberOf(const QString &name, const api::ApproverGroups &groups)
{
    PossibleVoter voter{.userId = QUuid::createUuid(), .name = name};
    for (const api::ApproverGroup &group : groups)
        voter.grants.push_back({.roleId = group.roleId,
                                .roleName = group.roleName,
                                .permissions = {u"secret.approve"_s}});
    return voter;
}

} // namespace

class TestGroupRules : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void invalidApproverGroupsAreRejected_data()
    {
        QTest::addColumn<api::Workflow>("workflow");
        QTest::addColumn<QString>("pointer");
        const auto row = [](const char *what, const api::Workflow &workflow,
                            const QString &pointer) { QTest::newRow(what) << workflow << pointer; };
        row("three groups", workflowWith({security, legal}), {});
        row("four groups", workflowWith({security, legal, {.roleId = QUuid::createUuid()}}),
            u"/further_groups"_s);
        row("no approval", workflowWith({security}, 0), u"/min_approvers"_s);
        row("the first role again", workflowWith({team}), u"/further_groups/0/role_id"_s);
        row("a role twice", workflowWith({legal, legal}), u"/further_groups/1/role_id"_s);
        row("no role", workflowWith({api::ApproverGroup()}), u"/further_groups/0/role_id"_s);
        for (const int number : {-1, 0, 1001})
            row(QByteArray::number(number).constData(),
                workflowWith({{.roleId = legal.roleId, .minApprovers = number}}),
                u"/further_groups/0/min_approvers"_s);
    }

    void invalidApproverGroupsAreRejected()
    {
        QFETCH(api::Workflow, workflow);
        const auto checked = checkWorkflow(workflow);
        QTEST(checked ? QString() : checked.error().details.at(0).pointer, "pointer");
    }

    void lintReportsGroupsWithTooFewApprovers_data()
    {
        QTest::addColumn<std::vector<PossibleVoter>>("people");
        QTest::addColumn<QString>("expectedDetail");
        const auto row = [](const char *what, const std::vector<PossibleVoter> &people,
                            const QString &expectedDetail) {
            QTest::newRow(what) << people << expectedDetail;
        };
        const PossibleVoter tom = memberOf(u"Tom"_s, {team});
        const PossibleVoter all = memberOf(u"Al"_s, {team, security, legal});
        row("two each", {memberOf(u"Bo"_s, {team, security, legal}), tom, all}, {});
        row("one for a group", {tom, memberOf(u"Sam"_s, {team, security}), all}, {});
        row("an empty group", {tom, memberOf(u"Lea"_s, {legal})},
            u"needs 1 approval from “security”, but nobody can approve for this role."_s);
        row("one for two groups", {tom, memberOf(u"Tia"_s, {team}), all},
            u"needs 1 approval from “security” and 1 approval from “legal”, but only Al can "
            u"approve for these roles."_s);
        row("two for three groups", {memberOf(u"Bo"_s, {team, security, legal}), all},
            u"but only Al and Bo can approve"_s);
    }

    void lintReportsGroupsWithTooFewApprovers()
    {
        QFETCH(std::vector<PossibleVoter>, people);
        QFETCH(QString, expectedDetail);
        const api::Workflow workflow = workflowWith({security, legal});
        const auto findings = lintPolicies(
            {{.policies = {{.name = u"p"_s, .workflowId = workflow.id}}, .workflows = {workflow}},
             people});
        QCOMPARE(findings.size(), expectedDetail.isEmpty() ? 0 : 1);
        QVERIFY2(expectedDetail.isEmpty() || findings[0].detail.contains(expectedDetail),
                 expectedDetail.isEmpty() ? "" : qPrintable(findings[0].detail));
    }

    void groupWithOneApproverGetsNote()
    {
        const api::Workflow workflow = workflowWith({security, legal});
        const auto notes = findSingleApprovers(
            {{.policies = {{.name = u"p"_s, .workflowId = workflow.id}}, .workflows = {workflow}},
             {memberOf(u"Tom"_s, {team}), memberOf(u"Sam"_s, {team, security}),
              memberOf(u"Al"_s, {team, security, legal})}});
        QCOMPARE(notes.size(), 1);
        QVERIFY(notes[0].code == api::LintCode::SingleApprover);
        QVERIFY2(notes[0].detail.startsWith(u"Only Al can approve requests for the role “legal”"_s),
                 qPrintable(notes[0].detail));
    }

    void lintTreatsWorkflowWithoutApproverGroupAsWeaker()
    {
        const api::Workflow strict = workflowWith({security});
        api::Workflow fallback = workflowWith({}, 2);
        fallback.isDefault = true;
        const auto findings = lintPolicies(
            {{.policies = {{.name = u"p"_s,
                            .selector = {{u"kv_mount"_s, u"kv"_s}},
                            .workflowId = strict.id}},
              .workflows = {strict, fallback}},
             {memberOf(u"Tom"_s, {team, security}), memberOf(u"Sam"_s, {team, security})}});
        QCOMPARE(findings.size(), 1);
        QVERIFY(findings[0].code == api::LintCode::LaxWhenLeftOut);
    }

    void approversOfAPolicyComeFromAllGroups()
    {
        const auto found =
            approversOf({},
                        {memberOf(u"Al"_s, {team, security}), memberOf(u"Lea"_s, {legal}),
                         memberOf(u"Sam"_s, {security})},
                        {}, workflowWith({security}));
        QCOMPARE(found.size(), 2);
        QCOMPARE(found[0].groupRoles, (QStringList{u"team"_s, u"security"_s}));
        QCOMPARE(found[1].displayName, u"Sam"_s);
    }
};

QTEST_GUILESS_MAIN(TestGroupRules)
#include "tst_group_rules.moc"
