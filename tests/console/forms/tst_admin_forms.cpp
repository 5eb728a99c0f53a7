// Jobs of administrators that one form does from beginning to end.
#include "console/forms/confirm_dialog.h"
#include "console/forms/name_field.h"
#include "console/pages/object_page.h"
#include "console/pages/records.h"
#include "console/requests/submit/change_several_dialog.h"
#include "console/requests/submit/submit_request_dialog.h"
#include "shared/core/uuid_text.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/detail_reader.h"
#include "tests/console/support/rule_clicks.h"
#include "tests/console/support/seeded_data.h"
#include "tests/console/support/settle.h"

#include <QCompleter>
#include <QJsonArray>
#include <QScrollBar>
#include <QSpinBox>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using console::FormDialog;
using test::clickOn;
using test::ConsoleFixture;
using test::effectIn;
using test::typeInto;
using test::waitUntilClosed;

namespace {

bool waitForEffect(QWidget *dialog, const QString &text)
{
    return ConsoleFixture::waitFor([&] { return effectIn(dialog).contains(text); });
}

/// Waits until the list has the entry, types a part of it, and presses Enter.
void typePart(QComboBox *list, const QString &entry, const QString &part)
{
    if (!ConsoleFixture::waitFor([&] { return list->findText(entry) >= 0; }))
        qFatal("the list has no %s", qPrintable(entry));
    list->setFocus();
    list->clearEditText();
    QTest::keyClicks(list, part);
    QWidget *popup = list->completer()->popup();
    QTest::keyClick(popup->isVisible() ? popup : list, Qt::Key_Return);
}

void chooseEntry(QWidget *dialog, const QString &name, const QString &entry)
{
    auto *list = ConsoleFixture::child<QComboBox>(dialog, name);
    if (!ConsoleFixture::waitFor([&] { return list->findText(entry) >= 0; }))
        qFatal("the list has no %s", qPrintable(entry));
    list->setCurrentIndex(list->findText(entry));
}

QString selectedRow(console::ObjectPage *page)
{
    const int row = page->panel().view().currentSourceRow();
    return row < 0 ? QString() : page->panel().filter().table().searchText(row);
}

void grantFromWarning(ConsoleFixture &fixture, QWidget *dialog, const QString &name)
{
    ConsoleFixture::child<console::Banner>(dialog, u"effect"_s)
        ->findChild<QPushButton *>()
        ->click();
    const QPointer<FormDialog> grant = fixture.dialog<FormDialog>(u"grantRoleDialog"_s);
    // The server makes one dry run at a time, so that of the rule must end first.
    ConsoleFixture::awaitPreview(dialog);
    // The role is offered only where the policy applies.
    QCOMPARE(test::boundIn(grant, u"environment"_s)->currentText(), u"prod"_s);
    typePart(ConsoleFixture::child<QComboBox>(grant, u"user_id"_s), name + u"@example.org"_s, name);
    clickOn(grant, u"send"_s);
    waitUntilClosed(grant.data());
}

} // namespace

class TestAdminForms : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void policyFormAlsoCreatesWorkflowAndGrantsApproverRole()
    {
        ConsoleFixture fixture;
        fixture.addRole(u"security"_s, R"(["secret.approve","secret.list"])");
        fixture.broker.addUser(u"bea"_s, {u"approver"_s});
        fixture.broker.addUser(u"zoe"_s);
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::ObjectPage>(u"policies"_s);
        page->panel().quickFilter().setText(u"hides the new one"_s);
        clickOn(page, u"newPolicy"_s);
        const QPointer<FormDialog> policy = fixture.dialog<FormDialog>(u"editPolicyDialog"_s);
        test::setCondition(policy, u"environment"_s, u"prod"_s);
        ConsoleFixture::child<QSpinBox>(policy, u"min_approvers"_s)->setValue(2);
        chooseEntry(policy, u"approver_role_id"_s, u"security"_s);
        QVERIFY(waitForEffect(policy, u"No one has the “security” role yet."_s));
        grantFromWarning(fixture, policy, u"bea"_s);
        QVERIFY(waitForEffect(policy, u"Only 1 user has the “security” role."_s));
        QVERIFY(test::ruleIn(policy).endsWith(u"needs 2 approvals from security."_s));
        QCOMPARE(ConsoleFixture::child<QPushButton>(policy, u"send"_s)->text(), u"&Save anyway"_s);
        grantFromWarning(fixture, policy, u"zoe"_s);
        QTRY_VERIFY(ConsoleFixture::child<QWidget>(policy, u"effect"_s)->isHidden());
        QCOMPARE(ConsoleFixture::child<QPushButton>(policy, u"send"_s)->text(), u"&Create rule"_s);
        clickOn(policy, u"send"_s);
        // No project has the environment yet.
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return ConsoleFixture::child<QWidget>(policy, u"doubt"_s)->isVisible(); }));
        clickOn(policy, u"send"_s);
        waitUntilClosed(policy.data());
        // The new policy is selected. The role that counts is the workflow's.
        const auto approvers = [&] { return test::sectionIn(page, u"approvers"_s); };
        QVERIFY2(ConsoleFixture::waitFor([&] {
                     return approvers().contains(u"bea"_s) && approvers().contains(u"zoe"_s);
                 }),
                 qPrintable(approvers()));
        QCOMPARE(test::detailIn(page, u"Workflow"_s), u"Environment prod"_s);
    }

    void temporaryGrantWarnsIfUserHasRolePermanently()
    {
        ConsoleFixture fixture;
        const QUuid bea = fixture.broker.addUser(u"bea"_s, {u"approver"_s});
        const QUuid role(fixture.broker.value("SELECT id FROM roles WHERE name = 'approver'"));
        fixture.signIn(u"admin"_s);
        console::NameDirectory names(fixture.session());
        const std::unique_ptr<QDialog> dialog(console::grantRole(
            fixture.session(), names, {bea, u"bea@example.org"_s}, {role, u"approver"_s}));
        dialog->show();
        typeInto(dialog.get(), u"ends_at"_s, u"14d"_s);
        QVERIFY(waitForEffect(dialog.get(), u"already has this role permanently"_s));
    }

    void policyFormShowsRoleCreatedAfterPageLoad()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::ObjectPage>(u"policies"_s);
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return !test::sectionIn(page, u"approvers"_s).isEmpty(); }));
        fixture.addRole(u"security"_s, R"(["secret.approve"])");
        const QString role = fixture.broker.value("SELECT id FROM roles WHERE name = 'security'");
        const QByteArray body = R"({"name":"w","approver_role_id":")" + role.toUtf8() + R"("})";
        QCOMPARE(fixture.broker.post(u"/api/v1/workflows"_s, u"admin"_s, body).status, 201);
        clickOn(page, u"newPolicy"_s);
        auto *policy = fixture.dialog<FormDialog>(u"editPolicyDialog"_s);
        chooseEntry(policy, u"workflow_id"_s, u"w (1 approval from security)"_s);
        test::setCondition(policy, u"secret_ref_prefix"_s, u"shop/"_s);
        QVERIFY(test::ruleIn(policy).endsWith(u"needs 1 approval from security."_s));
    }

    void newWorkflowDefaultsToEmailWhenSmtpIsConfigured()
    {
        ConsoleFixture fixture([](config::ServerConfig &config) {
            config.notifications.mail.url = QUrl(u"smtp://localhost:1"_s);
            config.notifications.mail.from = u"sb@example.org"_s;
        });
        fixture.signIn(u"admin"_s);
        clickOn(fixture.page<console::ObjectPage>(u"policies"_s), u"newPolicy"_s);
        auto *dialog = fixture.dialog<FormDialog>();
        for (const QString &channel : {u"email:approvers"_s, u"email:requester"_s})
            QTRY_VERIFY(ConsoleFixture::child<QCheckBox>(dialog, channel)->isChecked());
        QCOMPARE(fixture.broker.count("workflow_definitions"), 1);
    }

    void workflowFormNeedsNoScrollingOrChannelSyntax()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::ObjectPage>(u"policies"_s);
        test::press(page, u"newWorkflow"_s);
        QPointer<FormDialog> dialog = fixture.dialog<FormDialog>();
        // What a screen with 1920×1080 pixels has at 150 %, without a title bar and a panel.
        constexpr int lowScreen = 660;
        QVERIFY2(dialog->height() <= lowScreen, qPrintable(QString::number(dialog->height())));
        QVERIFY(!dialog->findChild<console::FormArea *>()->verticalScrollBar()->isVisible());
        QVERIFY(!ConsoleFixture::child<QWidget>(dialog, u"request_ttl_seconds"_s)->isVisible());
        typeInto(dialog, u"name"_s, u"loud"_s);
        ConsoleFixture::child<QCheckBox>(dialog, u"email:approvers"_s)->setChecked(true);
        clickOn(dialog, u"addChannel"_s);
        typeInto(dialog, u"channelAddress"_s, u"a@example.org,b@example.org"_s);
        clickOn(dialog, u"send"_s);
        QVERIFY(ConsoleFixture::child<QLabel>(dialog, u"fault-notification_channels"_s)
                    ->text()
                    .contains(u"b@example.org” must be a single plain email address"_s));
        typeInto(dialog, u"channelAddress"_s, u"https://hooks.example.org/a,b"_s);
        clickOn(dialog, u"send"_s);
        QVERIFY(ConsoleFixture::child<QLabel>(dialog, u"fault-notification_channels"_s)
                    ->text()
                    .contains(u"Choose Slack, Teams or Webhook"_s));
        chooseEntry(dialog, u"channelKind"_s, u"Slack"_s);
        clickOn(dialog, u"send"_s);
        waitUntilClosed(dialog.data());
        QVERIFY(ConsoleFixture::waitFor([&] { return selectedRow(page).contains(u"loud"_s); }));
        const QString path =
            u"/api/v1/workflows/"_s +
            fixture.broker.value("SELECT id FROM workflow_definitions WHERE name = 'loud'");
        const auto channels = [&] {
            return fixture.broker.get(path, u"admin"_s)
                .object()["notification_channels"_L1]
                .toArray();
        };
        QCOMPARE(channels(),
                 (QJsonArray{u"email:approvers"_s, u"slack:https://hooks.example.org/a,b"_s}));

        clickOn(page, u"editWorkflow"_s);
        dialog = fixture.dialog<FormDialog>();
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return ConsoleFixture::child<QWidget>(dialog, u"addChannel"_s)->isEnabled(); }));
        for (QToolButton *remove : dialog->findChildren<QToolButton *>(u"removeChannel"_s)) {
            if (remove->isVisible())
                remove->click();
        }
        clickOn(dialog, u"send"_s);
        waitUntilClosed(dialog.data());
        QCOMPARE(channels(), QJsonArray{u"email:approvers"_s});
    }

    void errorInCollapsedSectionExpandsSection()
    {
        class Folded final : public FormDialog
        {
        public:
            Folded() : FormDialog(u"t"_s, u"s"_s, Enter::Sends, nullptr)
            {
                fold(u"More"_s);
                addField(u"/rare"_s, u"Rare"_s, new QLineEdit(this));
            }

        protected:
            void send() override { showFault(u"/rare"_s, u"It is wrong."_s); }
        } dialog;

        dialog.show();
        const auto *field = dialog.findChild<QLineEdit *>();
        QVERIFY(!field->isVisible());
        clickOn(&dialog, u"send"_s);
        QVERIFY(field->isVisible());
        QVERIFY(ConsoleFixture::child<QLabel>(&dialog, u"fault-rare"_s)->isVisible());
    }

    void partialNameCompletesToOnlyMatch()
    {
        ConsoleFixture fixture;
        fixture.broker.addUser(u"joann"_s);
        fixture.broker.sql("INSERT INTO projects (name) VALUES ('shop')");
        fixture.signIn(u"admin"_s);
        console::NameDirectory names(fixture.session());
        const std::unique_ptr<QDialog> owner(console::grantRole(fixture.session(), names));
        owner->show();
        const QPointer<FormDialog> dialog = fixture.dialog<FormDialog>();
        auto *user = ConsoleFixture::child<QComboBox>(dialog, u"user_id"_s);
        auto *role = ConsoleFixture::child<QComboBox>(dialog, u"role_id"_s);
        role->clearEditText();
        typePart(role, u"developer"_s, u"dev"_s);
        QCOMPARE(role->currentText(), u"developer"_s);
        clickOn(dialog, u"changeScope"_s);
        typePart(test::boundIn(dialog, u"project_id"_s), u"shop"_s, u"sh"_s);
        QVERIFY(waitForEffect(dialog, u"only for secrets in the project “shop”"_s));
        QVERIFY(!effectIn(dialog).contains(u"approve"_s));
        // A whole address means one person only.
        typePart(user, u"joann@example.org"_s, u"ann@example.org"_s);
        QCOMPARE(user->currentText(), u"ann@example.org"_s);
        const auto *fault = ConsoleFixture::child<QLabel>(dialog, u"fault-user_id"_s);
        clickOn(dialog, u"send"_s);
        // Names that arrive late leave the error where it is.
        ConsoleFixture::child<console::NameField>(dialog, u"user_id"_s)
            ->offer({{fixture.broker.idOf(u"joann"_s), u"joann@example.org"_s}});
        QVERIFY(fault->isVisible());
        typePart(user, u"joann@example.org"_s, u"jo"_s);
        QVERIFY(ConsoleFixture::awaitPreview(dialog).contains(u"joann can"_s));
        QVERIFY(!fault->isVisible());
        // The Enter that has completed the name has granted nothing.
        QCOMPARE(fixture.broker.count("user_roles WHERE scope <> '{}'"), 0);
        ConsoleFixture::awaitPreview(dialog);
        QTest::keyClick(user, Qt::Key_Return);
        waitUntilClosed(dialog.data());
        QCOMPARE(fixture.broker.count("user_roles WHERE scope <> '{}'"), 1);
    }

    void enteredValueCountsAsKnownOnlyToUserWhoEnteredIt()
    {
        ConsoleFixture fixture;
        const QString id =
            fixture.broker.submitPatch(R"({"K":{"ask":{"email":"approver@example.org"}}})");
        QCOMPARE(fixture.broker
                     .post(u"/api/v1/requests/%1/values"_s.arg(id), u"approver"_s,
                           R"({"key_name":"K","value":"v"})")
                     .status,
                 204);
        fixture.broker.sql("UPDATE access_requests SET status = 'executed', finished_at = now()");
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::ObjectPage>(u"users"_s);
        for (const auto &[who, known] :
             {std::pair(u"approver@"_s, u"knows 1 value that is in use."_s),
              std::pair(u"developer@"_s, u"knows no values that are in use."_s)}) {
            test::chooseRow(page, who);
            test::press(page, u"disableUser"_s);
            const QPointer<console::ConfirmDialog> confirm =
                fixture.dialog<console::ConfirmDialog>();
            const auto *note = ConsoleFixture::child<console::Banner>(confirm, u"knownValues"_s);
            QTRY_VERIFY2(note->text().endsWith(known), qPrintable(note->text()));
            confirm->close();
            waitUntilClosed(confirm.data());
        }
    }

    void valuesKnownToDepartingUserAreListedForRotation()
    {
        ConsoleFixture fixture;
        const auto agent = fixture.broker.mintAgent();
        const QString read = fixture.broker.submitRead(R"(["GONE","SEEN","UNSEEN"])");
        fixture.broker.approve(read);
        test::completeRead(fixture.broker, agent, read,
                           {{u"GONE"_s, "a"}, {u"SEEN"_s, "b"}, {u"UNSEEN"_s, "c"}});
        for (const char *key : {"GONE", "SEEN"}) {
            const QString wrap = u"/api/v1/requests/%1/wraps/%2"_s.arg(
                read, fixture.broker.value("SELECT id FROM secret_wraps WHERE key_name = '"_ba +
                                           key + "'"));
            QCOMPARE(fixture.broker.get(wrap, u"developer"_s).status, 200);
        }
        // There is no limit of age.
        fixture.broker.sql("UPDATE access_requests SET created_at = now() - interval '100 days'");
        const QString written =
            fixture.broker.submitPatch(R"({"TYPED":"v","GONE":{"remove":true}})");
        fixture.broker.sql("UPDATE access_requests SET status = 'executed', finished_at = now() "
                           "WHERE id = '" +
                           written.toUtf8() + "'");
        fixture.broker.submitPatch(R"({"NEVER_WRITTEN":"v"})");
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::ObjectPage>(u"users"_s);
        test::chooseRow(page, u"developer@"_s);
        test::press(page, u"disableUser"_s);
        const QPointer<console::ConfirmDialog> confirm = fixture.dialog<console::ConfirmDialog>();
        const auto *note = ConsoleFixture::child<console::Banner>(confirm, u"knownValues"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return !note->text().contains(u"Looking for"_s); }));
        QCOMPARE(note->text(), u"developer@example.org knows 2 values that are in use."_s);
        QVERIFY(note->findChild<QPushButton *>()->isVisible());
        clickOn(confirm, u"send"_s);
        waitUntilClosed(confirm.data());

        test::press(page, u"knownValues"_s);
        auto *list = fixture.dialog<console::PlainDialog>(u"knownValuesDialog"_s);
        console::TablePanel &secrets = test::listIn(list, u"knownRows"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return secrets.filter().rowCount() == 3; }));
        QCOMPARE(ConsoleFixture::child<console::Banner>(list, u"knownSummary"_s)->text(),
                 u"developer@example.org knows 2 values that are in use."_s);
        // The replaced value comes last, and needs no request.
        secrets.view().selectSourceRow(2);
        QVERIFY(!ConsoleFixture::child<QPushButton>(list, u"requestNewValues"_s)->isEnabled());
        secrets.view().selectSourceRow(0);
        clickOn(list, u"requestNewValues"_s);
        auto *submit = fixture.dialog<console::ChangeSeveralDialog>();
        QCOMPARE(test::factIn(submit, u"Secret"_s), u"app/db"_s);
        QStringList typed = submit->findChild<console::KeyValueEditor *>()->keysWithoutValue();
        typed.sort();
        QCOMPARE(typed, (QStringList{u"SEEN"_s, u"TYPED"_s}));
    }

    void newObjectIsSelectedEvenIfNotOnLoadedPage()
    {
        ConsoleFixture fixture;
        fixture.broker.sql(
            "INSERT INTO projects (name) SELECT 'p' || n FROM generate_series(1, 250) n");
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::ObjectPage>(u"projects"_s);
        clickOn(page, u"newProject"_s);
        QPointer<FormDialog> dialog = fixture.dialog<FormDialog>();
        typeInto(dialog, u"name"_s, u"zoo"_s);
        clickOn(dialog, u"send"_s);
        waitUntilClosed(dialog.data());
        QVERIFY(ConsoleFixture::waitFor([&] { return selectedRow(page).contains(u"zoo"_s); }));
        clickOn(page, u"newEnvironment"_s);
        dialog = fixture.dialog<FormDialog>();
        typeInto(dialog, u"name"_s, u"prod"_s);
        clickOn(dialog, u"send"_s);
        waitUntilClosed(dialog.data());
        QTRY_VERIFY(!test::sectionIn(page, u"environment-prod"_s).isEmpty());
    }
};

QTEST_MAIN(TestAdminForms)
#include "tst_admin_forms.moc"
