// A rule is saved whole or not at all, and never over the edit of a colleague.
#include "console/forms/edit_dialog.h"
#include "console/pages/table_page.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/detail_reader.h"
#include "tests/console/support/played_vault.h"
#include "tests/console/support/proxied_fixture.h"
#include "tests/console/support/rule_clicks.h"
#include "tests/console/support/settle.h"

#include <QJsonDocument>
#include <QRadioButton>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::clickOn;
using test::ConsoleFixture;

namespace {

/// The rule for `crm/` needs 2 approvals, or an administrator in an emergency.
struct RuledCrm : test::ProxiedFixture
{
    RuledCrm()
    {
        vault.write(u"crm/prod/db"_s, {u"KEY"_s});
        vault.discover();
        broker.sql("INSERT INTO workflow_definitions (name, min_approvers, emergency_role_id) "
                   "SELECT 'careful', 2, id FROM roles WHERE name = 'admin'");
        addRule("crm", 100);
    }

    void addRule(const QByteArray &name, int priority)
    {
        broker.sql("INSERT INTO policy_rules (name, priority, selector, workflow_id) SELECT '" +
                   name + "', " + QByteArray::number(priority) + R"(, '{"secret_ref_prefix":")" +
                   name + R"(/"}', id FROM workflow_definitions WHERE name = 'careful')");
    }

    template <typename Form = console::EditDialogBase>
    QPointer<Form> open(const QString &button, const QString &folder = u"crm/"_s)
    {
        signIn(u"admin"_s);
        auto *rules = page<console::TablePage>(u"policies"_s);
        test::chooseRow(rules, u"Folder "_s + folder);
        test::press(rules, button);
        auto *form = dialog<Form>();
        test::settle(session());
        return form;
    }

    void editElsewhere(const QString &path, const QString &member, const QJsonValue &value)
    {
        QJsonObject object = broker.get(path, u"admin"_s).object();
        object.insert(member, value);
        QCOMPARE(broker.call("PUT", path, u"admin"_s, QJsonDocument(object).toJson()).status, 204);
    }

    void editWorkflow(const QByteArray &name, const QString &member, const QJsonValue &value)
    {
        editElsewhere(
            u"/api/v1/workflows/"_s +
                broker.value("SELECT id FROM workflow_definitions WHERE name = '" + name + '\''),
            member, value);
    }

    void setPriority(const QByteArray &name, int priority)
    {
        editElsewhere(u"/api/v1/policies/"_s +
                          broker.value("SELECT id FROM policy_rules WHERE name = '" + name + '\''),
                      u"priority"_s, priority);
    }

    /// Returns path, workflow and approvals of each rule, in their order.
    QString rules()
    {
        return broker.value(
            "SELECT string_agg(concat_ws(' ', p.selector->>'secret_ref_prefix', w.name, "
            "w.min_approvers), ', ' ORDER BY p.priority DESC, p.created_at) FROM policy_rules p "
            "JOIN "
            "workflow_definitions w ON w.id = p.workflow_id WHERE NOT p.is_system");
    }

    test::PlayedVault vault{broker};
};

void setApprovals(QWidget *form, int approvals)
{
    ConsoleFixture::child<QSpinBox>(form, u"min_approvers"_s)->setValue(approvals);
}

void setFolder(QWidget *form, const QString &path)
{
    test::setCondition(form, u"secret_ref_prefix"_s, path);
}

} // namespace

class TestRuleSaving : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void concurrentEditIsReportedAsConflict_data()
    {
        QTest::addColumn<bool>("isShared");
        QTest::newRow("a copy of a shared workflow") << true;
        QTest::newRow("place and approvers at once") << false;
    }

    void concurrentEditIsReportedAsConflict()
    {
        QFETCH(bool, isShared);
        RuledCrm crm;
        if (isShared)
            crm.addRule("shop", 90);
        const QString before = crm.rules();
        const auto form = crm.open(u"editPolicy"_s);
        const auto edit = [&] {
            setApprovals(form, 3);
            if (!isShared)
                setFolder(form, u"crm"_s);
            ConsoleFixture::awaitPreview(form);
        };
        edit();
        crm.editWorkflow("careful", u"emergency_role_id"_s, QUuid().toString(QUuid::WithoutBraces));
        clickOn(form, u"send"_s);
        QTRY_VERIFY(!form || !form->conflict().isEmpty());
        QCOMPARE(crm.rules(), before);
        QVERIFY2(form->conflict().contains(u"In an emergency: admin → nobody"_s),
                 qPrintable(form->conflict()));
        // Saving again would bring the role back.
        QVERIFY(ConsoleFixture::awaitPreview(form).contains(u"Also allows: emergency"_s));

        ConsoleFixture::child<QWidget>(form, u"conflict"_s)->findChild<QPushButton *>()->click();
        edit();
        clickOn(form, u"send"_s);
        test::waitUntilClosed(form.data());
        QCOMPARE(crm.rules(), isShared ? u"crm/ crm 3, shop/ careful 2"_s : u"crm careful 3"_s);
        QCOMPARE(crm.broker.count("workflow_definitions WHERE emergency_role_id IS NOT NULL"), 0);
        QCOMPARE(
            crm.broker.count("audit_events WHERE action = 'policy.update' AND resource = (SELECT "
                             "'policy:' || id FROM policy_rules WHERE name = 'crm')"),
            1);
    }

    void mountInPathWarningAppearsEvenIfOnlyWorkflowIsEdited()
    {
        RuledCrm crm;
        crm.broker.sql("DELETE FROM policy_rules WHERE name = 'crm'");
        crm.addRule("kv/crm", 100);
        const auto form = crm.open(u"editPolicy"_s, u"kv/crm/"_s);
        setApprovals(form, 3);
        ConsoleFixture::awaitPreview(form);
        clickOn(form, u"send"_s);
        const auto *warning = ConsoleFixture::child<console::Banner>(form, u"doubt"_s);
        QTRY_VERIFY(!form || warning->text().contains(u"“kv” is the mount"_s));
        QCOMPARE(crm.rules(), u"kv/crm/ careful 2"_s);

        clickOn(form, u"send"_s);
        test::waitUntilClosed(form.data());
        QCOMPARE(crm.rules(), u"kv/crm/ careful 3"_s);
    }

    void retryAfterConflictEditsWorkflowThatRuleNowUses()
    {
        RuledCrm crm;
        crm.addRule("shop", 90);
        const auto form = crm.open(u"editPolicy"_s);
        setApprovals(form, 4);
        ConsoleFixture::awaitPreview(form);
        crm.broker.sql("INSERT INTO workflow_definitions (name, min_approvers) VALUES ('own', 3)");
        crm.editElsewhere(
            u"/api/v1/policies/"_s +
                crm.broker.value("SELECT id FROM policy_rules WHERE name = 'crm'"),
            u"workflow_id"_s,
            crm.broker.value("SELECT id FROM workflow_definitions WHERE name = 'own'"));
        clickOn(form, u"send"_s);
        QTRY_VERIFY(!form->conflict().isEmpty());
        clickOn(form, u"send"_s);
        test::waitUntilClosed(form.data());
        QCOMPARE(crm.rules(), u"crm/ own 4, shop/ careful 2"_s);
    }

    void conflictSavesNeitherPolicyNorWorkflow()
    {
        RuledCrm crm;
        const auto form = crm.open(u"editPolicy"_s);
        setFolder(form, u"crm/prod/"_s);
        setApprovals(form, 0);
        crm.setPriority("crm", 70);
        clickOn(form, u"send"_s);
        QTRY_VERIFY(form->conflict().contains(u"Priority: 100 → 70"_s));
        QCOMPARE(crm.rules(), u"crm/ careful 2"_s);
        QCOMPARE(crm.broker.count("workflow_definitions"), 2);
        clickOn(form, u"send"_s);
        test::waitUntilClosed(form.data());
        QCOMPARE(crm.rules(), u"crm/prod/ careful 0"_s);
        // The form does not show the priority, so it keeps theirs.
        QCOMPARE(crm.broker.count("policy_rules WHERE priority = 70"), 1);
    }

    void saveIsRefusedIfRuleBecameWeakeningAfterPreview()
    {
        RuledCrm crm;
        crm.vault.write(u"shop/db"_s, {u"KEY"_s});
        crm.vault.discover();
        const auto form = crm.open(u"newPolicy"_s);
        setFolder(form, u"shop/"_s);
        QVERIFY(!ConsoleFixture::awaitPreview(form).contains(u"Weaker"_s));
        crm.editWorkflow("standard", u"min_approvers"_s, 2);
        clickOn(form, u"send"_s);
        QTRY_VERIFY(!form || !form->problem().isEmpty());
        QCOMPARE(crm.rules(), u"crm/ careful 2"_s);
        QVERIFY(ConsoleFixture::awaitPreview(form).startsWith(u"Weaker"_s));
        clickOn(form, u"send"_s);
        test::waitUntilClosed(form.data());
        QCOMPARE(crm.rules(), u"crm/ careful 2, shop/ Folder shop/ 1"_s);
    }

    void policyMoveIsRefusedIfAnotherPriorityChangedConcurrently()
    {
        RuledCrm crm;
        crm.addRule("first", 201);
        crm.addRule("second", 200);
        const auto form = crm.open<console::FormDialog>(u"movePolicy"_s);
        auto *places = ConsoleFixture::child<QComboBox>(form, u"place"_s);
        places->setCurrentIndex(places->findText(u"Above rule 2"_s, Qt::MatchStartsWith));
        ConsoleFixture::awaitPreview(form);
        // The move would not write this rule, but counts on its priority.
        crm.setPriority("second", 300);
        clickOn(form, u"send"_s);
        QTRY_VERIFY(!form || !form->problem().isEmpty());
        QCOMPARE(crm.broker.count("policy_rules WHERE priority IN (100, 201)"), 2);
        QCOMPARE(places->findText(u"Below"_s, Qt::MatchStartsWith), -1);
        QCOMPARE(places->currentIndex(), -1);
        places->setCurrentIndex(places->findText(u"Above rule 1: Folder second/"_s));
        clickOn(form, u"send"_s);
        test::waitUntilClosed(form.data());
        QVERIFY(crm.rules().startsWith(u"crm/"_s));
    }

    void concurrentPolicyChangeConflictsWithApproversOnlyEdit()
    {
        RuledCrm crm;
        const auto form = crm.open(u"editPolicy"_s);
        setApprovals(form, 1);
        crm.setPriority("crm", 900);
        clickOn(form, u"send"_s);
        QTRY_VERIFY(!form->conflict().isEmpty());
        QCOMPARE(crm.rules(), u"crm/ careful 2"_s);
        clickOn(form, u"send"_s);
        test::waitUntilClosed(form.data());
        QCOMPARE(crm.rules(), u"crm/ careful 1"_s);
        QVERIFY(crm.proxy.requests("POST /api/v1/apply").empty());
    }

    void workflowSharedDuringEditRequiresChoiceBeforeSaving()
    {
        RuledCrm crm;
        const auto form = crm.open(u"editPolicy"_s);
        setApprovals(form, 1);
        setFolder(form, u"crm/prod/"_s);
        crm.addRule("shop", 90);
        clickOn(form, u"send"_s);
        const auto *mark = ConsoleFixture::child<QLabel>(form, u"fault-shared"_s);
        QTRY_VERIFY(!mark->visibleRegion().isEmpty());
        QCOMPARE(crm.rules(), u"crm/ careful 2, shop/ careful 2"_s);
        ConsoleFixture::child<QRadioButton>(form, u"changeAll"_s)->click();
        clickOn(form, u"send"_s);
        test::waitUntilClosed(form.data());
        QCOMPARE(crm.rules(), u"crm/prod/ careful 1, shop/ careful 1"_s);
    }

    void newRuleIsCreatedOnceAfterInvalidNameAndLostResponse()
    {
        RuledCrm crm;
        const auto form = crm.open(u"newPolicy"_s);
        setFolder(form, u"shop/"_s);
        test::typeInto(form, u"name"_s, u"crm"_s);
        clickOn(form, u"send"_s);
        QTRY_VERIFY(ConsoleFixture::child<QLabel>(form, u"fault-name"_s)->isVisible());
        QCOMPARE(crm.broker.count("workflow_definitions"), 2);

        test::typeInto(form, u"name"_s, u"shop"_s);
        crm.proxy.spoil("POST /api/v1/apply", {.status = 500});
        clickOn(form, u"send"_s);
        QTRY_VERIFY(!form->problem().isEmpty());
        crm.proxy.spoilNothing();
        clickOn(form, u"send"_s);
        test::waitUntilClosed(form.data());
        QCOMPARE(crm.rules(), u"crm/ careful 2, shop/ shop 1"_s);
        QCOMPARE(crm.broker.count("workflow_definitions"), 3);
        auto *page = crm.page<console::TablePage>(u"policies"_s);
        QTRY_VERIFY(test::selectedRowIn(page).contains(u"Folder shop/"_s));
    }
};

QTEST_MAIN(TestRuleSaving)
#include "tst_rule_saving.moc"
