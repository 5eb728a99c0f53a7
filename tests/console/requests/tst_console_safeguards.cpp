// What keeps a form or a confirmation from sending something that the user didn't intend, and a
// failure from looking like a success. SB_TEST_PICTURES=FOLDER saves screenshots.
#include "console/requests/decide/decision_dialog.h"
#include "console/requests/inbox/inbox_page.h"
#include "console/requests/submit/change_several_dialog.h"
#include "console/requests/text/decision_text.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/proxied_fixture.h"
#include "tests/console/support/sample_sets.h"
#include "tests/console/support/settle.h"

#include <QClipboard>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using console::InboxPage;
using console::SubmitRequestDialog;
using test::ConsoleFixture;
using test::expectText;
using test::SampleShop;
using test::savePicture;

namespace {

/// Records whether the button was enabled when a text was first painted.
struct PaintSpy : QObject
{
    PaintSpy(QWidget &watched, QString wanted) : dialog(watched), text(std::move(wanted))
    {
        qApp->installEventFilter(this);
    }

    bool eventFilter(QObject *, QEvent *event) override
    {
        if (event->type() == QEvent::Paint && !wasEnabled &&
            test::visibleTextOf(&dialog).contains(text))
            wasEnabled = ConsoleFixture::child<QPushButton>(&dialog, u"send"_s)->isEnabled();
        return false;
    }

    QWidget &dialog;
    QString text;
    std::optional<bool> wasEnabled;
};

} // namespace

class TestConsoleSafeguards : public QObject
{
    Q_OBJECT

    static InboxPage *inboxOf(ConsoleFixture &fixture, const QString &user, const QString &id = {})
    {
        fixture.signIn(user);
        fixture.window().resize(1280, 730);
        auto *inbox = fixture.page<InboxPage>(u"inbox"_s);
        test::settle(fixture.session());
        if (!id.isEmpty())
            inbox->open(id);
        test::settle(fixture.session());
        return inbox;
    }

    static void press(QWidget *parent, const QString &name)
    {
        ConsoleFixture::click(test::awaitOffer(parent, name));
    }

    /// Has a colleague change the secret's password.
    static void rotate(SampleShop &shop, const QString &ref)
    {
        shop.vault.execute(ref, R"({"key_values":{"PASSWORD":"r7Tn2pXc"}})", u"admin"_s);
    }

    static void reveal(ConsoleFixture &fixture, SampleShop &shop, const QString &ref)
    {
        const QString id = shop.vault.execute(ref, R"({"target_keys":["PASSWORD"]})");
        const QString wrap = fixture.broker.value(
            "SELECT id FROM secret_wraps WHERE request_id = '" + id.toUtf8() + "'");
        QCOMPARE(fixture.broker
                     .post(u"/api/v1/requests/%1/wraps/%2/consume"_s.arg(id, wrap), u"developer"_s)
                     .status,
                 200);
    }

    /// Opens the form for the same values in all of `refs`, and pastes `lines`.
    static SubmitRequestDialog *importInto(ConsoleFixture &fixture, const QStringList &refs,
                                           const QString &lines)
    {
        inboxOf(fixture, u"developer"_s)->submit();
        auto *form = fixture.dialog<SubmitRequestDialog>();
        form->startWith({.type = api::RequestType::Patch,
                         .justification = u"OPS-1"_s,
                         .targetProviderType = u"vault"_s});
        for (const QString &ref : refs) {
            test::typeInto(form, u"secret"_s, ref);
            test::typeInto(form, u"cluster"_s, u"eu-1"_s);
            if (ref != refs.back())
                test::clickOn(form, u"anotherSecret"_s);
        }
        QGuiApplication::clipboard()->setText(lines);
        test::clickOn(form, u"pasteEnv"_s);
        return form;
    }

    static int pendingIn(ConsoleFixture &fixture)
    {
        return fixture.broker.count("access_requests WHERE status = 'pending'");
    }

    static void expectFaultAtReason(ConsoleFixture &fixture, QWidget *form)
    {
        press(form, u"send"_s);
        const auto *fault = ConsoleFixture::child<QLabel>(form, u"fault-justification"_s);
        QTRY_VERIFY(fault->text().contains(u"contains one of the new values"_s));
        QCOMPARE(fixture.broker.count("access_requests"), 0);
    }

private Q_SLOTS:

    void confirmationPausesWhenItsContentChanges_data()
    {
        QTest::addColumn<QString>("button");
        QTest::addColumn<bool>("isSet");
        QTest::addColumn<bool>("isReview");
        QTest::newRow("single") << u"approve"_s << false << false;
        QTest::newRow("rejection") << u"reject"_s << false << false;
        QTest::newRow("emergency") << u"emergency"_s << false << false;
        QTest::newRow("review") << u"emergency"_s << false << true;
        QTest::newRow("set") << u"approve"_s << true << false;
        QTest::newRow("emergency for a set") << u"emergency"_s << true << false;
    }

    void confirmationPausesWhenItsContentChanges()
    {
        QFETCH(const QString, button);
        QFETCH(const bool, isSet);
        QFETCH(const bool, isReview);
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        const QStringList refs = shop.addSecrets(u"shop/prod/db-"_s, 2);
        const QString id =
            isSet ? shop.submitSet(refs).front() : shop.submit(refs[0], u"k8Qz3mVw"_s);
        shop.vault.work();
        if (isReview)
            QCOMPARE(fixture.broker
                         .post(u"/api/v1/requests/%1/emergency"_s.arg(id), u"sam"_s,
                               R"({"reason":"Outage"})")
                         .status,
                     200);
        InboxPage *inbox = inboxOf(fixture, u"approver"_s, id);
        QTRY_VERIFY(fixture.session().isLive());
        press(inbox, button);
        auto *dialog = fixture.dialog<console::FormDialog>();
        test::settle(fixture.session());
        test::awaitOffer(dialog, u"send"_s);
        // A review gets no new comments and a rejection shows none, so change the requester's name
        // instead. The agent's write or the comment then makes the dialog reload.
        const bool renames = isReview || button == "reject"_L1;
        const PaintSpy spy(*dialog, renames ? u"Sven Okafor-Berg"_s : u"Do not approve"_s);
        if (renames)
            fixture.broker.sql("UPDATE users SET display_name = 'Sven Okafor-Berg' "
                               "WHERE email = 'developer@example.org'");
        if (isReview)
            shop.vault.work();
        else
            shop.comment(id, u"carla"_s, u"Do not approve"_s);
        QTRY_VERIFY(spy.wasEnabled.has_value());
        QCOMPARE(spy.wasEnabled, false);
        test::awaitOffer(dialog, u"send"_s);
    }

    void manyEmptyValuesDoNotHideAPlaceholder()
    {
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        QString lines;
        for (int number = 0; number < 21; ++number)
            lines += u"SETTING_%1=\n"_s.arg(number);
        press(importInto(fixture, shop.addSecrets(u"shop/prod/db-"_s, 1),
                         lines + u"Z_PASS=changeme"_s),
              u"send"_s);
        auto *question = fixture.dialog<QDialog>(u"valueQuestion"_s);
        expectText(question, u"Z_PASS: looks like a placeholder\nSETTING_0: empty"_s);
        savePicture(question, u"many-empty-values"_s);
    }

    void outdatedImportMustBeConfirmed_data()
    {
        QTest::addColumn<int>("count");
        QTest::newRow("one secret") << 1;
        QTest::newRow("several secrets") << 2;
    }

    void outdatedImportMustBeConfirmed()
    {
        QFETCH(const int, count);
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        const QStringList refs = shop.addSecrets(u"shop/prod/db-"_s, count);
        reveal(fixture, shop, refs[0]);
        rotate(shop, refs[0]);
        const QPointer form = importInto(fixture, refs, u"PASSWORD=k8Qz3mVw\nLOG_LEVEL=debug"_s);
        press(form, u"send"_s);
        auto *question = fixture.dialog<QDialog>(u"valueQuestion"_s);
        expectText(question, refs[0] + u": Someone else changed “PASSWORD”"_s);
        savePicture(question, u"outdated-import"_s);
        QCOMPARE(pendingIn(fixture), 0);
        press(question, u"send"_s);
        test::waitUntilClosed(form.data());
        QCOMPARE(pendingIn(fixture), count);
    }

    void typedValueIsNotTreatedAsAnImport()
    {
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        const QStringList refs = shop.addSecrets(u"shop/prod/db-"_s, 1);
        reveal(fixture, shop, refs[0]);
        rotate(shop, refs[0]);
        const QPointer form = importInto(fixture, refs, u"PASSWORD=k8Qz3mVw\nLOG_LEVEL=debug"_s);
        test::typeInto(&form->keys().rowOf(u"PASSWORD"_s), u"value"_s, u"w3Jd9sLq"_s);
        press(form, u"send"_s);
        test::waitUntilClosed(form.data());
        QCOMPARE(pendingIn(fixture), 1);
    }

    void reasonWithTheValueIsRefusedAtItsField()
    {
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        auto *form =
            importInto(fixture, shop.addSecrets(u"shop/prod/db-"_s, 2), u"PASSWORD=k8Qz3mVw"_s);
        ConsoleFixture::child<QPlainTextEdit>(form, u"justification"_s)
            ->setPlainText(u"The vendor sent k8Qz3mVw"_s);
        expectFaultAtReason(fixture, form);
        savePicture(form, u"value-in-reason"_s);
    }

    void reasonWithTheLastSecretsValueStopsEveryRequest()
    {
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        std::vector<console::SecretToChange> secrets;
        for (const QString &ref : shop.addSecrets(u"shop/prod/db-"_s, 2))
            secrets.push_back({.name = ref,
                               .draft = {{.targetProviderType = u"vault"_s,
                                          .targetSecretRef = ref,
                                          .targetKeys = {u"PASSWORD"_s},
                                          .clusterName = u"eu-1"_s}}});
        fixture.signIn(u"developer"_s);
        console::ChangeSeveralDialog form(fixture.session(), secrets,
                                          u"The vendor sent w3Jd9sLq"_s);
        form.show();
        const auto editors = form.findChildren<console::KeyValueEditor *>();
        test::typeInto(&editors.front()->rowOf(u"PASSWORD"_s), u"value"_s, u"k8Qz3mVw"_s);
        test::typeInto(&editors.back()->rowOf(u"PASSWORD"_s), u"value"_s, u"w3Jd9sLq"_s);
        expectFaultAtReason(fixture, &form);
    }

    void correctionDoesNotRepeatTheOriginalEnvironment()
    {
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        const QString id =
            shop.submit(shop.addSecrets(u"shop/prod/db-"_s, 1).front(), u"k8Qz3mVw"_s);
        fixture.broker.sql("UPDATE workflow_definitions SET min_approvers = 2; "
                           "DELETE FROM environment_targets");
        InboxPage *inbox = inboxOf(fixture, u"developer"_s, id);
        expectText(inbox, u"stricter"_s);
        savePicture(inbox, u"stricter-rule"_s);
        press(inbox, u"again"_s);
        const QPointer form = fixture.dialog<SubmitRequestDialog>();
        QVERIFY(!form->findChild<QWidget *>(u"project"_s));
        QVERIFY(!form->findChild<QWidget *>(u"environment"_s));
        press(form, u"send"_s);
        test::waitUntilClosed(form.data());
        QCOMPARE(fixture.broker.count("access_requests WHERE status = 'pending' AND "
                                      "corrects_id IS NOT NULL AND project_id IS NULL"),
                 1);
    }

    void confirmationExplainsAStricterRule()
    {
        ConsoleFixture fixture;
        SampleShop shop(fixture.broker);
        const QString id =
            shop.submit(shop.addSecrets(u"shop/prod/db-"_s, 1).front(), u"k8Qz3mVw"_s);
        shop.vault.work();
        press(inboxOf(fixture, u"approver"_s, id), u"approve"_s);
        auto *dialog = fixture.dialog<console::FormDialog>();
        QPushButton *send = test::awaitOffer(dialog, u"send"_s);
        fixture.broker.sql("UPDATE workflow_definitions SET min_approvers = 2");
        send->click();
        QTRY_VERIFY(send->isHidden());
        QVERIFY2(dialog->problem().contains(u"stricter"_s), qPrintable(dialog->problem()));
    }

    void lastApproverSeesNewWarningOfApprovedMember()
    {
        test::ProxiedFixture fixture;
        SampleShop shop(fixture.broker);
        const QStringList refs = shop.addSecrets(u"shop/prod/db-"_s, 2);
        const QStringList ids = shop.submitSet(refs);
        fixture.broker.approve(ids[0]);
        InboxPage *inbox = inboxOf(fixture, u"carla"_s, ids[1]);
        fixture.stopPolling();
        press(inbox, u"approve"_s);
        auto *dialog = fixture.dialog<console::DecisionDialog>();
        test::settle(fixture.session());
        rotate(shop, refs[0]);
        press(dialog, u"send"_s);
        expectText(dialog, u"overwrite"_s);
        savePicture(dialog, u"set-newer-value"_s);
        QCOMPARE(fixture.broker.statusOf(ids[1]), u"pending"_s);
    }

    void failedVoteIsShownAsAFailure()
    {
        test::ProxiedFixture fixture;
        SampleShop shop(fixture.broker);
        const QStringList refs = shop.addSecrets(u"shop/prod/db-"_s, 2);
        const QString id = shop.submit(refs[0], u"k8Qz3mVw"_s);
        // The inbox moves on to this request after the vote, so only a notice reports the failure.
        shop.submit(refs[1], u"k8Qz3mVw"_s);
        rotate(shop, refs[0]);
        InboxPage *inbox = inboxOf(fixture, u"carla"_s, id);
        fixture.stopPolling();
        press(inbox, u"approve"_s);
        auto *dialog = fixture.dialog<console::FormDialog>();
        test::awaitOffer(dialog, u"send"_s);
        // A vote without `seen_warnings` makes the server fail the change. The console gets that
        // vote's response.
        const QString path = u"/api/v1/requests/%1/approve"_s.arg(id);
        const test::Reply failed = fixture.broker.post(path, u"carla"_s);
        const QString reason = failed.object()[u"failure_reason"].toString();
        QVERIFY2(!reason.isEmpty(), failed.body.constData());
        fixture.proxy.spoil("POST /api/v1/decisions",
                            {.status = 200, .body = '[' + failed.body + ']'});
        press(dialog, u"send"_s);
        QTRY_VERIFY(inbox->notice().contains(reason.left(20)));
        QCOMPARE(inbox->notices().shown().tone, console::Tone::Bad);
        QVERIFY(!inbox->notice().contains(u"Approved"_s));
        savePicture(inbox, u"failed-vote"_s);
    }

    void noticeForSeveralRequestsGivesTheReasonForAFailure()
    {
        const std::vector<api::AccessRequest> requests{
            {.status = api::RequestStatus::Failed, .failureReason = u"A newer value"_s},
            {.status = api::RequestStatus::Approved}};
        QVERIFY(console::decisionNotice(api::DecisionAction::Approve, requests)
                    .endsWith(u"A newer value"_s));
        QVERIFY(console::noticeOfSubmissions(requests).endsWith(u"A newer value"_s));
    }
};

QTEST_MAIN(TestConsoleSafeguards)
#include "tst_console_safeguards.moc"
