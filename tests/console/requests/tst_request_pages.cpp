// The inbox shows what matters, and its notices stay true.
#include "console/forms/edit_dialog.h"
#include "console/pages/object_page.h"
#include "console/requests/decide/comment_dialog.h"
#include "console/requests/decide/decision_dialog.h"
#include "console/requests/fields/value_file.h"
#include "console/requests/inbox/inbox_page.h"
#include "console/requests/submit/asked_value_dialogs.h"
#include "console/requests/text/decision_text.h"
#include "console/requests/text/request_columns.h"
#include "console/style/time_text.h"
#include "shared/core/uuid_text.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/detail_reader.h"
#include "tests/console/support/proxied_fixture.h"
#include "tests/console/support/seeded_data.h"
#include "tests/console/support/shown_once.h"
#include "tests/support/broker/executed_change.h"

#include <QClipboard>
#include <QDesktopServices>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::console;
using test::clickOn;
using test::ConsoleFixture;

namespace {

/// The project `shop`, whose environments claim the files below `shop/live/` and `shop/test/`.
const QByteArray shop = R"(
    INSERT INTO projects (name) VALUES ('shop');
    INSERT INTO environments (project_id, name, type)
    SELECT id, e.name, e.type FROM projects p, (VALUES ('live', 'prod'), ('test', 'staging')) e (name, type)
    WHERE p.name = 'shop';
    INSERT INTO environment_targets (environment_id, provider_type, secret_ref_prefix)
    SELECT id, 'file', 'shop/' || name || '/' FROM environments WHERE name IN ('live', 'test'))";

QString askToRead(ConsoleFixture &fixture, const QString &path, const QString &why)
{
    const QJsonObject body{{u"target_provider_type"_s, u"file"_s},
                           {u"target_secret_ref"_s, path},
                           {u"justification"_s, why}};
    const test::Reply reply = fixture.broker.post(u"/api/v1/requests/read"_s, u"developer"_s,
                                                  QJsonDocument(body).toJson());
    if (reply.status != 201)
        qFatal("no request: %s", reply.body.constData());
    return reply.object().value("id"_L1).toString();
}

/// Returns all that the selected row shows.
QString selectedRow(TablePage *page)
{
    return page->panel().view().currentIndex().data(Qt::AccessibleTextRole).toString();
}

ListRow firstRow(TablePage *page)
{
    return static_cast<InboxModel &>(page->panel().filter().table()).rowAt(0);
}

QString selectedId(TablePage *page)
{
    return page->panel().view().currentIndex().data(TableModel::IdRole).toString();
}

bool hasRows(TablePage *page, int count)
{
    return ConsoleFixture::waitFor([&] { return page->panel().filter().rowCount() == count; });
}

bool waitForNotice(const Page *page, const QString &text)
{
    return ConsoleFixture::waitFor([&] { return page->notice().contains(text); });
}

QPushButton *noticeButton(Page *page)
{
    return page->notices().findChild<QPushButton *>();
}

void approveSelected(ConsoleFixture &fixture, InboxPage *inbox)
{
    clickOn(inbox, u"approve"_s);
    auto *dialog = fixture.dialog<DecisionDialog>();
    const auto *send = ConsoleFixture::child<QPushButton>(dialog, u"send"_s);
    QVERIFY(ConsoleFixture::waitFor([&] { return send->isEnabled(); }));
    clickOn(dialog, u"send"_s);
    test::waitUntilClosed(dialog);
}

/// Ends the oldest job as an agent.
void finishJob(ConsoleFixture &fixture, const QByteArray &result)
{
    const auto agent = fixture.broker.mintAgent();
    const QString job =
        fixture.broker.asAgent(agent, "POST", u"/jobs/claim"_s).object().value("id"_L1).toString();
    const test::Reply reply =
        fixture.broker.asAgent(agent, "POST", u"/jobs/%1/complete"_s.arg(job), result);
    QVERIFY2(reply.status < 300, reply.body.constData());
}

SubmitRequestDialog *fillForm(ConsoleFixture &fixture, InboxPage *page)
{
    page->submit();
    auto *dialog = fixture.dialog<SubmitRequestDialog>();
    ConsoleFixture::child<QComboBox>(dialog, u"provider"_s)->setCurrentText(u"file"_s);
    ConsoleFixture::child<QLineEdit>(dialog, u"secret"_s)->setText(u"shop/db"_s);
    ConsoleFixture::child<QPlainTextEdit>(dialog, u"justification"_s)->setPlainText(u"rotat"_s);
    test::typeInto(dialog, u"key"_s, u"PASSWORD"_s);
    test::typeInto(dialog, u"value"_s, u"tulip"_s);
    return dialog;
}

void sendForm(SubmitRequestDialog *dialog)
{
    clickOn(dialog, u"send"_s);
    test::waitUntilClosed(dialog);
}

QStringList blueButtonsIn(const Page *page)
{
    QStringList names;
    for (const QPushButton *button : page->findChildren<QPushButton *>()) {
        if (button->isVisible() && button->property("tone") == u"primary"_s)
            names.append(button->objectName());
    }
    return names;
}

} // namespace

class TestRequestPages : public QObject
{
    Q_OBJECT

public Q_SLOTS:

    void visit(const QUrl &url) { m_visited.append(url); }

private Q_SLOTS:

    void productionAndUnusualRequestsAreMarked()
    {
        ConsoleFixture fixture;
        fixture.broker.sql(shop);
        askToRead(fixture, u"shop/live/payroll"_s, u"quickly"_s);
        askToRead(fixture, u"shop/test/db"_s, u"rotate"_s);
        QVERIFY(!fixture.broker.submitPatch(R"({"A":"1","B":"2"})").isEmpty());
        fixture.signIn(u"approver"_s);
        auto *page = fixture.allRequests();
        QVERIFY(hasRows(page, 3));
        test::chooseRow(page, u"app/db"_s);
        QVERIFY(selectedRow(page).contains(u"change 2 keys"_s));
        for (const bool isLive : {false, true}) {
            test::chooseRow(page, isLive ? u"payroll"_s : u"shop/test"_s);
            QVERIFY(selectedRow(page).contains(u"read all keys"_s));
            QCOMPARE(selectedRow(page).contains(u"Production"_s), isLive);
            QCOMPARE(std::ranges::any_of(page->detail().findChildren<ChipLabel *>(),
                                         [](const ChipLabel *chip) {
                                             return chip->isVisible() &&
                                                    chip->text() == u"Production"_s;
                                         }),
                     isLive);
            clickOn(page, u"approve"_s);
            auto *dialog = fixture.dialog<DecisionDialog>();
            QTRY_VERIFY(!test::effectIn(dialog).isEmpty());
            QCOMPARE(test::effectIn(dialog).startsWith(u"Production."_s), isLive);
            QCOMPARE(ConsoleFixture::child<Banner>(dialog, u"effect"_s)->property("tone"),
                     isLive ? u"production"_s : u"info"_s);
            dialog->reject();
            clickOn(page, u"reject"_s);
            dialog = fixture.dialog<DecisionDialog>();
            QTRY_VERIFY(test::effectIn(dialog).contains(u"will be closed"_s));
            QCOMPARE(test::effectIn(dialog).startsWith(u"Production."_s), isLive);
            dialog->reject();
        }
        QTRY_VERIFY(test::factIn(page, u"About"_s).contains(u"First request in this project"_s));
    }

    void rowWithoutProjectShowsEnvironmentName()
    {
        RowTableModel<api::AccessRequest> model(requestColumns());
        model.setRows({{.effectiveRef = u"shop/prod/db"_s, .environment = u"prod"_s}});
        QCOMPARE(model.styleOf(5).id, u"environment"_s);
        QCOMPARE(model.index(0, 5).data(), u"prod"_s);
        QCOMPARE(linkTo(model.at(0)), u"sbroker://request/"_s + model.rowId(0));
    }

    void requestAwaitingValueHasNeedsValueStatus()
    {
        QCOMPARE(statusOf({.askedValues = {{.keyName = u"A"_s}}}).text, u"needs a value"_s);
    }

    void approveButtonPositionIsSameForShortAndLongRequests()
    {
        ConsoleFixture fixture;
        askToRead(fixture, u"kundenportal/prod-eu-central-1/database"_s, u"short"_s);
        askToRead(fixture, u"kundenportal/staging-eu-central-1/feature-flags"_s,
                  u"The old key expires on Friday.\n"_s.repeated(12));
        fixture.signIn(u"approver"_s);
        fixture.window().resize(1366, 740);
        auto *inbox = fixture.page<InboxPage>(u"inbox"_s);
        const auto *approve = ConsoleFixture::child<QPushButton>(inbox, u"approve"_s);
        QList<QPoint> places;
        for (const QString &row : {u"short"_s, u"Friday"_s}) {
            test::chooseRow(inbox, row);
            // The details are whole when they name the approvers.
            QTRY_VERIFY(!test::approversIn(inbox).isEmpty());
            QTest::qWait(50);
            places.append(approve->mapTo(inbox, QPoint()));
        }
        QCOMPARE(places.at(1), places.at(0));
    }

    void approverIsNotifiedOfRequestOutcome_data()
    {
        QTest::addColumn<bool>("hasEvents");
        QTest::newRow("with events") << true;
        QTest::newRow("without") << false;
    }

    void approverIsNotifiedOfRequestOutcome()
    {
        QFETCH(const bool, hasEvents);
        std::optional<ConsoleFixture> direct;
        std::optional<test::ProxiedFixture> proxied;
        ConsoleFixture &fixture = hasEvents ? direct.emplace() : proxied.emplace();
        for (int number = 0; number < 3; ++number)
            QVERIFY(!fixture.broker.submitRead().isEmpty());
        fixture.signIn(u"approver"_s);
        auto *inbox = fixture.page<InboxPage>(u"inbox"_s);
        QVERIFY(hasRows(inbox, 3));
        const QString first = selectedId(inbox);
        approveSelected(fixture, inbox);
        const QString second = selectedId(inbox);
        approveSelected(fixture, inbox);
        QVERIFY(waitForNotice(inbox, u"Approved the request for app/db."_s));
        QCOMPARE(inbox->notices().shown().tone, Tone::Info);
        // The console polls a server without events only every few seconds.
        const auto poll = [&] {
            if (!hasEvents)
                Q_EMIT fixture.session().refreshDue();
        };
        finishJob(fixture, R"({"status":"failed","error":"the secret is not a JSON object"})");
        poll();
        QVERIFY(waitForNotice(inbox, u"Failed: the secret is not a JSON object"_s));
        QCOMPARE(inbox->notices().shown().tone, Tone::Bad);
        // The failure returns after another notice, also after a visit to another page.
        inbox->showNotice({.text = u"Something else."_s});
        fixture.window().showPage(u"secrets"_s);
        fixture.window().showPage(u"inbox"_s);
        QVERIFY(inbox->notice().contains(u"Failed"_s));
        ConsoleFixture::click(noticeButton(inbox));
        QCOMPARE(core::toText(inbox->detail().shownId()), first);
        test::completeRead(fixture.broker, fixture.broker.mintAgent(), second, {{u"A"_s, "a"}});
        poll();
        QVERIFY(waitForNotice(inbox, u"Request for app/db: An agent read all values."_s));
        QCOMPARE(inbox->notices().shown().tone, Tone::Good);
    }

    void aNewRequestIsSelectedAndAnnouncedOnce()
    {
        ConsoleFixture fixture;
        const QString old = fixture.broker.submitPatch();
        fixture.signIn(u"developer"_s);
        auto *page = fixture.allRequests();
        QVERIFY(hasRows(page, 1));
        page->panel().quickFilter().setText(u"app/db"_s);
        sendForm(fillForm(fixture, page));
        const QString id = core::toText(page->detail().shownId());
        QVERIFY(id != old && selectedId(page) != old);
        QVERIFY(ConsoleFixture::waitFor([&] { return selectedId(page) == id; }));
        QCOMPARE(page->notice(), u"Request created. 1 approval is needed."_s);
        fixture.broker.approve(id);
        QVERIFY(ConsoleFixture::waitFor([&] { return !page->detail().outcome().isEmpty(); }));
        QCOMPARE(page->notice(), QString());
        // The details have the note of the agent, too.
        fixture.broker.sql("UPDATE sync_jobs SET note = 'Vault is sealed.'");
        page->detail().refresh();
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return page->detail().outcome().endsWith(u"Vault is sealed."_s); }));
        // A link to a request also removes the filter that hides it.
        page->panel().quickFilter().setText(u"shop/db"_s);
        page->open(old);
        QCOMPARE(selectedId(page), old);
    }

    void emergencyApprovalCanBeGivenAndReviewed()
    {
        ConsoleFixture fixture;
        fixture.broker.sql(
            shop + "; UPDATE workflow_definitions SET min_approvers = 2, emergency_role_id = "
                   "(SELECT id FROM roles WHERE name = 'admin');"
                   "INSERT INTO user_roles (user_id, role_id) SELECT u.id, r.id FROM users "
                   "u, roles r WHERE u.email = 'approver@example.org' AND r.name = 'admin'");
        const QString used = askToRead(fixture, u"shop/live/db"_s, u"outage"_s);
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<InboxPage>(u"inbox"_s);
        const auto sendEmergencyForm = [&](const QString &row, const QString &text) {
            test::chooseRow(page, row);
            const auto *button = ConsoleFixture::child<QPushButton>(page, u"emergency"_s);
            QVERIFY(ConsoleFixture::waitFor(
                [&] { return button->isVisible() && button->isEnabled(); }));
            clickOn(page, u"emergency"_s);
            auto *dialog = fixture.dialog<DecisionDialog>();
            QTest::keyClicks(ConsoleFixture::child<QPlainTextEdit>(dialog, u"text"_s), text);
            const QPointer<QDialog> open = dialog;
            QTRY_VERIFY(ConsoleFixture::child<QPushButton>(dialog, u"send"_s)->isEnabled());
            clickOn(dialog, u"send"_s);
            test::waitUntilClosed(open);
            QVERIFY(
                ConsoleFixture::waitFor([&] { return page->panel().filter().rowCount() == 0; }));
        };
        sendEmergencyForm(u"shop/live/db"_s, u"down"_s);
        QCOMPARE(fixture.broker.statusOf(used), u"approved"_s);
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return page->detail().outcome().startsWith(u"Emergency approval by "_s); }));
        const QString other = askToRead(fixture, u"shop/live/mail"_s, u"outage"_s);
        QCOMPARE(fixture.broker
                     .post(u"/api/v1/requests/%1/emergency"_s.arg(other), u"approver"_s,
                           R"({"reason":"No mail leaves."})")
                     .status,
                 200);
        sendEmergencyForm(u"shop/live/mail"_s, u"needed"_s);
        QCOMPARE(fixture.broker.value("SELECT string_agg(review_comment, '') FROM emergencies"),
                 u"needed"_s);

        auto *grants = fixture.page<ObjectPage>(u"roles"_s);
        test::chooseRow(grants, u"decides requests"_s);
        test::press(grants, u"setGrantEnd"_s);
        const QPointer<EditDialogBase> form = fixture.dialog<EditDialogBase>();
        test::typeInto(form, u"ends_at"_s, u"2097-01-10"_s);
        QVERIFY(test::effectIn(form).contains(u"until the end of Thu 2097-01-10"_s));
        clickOn(form, u"send"_s);
        test::waitUntilClosed(form.data());
        QCOMPARE(
            fixture.broker.value("SELECT extract(epoch FROM max(ends_at))::bigint FROM user_roles")
                .toLongLong(),
            QDate(2097, 1, 11).startOfDay().toSecsSinceEpoch());
    }

    void unreadableOrEndlessValueFileIsRejected()
    {
        // This file opens, but its first byte cannot be read.
        QVERIFY(!readValueFile(u"/proc/self/mem"_s));
        QVERIFY(!readValueFile(u"/dev/zero"_s));
        QVERIFY(readValueFile(u"/proc/version"_s).value().view().starts_with("Linux"));
    }

    void commentDoesNotSuppressLaterNotification()
    {
        ConsoleFixture fixture;
        const QString path =
            u"/api/v1/requests/"_s +
            fixture.broker.submitPatch(R"({"K":{"ask":{"email":"admin@example.org"}}})");
        fixture.signIn(u"approver"_s);
        QStringList noticeTitles;
        connect(&fixture.console().notifier(), &Notifier::noticeRaised, this,
                [&](const DesktopNotice &notice) { noticeTitles.append(notice.title); });
        QVERIFY(ConsoleFixture::waitFor([&] { return fixture.session().isLive(); }));
        QCOMPARE(
            fixture.broker.post(path + u"/comments"_s, u"developer"_s, R"({"text":"Soon"})").status,
            201);
        QVERIFY(ConsoleFixture::waitFor([&] { return noticeTitles.size() == 1; }));
        QCOMPARE(
            fixture.broker.post(path + u"/values"_s, u"admin"_s, R"({"key_name":"K","value":"v"})")
                .status,
            204);
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return noticeTitles.join(u'\n').contains(u"requested a change"_s); }));
    }

    void requesterCanReplyToCommentAndCorrectRequest()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"developer"_s);
        QStringList noticeTitles;
        connect(&fixture.console().notifier(), &Notifier::noticeRaised, this,
                [&](const DesktopNotice &notice) { noticeTitles.append(notice.title); });
        auto *page = fixture.allRequests();
        sendForm(fillForm(fixture, page));
        const QString first = core::toText(page->detail().shownId());
        QVERIFY(ConsoleFixture::waitFor([&] { return fixture.session().isLive(); }));
        QCOMPARE(fixture.broker
                     .post(u"/api/v1/requests/%1/comments"_s.arg(first), u"approver"_s,
                           R"({"text":"<b>Why</b> now?"})")
                     .status,
                 201);
        const auto *comments = ConsoleFixture::child<QWidget>(page, u"thread"_s);
        const auto *latest = ConsoleFixture::child<Banner>(page, u"colleagueComment"_s);
        QTRY_VERIFY(latest->isVisible() && noticeTitles.size() == 1);
        QVERIFY(latest->text().endsWith(u"<b>Why</b> now?"_s));
        QVERIFY(noticeTitles.front().endsWith(u"commented on a request"_s));
        clickOn(page, u"comment"_s);
        auto *replyDialog = fixture.dialog<CommentDialog>();
        QTest::keyClicks(ConsoleFixture::child<QPlainTextEdit>(replyDialog, u"text"_s),
                         u"It can wait."_s);
        clickOn(replyDialog, u"send"_s);
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return comments->findChildren<TextBlock *>(u"quote"_s).size() == 2; }));

        clickOn(page, u"again"_s);
        auto *dialog = fixture.dialog<SubmitRequestDialog>();
        QTest::keyClick(dialog->findChild<QPlainTextEdit *>(u"justification"_s), Qt::Key_E);
        test::typeInto(dialog, u"notBefore"_s, u"tomorrow 22"_s);
        clickOn(dialog, u"send"_s);
        QCOMPARE(fixture.broker.statusOf(first), u"pending"_s);
        QTest::keyClicks(ConsoleFixture::child<QLineEdit>(dialog, u"notBefore"_s), u":00"_s);
        sendForm(dialog);
        QCOMPARE(fixture.broker.value("SELECT justification || key_name || byte_length FROM "
                                      "access_requests r JOIN secret_wraps "
                                      "ON request_id = r.id WHERE status = 'pending'"),
                 u"rotatePASSWORD5"_s);
        const QDateTime time(QDate::currentDate().addDays(1), {22, 0});
        QCOMPARE(page->detail().request().notBefore.value().seconds(), time.toSecsSinceEpoch());
        QVERIFY(test::factIn(page, u"Not before"_s).contains(u" 22:00 "_s));
        QVERIFY2(page->notice().startsWith(
                     u"Request corrected. 1 approval is needed. Nothing will be written before "_s),
                 qPrintable(page->notice()));
        QTRY_VERIFY(selectedRow(page).contains(u"later"_s));
        fixture.broker.approve(core::toText(page->detail().shownId()));
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return page->detail().outcome().contains(u" 22:00 "_s); }));
        clickOn(page, u"corrected"_s);
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return page->detail().outcome().endsWith(u"with a corrected one."_s); }));
        QCOMPARE(core::toText(page->detail().shownId()), first);
    }

    void keyRemovalRequestCanBeCorrectedAndUndone()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"developer"_s);
        auto *page = fixture.allRequests();
        const auto shown = [&] { return page->detail().request(); };
        auto *form = fillForm(fixture, page);
        clickOn(form, u"addKey"_s);
        QTest::keyClicks(form->focusWidget(), u"OLD"_s);
        form->findChildren<QComboBox *>(u"kind"_s).back()->setCurrentText(u"Remove"_s);
        sendForm(form);
        QCOMPARE(keysText(shown()), u"OLD (remove), PASSWORD"_s);
        QCOMPARE(actionText(shown()), u"Change 1 value and remove 1 key"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return shown().mayCorrect.value_or(false); }));
        clickOn(page, u"again"_s);
        sendForm(fixture.dialog<SubmitRequestDialog>());
        QVERIFY(shown().correctsId && shown().removedKeys == QStringList{u"OLD"_s});

        const QUuid change = shown().id;
        test::executeInVault(fixture.broker, core::toText(change));
        test::changeBehindTheServer(fixture.broker, core::toText(change));
        page->detail().refresh();
        QVERIFY(ConsoleFixture::waitFor([&] { return shown().mayUndo.value_or(false); }));
        const auto send = [&](const QString &button) {
            clickOn(page, button);
            auto *dialog = fixture.dialog<UndoDialog>();
            const auto *warnings = ConsoleFixture::child<Banner>(dialog, u"warnings"_s);
            QVERIFY(
                ConsoleFixture::waitFor([&] { return warnings->text().contains(u"changed"_s); }));
            QTest::keyClicks(dialog->focusWidget(), u"x"_s);
            clickOn(dialog, u"send"_s);
            test::waitUntilClosed(dialog);
        };
        send(u"undo"_s);
        QCOMPARE(actionText(shown()), u"Undo a change to 2 keys"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return shown().mayCorrect.value_or(false); }));
        send(u"again"_s);
        QVERIFY(shown().correctsId && shown().undoesId == change);
        QCOMPARE(shown().justification, u"xx"_s);
    }

    void tagFilterAndAccessDurationSurviveCorrectionAndDraft()
    {
        ConsoleFixture fixture;
        fixture.broker.sql("UPDATE workflow_definitions SET max_access_seconds = 3600");
        const test::Reply first = fixture.broker.post(
            u"/api/v1/requests/read"_s, u"developer"_s,
            R"({"target_provider_type":"aws-sm","target_secret_ref":"shop/db","justification":"j",
                "access_seconds":3600,"target_provider_config":{"tagFilter":{"team":"pay"}}})");
        fixture.signIn(u"developer"_s);
        auto *page = fixture.allRequests();
        const auto shown = [&] { return page->detail().request(); };
        const auto expectTheSame = [&](SubmitRequestDialog *form) {
            QCOMPARE(ConsoleFixture::child<QLabel>(form, u"place"_s)->text(),
                     u"AWS Secrets Manager · default · tag team=pay"_s);
            const QUuid before = shown().id;
            sendForm(form);
            QVERIFY(shown().id != before);
            QCOMPARE(shown().targetProviderConfig,
                     first.object()["target_provider_config"_L1].toObject());
            QCOMPARE(shown().accessSeconds.value_or(0), 3600);
        };
        QTRY_VERIFY(shown().mayCorrect.value_or(false));
        clickOn(page, u"again"_s);
        expectTheSame(fixture.dialog<SubmitRequestDialog>());
        api::AccessRequest ended = shown();
        ended.mayCorrect = false;
        SubmitRequestDialog(fixture.session(), fixture.store()).startWith(ended);
        page->submit();
        expectTheSame(fixture.dialog<SubmitRequestDialog>());
    }

    void valueCanBeRequestedByLinkOrFromColleague()
    {
        ConsoleFixture fixture(
            [](config::ServerConfig &config) { config.pagesUrl = u"https://sb.example.org"_s; });
        fixture.signIn(u"developer"_s);
        auto *page = fixture.allRequests();
        const auto press = [&](const QString &name) {
            auto *banner = ConsoleFixture::child<Banner>(page->window(), name);
            if (name == "valueLink"_L1)
                banner = ConsoleFixture::child<Banner>(page, name);
            QVERIFY(ConsoleFixture::waitFor([&] { return banner->isVisible(); }));
            banner->findChild<QPushButton *>()->click();
        };
        auto *form = fillForm(fixture, page);
        ConsoleFixture::child<QComboBox>(form, u"kind"_s)->setCurrentText(u"Ask"_s);
        sendForm(form);
        // The value that was typed before is not sent.
        QCOMPARE(fixture.broker.count("secret_wraps"), 0);
        press(u"valueLink"_s);
        QVERIFY2(page->notice().contains(u"Waiting for a value"_s), qPrintable(page->notice()));
        auto *link = fixture.dialog<ValueLinkDialog>();
        clickOn(link, u"send"_s);
        QVERIFY(test::shownOnce(link).startsWith("https://sb.example.org/enter#"));
        test::copyShown(link);
        link->reject();

        QVERIFY(ConsoleFixture::waitFor([&] { return fixture.session().isLive(); }));
        QCOMPARE(
            fixture.broker
                .post(
                    u"/api/v1/requests"_s, u"admin"_s,
                    R"({"target_provider_type":"file","target_secret_ref":"shop/pay","justification":"new",
                           "key_values":{"CERT":{"ask":{"email":"developer@example.org"}}}})")
                .status,
            201);
        press(u"wantedValues"_s);
        auto *entry = fixture.dialog<EnterValueDialog>();
        QGuiApplication::clipboard()->setText(u"one\ntwo\n"_s);
        ConsoleFixture::child<QLineEdit>(entry, u"value"_s)->paste();
        clickOn(entry, u"send"_s);
        test::waitUntilClosed(entry);
        QCOMPARE(fixture.broker.value("SELECT key_name || byte_length FROM secret_wraps"),
                 u"CERT8"_s);
        QVERIFY(ConsoleFixture::waitFor([&] {
            return ConsoleFixture::child<Banner>(page->window(), u"wantedValues"_s)->isHidden();
        }));
    }

    void valueSupplierIsWarnedOfTimedAccessAndCanDecline()
    {
        ConsoleFixture fixture;
        const QString read = fixture.broker.submitRead();
        fixture.broker.sql("UPDATE workflow_definitions SET max_access_seconds = 3600; "
                           "UPDATE access_requests SET access_seconds = 3600");
        fixture.broker.approve(read);
        const QString id =
            fixture.broker.submitPatch(R"({"K":{"ask":{"email":"auditor@example.org"}}})");
        fixture.signIn(u"auditor"_s);
        auto *banner = ConsoleFixture::child<Banner>(&fixture.window(), u"wantedValues"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return banner->isVisible(); }));
        banner->findChild<QPushButton *>()->click();
        const QPointer<QDialog> entry = fixture.dialog<EnterValueDialog>();
        QVERIFY(std::ranges::any_of(entry->findChildren<TextBlock *>(), [](const TextBlock *fact) {
            return fact->toPlainText().contains(u"has been granted timed access"_s);
        }));
        clickOn(entry, u"decline"_s);
        auto *declining = entry->findChild<DeclineValueDialog *>();
        ConsoleFixture::child<QPlainTextEdit>(declining, u"reason"_s)->setPlainText(u"Ask Bo"_s);
        clickOn(declining, u"send"_s);
        test::waitUntilClosed(entry);
        QCOMPARE(fixture.broker.statusOf(id), u"rejected"_s);
    }

    void requestsReadyToRevealAreListedFirst()
    {
        ConsoleFixture fixture;
        const QString id = fixture.broker.submitRead();
        const QString later = fixture.broker.submitPatch();
        fixture.signIn(u"developer"_s);
        auto *page = fixture.allRequests();
        QVERIFY(hasRows(page, 2));
        QCOMPARE(selectedId(page), later);
        fixture.broker.approve(id);
        test::completeRead(fixture.broker, fixture.broker.mintAgent(), id, {{u"A"_s, "a"}});
        QTRY_COMPARE(page->panel().filter().table().rowId(0), id);
        const Chip status = firstRow(page).chips.at(0);
        // A day, or just less.
        const QString left = status.text;
        QVERIFY2(left == u"ready to reveal, 23 h"_s ||
                     left == u"ready to reveal, "_s + spanText(std::chrono::hours(24)),
                 qPrintable(left));
        QCOMPARE(status.tone, Tone::Info);
        QCOMPARE(selectedId(page), later);
        // Only the next step has a blue button.
        QTRY_COMPARE(blueButtonsIn(page), QStringList());
        page->open(id);
        QTRY_COMPARE(blueButtonsIn(page), QStringList{u"reveal"_s});
    }

    void linksAreCopiedAndOpened()
    {
        ConsoleFixture fixture([](config::ServerConfig &config) {
            config.pagesUrl = u"https://broker.example.org"_s;
        });
        const QUrl ticket(u"https://tickets.example.org/OPS-812"_s);
        const QString id =
            askToRead(fixture, u"app/db"_s, ticket.toString() + u" <b>says</b> why"_s);
        askToRead(fixture, u"app/other"_s, u"no address in this text"_s);
        fixture.signIn(u"approver"_s);
        auto *inbox = fixture.page<InboxPage>(u"inbox"_s);
        test::chooseRow(inbox, u"app/db"_s);
        clickOn(inbox, u"copyLink"_s);
        QCOMPARE(QGuiApplication::clipboard()->text(),
                 u"https://broker.example.org/requests/"_s + id);
        QDesktopServices::setUrlHandler(u"https"_s, this, "visit");
        const auto clickOnReason = [inbox] {
            QCoreApplication::processEvents();
            for (const TextBlock *text : inbox->findChildren<TextBlock *>()) {
                // A card hides its former lines, and deletes them later.
                if (text->isVisible() && text->accessibleName() == "Reason"_L1)
                    QTest::mouseClick(text->viewport(), Qt::LeftButton, {}, {20, 8});
            }
        };
        clickOnReason();
        test::chooseRow(inbox, u"app/other"_s);
        QTRY_COMPARE(test::factIn(inbox, u"Reason"_s), u"no address in this text"_s);
        clickOnReason();
        QDesktopServices::unsetUrlHandler(u"https"_s);
        QCOMPARE(m_visited, QList{ticket});
    }

private:
    QList<QUrl> m_visited;
};

QTEST_MAIN(TestRequestPages)
#include "tst_request_pages.moc"
