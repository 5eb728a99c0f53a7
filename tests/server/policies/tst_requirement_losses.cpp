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
         u"needs 1 of leads instead of 2 of leads"_s, false},
        {"none", [](Workflow &w) { w.minApprovers = 0; },
         u"needs no approval instead of 2 of leads"_s, false},
        {"more, but by anybody",
         [](Workflow &w) {
             w.minApprovers = 5;
             w.approverRoleId.reset();
         },
         u"needs 5 approvers instead of 2 of leads"_s, false},
        {"another role",
         [](Workflow &w) {
             w.approverRoleId = securityId;
             w.approverRoleName = u"security"_s;
         },
         u"needs 2 of security instead of 2 of leads"_s, false},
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
         u"needs 1 of leads and 1 of security instead of 2 of leads"_s, false},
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
         u"accepts other tickets"_s, false},
        {"no pattern", [](Workflow &w) { w.justificationPattern.clear(); }, u"needs no ticket"_s,
         false},
        {"a pattern requires a justification",
         [](Workflow &w) { w.requireJustification = false; },
         {},
         false},
        {"no justification",
         [](Workflow &w) {
             w.justificationPattern.clear();
             w.requireJustification = false;
         },
         u"needs no reason"_s, false},
        {"timed access", [](Workflow &w) { w.maxAccessSeconds = 60; }, u"allows a longer access"_s,
         true},
        {"a week to reveal", [](Workflow &w) { w.revealTtlSeconds = 604'800; },
         u"leaves more time to reveal"_s, true},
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

} // namespace

class TestRequirementLosses : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void eachRequirementMustStayOrGrow_data()
    {
        QTest::addColumn<int>("at");
        int at = 0;
        for (const WorkflowChange &change : workflowChanges())
            QTest::newRow(change.name) << at++;
    }

    void eachRequirementMustStayOrGrow()
    {
        QFETCH(const int, at);
        const WorkflowChange &change = workflowChanges().at(static_cast<std::size_t>(at));
        const Workflow before{.minApprovers = 2,
                              .approverRoleId = leadsId,
                              .approverRoleName = u"leads"_s,
                              .justificationPattern = u"OPS-[0-9]"_s,
                              .freshLoginSeconds = 600,
                              .notificationChannels = {u"email:approvers"_s}};
        Workflow after = before;
        change.edit(after);
        QCOMPARE(domain::lossesOf(before, after, api::RequestType::Read).join(u'|'), change.loss);
        QCOMPARE(domain::lossesOf(before, after, api::RequestType::Patch).join(u'|'),
                 change.isOnlyForReads ? QString() : change.loss);
    }

    void anyApprovalIsMoreThanNone()
    {
        const Workflow none{.minApprovers = 0};
        const Workflow own{
            .emergencyRoleId = leadsId, .allowSelfApproval = true, .maxAccessSeconds = 60};
        QCOMPARE(domain::lossesOf(none, own, api::RequestType::Read), QStringList());
    }
};

QTEST_APPLESS_MAIN(TestRequirementLosses)
#include "tst_requirement_losses.moc"
