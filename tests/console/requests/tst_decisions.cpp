// Approval and rejection: only on purpose, only once, and never after another approver's decision.
#include "console/requests/decide/decision_dialog.h"
#include "console/requests/inbox/inbox_page.h"
#include "shared/core/uuid_text.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/settle.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QKeyEvent>
#include <QLabel>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScreen>
#include <QScrollBar>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using console::DecisionDialog;
using test::ConsoleFixture;

namespace {

/// Returns the inbox with one request that can be decided.
console::InboxPage *openInbox(ConsoleFixture &fixture)
{
    fixture.signIn(u"approver"_s);
    auto *inbox = fixture.page<console::InboxPage>(u"inbox"_s);
    auto *approve = ConsoleFixture::child<QPushButton>(inbox, u"approve"_s);
    if (!ConsoleFixture::waitFor([&] { return approve->isVisible() && approve->isEnabled(); }))
        qFatal("nothing can be approved");
    return inbox;
}

/// Returns the button that sends the decision, as soon as it accepts input.
QPushButton *waitForSend(DecisionDialog *dialog)
{
    auto *send = ConsoleFixture::child<QPushButton>(dialog, u"send"_s);
    if (!ConsoleFixture::waitFor([&] { return send->isVisible() && send->isEnabled(); }))
        qFatal("the decision cannot be sent: %s", qPrintable(dialog->problem()));
    return send;
}

QString effectIn(DecisionDialog *dialog)
{
    return ConsoleFixture::child<console::Banner>(dialog, u"effect"_s)->text();
}

/// Presses a key as if it were held down.
void repeatKey(QWidget *widget, Qt::Key key, const QString &text)
{
    for (int times = 0; times < 5; ++times) {
        QKeyEvent press(QEvent::KeyPress, key, Qt::NoModifier, text, true);
        QCoreApplication::sendEvent(widget, &press);
        QKeyEvent release(QEvent::KeyRelease, key, Qt::NoModifier, text, true);
        QCoreApplication::sendEvent(widget, &release);
    }
}

} // namespace

class TestDecisions : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void filteringOutRequestHidesItsDetails()
    {
        ConsoleFixture fixture;
        (void)fixture.broker.submitPatch();
        console::InboxPage *inbox = openInbox(fixture);
        auto *approve = ConsoleFixture::child<QPushButton>(inbox, u"approve"_s);
        inbox->panel().quickFilter().setText(u"no such thing"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return !approve->isVisible(); }));
        inbox->panel().quickFilter().clear();
        QVERIFY(ConsoleFixture::waitFor([&] { return approve->isVisible(); }));
    }

    void outstandingApproverGroupIsShownWithItsMembers()
    {
        ConsoleFixture fixture;
        fixture.broker.sql(
            "INSERT INTO roles (name, permissions) VALUES ('security', '[]');"
            "UPDATE workflow_definitions SET further_groups = (SELECT "
            "jsonb_build_array(jsonb_build_object("
            "'role_id', id, 'role_name', name, 'min_approvers', 1)) FROM roles WHERE "
            "name = 'security')");
        fixture.broker.addUser(u"sam"_s, {u"approver"_s, u"security"_s});
        const QString id = fixture.broker.submitPatch();
        QCOMPARE(fixture.broker.post(u"/api/v1/requests/%1/approve"_s.arg(id), u"admin"_s).status,
                 200);
        console::InboxPage *inbox = openInbox(fixture);
        QTRY_COMPARE(test::approversIn(inbox), u"sam"_s);
        QVERIFY(std::ranges::any_of(inbox->findChildren<console::TextBlock *>(),
                                    [](const console::TextBlock *step) {
                                        return step->text() == u"Needs 1 approval from security"_s;
                                    }));
        ConsoleFixture::click(ConsoleFixture::child<QPushButton>(inbox, u"approve"_s));
        auto *dialog = fixture.dialog<DecisionDialog>();
        waitForSend(dialog);
        QCOMPARE(effectIn(dialog),
                 u"Your role has enough approvals. 1 more approval is needed from “security”."_s);
    }

    void unknownOutcomeShowsAffectedKeysAndPriorVersion()
    {
        ConsoleFixture fixture;
        const QUuid id(fixture.broker.submitPatch());
        fixture.broker.sql(R"(UPDATE access_requests SET status = 'failed', outcome = 'unknown',
            target_provider_type = 'vault',
            version_before = '3', failure_reason = 'Vault did not respond.')");
        fixture.signIn(u"developer"_s);
        auto *page = fixture.allRequests();
        fixture.window().openRequest(id);
        QVERIFY(ConsoleFixture::waitFor([&] {
            return page->detail().outcome().contains(u"whether these keys changed: “K”"_s);
        }));
        const auto facts = page->detail().findChildren<console::TextBlock *>();
        QVERIFY(std::any_of(facts.begin(), facts.end(), [](const console::TextBlock *fact) {
            return fact->isVisible() && fact->toPlainText() == "3 before the change"_L1;
        }));
    }

    void doubleClickOnApproveCastsOneVote()
    {
        ConsoleFixture fixture;
        const QString id = fixture.broker.submitPatch();
        console::InboxPage *inbox = openInbox(fixture);
        ConsoleFixture::click(ConsoleFixture::child<QPushButton>(inbox, u"approve"_s));
        auto *dialog = fixture.dialog<DecisionDialog>();
        ConsoleFixture::child<QPlainTextEdit>(dialog, u"text"_s)->setPlainText(u"ok"_s);
        QPushButton *send = waitForSend(dialog);
        send->click();
        send->click();
        QVERIFY(
            ConsoleFixture::waitFor([&] { return fixture.broker.statusOf(id) == u"approved"_s; }));
        QCOMPARE(fixture.broker.count("approvals WHERE comment = 'ok'"), 1);
        QVERIFY(ConsoleFixture::waitFor([&] { return inbox->panel().shownState() == u"empty"_s; }));
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return inbox->detail().outcome().startsWith(u"Approved by approver"_s); }));
        QVERIFY(!ConsoleFixture::child<QPushButton>(inbox, u"approve"_s)->isVisible());
    }

    /// Some identity providers let people choose their name, also that of a colleague.
    void requesterIsShownWithEmailAddress()
    {
        ConsoleFixture fixture;
        QVERIFY(!fixture.broker.submitPatch().isEmpty());
        fixture.broker.sql("UPDATE users SET display_name = 'Ben Example' "
                           "WHERE email = 'developer@example.org'");
        console::InboxPage *inbox = openInbox(fixture);
        const QString person = u"Ben Example (developer@example.org)"_s;
        const auto showsRequester = [&](const QWidget *place) {
            const auto texts = place->findChildren<console::TextBlock *>();
            return std::any_of(texts.begin(), texts.end(), [&](const console::TextBlock *text) {
                return text->isVisible() &&
                       text->toPlainText() == u"Ben Example's reason (developer@example.org)"_s;
            });
        };
        QVERIFY(showsRequester(&inbox->detail()));
        const QString row =
            inbox->panel().filter().index(0, 0).data(Qt::AccessibleTextRole).toString();
        QVERIFY2(row.startsWith(person), qPrintable(row));
        ConsoleFixture::click(ConsoleFixture::child<QPushButton>(inbox, u"approve"_s));
        QVERIFY(showsRequester(fixture.dialog<DecisionDialog>()));
    }

    void onlyADeliberateKeyPressApproves()
    {
        ConsoleFixture fixture;
        const QString id = fixture.broker.submitPatch();
        console::InboxPage *inbox = openInbox(fixture);
        inbox->panel().view().setFocus();
        QTest::keyClick(&inbox->panel().view(), Qt::Key_A);
        auto *dialog = fixture.dialog<DecisionDialog>();
        auto *comment = ConsoleFixture::child<QPlainTextEdit>(dialog, u"text"_s);
        // Typed ahead, before the user can have read the question.
        QTest::keyClick(dialog, Qt::Key_Return);
        QTest::keyClick(dialog, Qt::Key_Return, Qt::ControlModifier);
        QTest::keyClick(dialog, Qt::Key_Space);
        QPushButton *send = waitForSend(dialog);
        QVERIFY(ConsoleFixture::waitFor([&] { return dialog->focusWidget() == send; }));
        for (const auto &[key, text] :
             {std::pair{Qt::Key_A, u"a"_s}, {Qt::Key_Return, u"\r"_s}, {Qt::Key_Space, u" "_s}})
            repeatKey(send, key, text);
        // In the comment, Enter begins a new line.
        comment->setFocus();
        QTest::keyClicks(comment, u"ok"_s);
        QTest::keyClick(comment, Qt::Key_Return);
        test::settle(fixture.session());
        QVERIFY(dialog->isVisible());
        QCOMPARE(fixture.broker.statusOf(id), u"pending"_s);
        QCOMPARE(fixture.broker.count("approvals"), 0);
        QTest::keyClick(comment, Qt::Key_Return, Qt::ControlModifier);
        QVERIFY(
            ConsoleFixture::waitFor([&] { return fixture.broker.statusOf(id) == u"approved"_s; }));
        QCOMPARE(fixture.broker.count("approvals WHERE comment = 'ok'"), 1);
    }

    void twoKeystrokesApproveAndSelectNextRequest()
    {
        ConsoleFixture fixture;
        for (int number = 0; number < 3; ++number)
            QVERIFY(!fixture.broker.submitPatch().isEmpty());
        console::InboxPage *inbox = openInbox(fixture);
        console::TableView &view = inbox->panel().view();
        QVERIFY(ConsoleFixture::waitFor([&] { return view.model()->rowCount() == 3; }));
        view.setFocus();
        QSet<QUuid> decided;
        for (int left = 2; left >= 0; --left) {
            QVERIFY(ConsoleFixture::waitFor([&] {
                return ConsoleFixture::child<QPushButton>(inbox, u"approve"_s)->isVisible() &&
                       fixture.window().focusWidget() == &view;
            }));
            const QUuid id = inbox->detail().shownId();
            QVERIFY(!decided.contains(id));
            decided.insert(id);
            // Window managers do this by themselves.
            fixture.window().activateWindow();
            QVERIFY(QTest::qWaitForWindowActive(&fixture.window(), test::deadlineMs));
            QTest::keyClick(&view, Qt::Key_A);
            auto *dialog = fixture.dialog<DecisionDialog>();
            QPushButton *send = waitForSend(dialog);
            QVERIFY(ConsoleFixture::waitFor([&] { return dialog->focusWidget() == send; }));
            QTest::keyClick(send, Qt::Key_Return);
            QVERIFY(ConsoleFixture::waitFor([&] { return view.model()->rowCount() == left; }));
            QCOMPARE(fixture.broker.statusOf(core::toText(id)), u"approved"_s);
            // The last request stays in the details, which tell the same.
            QCOMPARE(inbox->notice().contains(u"Approved the request for app/db"_s), left > 0);
        }
        QVERIFY(ConsoleFixture::waitFor([&] { return inbox->panel().shownState() == u"empty"_s; }));
    }

    void tabMovesFocusFromListToActionButtons()
    {
        ConsoleFixture fixture;
        QVERIFY(!fixture.broker.submitPatch().isEmpty());
        console::InboxPage *inbox = openInbox(fixture);
        test::settle(fixture.session());
        inbox->panel().view().setFocus();
        for (const QString &name :
             {u"comment"_s, u"copyLink"_s, u"details"_s, u"reject"_s, u"approve"_s}) {
            QTest::keyClick(fixture.window().focusWidget(), Qt::Key_Tab);
            // The request itself takes the focus if it has to scroll, and so do its links.
            while (fixture.window().focusWidget()->objectName() == u"story"_s ||
                   qobject_cast<console::TextBlock *>(fixture.window().focusWidget()))
                QTest::keyClick(fixture.window().focusWidget(), Qt::Key_Tab);
            QCOMPARE(fixture.window().focusWidget()->objectName(), name);
        }
    }

    void effectTextUpdatesWhenOthersVote()
    {
        ConsoleFixture fixture;
        fixture.broker.addUser(u"zoe"_s, {u"approver"_s});
        fixture.broker.sql("UPDATE workflow_definitions SET min_approvers = 2");
        const QString id = fixture.broker.submitPatch();
        console::InboxPage *inbox = openInbox(fixture);
        ConsoleFixture::click(ConsoleFixture::child<QPushButton>(inbox, u"approve"_s));
        auto *dialog = fixture.dialog<DecisionDialog>();
        const QPushButton *send = waitForSend(dialog);
        QVERIFY2(effectIn(dialog).startsWith(u"One more approval is needed after yours"_s),
                 qPrintable(effectIn(dialog)));
        QCOMPARE(fixture.broker.post(u"/api/v1/requests/"_s + id + u"/approve"_s, u"zoe"_s).status,
                 200);
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return effectIn(dialog).startsWith(u"If you approve, "_s); }));
        // A click that was meant for the earlier effect is too early now.
        QVERIFY(!send->isEnabled());
        ConsoleFixture::click(waitForSend(dialog));
        QTRY_VERIFY(dialog->problem().startsWith(u"Nothing was saved."_s));
        ConsoleFixture::click(waitForSend(dialog));
        QVERIFY(
            ConsoleFixture::waitFor([&] { return fixture.broker.statusOf(id) == u"approved"_s; }));
    }

    void rejectNeedsAReason()
    {
        ConsoleFixture fixture;
        const QString id = fixture.broker.submitPatch();
        console::InboxPage *inbox = openInbox(fixture);
        ConsoleFixture::click(ConsoleFixture::child<QPushButton>(inbox, u"reject"_s));
        auto *dialog = fixture.dialog<DecisionDialog>();
        QPushButton *send = waitForSend(dialog);
        ConsoleFixture::click(send);
        QVERIFY(ConsoleFixture::child<QLabel>(dialog, u"fault-text"_s)->isVisible());
        QVERIFY(!dialog->problem().isEmpty());
        QCOMPARE(fixture.broker.statusOf(id), u"pending"_s);
        test::clickOn(dialog, u"templates"_s);
        auto *templates = fixture.dialog<QMenu>();
        QTest::keyClick(templates, Qt::Key_Down);
        QTest::keyClick(templates, Qt::Key_Return);
        QVERIFY(!ConsoleFixture::child<QPlainTextEdit>(dialog, u"text"_s)->toPlainText().isEmpty());
        QCOMPARE(dialog->problem(), QString());
        ConsoleFixture::click(send);
        QVERIFY(
            ConsoleFixture::waitFor([&] { return fixture.broker.statusOf(id) == u"rejected"_s; }));
    }

    void openDialogReportsConcurrentRejection()
    {
        ConsoleFixture fixture;
        fixture.broker.addUser(u"zoe"_s, {u"approver"_s});
        const QString id = fixture.broker.submitPatch();
        console::InboxPage *inbox = openInbox(fixture);
        ConsoleFixture::click(ConsoleFixture::child<QPushButton>(inbox, u"approve"_s));
        auto *dialog = fixture.dialog<DecisionDialog>();
        QPushButton *send = waitForSend(dialog);
        const test::Reply other = fixture.broker.post(u"/api/v1/requests/"_s + id + u"/reject"_s,
                                                      u"zoe"_s, R"({"reason":"no"})");
        QCOMPARE(other.status, 200);
        if (send->isVisible() && send->isEnabled())
            send->click();
        QVERIFY(ConsoleFixture::waitFor([&] { return !send->isVisible(); }));
        QVERIFY2(dialog->problem().contains(u"Rejected by zoe"_s), qPrintable(dialog->problem()));
        QCOMPARE(fixture.broker.count("approvals"), 1);
        dialog->close();
        QVERIFY(
            ConsoleFixture::waitFor([&] { return inbox->detail().outcome().contains(u"zoe"_s); }));
        QVERIFY(!ConsoleFixture::child<QPushButton>(inbox, u"approve"_s)->isVisible());
        QVERIFY(!ConsoleFixture::child<QPushButton>(inbox, u"reject"_s)->isVisible());
    }

    void requestDecidedElsewhereStaysOpenInDialogAndDetailPane()
    {
        ConsoleFixture fixture;
        fixture.broker.addUser(u"zoe"_s, {u"approver"_s});
        for (int number = 0; number < 3; ++number)
            QVERIFY(!fixture.broker.submitPatch().isEmpty());
        console::InboxPage *inbox = openInbox(fixture);
        console::TableView &view = inbox->panel().view();
        QVERIFY(ConsoleFixture::waitFor([&] { return view.model()->rowCount() == 3; }));
        view.selectSourceRow(1);
        const QUuid shown = inbox->detail().shownId();
        const auto decideElsewhere = [&](const QUuid &id) {
            return fixture.broker
                .post(u"/api/v1/requests/%1/approve"_s.arg(core::toText(id)), u"zoe"_s)
                .status;
        };
        QCOMPARE(decideElsewhere(shown), 200);
        QVERIFY(ConsoleFixture::waitFor([&] { return view.model()->rowCount() == 2; }));
        QCOMPARE(inbox->heading().tabs().tabText(0), u"Wai&ting 2"_s);
        view.selectSourceRow(1);
        const QUuid next = inbox->detail().shownId();
        auto *approve = ConsoleFixture::child<QPushButton>(inbox, u"approve"_s);

        // A dialog stays with its own request even when the list changes.
        QVERIFY(ConsoleFixture::waitFor([&] { return approve->isEnabled(); }));
        ConsoleFixture::click(approve);
        auto *dialog = fixture.dialog<DecisionDialog>();
        QCOMPARE(decideElsewhere(next), 200);
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return dialog->problem().contains(u"Approved by zoe"_s); }));
        QVERIFY(!ConsoleFixture::child<QPushButton>(dialog, u"send"_s)->isVisible());
        QCOMPARE(inbox->detail().shownId(), next);
        dialog->close();
        test::settle(fixture.session());
        QCOMPARE(inbox->detail().shownId(), next);
    }

    void approvedRequestCanBeStopped()
    {
        ConsoleFixture fixture;
        const QString id = fixture.broker.submitPatch();
        console::InboxPage *inbox = openInbox(fixture);
        QCOMPARE(
            fixture.broker.post(u"/api/v1/requests/"_s + id + u"/approve"_s, u"approver"_s).status,
            200);
        auto *stop = ConsoleFixture::child<QPushButton>(inbox, u"reject"_s);
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return stop->isVisible() && stop->text().startsWith(u"Sto"_s); }));
        ConsoleFixture::click(stop);
        auto *dialog = fixture.dialog<DecisionDialog>();
        QTRY_VERIFY(effectIn(dialog).contains(u"is already approved"_s));
        ConsoleFixture::child<QPlainTextEdit>(dialog, u"text"_s)->setPlainText(u"a typo"_s);
        QPushButton *send = waitForSend(dialog);
        // An agent fetches the value first. The server's error message must stay visible.
        fixture.broker.sql("UPDATE secret_wraps SET consumed_at = now()");
        ConsoleFixture::click(send);
        QVERIFY(ConsoleFixture::waitFor([&] { return !send->isVisible(); }));
        QVERIFY2(dialog->problem().contains(u"may have written"_s), qPrintable(dialog->problem()));
        dialog->close();
        fixture.broker.sql("UPDATE secret_wraps SET consumed_at = NULL");
        inbox->detail().refresh();
        QVERIFY(ConsoleFixture::waitFor([&] { return stop->isVisible(); }));
        ConsoleFixture::click(stop);
        dialog = fixture.dialog<DecisionDialog>();
        ConsoleFixture::child<QPlainTextEdit>(dialog, u"text"_s)->setPlainText(u"a typo"_s);
        ConsoleFixture::click(waitForSend(dialog));
        QVERIFY(
            ConsoleFixture::waitFor([&] { return fixture.broker.statusOf(id) == u"rejected"_s; }));
    }

    void approvalDialogShowsAllKeysAndFullReason()
    {
        ConsoleFixture fixture;
        QJsonObject values;
        for (int number = 0; number < 100; ++number)
            values.insert(u"A_KEY_WITH_A_LONG_NAME_THAT_TAKES_ROOM_%1"_s.arg(number), u"v"_s);
        const QString end = u"THE END"_s;
        const QJsonObject body{{u"target_provider_type"_s, u"file"_s},
                               {u"target_secret_ref"_s, u"app/db"_s},
                               {u"justification"_s, QString(1500, u'x') + end},
                               {u"key_values"_s, values}};
        QCOMPARE(
            fixture.broker.post(u"/api/v1/requests"_s, u"developer"_s, QJsonDocument(body).toJson())
                .status,
            201);
        console::InboxPage *inbox = openInbox(fixture);
        ConsoleFixture::click(ConsoleFixture::child<QPushButton>(inbox, u"approve"_s));
        auto *dialog = fixture.dialog<DecisionDialog>();
        auto *facts = dialog->findChild<console::FormArea *>();
        const QList<console::TextBlock *> texts = facts->findChildren<console::TextBlock *>();
        QVERIFY(std::any_of(texts.begin(), texts.end(), [&](const console::TextBlock *text) {
            return text->toPlainText().endsWith(end);
        }));
        QCOMPARE(test::cardIn(dialog).count(u"A_KEY"_s), 100);
        // The dialog fits on the screen and scrolls the rest.
        QVERIFY(ConsoleFixture::waitFor([&] { return facts->verticalScrollBar()->maximum() > 0; }));
        test::settle();
        QVERIFY(dialog->height() < dialog->screen()->availableGeometry().height());
    }

    void requestDecidedElsewhereDisappearsFromInbox()
    {
        ConsoleFixture fixture;
        fixture.broker.addUser(u"zoe"_s, {u"approver"_s});
        const QString id = fixture.broker.submitPatch();
        console::InboxPage *inbox = openInbox(fixture);
        QCOMPARE(fixture.broker.post(u"/api/v1/requests/"_s + id + u"/approve"_s, u"zoe"_s).status,
                 200);
        QVERIFY(ConsoleFixture::waitFor([&] { return inbox->panel().shownState() == u"empty"_s; }));
        QVERIFY(ConsoleFixture::waitFor([&] {
            return inbox->detail().outcome().startsWith(u"Approved by zoe (zoe@example.org)."_s);
        }));
        QVERIFY(!fixture.window().windowTitle().startsWith(u'('));
    }
};

QTEST_MAIN(TestDecisions)
#include "tst_decisions.moc"
