// Several requests are decided with one confirmation, or created with one form.
#include "console/login/reauthentication_dialog.h"
#include "console/requests/decide/decision_dialog.h"
#include "console/requests/inbox/inbox_page.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/proxied_fixture.h"
#include "tests/console/support/sample_sets.h"
#include "tests/console/support/settle.h"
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

/// Decides the selected request together with similar ones.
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

    void twoKeystrokesApproveOnlyTheTenSimilarRequests()
    {
        ConsoleFixture fixture;
        Shop shop(fixture.broker);
        fixture.broker.addUser(u"li"_s, {u"developer"_s});
        QStringList ids;
        for (int number = 0; number < 9; ++number)
            ids.append(shop.submit(u"staging/service-%1"_s.arg(number)));
        ids.append(
            shop.submit(u"staging/service-9"_s, u"developer"_s,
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
        QTRY_COMPARE(all.rowCount(), 13);
        inbox->open(ids[3]);
        test::settle(fixture.session());
        pressShiftWith(Qt::Key_A, inbox);
        const QPointer<DecisionDialog> dialog = fixture.dialog<DecisionDialog>();
        // Typed ahead, before the user can have read the list.
        QTest::keyClick(dialog, Qt::Key_Return, Qt::ControlModifier);
        QPushButton *send = awaitButton(dialog, u"send"_s, u"&Approve 10 requests"_s);
        QCOMPARE(fixture.broker.count("approvals"), 0);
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
        QCOMPARE(
            fixture.broker.post(u"/api/v1/requests/%1/cancel"_s.arg(other), u"developer"_s).status,
            200);
        test::expectText(rejection, u"This request was withdrawn."_s);
        ConsoleFixture::child<QPlainTextEdit>(rejection, u"text"_s)->setPlainText(u"no"_s);
        pressSend(rejection, u"&Reject 1 request"_s);
        test::waitUntilClosed(rejection.data());
        QCOMPARE(fixture.broker.statusOf(late), u"rejected"_s);
    }

    void longReasonsDoNotPushRequestsOutOfView()
    {
        ConsoleFixture fixture;
        Shop shop(fixture.broker);
        const QString lines = u"Read NOTE of staging/a\n"_s.repeated(80);
        for (const QString &ref : {u"staging/stripe"_s, u"staging/payroll"_s})
            shop.request(ref, {{u"justification"_s, QString(lines + ref + u'!')},
                               {u"key_values"_s, QJsonObject{{u"PASSWORD"_s, u"v"_s}}}});
        fixture.signIn(u"approver"_s);
        ConsoleFixture::click(awaitButton(fixture.page<console::InboxPage>(u"inbox"_s),
                                          u"approve"_s, u"&Approve 2…"_s));
        auto *dialog = fixture.dialog<DecisionDialog>();
        awaitButton(dialog, u"send"_s, u"&Approve 2 requests"_s);
        expectInView(dialog,
                     {u"staging/stripe"_s, u"staging/payroll"_s, u"developer@example.org"_s});
        test::expectText(dialog, u"staging/payroll!"_s);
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

        // Like a vote, an emergency shows a warning that arises while the dialog is open.
        clickOn(inbox, u"emergency"_s);
        auto *dialog = fixture.dialog<console::DecisionDialog>();
        shop.request(u"staging/change"_s, {{u"key_values"_s, QJsonObject{{u"OLD"_s, u"v"_s}}}});
        expectInView(dialog, {u"Another open request also changes the same key."_s});
    }

    void refusedVoteSavesNothingAndCanBeRetried()
    {
        // The console gets no events through the proxy.
        test::ProxiedFixture fixture;
        fixture.broker.sql("UPDATE workflow_definitions SET fresh_login_seconds = 900");
        Shop shop(fixture.broker);
        shop.submit(u"staging/good"_s);
        const QString gone = shop.submit(u"staging/gone"_s);
        const QString skipped = shop.submit(u"staging/skipped"_s);
        fixture.signIn(u"approver"_s);
        ConsoleFixture::click(awaitButton(fixture.page<console::InboxPage>(u"inbox"_s),
                                          u"approve"_s, u"&Approve 3…"_s));
        const QPointer<DecisionDialog> dialog = fixture.dialog<DecisionDialog>();
        fixture.stopPolling();
        awaitButton(dialog, u"send"_s, u"&Approve 3 requests"_s);
        ConsoleFixture::child<QCheckBox>(dialog, u"tick-"_s + skipped)->click();
        QVERIFY(test::effectIn(dialog).startsWith(u"1 request is not selected."_s));
        fixture.broker.sql("UPDATE sessions SET proven_at = now() - interval '1 hour'");
        pressSend(dialog, u"&Approve 2 requests"_s);
        fixture.dialog<console::ReauthenticationDialog>()->reject();
        test::expectText(dialog, u"requires a recent sign-in"_s);

        fixture.broker.sql("UPDATE sessions SET proven_at = now()");
        test::settle(fixture.session());
        QCOMPARE(
            fixture.broker.post(u"/api/v1/requests/%1/cancel"_s.arg(gone), u"developer"_s).status,
            200);
        pressSend(dialog, u"&Approve 2 requests"_s);
        awaitButton(dialog, u"send"_s, u"&Approve 1 request"_s);
        QVERIFY(!dialog->problem().isEmpty());
        QCOMPARE(fixture.broker.count("approvals"), 0);
        pressSend(dialog, u"&Approve 1 request"_s);
        test::waitUntilClosed(dialog.data());
        QCOMPARE(fixture.broker.count("approvals"), 1);
        QCOMPARE(fixture.broker.statusOf(skipped), u"pending"_s);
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
