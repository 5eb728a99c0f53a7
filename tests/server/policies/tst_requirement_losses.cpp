// When one workflow is weaker than another.
#include "server/policies/coverage/requirement_losses.h"

#include <functional>
#include <vector>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using api::Workflow;

namespace {

const QUuid leadsId = QUuid::createUuid();
const QUuid securityId = QUuid::createUuid();

struct WorkflowChange
{
    const char *name;
    /// Edits a workflow that needs two leads, a ticket and a fresh login.
    std::function<void(Workflow &)> edit;
    /// Empty: it is not weaker.
    QString loss;
    bool isOnlyForReads;
};

const std::vector<WorkflowChange> &workflowChanges()
{
    static const std::vector<WorkflowChange> table{
        {"more approvals", [](Workflow &w) { w.minApprovers = 3; }, {}, false},
        {"fewer approvals", [](Workflow &w) { w.minApprovers = 1; },
         u"needs 1 approval from leads instead of 2 approvals from leads"_s, false},
        {"none", [](Workflow &w) { w.minApprovers = 0; },
         u"needs no approval instead of 2 approvals from leads"_s, false},
        {"more, but by anybody",
         [](Workflow &w) {
             w.minApprovers = 5;
             w.approverRoleId.reset();
         },
         u"needs 5 approvers instead of 2 approvals from leads"_s, false},
        {"another role",
         [](Workflow &w) {
             w.approverRoleId = securityId;
             w.approverRoleName = u"security"_s;
         },
         u"needs 2 approvals from security instead of 2 approvals from leads"_s, false},
        {"a further group",
         [](Workflow &w) {
             w.furtherGroups.push_back({securityId, u"security"_s, 1});
         },
         {},
         false},
        {"one approval moves to a further group",
         [](Workflow &w) {
             w.minApprovers = 1;
             w.furtherGroups.push_back({securityId, u"security"_s, 1});
         },
         u"needs 1 approval from leads and 1 approval from security instead of 2 approvals from "
         u"leads"_s,
         false},
        {"the role becomes a further group",
         [](Workflow &w) {
             w.minApprovers = 1;
             w.approverRoleId.reset();
             w.furtherGroups.push_back({leadsId, u"leads"_s, 2});
         },
         {},
         false},
        {"self-approval", [](Workflow &w) { w.allowSelfApproval = true; },
         u"allows self-approval"_s, false},
        {"an emergency role",
         [](Workflow &w) {
             w.emergencyRoleId = securityId;
             w.emergencyRoleName = u"security"_s;
         },
         u"lets “security” approve in an emergency"_s, false},
        {"a fresher login", [](Workflow &w) { w.freshLoginSeconds = 60; }, {}, false},
        {"an older login", [](Workflow &w) { w.freshLoginSeconds = 601; },
         u"accepts an older login"_s, false},
        {"any login", [](Workflow &w) { w.freshLoginSeconds = 0; }, u"accepts an older login"_s,
         false},
        {"another pattern", [](Workflow &w) { w.justificationPattern = u"OPS-[1-9]"_s; },
         u"accepts different tickets"_s, false},
        {"no pattern", [](Workflow &w) { w.justificationPattern.clear(); },
         u"does not require a ticket"_s, false},
        {"a pattern requires a justification",
         [](Workflow &w) { w.requireJustification = false; },
         {},
         false},
        {"no justification",
         [](Workflow &w) {
             w.justificationPattern.clear();
             w.requireJustification = false;
         },
         u"does not require a reason"_s, false},
        {"timed access", [](Workflow &w) { w.maxAccessSeconds = 60; }, u"allows longer access"_s,
         true},
        {"a week to reveal", [](Workflow &w) { w.revealTtlSeconds = 604'800; },
         u"allows more time to reveal"_s, true},
        {"no requirements",
         [](Workflow &w) {
             w.requestTtlSeconds *= 2;
             w.remindAfterSeconds = 60;
             w.notificationChannels.clear();
         },
         {},
         false}};
    return table;
}

struct TradeOff
{
    const char *name;
    /// Edits a workflow that needs two leads, a ticket and a fresh login.
    std::function<void(Workflow &)> edit;
    bool isRealLoss;
    QString text;
};

Workflow twoLeadsWithTicket()
{
    return {.minApprovers = 2,
            .approverRoleId = leadsId,
            .approverRoleName = u"leads"_s,
            .justificationPattern = u"OPS-[0-9]"_s,
            .freshLoginSeconds = 600,
            .notificationChannels = {u"email:approvers"_s}};
}

void setSecurityApprovers(Workflow &workflow, int count)
{
    workflow.minApprovers = count;
    workflow.approverRoleId = securityId;
    workflow.approverRoleName = u"security"_s;
}

void allowEmergencies(Workflow &workflow)
{
    workflow.emergencyRoleId = securityId;
    workflow.emergencyRoleName = u"security"_s;
}

const std::vector<TradeOff> &approvalTradeOffs()
{
    static const std::vector<TradeOff> table{
        {"more approvals and emergencies",
         [](Workflow &w) {
             w.minApprovers = 3;
             allowEmergencies(w);
         },
         false,
         u"Stricter: 3 approvals instead of 2. Also allows: emergency approvals by “security”."_s},
        {"another group and no ticket",
         [](Workflow &w) {
             w.furtherGroups.push_back({securityId, u"security"_s, 1});
             w.justificationPattern.clear();
         },
         false,
         u"Stricter: 3 approvals instead of 2 (2 approvals from leads and 1 approval from "
         u"security). Also allows: requests without a ticket."_s},
        {"different approvers", [](Workflow &w) { setSecurityApprovers(w, 2); }, false,
         u"Different approvers: “security” instead of “leads”."_s},
        {"more and different approvers", [](Workflow &w) { setSecurityApprovers(w, 3); }, false,
         u"Stricter: 3 approvals instead of 2. Different approvers: “security” instead of “leads”."_s},
        {"fewer and different approvers", [](Workflow &w) { setSecurityApprovers(w, 1); }, true,
         u"Weaker: 1 approval instead of 2. Different approvers: “security” instead of “leads”."_s},
        {"different approvers offset nothing",
         [](Workflow &w) {
             setSecurityApprovers(w, 2);
             w.maxAccessSeconds = 60;
         },
         true,
         u"Different approvers: “security” instead of “leads”. Weaker: allows longer read access."_s},
        {"more approvals, but from anybody",
         [](Workflow &w) {
             w.minApprovers = 3;
             w.approverRoleId.reset();
         },
         true,
         u"Stricter: 3 approvals instead of 2. Weaker: allows any approver in place of 2 approvals "
         u"from leads."_s},
        {"more approvals and self-approval",
         [](Workflow &w) {
             w.minApprovers = 3;
             w.allowSelfApproval = true;
         },
         true, u"Stricter: 3 approvals instead of 2. Weaker: allows self-approval."_s},
        {"no approval and a fresher login",
         [](Workflow &w) {
             w.minApprovers = 0;
             w.freshLoginSeconds = 60;
         },
         true, u"Weaker: no approval instead of 2. Stricter: more recent login required."_s},
        {"one setting for another",
         [](Workflow &w) {
             w.freshLoginSeconds = 60;
             w.maxAccessSeconds = 60;
         },
         false, u"Stricter: more recent login required. Also allows: longer read access."_s},
        {"one setting for two",
         [](Workflow &w) {
             w.freshLoginSeconds = 60;
             w.maxAccessSeconds = 60;
             w.justificationPattern.clear();
         },
         true,
         u"Weaker: allows longer read access, requests without a ticket. Stricter: more recent login required."_s},
        {"a setting doesn't offset emergencies",
         [](Workflow &w) {
             w.freshLoginSeconds = 60;
             allowEmergencies(w);
         },
         true,
         u"Weaker: allows emergency approvals by “security”. Stricter: more recent login required."_s},
        {"another pattern is no gain", [](Workflow &w) { w.justificationPattern = u"."_s; }, true,
         u"Weaker: allows different tickets."_s}};
    return table;
}

} // namespace

class TestRequirementLosses : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void eachRelaxedRequirementIsReportedAsLoss_data()
    {
        QTest::addColumn<int>("at");
        int at = 0;
        for (const WorkflowChange &change : workflowChanges())
            QTest::newRow(change.name) << at++;
    }

    void eachRelaxedRequirementIsReportedAsLoss()
    {
        QFETCH(const int, at);
        const WorkflowChange &change = workflowChanges().at(static_cast<std::size_t>(at));
        const Workflow before = twoLeadsWithTicket();
        Workflow after = before;
        change.edit(after);
        QCOMPARE(domain::lossesOf(before, after, api::RequestType::Read).join(u'|'), change.loss);
        QCOMPARE(domain::lossesOf(before, after, api::RequestType::Patch).join(u'|'),
                 change.isOnlyForReads ? QString() : change.loss);
    }

    void lossIsTradeOffOnlyIfOffsetByStricterRequirement_data()
    {
        QTest::addColumn<int>("at");
        int at = 0;
        for (const TradeOff &tradeOff : approvalTradeOffs())
            QTest::newRow(tradeOff.name) << at++;
    }

    void lossIsTradeOffOnlyIfOffsetByStricterRequirement()
    {
        QFETCH(const int, at);
        const TradeOff &tradeOff = approvalTradeOffs().at(static_cast<std::size_t>(at));
        const Workflow before = twoLeadsWithTicket();
        Workflow after = before;
        tradeOff.edit(after);
        const auto comparison = domain::compareWorkflows(before, after, api::RequestType::Read);
        QCOMPARE(comparison.isRealLoss, tradeOff.isRealLoss);
        QCOMPARE(domain::comparisonText(comparison), tradeOff.text);
        QVERIFY(!domain::lossesOf(before, after, api::RequestType::Read).isEmpty());
    }

    void droppingRequiredRoleIsNotOffsetByMoreApprovals()
    {
        Workflow before = twoLeadsWithTicket();
        before.minApprovers = 1;
        before.furtherGroups.push_back({securityId, u"security"_s, 1});
        const auto compareWith = [&](const Workflow &after) {
            return domain::compareWorkflows(before, after, api::RequestType::Patch);
        };
        const QString dropped = u"Weaker: no longer needs approval from “security”. "_s;
        Workflow onlyLeads = twoLeadsWithTicket();
        QVERIFY(compareWith(onlyLeads).isRealLoss);
        QVERIFY(domain::comparisonText(compareWith(onlyLeads)).startsWith(dropped));
        onlyLeads.minApprovers = 3;
        QVERIFY(compareWith(onlyLeads).isRealLoss);
        QVERIFY(domain::comparisonText(compareWith(onlyLeads))
                    .startsWith(u"Stricter: 3 approvals instead of 2. "_s + dropped));

        Workflow replaced = before;
        replaced.furtherGroups = {{QUuid::createUuid(), u"operations"_s, 1}};
        QVERIFY(!compareWith(replaced).isRealLoss);
    }

    void replacingAutoApprovalIsNotReportedAsLoss()
    {
        const Workflow none{.minApprovers = 0};
        const Workflow own{
            .emergencyRoleId = leadsId, .allowSelfApproval = true, .maxAccessSeconds = 60};
        QCOMPARE(domain::lossesOf(none, own, api::RequestType::Read), QStringList());
    }
};

QTEST_APPLESS_MAIN(TestRequirementLosses)
#include "tst_requirement_losses.moc"
