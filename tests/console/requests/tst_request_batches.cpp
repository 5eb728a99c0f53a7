// Several requests are decided with one confirmation, or created with one form.
#include "console/login/reauthentication_dialog.h"
#include "console/requests/decide/decision_dialog.h"
#include "console/requests/inbox/inbox_page.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/proxied_fixture.h"
#include "tests/support/broker/executed_change.h"
#include "tests/support/services/secret_rows.h"

#include <algorithm>

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using console::DecisionDialog;
using test::clickOn;
using test::ConsoleFixture;

namespace {

/// The project “shop” with the environments “staging” and “prod”.
class Shop
{
public:
    explicit Shop(test::BrokerFixture &broker)
        : m_broker(broker), m_id(make(u"projects"_s, u"admin"_s, {{u"name"_s, u"shop"_s}}))
    {
        for (const QString &name : {u"staging"_s, u"prod"_s})
            make(u"environments"_s, u"admin"_s,
                 {{u"name"_s, name},
                  {u"type"_s, name},
                  {u"project_id"_s, m_id},
                  {u"targets"_s,
                   QJsonArray{QJsonObject{{u"provider_type"_s, u"file"_s},
                                          {u"secret_ref_prefix"_s, QString(name + u'/')}}}}});
    }

    /// `ref` begins with the environment.
    QString submit(const QString &ref, const QString &who = u"developer"_s,
                   const QJsonValue &value = u"v"_s)
    {
        return request(ref, {{u"key_values"_s, QJsonObject{{u"PASSWORD"_s, value}}}}, who);
    }

    /// It is a read unless `body` has values.
    QString request(const QString &ref, QJsonObject body, const QString &who = u"developer"_s)
    {
        body.insert(u"target_provider_type"_s, u"file"_s);
        body.insert(u"target_secret_ref"_s, ref);
        if (!body.contains(u"justification"))
            body.insert(u"justification"_s, u"rotation"_s);
        return make(body.contains(u"key_values") ? u"requests"_s : u"requests/read"_s, who, body);
    }

private:
    QString make(const QString &path, const QString &who, const QJsonObject &body)
    {
        const test::Reply reply =
            m_broker.post(u"/api/v1/"_s + path, who, QJsonDocument(body).toJson());
        if (reply.status != 201)
            qFatal("%s", reply.body.constData());
        return reply.object()["id"_L1].toString();
    }

    test::BrokerFixture &m_broker;
    QString m_id;
};

QPushButton *awaitButton(QWidget *parent, const QString &name, const QString &text)
{
    auto *button = ConsoleFixture::child<QPushButton>(parent, name);
    if (!ConsoleFixture::waitFor(
            [&] { return button->isVisible() && button->isEnabled() && button->text() == text; }))
        qFatal("“%s” is not offered, but “%s”", qPrintable(text), qPrintable(button->text()));
    return button;
}

/// Decides the selected request with all of its requester for its environment.
void pressShiftWith(Qt::Key key, console::InboxPage *inbox)
{
    inbox->window()->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(inbox->window(), test::deadlineMs));
    inbox->panel().view().setFocus();
    QTest::keyClick(&inbox->panel().view(), key, Qt::ShiftModifier);
}

void pressSend(QWidget *dialog, const QString &text)
{
    ConsoleFixture::click(awaitButton(dialog, u"send"_s, text));
}

bool waitForLabel(QWidget *dialog, const QString &name, const QString &text)
{
    const auto *label = ConsoleFixture::child<QLabel>(dialog, name);
    return ConsoleFixture::waitFor(
        [&] { return label->isVisible() && label->text().contains(text); });
}

/// Returns the texts that are visible without scrolling.
QString textsInView(const QWidget *dialog)
{
    QStringList texts;
    const auto isInView = [](const QWidget *part) {
        return part->isVisible() && part->visibleRegion().boundingRect().height() == part->height();
    };
    for (const auto *text : dialog->findChildren<console::TextBlock *>()) {
        if (isInView(text->viewport()))
            texts.append(text->toPlainText());
    }
    for (const auto *label : dialog->findChildren<QLabel *>()) {
        if (isInView(label))
            texts.append(label->text());
    }
    return texts.join(u'\n');
}

void expectInView(QDialog *dialog, const QStringList &texts)
{
    for (const QString &text : texts)
        QVERIFY2(ConsoleFixture::waitFor([&] { return textsInView(dialog).contains(text); }),
                 qPrintable(
                     u"%1 lacks “%2”:\n%3"_s.arg(dialog->objectName(), text, textsInView(dialog))));
}

} // namespace

class TestRequestBatches : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void twoKeystrokesApproveOnlyTheTenBatchedRequests()
    {
        ConsoleFixture fixture;
        Shop shop(fixture.broker);
        fixture.broker.addUser(u"li"_s, {u"developer"_s});
        QStringList ids;
        for (int number = 0; number < 9; ++number)
            ids.append(shop.submit(u"staging/service-%1"_s.arg(number)));
        ids.append(
            shop.submit(u"staging/service-0"_s, u"developer"_s,
                        QJsonObject{{u"ask"_s, QJsonObject{{u"email"_s, u"li@example.org"_s}}}}));
        QCOMPARE(fixture.broker
                         .post(u"/api/v1/requests/%1/values"_s.arg(ids[9]), u"li"_s,
                               R"({"key_name":"PASSWORD","value_b64":"dg=="})")
                         .status /
                     100,
                 2);
        shop.submit(u"staging/of-li"_s, u"li"_s);
        shop.submit(u"prod/a"_s);
        shop.submit(u"prod/b"_s);
        fixture.signIn(u"approver"_s);
        auto *inbox = fixture.page<console::InboxPage>(u"inbox"_s);
        const console::TableModel &all = inbox->panel().filter().table();
        test::chooseRow(inbox, u"prod/a"_s);
        pressShiftWith(Qt::Key_A, inbox);
        QVERIFY(!fixture.window().findChild<DecisionDialog *>());
        inbox->open(ids[3]);
        pressShiftWith(Qt::Key_A, inbox);
        const QPointer<DecisionDialog> dialog = fixture.dialog<DecisionDialog>();
        // Typed ahead, before the user can have read the list.
        QTest::keyClick(dialog, Qt::Key_Return, Qt::ControlModifier);
        QPushButton *send = awaitButton(dialog, u"send"_s, u"&Approve 10 requests"_s);
        QCOMPARE(fixture.broker.count("approvals"), 0);
        QVERIFY(waitForLabel(dialog, u"warnings-"_s + ids[9], u"changes the same key"_s));
        QVERIFY(ConsoleFixture::child<console::TextBlock>(dialog, u"facts-"_s + ids[0])
                    ->toPlainText()
                    .contains(u"Change PASSWORD"_s));
        QCOMPARE(ConsoleFixture::child<console::TextBlock>(dialog, u"facts-"_s + ids[9])
                     ->toPlainText()
                     .count(u"PASSWORD: entered by li"_s),
                 1);
        const QString late = shop.submit(u"staging/late"_s);
        QTRY_COMPARE(all.rowCount(), 14);
        QTRY_COMPARE(dialog->focusWidget(), send);
        QTest::keyClick(send, Qt::Key_Return);
        test::waitUntilClosed(dialog.data());
        QCOMPARE(fixture.broker.count("approvals"), 10);
        QCOMPARE(fixture.broker.count("access_requests WHERE status = 'approved' AND effective_ref "
                                      "LIKE 'staging/service-%'"),
                 10);
        QTRY_COMPARE(all.rowCount(), 4);
        QCOMPARE(inbox->notice(), u"Approved 10 requests. 10 are ready for an agent."_s);
        QVERIFY(inbox->panel().view().currentSourceRow() >= 0);

        // A request that is decided while the list is open leaves it.
        const QString other = shop.submit(u"staging/other"_s);
        QTRY_COMPARE(all.rowCount(), 5);
        test::chooseRow(inbox, u"staging/late"_s);
        ConsoleFixture::click(awaitButton(inbox, u"reject"_s, u"&Reject 2…"_s));
        const QPointer<DecisionDialog> rejection = fixture.dialog<DecisionDialog>();
        pressSend(rejection, u"&Reject 2 requests"_s);
        QVERIFY(waitForLabel(rejection, u"fault-text"_s, u"Enter a reason."_s));
        fixture.broker.approve(other);
        QVERIFY(waitForLabel(rejection, u"result-"_s + other, u"Skipped. Approved by"_s));
        ConsoleFixture::child<QPlainTextEdit>(rejection, u"text"_s)->setPlainText(u"no"_s);
        pressSend(rejection, u"&Reject 1 request"_s);
        test::waitUntilClosed(rejection.data());
        QCOMPARE(fixture.broker.statusOf(late), u"rejected"_s);
    }

    void totalsByRequestKindAreVisibleWithoutScrolling()
    {
        ConsoleFixture fixture;
        Shop shop(fixture.broker);
        for (int number = 0; number < 12; ++number)
            shop.submit(u"staging/service-%1"_s.arg(number));
        const QString read = shop.request(u"staging/stripe"_s, {});
        shop.submit(u"staging/db"_s, u"developer"_s, QJsonObject{{u"remove"_s, true}});
        fixture.signIn(u"approver"_s);
        auto *inbox = fixture.page<console::InboxPage>(u"inbox"_s);
        test::chooseRow(inbox, u"staging/stripe"_s);
        pressShiftWith(Qt::Key_A, inbox);
        const QPointer<DecisionDialog> dialog = fixture.dialog<DecisionDialog>();
        expectInView(dialog, {u"Total: 12 changes, 1 read of all keys, 1 removal."_s,
                              u"developer wants to read or change 14 secrets in shop/staging"_s,
                              u"developer@example.org"_s});
        ConsoleFixture::child<QCheckBox>(dialog, u"tick-"_s + read)->click();
        expectInView(dialog, {u"Total: 12 changes, 1 removal."_s});
    }

    void longJustificationDoesNotPushRequestsOutOfView_data()
    {
        QTest::addColumn<QString>("first");
        QTest::addColumn<QString>("second");
        const QString lines = u"Read NOTE of staging/a\n"_s.repeated(80) + u"End"_s;
        QTest::newRow("common") << lines << lines;
        QTest::newRow("different") << lines << QString(lines + u'.');
    }

    void longJustificationDoesNotPushRequestsOutOfView()
    {
        QFETCH(QString, first);
        QFETCH(QString, second);
        ConsoleFixture fixture;
        Shop shop(fixture.broker);
        shop.request(u"staging/stripe"_s, {{u"justification"_s, first}});
        shop.request(u"staging/payroll"_s, {{u"justification"_s, second}});
        fixture.signIn(u"approver"_s);
        auto *inbox = fixture.page<console::InboxPage>(u"inbox"_s);
        test::chooseRow(inbox, u"staging/stripe"_s);
        pressShiftWith(Qt::Key_A, inbox);
        auto *dialog = fixture.dialog<DecisionDialog>();
        awaitButton(dialog, u"send"_s, u"&Approve 2 requests"_s);
        expectInView(dialog, {u"staging/stripe"_s, u"staging/payroll"_s, u"read 2 secrets"_s,
                              first == second ? u"Reason"_s : u"below the list"_s});
        QVERIFY(std::ranges::any_of(
            dialog->findChildren<console::TextBlock *>(),
            [&](const console::TextBlock *text) { return text->toPlainText().endsWith(second); }));
    }

    void noticeTracksBatchUntilAllRequestsComplete()
    {
        ConsoleFixture fixture;
        Shop shop(fixture.broker);
        const QStringList ids{shop.submit(u"staging/a"_s), shop.submit(u"staging/b"_s)};
        fixture.signIn(u"approver"_s);
        auto *inbox = fixture.page<console::InboxPage>(u"inbox"_s);
        ConsoleFixture::click(awaitButton(inbox, u"approve"_s, u"&Approve 2…"_s));
        pressSend(fixture.dialog<DecisionDialog>(), u"&Approve 2 requests"_s);
        QTRY_COMPARE(inbox->notice(), u"Approved 2 requests. 2 are ready for an agent."_s);
        const auto execute = [&](const QString &id) {
            test::executeInVault(fixture.broker, id);
            Q_EMIT fixture.session().stateChanged(fixture.session().state());
        };
        execute(ids[0]);
        QTRY_COMPARE(inbox->notice(),
                     u"Approved 2 requests. 1 completed. 1 is ready for an agent."_s);
        execute(ids[1]);
        QTRY_COMPARE(inbox->notice(), u"Approved 2 requests. 2 completed."_s);
    }

    void everyConfirmationShowsRequestDetails()
    {
        ConsoleFixture fixture(
            [](config::ServerConfig &config) { config.pagesUrl = u"https://sb.example.org"_s; });
        fixture.broker.sql("UPDATE workflow_definitions SET max_access_seconds = 28800, "
                           "emergency_role_id = (SELECT id FROM roles WHERE name = 'approver')");
        Shop shop(fixture.broker);
        shop.request(u"staging/read"_s, {{u"access_seconds"_s, 14'400}});
        const QString change =
            shop.request(u"staging/change"_s, QJsonDocument::fromJson(R"({"key_values":{"OLD":
                {"remove":true},"API_KEY":{"ask":{"link":true}},"SALT":{"generate":{}}}})")
                                                  .object());
        const test::Reply link = fixture.broker.post(u"/api/v1/requests/%1/links"_s.arg(change),
                                                     u"developer"_s, R"({"key_name":"API_KEY"})");
        const QString token = link.object()["url"_L1].toString().section(u'#', 1);
        QVERIFY(fixture.broker
                    .post(u"/api/v1/links/enter"_s, {},
                          R"({"value":"v","token":")" + token.toUtf8() + "\"}")
                    .status < 300);
        fixture.signIn(u"approver"_s);
        auto *inbox = fixture.page<console::InboxPage>(u"inbox"_s);
        const QStringList ofRead{u"Access for 4 hours, starting at the first reveal."_s};
        const QStringList ofChange{u"A value was entered through a link."_s, u"rotation"_s};
        const auto expect = [&](const QString &button, const QStringList &texts) {
            const auto *offer = ConsoleFixture::child<QPushButton>(inbox, button);
            QTRY_VERIFY(offer->isVisible() && offer->isEnabled());
            clickOn(inbox, button);
            auto *dialog = fixture.dialog<console::FormDialog>();
            expectInView(dialog, texts);
            QCOMPARE(test::cardIn(dialog).startsWith(u"OLD, remove\n"_s), texts.contains(u"OLD"_s));
            dialog->reject();
        };
        for (const QString &button : {u"approve"_s, u"emergency"_s}) {
            test::chooseRow(inbox, u"staging/read"_s);
            expect(button, ofRead);
            test::chooseRow(inbox, u"staging/change"_s);
            expect(button, ofChange + QStringList{u"OLD"_s, u"2 values"_s, u"1 key"_s});
        }
        pressShiftWith(Qt::Key_A, inbox);
        expectInView(fixture.dialog<DecisionDialog>(),
                     ofRead + ofChange + QStringList{u"OLD (remove)"_s});
        fixture.dialog<DecisionDialog>()->reject();

        // Like a vote, an emergency shows a warning that arises while the dialog is open.
        clickOn(inbox, u"emergency"_s);
        auto *dialog = fixture.dialog<console::DecisionDialog>();
        shop.request(u"staging/change"_s, {{u"key_values"_s, QJsonObject{{u"OLD"_s, u"v"_s}}}});
        expectInView(dialog, {u"Another open request also changes the same key."_s});
    }

    void partlyFailedBatchReportsEachVoteAndCanBeRetried()
    {
        // The console gets no events through the proxy.
        test::ProxiedFixture fixture;
        fixture.broker.sql(
            "UPDATE workflow_definitions SET min_approvers = 2, fresh_login_seconds = 900");
        Shop shop(fixture.broker);
        QMap<QString, QString> ids;
        for (const QString &name : u"good gone voted lost last unticked"_s.split(u' '))
            ids.insert(name, shop.submit(u"staging/"_s + name));
        const auto path = [&](const QString &name, const QString &verb) {
            return u"/api/v1/requests/%1/%2"_s.arg(ids.value(name), verb);
        };
        fixture.signIn(u"approver"_s);
        ConsoleFixture::click(awaitButton(fixture.page<console::InboxPage>(u"inbox"_s),
                                          u"approve"_s, u"&Approve 6…"_s));
        const QPointer<DecisionDialog> dialog = fixture.dialog<DecisionDialog>();
        fixture.stopPolling();
        const auto waitForResult = [&](const QString &name, const QString &text) {
            return waitForLabel(dialog, u"result-"_s + ids.value(name), text);
        };
        ConsoleFixture::child<QCheckBox>(dialog, u"tick-"_s + ids.value(u"unticked"_s))->click();
        fixture.broker.sql("UPDATE sessions SET proven_at = now() - interval '1 hour'");
        pressSend(dialog, u"&Approve 5 requests"_s);
        fixture.dialog<console::ReauthenticationDialog>()->reject();
        QVERIFY(waitForResult(u"good"_s, u"requires a recent sign-in"_s));
        QVERIFY(waitForResult(u"last"_s, u"Not sent yet."_s));

        fixture.broker.sql("UPDATE sessions SET proven_at = now()");
        awaitButton(dialog, u"send"_s, u"&Approve 5 requests"_s);
        QCOMPARE(fixture.broker.post(path(u"gone"_s, u"cancel"_s), u"developer"_s).status, 200);
        QCOMPARE(fixture.broker.post(path(u"voted"_s, u"approve"_s), u"admin"_s).status, 200);
        fixture.proxy.spoil("POST " + path(u"lost"_s, u"approve"_s).toUtf8(), {.status = 504});
        pressSend(dialog, u"&Approve 5 requests"_s);
        QVERIFY(waitForResult(u"good"_s, u"1 more approval is needed."_s));
        QVERIFY(waitForResult(u"gone"_s, u"Withdrawn"_s));
        QVERIFY(waitForResult(u"voted"_s, u"someone else voted"_s));
        QVERIFY(waitForResult(u"lost"_s, u"Approved the request"_s));
        QVERIFY(waitForResult(u"last"_s, u"Not sent yet."_s));
        QVERIFY2(dialog->problem().startsWith(u"You approved 2 requests."_s) &&
                     dialog->problem().contains(u"staging/gone"_s),
                 qPrintable(dialog->problem()));
        pressSend(dialog, u"&Approve 2 requests"_s);
        test::waitUntilClosed(dialog.data());
        QCOMPARE(fixture.broker.count("approvals"), 5);
        QCOMPARE(fixture.broker.statusOf(ids.value(u"voted"_s)), u"approved"_s);
        QCOMPARE(fixture.broker.count("approvals WHERE request_id = '" +
                                      ids.value(u"unticked"_s).toUtf8() + '\''),
                 0);
    }

    void oneFormCreatesARequestForEachSecret()
    {
        test::ProxiedFixture fixture;
        fixture.signIn(u"developer"_s);
        auto *page = fixture.allRequests();
        clickOn(page, u"newRequest"_s);
        const QPointer<console::SubmitRequestDialog> dialog =
            fixture.dialog<console::SubmitRequestDialog>();
        ConsoleFixture::child<QComboBox>(dialog, u"provider"_s)->setCurrentText(u"file"_s);
        for (const QString &ref : {u"shop/a"_s, u"../up"_s, u"shop/a"_s}) {
            test::typeInto(dialog, u"secret"_s, ref);
            clickOn(dialog, u"anotherSecret"_s);
        }
        test::typeInto(dialog, u"secret"_s, u"shop/b"_s);
        ConsoleFixture::child<QPlainTextEdit>(dialog, u"justification"_s)
            ->setPlainText(u"rotate"_s);
        test::typeInto(dialog, u"key"_s, u"PASSWORD"_s);
        test::typeInto(dialog, u"value"_s, u"hidden"_s);
        fixture.proxy.spoil("POST /api/v1/requests", {.status = 504});
        pressSend(dialog, u"Request 3 &changes"_s);
        QVERIFY(waitForLabel(dialog, u"result-shop/a"_s, u"may not have been created"_s));
        QVERIFY(waitForLabel(dialog, u"result-shop/b"_s, u"Not sent yet."_s));
        fixture.proxy.spoilNothing();
        pressSend(dialog, u"Request 3 &changes"_s);
        QVERIFY(waitForLabel(dialog, u"result-shop/b"_s, u"Request created."_s));
        QVERIFY(waitForLabel(dialog, u"result-../up"_s, u"No request was created."_s));
        QVERIFY2(dialog->problem().contains(u"../up"_s), qPrintable(dialog->problem()));
        QCOMPARE(page->notice(), u"Created 2 requests. 2 are waiting for approval."_s);
        ConsoleFixture::click(ConsoleFixture::child<QToolButton>(dialog, u"remove-../up"_s));
        test::typeInto(dialog, u"secret"_s, u"shop/c"_s);
        pressSend(dialog, u"Request &change"_s);
        test::waitUntilClosed(dialog.data());
        QCOMPARE(fixture.broker.value("SELECT string_agg(effective_ref, ' ' ORDER BY created_at) "
                                      "FROM access_requests WHERE justification = 'rotate'"),
                 u"shop/a shop/b shop/c"_s);
        QCOMPARE(fixture.broker.count("secret_wraps"), 3);

        // The first attempt has created a request, although the form has another text now.
        clickOn(page, u"newRequest"_s);
        auto *second = fixture.dialog<console::SubmitRequestDialog>();
        second->startWith(api::AccessRequest{.type = api::RequestType::Read,
                                             .justification = u"look"_s,
                                             .targetProviderType = u"file"_s,
                                             .targetSecretRef = u"shop/d"_s});
        clickOn(second, u"anotherSecret"_s);
        fixture.proxy.spoil("POST /api/v1/requests", {.status = 504});
        pressSend(second, u"Re&quest read"_s);
        QVERIFY(waitForLabel(second, u"result-shop/d"_s, u"may not have been created"_s));
        fixture.proxy.spoilNothing();
        ConsoleFixture::child<QPlainTextEdit>(second, u"justification"_s)->setPlainText(u"other"_s);
        pressSend(second, u"Re&quest read"_s);
        QTRY_COMPARE(ConsoleFixture::child<QLabel>(second, u"result-shop/d"_s)->text(),
                     u"The server already received a different version of this submission. Check "
                     u"whether it went through before you try again."_s);
        QCOMPARE(fixture.broker.count("access_requests WHERE effective_ref = 'shop/d'"), 1);
    }

    void draftKeepsListedSecretsWithTheirOwnStores()
    {
        test::ProxiedFixture fixture;
        fixture.signIn(u"developer"_s);
        const auto form = [&] {
            auto dialog =
                std::make_unique<console::SubmitRequestDialog>(fixture.session(), fixture.store());
            dialog->show();
            return dialog;
        };
        auto dialog = form();
        ConsoleFixture::child<QComboBox>(dialog.get(), u"provider"_s)->setCurrentText(u"file"_s);
        fixture.broker.sql(test::awaitingStore("eu", "file"));
        ConsoleFixture::child<QLineEdit>(dialog.get(), u"cluster"_s)->setText(u"eu"_s);
        ConsoleFixture::child<QLineEdit>(dialog.get(), u"secret"_s)->setText(u"shop/a"_s);
        clickOn(dialog.get(), u"anotherSecret"_s);
        ConsoleFixture::child<QLineEdit>(dialog.get(), u"cluster"_s)->clear();
        ConsoleFixture::child<QLineEdit>(dialog.get(), u"secret"_s)->setText(u"shop/b"_s);
        ConsoleFixture::child<QPlainTextEdit>(dialog.get(), u"justification"_s)
            ->setPlainText(u"j"_s);
        test::typeInto(dialog.get(), u"key"_s, u"PASSWORD"_s);
        test::typeInto(dialog.get(), u"notBefore"_s, u"in 2h"_s);
        dialog.reset();

        dialog = form();
        dialog->startWith({.type = api::RequestType::Read});
        QVERIFY(!dialog->findChild<QToolButton *>(u"remove-shop/a"_s));
        awaitButton(dialog.get(), u"send"_s, u"Re&quest read"_s);
        dialog.reset();

        dialog = form();
        // The empty row that the draft has replaced is not deleted yet.
        dialog->findChildren<QLineEdit *>(u"value"_s).last()->setText(u"hidden"_s);
        fixture.proxy.spoil("POST /api/v1/requests",
                            {.status = 400, .body = R"({"error":"invalid_field","message":"unknown",
                              "errors":[{"pointer":"/not_before","detail":"is too late"}]})"});
        pressSend(dialog.get(), u"Request 2 &changes"_s);
        QVERIFY(waitForLabel(dialog.get(), u"result-shop/b"_s, u"is too late"_s));
        const QJsonDocument first =
            QJsonDocument::fromJson(fixture.proxy.submissions().front().body);
        QCOMPARE(first[u"target_secret_ref"], u"shop/a"_s);
        QCOMPARE(first[u"target_provider_type"], u"file"_s);
        QCOMPARE(first[u"cluster_name"], u"eu"_s);
    }
};

QTEST_MAIN(TestRequestBatches)
#include "tst_request_batches.moc"
