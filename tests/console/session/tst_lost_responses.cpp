// Lost, late, rejected and falsified replies. No action happens twice, no input is lost, and the
// displayed state is correct.
#include "console/agents/create_agent_dialog.h"
#include "console/forms/plain_dialog.h"
#include "console/identity/set_password_dialog.h"
#include "console/login/change_password_dialog.h"
#include "console/pages/object_page.h"
#include "console/requests/decide/decision_dialog.h"
#include "console/requests/inbox/inbox_page.h"
#include "console/requests/reveal/reveal_dialog.h"
#include "console/requests/submit/submit_request_dialog.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/detail_reader.h"
#include "tests/console/support/proxied_fixture.h"
#include "tests/console/support/seeded_data.h"
#include "tests/console/support/shown_once.h"

#include <QClipboard>
#include <QElapsedTimer>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using test::clickOn;
using test::ConsoleFixture;
using Fixture = test::ProxiedFixture;
using test::ScriptedResponse;

namespace {

const QByteArray submits = "POST /api/v1/requests";
const QByteArray reveals = "POST /api/v1/reveals";

console::SubmitRequestDialog *openSubmit(Fixture &fixture)
{
    clickOn(fixture.allRequests(), u"newRequest"_s);
    auto *dialog = fixture.dialog<console::SubmitRequestDialog>();
    ConsoleFixture::child<QComboBox>(dialog, u"provider"_s)->setCurrentText(u"file"_s);
    test::typeInto(dialog, u"secret"_s, u"shop/db"_s);
    ConsoleFixture::child<QPlainTextEdit>(dialog, u"justification"_s)->setPlainText(u"rotate"_s);
    test::typeInto(dialog, u"key"_s, u"PASSWORD"_s);
    test::typeInto(dialog, u"value"_s, u"hidden"_s);
    return dialog;
}

template <typename Dialog> void waitForProblem(Dialog *dialog)
{
    if (!ConsoleFixture::waitFor([&] { return !dialog->problem().isEmpty(); }))
        qFatal("nothing is said");
}

console::DecisionDialog *openApprove(Fixture &fixture)
{
    auto *inbox = fixture.page<console::InboxPage>(u"inbox"_s);
    auto *approve = ConsoleFixture::child<QPushButton>(inbox, u"approve"_s);
    if (!ConsoleFixture::waitFor([&] { return approve->isVisible() && approve->isEnabled(); }))
        qFatal("nothing can be approved");
    ConsoleFixture::click(approve);
    return fixture.dialog<console::DecisionDialog>();
}

/// Opens a read request of `developer`, who must be signed in.
console::RevealDialog *openReveal(Fixture &fixture, const std::map<QString, QByteArray> &values)
{
    const QString id = fixture.broker.submitRead();
    const test::BrokerFixture::BenchAgent agent = fixture.broker.mintAgent();
    fixture.broker.approve(id);
    test::completeRead(fixture.broker, agent, id, values);
    auto *page = fixture.allRequests();
    page->open(id);
    auto *reveal = ConsoleFixture::child<QPushButton>(page, u"reveal"_s);
    if (!ConsoleFixture::waitFor([&] { return reveal->isVisible() && reveal->isEnabled(); }))
        qFatal("nothing can be revealed");
    ConsoleFixture::click(reveal);
    return fixture.dialog<console::RevealDialog>();
}

/// Clicks as soon as the button is enabled.
void revealKey(console::RevealDialog *dialog, const QString &key)
{
    QPushButton *button = nullptr;
    const auto isOffered = [&] {
        button = dialog->findChild<QPushButton *>(u"reveal-"_s + key);
        return button && button->isVisible() && button->isEnabled();
    };
    if (!ConsoleFixture::waitFor(isOffered))
        qFatal("%s is not offered", qPrintable(key));
    ConsoleFixture::click(button);
}

const core::SecretBytes &valueIn(console::RevealDialog *dialog, const QString &key)
{
    return ConsoleFixture::child<console::SecretReveal>(dialog, u"secret-"_s + key)
        ->lines()
        .value();
}

bool waitForValue(console::RevealDialog *dialog, const QString &key, std::string_view value)
{
    return ConsoleFixture::waitFor([&] { return valueIn(dialog, key).view() == value; });
}

/// Returns the button that sends the decision, as soon as it accepts input.
QPushButton *waitForSend(console::DecisionDialog *dialog)
{
    auto *send = ConsoleFixture::child<QPushButton>(dialog, u"send"_s);
    if (!ConsoleFixture::waitFor([&] { return send->isVisible() && send->isEnabled(); }))
        qFatal("the decision cannot be sent: %s", qPrintable(dialog->problem()));
    return send;
}

void typeNewPassword(console::ChangePasswordDialog *dialog)
{
    test::typeInto(dialog, u"current"_s, QString::fromLatin1(test::BrokerFixture::password));
    for (const QString &field : {u"wanted"_s, u"again"_s})
        test::typeInto(dialog, field, u"another long password"_s);
    clickOn(dialog, u"send"_s);
}

/// Returns why the sign-in form asks.
QString reasonIn(Fixture &fixture)
{
    return ConsoleFixture::child<console::Banner>(fixture.dialog<console::LoginDialog>(),
                                                  u"reason"_s)
        ->text();
}

/// The server rejects the next call with 401.
void endSession(Fixture &fixture)
{
    fixture.broker.sql("UPDATE sessions SET revoked_at = now()");
}

void addFaults()
{
    QTest::addColumn<int>("status");
    QTest::newRow("cut") << 0;
    for (const int status : {502, 503, 504})
        QTest::addRow("%d", status) << status;
}

ScriptedResponse errorTextOf(int status)
{
    return {.status = status, .body = "<html>", .cut = status == 0};
}

} // namespace

class TestLostResponses : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void retryDoesNotCreateDuplicateRequest_data() { addFaults(); }

    void retryDoesNotCreateDuplicateRequest()
    {
        QFETCH(int, status);
        Fixture fixture;
        fixture.signIn(u"developer"_s);
        console::SubmitRequestDialog *dialog = openSubmit(fixture);
        fixture.proxy.spoil(submits, errorTextOf(status));
        clickOn(dialog, u"send"_s);
        waitForProblem(dialog);
        // The request has arrived exactly once.
        QCOMPARE(fixture.broker.count("access_requests"), 1);
        QCOMPARE(fixture.proxy.submissions().size(), std::size_t{1});
        fixture.proxy.spoilNothing();
        const QPointer<QDialog> open = dialog;
        clickOn(dialog, u"send"_s);
        test::waitUntilClosed(open);
        QCOMPARE(fixture.broker.count("access_requests"), 1);
        QCOMPARE(fixture.proxy.submissions().size(), std::size_t{2});
    }

    void retryingWithADifferentRequestShowsAWarning()
    {
        Fixture fixture;
        fixture.signIn(u"developer"_s);
        console::SubmitRequestDialog *dialog = openSubmit(fixture);
        fixture.proxy.spoil(submits, {.cut = true});
        clickOn(dialog, u"send"_s);
        waitForProblem(dialog);
        fixture.proxy.spoilNothing();
        test::typeInto(dialog, u"secret"_s, u"shop/other"_s);
        clickOn(dialog, u"send"_s);
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return dialog->problem().contains(u"already received a different version"_s); }));
        QCOMPARE(fixture.broker.count("access_requests"), 1);
        // A user who continues despite the warning wants both requests.
        const QPointer<QDialog> open = dialog;
        clickOn(dialog, u"send"_s);
        test::waitUntilClosed(open);
        QCOMPARE(fixture.broker.count("access_requests"), 2);
    }

    void aVoteWhoseResponseIsLostCountsOnce()
    {
        Fixture fixture;
        const QString id = fixture.broker.submitPatch();
        fixture.signIn(u"approver"_s);
        console::DecisionDialog *dialog = openApprove(fixture);
        fixture.stopPolling();
        QPushButton *send = waitForSend(dialog);
        test::settle(fixture.session());
        fixture.proxy.spoil("POST /api/v1/decisions", {.cut = true});
        ConsoleFixture::click(send);
        waitForProblem(dialog);
        fixture.proxy.spoilNothing();
        QCOMPARE(fixture.broker.statusOf(id), u"approved"_s);
        // Only the same idempotency key makes the server accept this vote again.
        const QPointer<QDialog> open = dialog;
        ConsoleFixture::click(send);
        test::waitUntilClosed(open);
        QCOMPARE(fixture.broker.count("approvals"), 1);
    }

    void voteIsNotCastIfItsEffectChanged()
    {
        Fixture fixture;
        fixture.broker.addUser(u"zoe"_s, {u"approver"_s});
        fixture.broker.sql("UPDATE workflow_definitions SET min_approvers = 2");
        const QString id = fixture.broker.submitPatch();
        fixture.signIn(u"approver"_s);
        console::DecisionDialog *dialog = openApprove(fixture);
        QPushButton *send = waitForSend(dialog);
        // The console gets no events, so it does not know of this vote.
        QCOMPARE(fixture.broker.post(u"/api/v1/requests/"_s + id + u"/approve"_s, u"zoe"_s).status,
                 200);
        ConsoleFixture::click(send);
        waitForProblem(dialog);
        QCOMPARE(fixture.broker.statusOf(id), u"pending"_s);
        QVERIFY(ConsoleFixture::waitFor([&] {
            return ConsoleFixture::child<console::Banner>(dialog, u"effect"_s)
                ->text()
                .startsWith(u"If you approve, "_s);
        }));
        const QPointer<QDialog> open = dialog;
        ConsoleFixture::click(waitForSend(dialog));
        test::waitUntilClosed(open);
        QCOMPARE(fixture.broker.statusOf(id), u"approved"_s);
    }

    void approvalIsDisabledUntilRequestLoads()
    {
        Fixture fixture;
        fixture.broker.submitPatch();
        fixture.proxy.spoil("POST /api/v1/decisions/preview", {.status = 500});
        fixture.signIn(u"approver"_s);
        console::DecisionDialog *dialog = openApprove(fixture);
        // No refresh may help the dialog.
        const QSignalBlocker noEvents(fixture.session());
        QTRY_VERIFY(dialog->problem().startsWith(u"You can decide once the request has"_s));
        QVERIFY(!ConsoleFixture::child<QPushButton>(dialog, u"send"_s)->isEnabled());
        fixture.proxy.spoilNothing();
        waitForSend(dialog);
        QCOMPARE(dialog->problem(), QString());
    }

    void retryAfterLostResponseDoesNotCreateDuplicateAgent()
    {
        Fixture fixture;
        fixture.signIn(u"admin"_s);
        clickOn(fixture.page<console::ObjectPage>(u"stores"_s), u"connectStore"_s);
        auto *dialog = fixture.dialog<console::CreateAgentDialog>();
        test::typeInto(dialog, u"name"_s, u"eu"_s);
        test::chooseStoreType(dialog);
        fixture.proxy.spoil("POST /api/v1/agents", errorTextOf(504));
        clickOn(dialog, u"send"_s);
        waitForProblem(dialog);
        fixture.proxy.spoilNothing();
        clickOn(dialog, u"send"_s);
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return dialog->problem().contains(u"earlier attempt succeeded"_s); }));
        QCOMPARE(fixture.broker.count("agents"), 1);
    }

    void voteCanBeResentAfterSessionExpiryAndLogin()
    {
        Fixture fixture;
        fixture.broker.submitPatch();
        fixture.signIn(u"approver"_s);
        const QPointer<console::DecisionDialog> dialog = openApprove(fixture);
        auto *comment = ConsoleFixture::child<QPlainTextEdit>(dialog, u"text"_s);
        comment->setPlainText(u"checked"_s);
        QPushButton *send = waitForSend(dialog);
        endSession(fixture);
        ConsoleFixture::click(send);
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return fixture.session().state() == console::Session::State::Expired; }));
        QCOMPARE(fixture.broker.count("approvals"), 0);
        fixture.signIn(u"approver"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return dialog && dialog->isVisible(); }));
        QCOMPARE(comment->toPlainText(), u"checked"_s);
        ConsoleFixture::click(waitForSend(dialog));
        test::waitUntilClosed(dialog.data());
        QCOMPARE(fixture.broker.count("access_requests WHERE status = 'approved'"), 1);
        QCOMPARE(fixture.broker.count("approvals"), 1);
    }

    void valueCanBeRevealedAfterSessionExpiryAndLogin()
    {
        Fixture fixture;
        fixture.signIn(u"developer"_s);
        const QPointer<console::RevealDialog> dialog = openReveal(fixture, {{u"A"_s, "a"}});
        QVERIFY(ConsoleFixture::waitFor([&] {
            auto *button = dialog->findChild<QPushButton *>(u"reveal-A"_s);
            return button && button->isVisible();
        }));
        endSession(fixture);
        revealKey(dialog, u"A"_s);
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return fixture.session().state() == console::Session::State::Expired; }));
        QVERIFY(valueIn(dialog, u"A"_s).isEmpty());
        fixture.signIn(u"developer"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return dialog && dialog->isVisible(); }));
        revealKey(dialog, u"A"_s);
        QVERIFY(waitForValue(dialog, u"A"_s, "a"));
    }

    void revealRetriesAfterLostResponse()
    {
        Fixture fixture;
        fixture.signIn(u"developer"_s);
        console::RevealDialog *dialog = openReveal(fixture, {{u"A"_s, "a"}, {u"B"_s, "b"}});
        const auto asked = [&] { return static_cast<int>(fixture.proxy.requests(reveals).size()); };
        fixture.proxy.spoil(reveals, {.cut = true});
        revealKey(dialog, u"A"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return asked() > 0; }));
        fixture.proxy.spoilNothing();
        QVERIFY(waitForValue(dialog, u"A"_s, "a"));
        const int before = asked();
        revealKey(dialog, u"B"_s);
        QVERIFY(waitForValue(dialog, u"B"_s, "b"));
        QCOMPARE(asked(), before + 1);
    }

    void escapeCancelsRevealAllAfterCurrentPage()
    {
        Fixture fixture;
        fixture.signIn(u"developer"_s);
        // Two of these fit into a page.
        const QByteArray large(1024 * 1024, '\xff');
        console::RevealDialog *dialog = openReveal(
            fixture, {{u"A"_s, large}, {u"B"_s, large}, {u"C"_s, large}, {u"D"_s, large}});
        auto *all = ConsoleFixture::child<QPushButton>(dialog, u"revealAll"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return all->isVisible(); }));
        fixture.proxy.delay(reveals, 500ms);
        ConsoleFixture::click(all);
        dialog->reject();
        QVERIFY(dialog->isVisible());
        QVERIFY(waitForValue(dialog, u"B"_s, large.toStdString()));
        // Offered again, because no other value is on its way.
        QVERIFY(all->isVisible());
        QVERIFY(valueIn(dialog, u"C"_s).isEmpty());
        ConsoleFixture::click(all);
        QVERIFY(waitForValue(dialog, u"D"_s, large.toStdString()));
        QCOMPARE(fixture.proxy.requests(reveals).size(), 2U);
    }

    void lostPasswordChangeResponseSuggestsTryingNewPassword()
    {
        Fixture fixture;
        fixture.signIn(u"approver"_s);
        test::triggerMenu(fixture.window(), u"Change &password…"_s);
        auto *dialog = fixture.dialog<console::ChangePasswordDialog>();
        fixture.proxy.spoil("POST /api/v1/auth/password", {.cut = true});
        typeNewPassword(dialog);
        // Cancelling would not stop the server.
        dialog->reject();
        QVERIFY(dialog->isVisible());
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return fixture.session().state() == console::Session::State::Expired; }));
        QVERIFY2(reasonIn(fixture).contains(u"Try the new one first"_s),
                 qPrintable(reasonIn(fixture)));
    }

    void aFailedSignInAfterARequiredPasswordChangeIsReported()
    {
        Fixture fixture;
        fixture.broker.sql(
            "UPDATE users SET password_needs_change = true WHERE email LIKE 'approver@%'");
        fixture.window().askForLogin();
        auto *login = fixture.dialog<console::LoginDialog>();
        test::typeInto(login, u"email"_s, u"approver@example.org"_s);
        test::typeInto(login, u"password"_s, QString::fromLatin1(test::BrokerFixture::password));
        clickOn(login, u"send"_s);
        auto *dialog = fixture.dialog<console::ChangePasswordDialog>();
        QVERIFY(ConsoleFixture::waitFor([&] { return !fixture.window().loginDialog(); }));
        fixture.proxy.spoil("POST /api/v1/auth/login", {.cut = true});
        typeNewPassword(dialog);
        QVERIFY(ConsoleFixture::waitFor([&] { return fixture.window().loginDialog() != nullptr; }));
        QVERIFY2(reasonIn(fixture).startsWith(u"Your password was changed."_s),
                 qPrintable(reasonIn(fixture)));
    }

    void setPasswordDialogCannotBeCancelledWhileSaving()
    {
        Fixture fixture;
        fixture.signIn(u"admin"_s);
        auto *users = fixture.page<console::ObjectPage>(u"users"_s);
        test::chooseRow(users, u"developer@example.org"_s);
        test::press(users, u"setPassword"_s);
        const QPointer<console::SetPasswordDialog> dialog =
            fixture.dialog<console::SetPasswordDialog>();
        for (const QString &field : {u"password"_s, u"again"_s})
            test::typeInto(dialog, field, u"another long password"_s);
        fixture.proxy.delay("", 500ms);
        clickOn(dialog, u"send"_s);
        dialog->reject();
        QVERIFY(dialog->isVisible());
        test::waitUntilClosed(dialog.data());
    }

    void oneTimeSecretArrivingAfterLockIsDiscarded_data()
    {
        QTest::addColumn<QString>("page");
        QTest::addColumn<QString>("button");
        QTest::addColumn<QString>("field");
        QTest::addColumn<QByteArray>("path");
        QTest::newRow("agent") << u"stores"_s << u"connectStore"_s << u"name"_s
                               << "POST /api/v1/agents"_ba;
        QTest::newRow("account") << u"users"_s << u"newUser"_s << u"email"_s
                                 << "POST /api/v1/users"_ba;
        QTest::newRow("token") << u"users"_s << u"newToken"_s << u"name"_s
                               << "POST /api/v1/users"_ba;
    }

    void oneTimeSecretArrivingAfterLockIsDiscarded()
    {
        QFETCH(const QString, page);
        QFETCH(const QString, button);
        QFETCH(const QString, field);
        QFETCH(const QByteArray, path);
        Fixture fixture;
        fixture.signIn(u"admin"_s);
        auto *list = fixture.page<console::TablePage>(page);
        if (button == u"newToken"_s)
            test::chooseRow(list, u"admin@example.org"_s);
        test::press(list, button);
        auto *dialog = fixture.dialog<console::OnceDialog>();
        if (button == "connectStore"_L1)
            test::chooseStoreType(dialog);
        test::typeInto(dialog, field, u"new@example.org"_s);
        fixture.proxy.delay(path, 1s);
        clickOn(dialog, u"send"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return !fixture.proxy.requests(path).empty(); }));
        fixture.session().lock();
        QVERIFY(ConsoleFixture::waitFor([&] { return !dialog->problem().isEmpty(); }));
        QVERIFY2(dialog->problem().contains(u"locked"_s), qPrintable(dialog->problem()));
        QVERIFY(dialog->findChild<console::SecretReveal *>()->lines().value().isEmpty());
    }

    void revealedValueArrivingAfterLockIsDiscarded()
    {
        Fixture fixture;
        fixture.signIn(u"developer"_s);
        const QPointer<console::RevealDialog> dialog = openReveal(fixture, {{u"A"_s, "a"}});
        fixture.proxy.delay(reveals, 1s);
        revealKey(dialog, u"A"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return !fixture.proxy.requests(reveals).empty(); }));
        fixture.session().lock();
        QVERIFY(ConsoleFixture::waitFor([&] { return !dialog->problem().isEmpty(); }));
        QVERIFY2(dialog->problem().contains(u"locked"_s), qPrintable(dialog->problem()));
        QVERIFY(valueIn(dialog, u"A"_s).isEmpty());
    }

    void lateValueIsNotCopiedAfterNewerCopyOrLock()
    {
        Fixture fixture;
        fixture.signIn(u"developer"_s);
        auto *dialog = openReveal(fixture, {{u"A"_s, "a"}, {u"B"_s, "b"}, {u"C"_s, "c"}});
        const auto copy = [dialog](const QString &key) {
            clickOn(ConsoleFixture::child<QWidget>(dialog, u"secret-"_s + key), u"copy"_s);
        };
        revealKey(dialog, u"A"_s);
        QVERIFY(waitForValue(dialog, u"A"_s, "a"));
        fixture.proxy.delay(reveals, 1s);
        copy(u"B"_s);
        copy(u"A"_s);
        QVERIFY(waitForValue(dialog, u"B"_s, "b"));
        QVERIFY(QGuiApplication::clipboard()->text() != u"b"_s);
        const auto before = fixture.proxy.requests(reveals).size();
        copy(u"C"_s);
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return fixture.proxy.requests(reveals).size() > before; }));
        fixture.session().lock();
        const auto *last = ConsoleFixture::child<console::RevealedValue>(dialog, u"secret-C"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return !last->isLoading(); }));
        QCOMPARE(QGuiApplication::clipboard()->text(), QString());
    }

    void slowSubmitKeepsUiResponsiveAndSendsOnce()
    {
        Fixture fixture;
        fixture.signIn(u"developer"_s);
        console::SubmitRequestDialog *dialog = openSubmit(fixture);
        const QPointer<QDialog> open = dialog;
        // Delays all replies, including those to the window's background calls.
        constexpr std::chrono::milliseconds late = 10s;
        fixture.proxy.delay("", late);
        QElapsedTimer sinceClick;
        auto *send = ConsoleFixture::child<QPushButton>(dialog, u"send"_s);
        sinceClick.start();
        ConsoleFixture::click(send);
        const auto *busy = dialog->findChild<console::BusyBar *>();
        QVERIFY(busy->maximum() != 0);
        QVERIFY(ConsoleFixture::waitFor([&] { return busy->maximum() == 0; }));
        // Nominally after 300 ms, but the timer may fire early.
        QVERIFY(sinceClick.elapsed() >= 250);
        // Simulates an impatient user who clicks repeatedly. The form makes two calls, because it
        // first asks whether the secret is locked. Each has the same time.
        bool hasClickedWhileSubmitting = false;
        while (open && open->isVisible() && !sinceClick.hasExpired(test::deadlineMs)) {
            hasClickedWhileSubmitting = !fixture.proxy.submissions().empty();
            QTest::mouseClick(send, Qt::LeftButton);
            QTest::keyClick(dialog, Qt::Key_Return, Qt::ControlModifier);
            QTest::keyClick(ConsoleFixture::child<QLineEdit>(dialog, u"secret"_s), Qt::Key_Return);
            QTest::qWait(500);
        }
        QVERIFY(!open || !open->isVisible());
        QVERIFY(sinceClick.elapsed() >= late.count() * 9 / 10);
        QVERIFY2(hasClickedWhileSubmitting, "the window stood still until the answer came");
        QCOMPARE(fixture.proxy.submissions().size(), std::size_t{1});
        QCOMPARE(fixture.broker.count("access_requests"), 1);
    }
};

QTEST_MAIN(TestLostResponses)
#include "tst_lost_responses.moc"
