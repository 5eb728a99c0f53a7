// The list of rules, their form, and the test of a request.
#include "console/forms/confirm_dialog.h"
#include "console/forms/duration_field.h"
#include "console/forms/edit_dialog.h"
#include "console/pages/object_page.h"
#include "console/policies/policy_simulator.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/detail_reader.h"
#include "tests/console/support/proxied_fixture.h"
#include "tests/console/support/rule_clicks.h"
#include "tests/console/support/settle.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRadioButton>
#include <QSpinBox>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::chooseRow;
using test::clickOn;
using test::ConsoleFixture;
using test::press;
using test::Reply;
using test::typeInto;
using test::waitUntilClosed;

namespace {

QString workflowOf(test::BrokerFixture &broker, const QByteArray &name, int quorum)
{
    const Reply made = broker.post(u"/api/v1/workflows"_s, u"admin"_s,
                                   R"({"name":")" + name + R"(","min_approvers":)" +
                                       QByteArray::number(quorum) + "}");
    if (made.status != 201)
        qFatal("workflow: %d %s", made.status, made.body.constData());
    return made.object().value("id"_L1).toString();
}

QString policyOf(test::BrokerFixture &broker, const QByteArray &name, const QString &workflow,
                 const QByteArray &selector, int priority)
{
    const Reply made = broker.post(u"/api/v1/policies"_s, u"admin"_s,
                                   R"({"name":")" + name + R"(","workflow_id":")" +
                                       workflow.toLatin1() + R"(","selector":)" + selector +
                                       R"(,"priority":)" + QByteArray::number(priority) + "}");
    if (made.status != 201)
        qFatal("policy: %d %s", made.status, made.body.constData());
    return made.object().value("id"_L1).toString();
}

QJsonObject objectAt(ConsoleFixture &fixture, const QString &path)
{
    return fixture.broker.get(path, u"admin"_s).object();
}

void nameRule(QWidget *dialog, const QString &name)
{
    console::Fold::uncover(*ConsoleFixture::child<QLineEdit>(dialog, u"name"_s));
    typeInto(dialog, u"name"_s, name);
}

/// Opens the form of the rule, and waits for its content.
QPointer<console::EditDialogBase> formOf(ConsoleFixture &fixture, const QString &row)
{
    auto *page = fixture.page<console::ObjectPage>(u"policies"_s);
    chooseRow(page, row);
    press(page, u"editPolicy"_s);
    auto *form = fixture.dialog<console::EditDialogBase>();
    test::settle(fixture.session());
    return form;
}

console::PolicySimulator &simulatorOf(ConsoleFixture &fixture)
{
    clickOn(fixture.page<console::ObjectPage>(u"policies"_s), u"testRequest"_s);
    return *fixture.dialog<console::PolicySimulator>();
}

void moveTo(ConsoleFixture &fixture, const QString &place)
{
    press(fixture.page<console::ObjectPage>(u"policies"_s), u"movePolicy"_s);
    auto *form = fixture.dialog<console::FormDialog>(u"moveRuleDialog"_s);
    auto *places = ConsoleFixture::child<QComboBox>(form, u"place"_s);
    QVERIFY(places->accessibleDescription().contains(u"“sbctl apply” will reset it"_s));
    places->setCurrentIndex(places->findText(place, Qt::MatchStartsWith));
    clickOn(form, u"send"_s);
    waitUntilClosed(form);
}

bool comesToDoubt(QWidget *dialog, const QString &text)
{
    const auto *doubt = ConsoleFixture::child<console::Banner>(dialog, u"doubt"_s);
    return ConsoleFixture::waitFor(
        [&] { return doubt->isVisible() && doubt->text().contains(text); });
}

} // namespace

class TestRulePages : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void workflowCanBeCreatedEditedAndDeleted()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::ObjectPage>(u"policies"_s);
        press(page, u"newWorkflow"_s);
        QPointer<console::EditDialogBase> dialog = fixture.dialog<console::EditDialogBase>();
        typeInto(dialog, u"name"_s, u"two of us"_s);
        ConsoleFixture::child<QSpinBox>(dialog, u"min_approvers"_s)->setValue(2);
        auto *expiry =
            ConsoleFixture::child<console::DurationField>(dialog, u"request_ttl_seconds"_s);
        ConsoleFixture::child<QSpinBox>(expiry, u"number"_s)->setValue(2);
        auto *freshLogin = ConsoleFixture::child<QComboBox>(dialog, u"fresh_login_seconds"_s);
        freshLogin->setCurrentIndex(freshLogin->findData(qint64{900}));
        const QString effect = test::ruleIn(dialog) + test::sectionIn(dialog, u"terms"_s);
        QVERIFY2(effect.contains(u"needs 2 approvers"_s) &&
                     effect.contains(u"expire after 2 days"_s),
                 qPrintable(effect));
        clickOn(dialog, u"send"_s);
        waitUntilClosed(dialog.data());
        const QString id =
            fixture.broker.value("SELECT id FROM workflow_definitions WHERE name = 'two of us'");
        const QString path = u"/api/v1/workflows/"_s + id;
        QCOMPARE(objectAt(fixture, path).value("min_approvers"_L1).toInt(), 2);
        QCOMPARE(objectAt(fixture, path).value("request_ttl_seconds"_L1).toInt(), 2 * 86'400);
        QCOMPARE(objectAt(fixture, path).value("fresh_login_seconds"_L1).toInt(), 900);

        chooseRow(page, u"two of us"_s);
        clickOn(page, u"editWorkflow"_s);
        dialog = fixture.dialog<console::EditDialogBase>();
        auto *quorum = ConsoleFixture::child<QSpinBox>(dialog, u"min_approvers"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return quorum->isEnabled(); }));
        QCOMPARE(quorum->value(), 2);
        quorum->setValue(3);
        clickOn(dialog, u"send"_s);
        waitUntilClosed(dialog.data());
        QCOMPARE(objectAt(fixture, path).value("min_approvers"_L1).toInt(), 3);

        chooseRow(page, u"two of us"_s);
        clickOn(page, u"deleteWorkflow"_s);
        auto *confirm = fixture.dialog<console::ConfirmDialog>();
        typeInto(confirm, u"name"_s, u"two of us"_s);
        clickOn(confirm, u"send"_s);
        waitUntilClosed(confirm);
        QCOMPARE(fixture.broker.get(path, u"admin"_s).status, 404);
    }

    void approverGroupCanBeAddedAndRemoved()
    {
        ConsoleFixture fixture;
        fixture.broker.sql("INSERT INTO roles (name, permissions) VALUES ('security', '[]')");
        const QString path = u"/api/v1/workflows/"_s + workflowOf(fixture.broker, "careful", 1);
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::ObjectPage>(u"policies"_s);
        for (const bool isAdded : {true, false}) {
            chooseRow(page, u"careful"_s);
            clickOn(page, u"editWorkflow"_s);
            const QPointer<console::EditDialogBase> dialog =
                fixture.dialog<console::EditDialogBase>();
            auto *roles = ConsoleFixture::child<QComboBox>(dialog, u"groupRole0"_s);
            auto *number = ConsoleFixture::child<QSpinBox>(dialog, u"groupNumber0"_s);
            test::settle(fixture.session());
            QCOMPARE(number->isVisible(), !isAdded);
            if (isAdded) {
                clickOn(dialog, u"addGroup"_s);
                roles->setCurrentText(u"security"_s);
                number->setValue(2);
            } else {
                ConsoleFixture::child<QToolButton>(dialog, u"removeGroup1"_s)->click();
            }
            const auto *effect = ConsoleFixture::child<console::Banner>(dialog, u"effect"_s);
            QCOMPARE(effect->text(), u"No one has the “security” role yet."_s);
            QCOMPARE(effect->isVisible(), isAdded);
            QCOMPARE(
                test::ruleIn(dialog).endsWith(u"needs 1 approver and 2 approvals from security."_s),
                isAdded);
            clickOn(dialog, u"send"_s);
            waitUntilClosed(dialog.data());
            const QJsonValue groups = objectAt(fixture, path).value("further_groups"_L1);
            QCOMPARE(groups[0]["min_approvers"_L1].toInt(), isAdded ? 2 : 0);
        }
    }

    void newPolicyDoesNotPreselectNoApprovalWorkflow()
    {
        ConsoleFixture fixture;
        workflowOf(fixture.broker, "at once", 0);
        fixture.addRole(u"rulers"_s, R"(["policy.edit"])");
        fixture.broker.addUser(u"ruth"_s, {u"rulers"_s});
        fixture.signIn(u"ruth"_s);
        auto *page = fixture.page<console::ObjectPage>(u"policies"_s);
        clickOn(page, u"newPolicy"_s);
        QPointer<console::EditDialogBase> dialog =
            fixture.dialog<console::EditDialogBase>(u"editPolicyDialog"_s);
        auto *workflow = ConsoleFixture::child<QComboBox>(dialog, u"workflow_id"_s);
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return workflow->findText(u"at once (no approval)"_s) >= 0; }));
        QCOMPARE(workflow->currentIndex(), -1);
        nameRule(dialog, u"everything"_s);
        ConsoleFixture::child<QToolButton>(dialog, u"removeCondition"_s)->click();
        clickOn(dialog, u"send"_s);
        auto *fault = ConsoleFixture::child<QLabel>(dialog, u"fault-workflow_id"_s);
        QVERIFY(fault->isVisible());
        QCOMPARE(fixture.broker.count("policy_rules WHERE name = 'everything'"), 0);
        // The first one in the list.
        QTest::keyClick(workflow, Qt::Key_Down);
        QVERIFY(!fault->isVisible());

        workflow->setCurrentIndex(workflow->findText(u"at once (no approval)"_s));
        QCOMPARE(test::ruleIn(dialog), u"All other requests need no approval."_s);
        QCOMPARE(test::effectIn(dialog),
                 u"Values are written and revealed without anyone reviewing the request."_s);
        test::setCondition(dialog, u"environment"_s, u"dev"_s);
        QCOMPARE(test::ruleIn(dialog), u"A request in environment dev needs no approval."_s);
        // Only fields with choices have an arrow.
        QVERIFY(dialog->findChild<QComboBox *>(u"environment"_s)->property("plain").toBool());
        test::setCondition(dialog, u"project_id"_s, u"shpo"_s);
        clickOn(dialog, u"send"_s);
        QVERIFY(ConsoleFixture::child<QLabel>(dialog, u"fault-selector"_s)->isVisible());
        QCOMPARE(fixture.broker.count("policy_rules WHERE name = 'everything'"), 0);
    }

    void aPolicyIsCreatedAndAConcurrentChangeIsReported()
    {
        ConsoleFixture fixture;
        workflowOf(fixture.broker, "careful", 2);
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::ObjectPage>(u"policies"_s);
        clickOn(page, u"newPolicy"_s);
        QPointer<console::EditDialogBase> dialog =
            fixture.dialog<console::EditDialogBase>(u"editPolicyDialog"_s);
        nameRule(dialog, u"production"_s);
        auto *workflow = ConsoleFixture::child<QComboBox>(dialog, u"workflow_id"_s);
        const QString careful = u"careful (2 approvers)"_s;
        QVERIFY(ConsoleFixture::waitFor([&] { return workflow->findText(careful) >= 0; }));
        workflow->setCurrentIndex(workflow->findText(careful));
        test::setCondition(dialog, u"environment"_s, u"prod"_s);
        test::setCondition(dialog, u"environment_type"_s, u"Production"_s);
        clickOn(dialog, u"send"_s);
        QVERIFY(comesToDoubt(dialog, u"does not match any requests"_s));
        clickOn(dialog, u"send"_s);
        waitUntilClosed(dialog.data());
        const QString path =
            u"/api/v1/policies/"_s +
            fixture.broker.value("SELECT id FROM policy_rules WHERE name = 'production'");
        QJsonObject policy = objectAt(fixture, path);
        QCOMPARE(policy.value("selector"_L1)[u"environment_type"].toString(), u"prod"_s);
        QCOMPARE(policy.value("selector"_L1).toObject().value("environment"_L1).toString(),
                 u"prod"_s);

        chooseRow(page, u"production"_s);
        clickOn(page, u"editPolicy"_s);
        dialog = fixture.dialog<console::EditDialogBase>(u"editPolicyDialog"_s);
        test::settle(fixture.session());
        nameRule(dialog, u"all of production"_s);
        policy.insert(u"priority"_s, 70);
        QCOMPARE(
            fixture.broker
                .call("PUT", path, u"admin"_s, QJsonDocument(policy).toJson(QJsonDocument::Compact))
                .status,
            204);
        clickOn(dialog, u"send"_s);
        QVERIFY(comesToDoubt(dialog, u"does not match any requests"_s));
        clickOn(dialog, u"send"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return !dialog->conflict().isEmpty(); }));
        QVERIFY2(dialog->conflict().contains(u"Priority: 100 → 70"_s),
                 qPrintable(dialog->conflict()));
        QCOMPARE(ConsoleFixture::child<QLineEdit>(dialog, u"name"_s)->text(),
                 u"all of production"_s);
        // With their priority, it is another rule for the lint.
        clickOn(dialog, u"send"_s);
        QVERIFY(comesToDoubt(dialog, u"does not match any requests"_s));
        clickOn(dialog, u"send"_s);
        waitUntilClosed(dialog.data());
        QCOMPARE(objectAt(fixture, path).value("name"_L1).toString(), u"all of production"_s);
    }

    void sharedWorkflowIsCopiedUnlessUserChoosesChangeAll()
    {
        ConsoleFixture fixture;
        const QString shared = workflowOf(fixture.broker, "one", 1);
        for (const QByteArray name : {"one", "two", "three"})
            policyOf(fixture.broker, name, shared, R"({"secret_ref_prefix":")" + name + R"(/"})",
                     100);
        fixture.signIn(u"admin"_s);
        const auto change = [&](const QString &row, int approvals, const QString &offer,
                                bool isForAll) {
            const auto form = formOf(fixture, row);
            auto *all = ConsoleFixture::child<QRadioButton>(form, u"changeAll"_s);
            QVERIFY(all->isVisible() && !all->isChecked());
            QCOMPARE(all->text(), offer);
            ConsoleFixture::child<QSpinBox>(form, u"min_approvers"_s)->setValue(approvals);
            all->setChecked(isForAll);
            clickOn(form, u"send"_s);
            waitUntilClosed(form.data());
        };
        const auto needs = [&] {
            return fixture.broker.value("SELECT string_agg(p.name || ':' || w.name || ':' || "
                                        "w.min_approvers, ',' ORDER BY p.name) FROM "
                                        "policy_rules p JOIN workflow_definitions w ON w.id = "
                                        "p.workflow_id WHERE NOT p.is_system");
        };
        change(u"Folder one/"_s, 2, u"Change all 3"_s, false);
        QCOMPARE(needs(), u"one:one 2:2,three:one:1,two:one:1"_s);
        change(u"Folder two/"_s, 0, u"Change both"_s, true);
        QCOMPARE(needs(), u"one:one 2:2,three:one:0,two:one:0"_s);
    }

    void renamingRuleDoesNotModifyWorkflowWithGroups()
    {
        test::ProxiedFixture fixture;
        const QString role = fixture.broker.value("SELECT id FROM roles WHERE name = 'approver'");
        const Reply made = fixture.broker.post(
            u"/api/v1/workflows"_s, u"admin"_s,
            R"({"name":"groups","min_approvers":1,"further_groups":[{"role_id":")" +
                role.toLatin1() + R"(","min_approvers":1}]})");
        QCOMPARE(made.status, 201);
        const QString shared = made.object().value("id"_L1).toString();
        policyOf(fixture.broker, "crm", shared, R"({"secret_ref_prefix":"crm/"})", 100);
        policyOf(fixture.broker, "shop", shared, R"({"secret_ref_prefix":"shop/"})", 100);
        fixture.signIn(u"admin"_s);
        const auto form = formOf(fixture, u"Folder crm/"_s);
        nameRule(form, u"customers"_s);
        clickOn(form, u"send"_s);
        waitUntilClosed(form.data());
        QVERIFY(fixture.proxy.requests("PUT /api/v1/workflows").empty());
        QVERIFY(fixture.proxy.requests("POST /api/v1/apply").empty());
    }

    void aPolicyThatWouldNeverApplyIsOfferedAHigherPriority()
    {
        ConsoleFixture fixture;
        policyOf(fixture.broker, "broad", workflowOf(fixture.broker, "careful", 2), "{}", 150);
        fixture.signIn(u"admin"_s);
        clickOn(fixture.page<console::ObjectPage>(u"policies"_s), u"newPolicy"_s);
        const QPointer<console::EditDialogBase> dialog =
            fixture.dialog<console::EditDialogBase>(u"editPolicyDialog"_s);
        nameRule(dialog, u"billing"_s);
        auto *workflow = ConsoleFixture::child<QComboBox>(dialog, u"workflow_id"_s);
        const QString careful = u"careful (2 approvers)"_s;
        QVERIFY(ConsoleFixture::waitFor([&] { return workflow->findText(careful) >= 0; }));
        workflow->setCurrentIndex(workflow->findText(careful));
        test::setCondition(dialog, u"secret_ref_prefix"_s, u"billing/"_s);
        ConsoleFixture::awaitPreview(dialog);
        const auto *note = ConsoleFixture::child<console::Banner>(dialog, u"outranked"_s);
        QTRY_VERIFY(note->isVisible() && note->text().contains(u"“broad”"_s));
        QCOMPARE(fixture.broker.count("policy_rules WHERE name = 'billing'"), 0);
        note->findChild<QPushButton *>()->click();
        clickOn(dialog, u"send"_s);
        waitUntilClosed(dialog.data());
        QCOMPARE(fixture.broker.count("policy_rules WHERE name = 'billing' AND priority = 151"), 1);
    }

    void laxPolicyOverridingStrictOneNeedsConfirmation()
    {
        ConsoleFixture fixture;
        fixture.broker.sql(
            "INSERT INTO projects (name) VALUES ('shop'); INSERT INTO environments "
            "(project_id, name, type) SELECT id, 'live', 'prod' FROM projects;"
            "INSERT INTO environment_targets (environment_id, provider_type, secret_ref_prefix) "
            "SELECT id, 'file', 'billing/live/' FROM environments");
        policyOf(fixture.broker, "strict", workflowOf(fixture.broker, "careful", 2),
                 R"({"environment_type":"prod"})", 50);
        workflowOf(fixture.broker, "lax", 1);
        fixture.signIn(u"admin"_s);
        clickOn(fixture.page<console::ObjectPage>(u"policies"_s), u"newPolicy"_s);
        const QPointer<console::EditDialogBase> dialog =
            fixture.dialog<console::EditDialogBase>(u"editPolicyDialog"_s);
        nameRule(dialog, u"billing"_s);
        auto *workflow = ConsoleFixture::child<QComboBox>(dialog, u"workflow_id"_s);
        const QString lax = u"lax (1 approver)"_s;
        QVERIFY(ConsoleFixture::waitFor([&] { return workflow->findText(lax) >= 0; }));
        workflow->setCurrentIndex(workflow->findText(lax));
        test::setCondition(dialog, u"secret_ref_prefix"_s, u"billing/"_s);
        clickOn(dialog, u"send"_s);
        QVERIFY(comesToDoubt(dialog, u"overrides “strict” for some requests"_s));
        QVERIFY(ConsoleFixture::child<console::Banner>(dialog, u"doubt"_s)
                    ->findChild<QPushButton *>()
                    ->isHidden());
        QCOMPARE(fixture.broker.count("policy_rules WHERE name = 'billing'"), 0);
        clickOn(dialog, u"send"_s);
        waitUntilClosed(dialog.data());
        QCOMPARE(fixture.broker.count("policy_rules WHERE name = 'billing'"), 1);
    }

    void policiesAreListedByPriorityAndCanBeMoved()
    {
        ConsoleFixture fixture;
        const QString workflow = workflowOf(fixture.broker, "w", 1);
        policyOf(fixture.broker, "first", workflow, R"({"environment":"prod"})", 300);
        const QString second =
            policyOf(fixture.broker, "second", workflow, R"({"environment":"dev"})", 200);
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::ObjectPage>(u"policies"_s);
        chooseRow(page, u"second"_s);
        QCOMPARE(page->panel().view().currentSourceRow(), 1);
        moveTo(fixture, u"Above rule 1"_s);
        const QString path = u"/api/v1/policies/"_s + second;
        QCOMPARE(objectAt(fixture, path).value("priority"_L1).toInt(), 310);
        QVERIFY(ConsoleFixture::waitFor([&] {
            const auto &table = page->panel().view().table()->table();
            return table.rowCount() > 0 && table.rowId(0) == second;
        }));
        QCOMPARE(page->panel().view().currentSourceRow(), 0);
        moveTo(fixture, u"Below rule 2"_s);
        QVERIFY(ConsoleFixture::waitFor([&] {
            const auto &table = page->panel().view().table()->table();
            return table.rowCount() > 1 && table.rowId(1) == second;
        }));
        // The same policy is still selected, at its new position.
        QCOMPARE(page->panel().view().currentSourceRow(), 1);

        press(page, u"disablePolicy"_s);
        auto *confirm = fixture.dialog<console::ConfirmDialog>();
        clickOn(confirm, u"send"_s);
        waitUntilClosed(confirm);
        QCOMPARE(objectAt(fixture, path).value("enabled"_L1).toBool(), false);
    }

    void aPolicyIsDraggedBetweenOthers()
    {
        ConsoleFixture fixture;
        const QString workflow = workflowOf(fixture.broker, "w", 1);
        const QString first =
            policyOf(fixture.broker, "first", workflow, R"({"type":"read"})", 101);
        const QString second = policyOf(fixture.broker, "second", workflow, "{}", 100);
        const QString third = policyOf(fixture.broker, "third", workflow, "{}", 50);
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::ObjectPage>(u"policies"_s);
        chooseRow(page, u"third"_s);
        console::TableView &view = page->panel().view();
        QWidget *rows = view.viewport();
        const auto middleOf = [&](int row) {
            return QPoint(80, view.rowViewportPosition(row) + view.rowHeight(row) / 2);
        };
        QTest::mousePress(rows, Qt::LeftButton, {}, middleOf(2));
        QTest::mouseMove(rows, middleOf(1));
        QTest::mouseMove(rows, middleOf(1) - QPoint(0, 5));
        QTest::mouseRelease(rows, Qt::LeftButton, {}, middleOf(1) - QPoint(0, 5));
        auto *confirm = fixture.dialog<console::FormDialog>(u"moveRuleDialog"_s);
        clickOn(confirm, u"send"_s);
        waitUntilClosed(confirm);
        const auto &table = view.table()->table();
        QVERIFY(ConsoleFixture::waitFor([&] { return table.rowId(1) == third; }));
        QCOMPARE(table.rowId(0), first);
        QCOMPARE(table.rowId(2), second);
    }

    void theSimulatorMarksThePolicyThatApplies()
    {
        ConsoleFixture fixture;
        policyOf(fixture.broker, "vault shop", workflowOf(fixture.broker, "careful", 2),
                 R"({"provider_type":"vault","secret_ref_prefix":"shop/"})", 200);
        policyOf(fixture.broker, "files", workflowOf(fixture.broker, "lax", 1),
                 R"({"provider_type":"file"})", 150);
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::ObjectPage>(u"policies"_s);
        chooseRow(page, u"files"_s);
        console::PolicySimulator &simulator = simulatorOf(fixture);
        clickOn(&simulator, u"send"_s);
        QVERIFY(simulator.findChild<QLabel *>(u"fault-target_secret_ref"_s)->isVisible());
        simulator.secret().setText(u"shop/database"_s);
        clickOn(&simulator, u"send"_s);
        QVERIFY(
            ConsoleFixture::waitFor([&] { return simulator.verdict().contains(u"vault shop"_s); }));
        QVERIFY2(simulator.verdict().contains(u"needs 2 approvers"_s),
                 qPrintable(simulator.verdict()));
        const QString tried = test::cardIn(&simulator);
        QVERIFY2(tried.contains(u"vault shop, Applies\nfiles, Provider: Vault, not Files"_s),
                 qPrintable(tried));
        QCOMPARE(page->panel().view().currentSourceRow(), 0);
        // The result disappears when the form no longer describes the tested request.
        simulator.secret().setText(u"shop/search"_s);
        QCOMPARE(simulator.verdict() + test::cardIn(&simulator), QString());
    }

    void simulatorFillsInStoreOfKnownSecret()
    {
        ConsoleFixture fixture;
        const auto agent = fixture.broker.mintAgent();
        const auto reported =
            fixture.broker.asAgent(agent, "POST", u"/secrets/bulk"_s,
                                   R"({"cluster_name":"eu-1","provider_type":"vault",
                "provider_config":{"kvMount":"kv"},"items":[{"secret_ref":"shop/database"}]})");
        QVERIFY2(reported.status / 100 == 2, reported.body.constData());
        fixture.signIn(u"admin"_s);
        console::PolicySimulator &simulator = simulatorOf(fixture);
        simulator.secret().setFocus();
        QTest::keyClicks(&simulator.secret(), u"shop/database"_s);
        QTRY_COMPARE(simulator.findChild<QLineEdit *>(u"cluster"_s)->text(), u"eu-1"_s);
        clickOn(&simulator, u"send"_s);
        QTRY_COMPARE(test::factIn(&simulator, u"Tested location"_s), u"Vault · eu-1 · kv"_s);
    }

    void theSimulatorFindsTheStoreOfANewPath()
    {
        ConsoleFixture fixture;
        policyOf(fixture.broker, "files", workflowOf(fixture.broker, "careful", 2),
                 R"({"provider_type":"file","secret_ref_prefix":"shop/prod/"})", 200);
        const auto reported = fixture.broker.asAgent(
            fixture.broker.mintAgent(), "POST", u"/secrets/bulk"_s,
            R"({"cluster_name":"eu","provider_type":"file","items":[{"secret_ref":"shop/prod/db"}]})");
        QVERIFY2(reported.status / 100 == 2, reported.body.constData());
        fixture.signIn(u"admin"_s);
        console::PolicySimulator &simulator = simulatorOf(fixture);
        for (const QString &name : {u"shop/prod/cache"_s, u"eu:shop/prod/cache"_s}) {
            simulator.secret().setText(name);
            clickOn(&simulator, u"send"_s);
            test::settle(fixture.session());
            QVERIFY2(simulator.verdict().contains(u"needs 2 approvers"_s),
                     qPrintable(simulator.verdict() + simulator.problem()));
        }
    }
};

QTEST_MAIN(TestRulePages)
#include "tst_rule_pages.moc"
