// Plain values in requests, confirmations, forms, a secret's page and the comparison.
#include "console/app/notifier.h"
#include "console/inventory/compare_dialog.h"
#include "console/requests/decide/decision_dialog.h"
#include "console/requests/inbox/inbox_page.h"
#include "console/requests/submit/change_several_dialog.h"
#include "console/requests/submit/submit_request_dialog.h"
#include "console/requests/submit/undo_dialog.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/detail_reader.h"
#include "tests/console/support/sample_sets.h"
#include "tests/console/support/settle.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using console::DecisionDialog;
using console::TextBlock;
using test::cardIn;
using test::clickOn;
using test::ConsoleFixture;
using test::expectText;

namespace {

const QString prodApp = u"shop/prod/app"_s;
const QString prodWorker = u"shop/prod/worker"_s;
const QString stagingApp = u"shop/staging/app"_s;
/// The longest plain value. It has markup and a URL, but no place to wrap.
const QString longUrl = u"https://example.org?<b>x</b>"_s.leftJustified(512, u'w');

struct PlainShop : ConsoleFixture
{
    PlainShop()
    {
        listKeys(R"(["API_URL","LOG_LEVEL","TIMEOUT_MS"])");
        writeApp(prodApp, u"3000"_s);
        writeApp(prodWorker, u"1000"_s);
        writeApp(stagingApp, u"5000"_s, {u"DB_PASSWORD"_s, u"SEARCH_KEY"_s});
        shop.vault.discover();
    }

    void listKeys(const QByteArray &json)
    {
        broker.sql("UPDATE workflow_definitions SET plain_keys = '" + json + '\'');
    }

    void writeApp(const QString &ref, const QString &timeout,
                  const QStringList &hiddenKeys = {u"DB_PASSWORD"_s})
    {
        shop.vault.writeSettings(ref,
                                 {{u"API_URL"_s, u"https://example.org"_s},
                                  {u"LOG_LEVEL"_s, u"info"_s},
                                  {u"TIMEOUT_MS"_s, timeout}},
                                 hiddenKeys);
    }

    console::Page *openSecret(const QString &ref)
    {
        window().showPage(u"secrets"_s, shop.vault.argumentOf(ref));
        test::settle(session());
        return window().currentPage();
    }

    test::SampleShop shop{broker};
};

QByteArray changeOfSettings()
{
    const QJsonObject values{{u"API_URL"_s, longUrl},
                             {u"DB_PASSWORD"_s, u"k8Qz3mVw"_s},
                             {u"LOG_LEVEL"_s, u"info"_s},
                             {u"TIMEOUT_MS"_s, u"5000"_s}};
    return QJsonDocument(QJsonObject{{u"key_values"_s, values}}).toJson();
}

/// Checks that `longUrl` is shown in full, and is neither markup nor a link.
void expectWholeLongUrl(QWidget *view)
{
    expectText(view, longUrl);
    for (const TextBlock *block : view->findChildren<TextBlock *>()) {
        if (!block->isVisible() || !block->toPlainText().contains(longUrl))
            continue;
        QTRY_VERIFY(block->document()->size().height() <= block->height());
        QVERIFY(block->document()->idealWidth() <= block->width());
        QVERIFY(block->visibleRegion().isEmpty() ||
                block->visibleRegion().boundingRect().width() == block->width());
        QVERIFY(!block->toHtml().contains(u"href"_s));
    }
}

void setReason(QWidget *form, const QString &reason)
{
    ConsoleFixture::child<QPlainTextEdit>(form, u"justification"_s)->setPlainText(reason);
}

} // namespace

class TestConsolePlainSettings : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void detailsAndConfirmationsShowWholeValues()
    {
        PlainShop fixture;
        fixture.signIn(u"approver"_s);
        auto *inbox = fixture.page<console::InboxPage>(u"inbox"_s);
        QTRY_VERIFY(fixture.session().isLive());
        test::settle(fixture.session());
        QStringList notices;
        const QObject listener;
        connect(
            &fixture.console().notifier(), &console::Notifier::noticeRaised, &listener,
            [&](const console::DesktopNotice &notice) { notices << notice.title + notice.text; });
        const QString id = fixture.shop.vault.submit(prodApp, changeOfSettings());
        fixture.shop.vault.work();
        inbox->open(id);
        const QString rows = u"API_URL, https://example.org → %1\nDB_PASSWORD, replaced\n"
                             u"TIMEOUT_MS, 3000 → 5000"_s.arg(longUrl);
        QTRY_COMPARE(cardIn(inbox), rows);
        expectWholeLongUrl(inbox);
        QTRY_COMPARE(notices.size(), 1);
        QVERIFY(!notices.front().contains(u"5000"_s) && !notices.front().contains(u"https"_s));
        for (const auto action : {api::DecisionAction::Approve, api::DecisionAction::Emergency}) {
            DecisionDialog dialog(fixture.session(), action, {{.id = QUuid(id)}});
            dialog.show();
            QTRY_COMPARE(cardIn(&dialog), rows);
            QVERIFY(test::factIn(&dialog, u"Key check"_s).contains(u"“LOG_LEVEL”"_s));
            expectWholeLongUrl(&dialog);
        }
    }

    void listsOfRequestsShowEveryValue()
    {
        PlainShop fixture;
        const QStringList set = fixture.shop.vault.submitSet(
            {{prodApp, changeOfSettings()},
             {prodWorker, R"({"key_values":{"TIMEOUT_MS":{"remove":true}}})"}});
        fixture.shop.vault.work();
        fixture.signIn(u"approver"_s);
        auto *inbox = fixture.page<console::InboxPage>(u"inbox"_s);
        const auto expectValues = [](QWidget *view) {
            expectText(view, u"DB_PASSWORD  replaced\nTIMEOUT_MS   3000 → 5000\n"_s);
            expectText(view, u"TIMEOUT_MS  1000 → removed"_s);
            expectText(view, u"Already up to date: “LOG_LEVEL”."_s);
            QCOMPARE(test::visibleTextOf(view).count(u"LOG_LEVEL"_s), 1);
            expectWholeLongUrl(view);
        };
        expectValues(ConsoleFixture::child<QWidget>(inbox, u"setMembers"_s));
        ConsoleFixture::click(test::awaitOffer(inbox, u"approve"_s));
        auto *dialog = fixture.dialog<DecisionDialog>();
        expectValues(dialog);
        QVERIFY(ConsoleFixture::child<QWidget>(dialog, u"tick-"_s + set.front())
                    ->accessibleDescription()
                    .contains(u"3000 → 5000"_s));
        fixture.session().lock();
        QVERIFY(!dialog->isVisible() && !inbox->isVisible());
    }

    void valuesOutOfViewNeedASecondConfirmation()
    {
        PlainShop fixture;
        QMap<QString, QString> settings;
        QJsonObject values;
        for (int number = 10; number < 50; ++number) {
            settings.insert(u"LIMIT_%1"_s.arg(number), u"1000"_s);
            values.insert(u"LIMIT_%1"_s.arg(number), u"2000"_s);
        }
        fixture.listKeys(QJsonDocument(QJsonArray::fromStringList(settings.keys())).toJson());
        fixture.shop.vault.writeSettings(prodWorker, settings);
        fixture.shop.vault.discover();
        const QString id = fixture.shop.vault.submit(
            prodWorker, QJsonDocument(QJsonObject{{u"key_values"_s, values}}).toJson());
        fixture.shop.vault.work();
        fixture.signIn(u"approver"_s);
        DecisionDialog dialog(fixture.session(), api::DecisionAction::Approve, {{.id = QUuid(id)}});
        dialog.show();
        expectText(&dialog, u"1000 → 2000"_s);
        test::settle(fixture.session());
        const auto *approve = ConsoleFixture::child<QPushButton>(&dialog, u"send"_s);
        QTRY_VERIFY(approve->isEnabled());
        clickOn(&dialog, u"send"_s);
        QVERIFY(dialog.problem().contains(u"some values were out of view"_s));
        QTRY_VERIFY(approve->isEnabled());
        QCOMPARE(fixture.broker.value("SELECT status FROM access_requests"), u"pending"_s);

        clickOn(&dialog, u"send"_s);
        test::waitUntilClosed(&dialog);
    }

    void secretPageKeepsValuesAfterLookup()
    {
        PlainShop fixture;
        fixture.signIn(u"developer"_s);
        console::Page *page = fixture.openSecret(prodApp);
        fixture.shop.vault.work();
        const auto showsValues = [page] {
            return test::sectionIn(page, u"keys"_s).contains(u"TIMEOUT_MS, 3000, 5000"_s);
        };
        QTRY_VERIFY(showsValues());
        QVERIFY(test::sectionIn(page, u"keys"_s).contains(u"DB_PASSWORD, yes: present"_s));
        test::press(page, u"lookUpKeys"_s);
        test::settle(fixture.session());
        QVERIFY(showsValues());
        fixture.listKeys("[]");
        page->refreshAll();
        QTRY_VERIFY(test::sectionIn(page, u"keys"_s).contains(u"TIMEOUT_MS, yes: present"_s));
    }

    void comparisonWaitsForAgentsAndShowsTheServersRows()
    {
        PlainShop fixture;
        fixture.signIn(u"developer"_s);
        console::Page *page = fixture.openSecret(prodApp);
        fixture.shop.vault.work();
        fixture.writeApp(prodApp, u"4000"_s);
        test::press(page, u"compare"_s);
        auto *dialog = fixture.dialog<console::CompareDialog>();
        expectText(dialog, u"0 of 2"_s);
        fixture.shop.vault.work();
        QTRY_COMPARE(cardIn(dialog),
                     u"prod, staging\nSEARCH_KEY, missing, hidden\nTIMEOUT_MS, 4000, 5000"_s);
        expectText(dialog, u"2 plain keys are the same."_s);
        ConsoleFixture::click(ConsoleFixture::child<QCheckBox>(dialog, u"showAllKeys"_s));
        QVERIFY(cardIn(dialog).contains(u"DB_PASSWORD, hidden, hidden\nLOG_LEVEL, info, info"_s));

        clickOn(dialog, u"parentFolders"_s);
        QCOMPARE(cardIn(dialog), QString());
        expectText(dialog, u"0 of 4"_s);
        fixture.shop.vault.work();
        QTRY_VERIFY(cardIn(dialog).contains(u"worker/TIMEOUT_MS, 1000, missing"_s));

        QStringList manyKeys;
        for (int number = 0; number < 200; ++number)
            manyKeys.append(u"KEY_%1"_s.arg(number));
        fixture.writeApp(prodWorker, u"1000"_s, manyKeys);
        clickOn(dialog, u"send"_s);
        expectText(dialog, u"0 of 4"_s);
        fixture.shop.vault.work();
        expectText(dialog, u"Showing the first 200 of 208 keys."_s);

        // A folder can't be compared with a secret.
        ConsoleFixture::child<QLineEdit>(dialog, u"right"_s)->setText(stagingApp);
        clickOn(dialog, u"send"_s);
        QTRY_VERIFY(!dialog->problem().isEmpty());
        QCOMPARE(cardIn(dialog), QString());
    }

    void reasonMayContainOnlyValuesThatWillBeShown()
    {
        PlainShop fixture;
        fixture.signIn(u"developer"_s);
        console::SubmitRequestDialog single(fixture.session(), fixture.store());
        single.startWith({.type = api::RequestType::Patch,
                          .targetProviderType = u"vault"_s,
                          .targetSecretRef = prodApp,
                          .targetKeys = {u"API_URL"_s}});
        console::ChangeSeveralDialog several(fixture.session(),
                                             {{.name = prodWorker,
                                               .draft = {{.targetProviderType = u"vault"_s,
                                                          .targetSecretRef = prodWorker,
                                                          .targetKeys = {u"API_URL"_s}}}}},
                                             {});
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        for (console::FormDialog *form : QList<console::FormDialog *>{&single, &several}) {
            form->show();
            const auto submitWith = [form](const QString &url) {
                auto &row = form->findChild<console::KeyValueEditor *>()->rowOf(u"API_URL"_s);
                test::typeInto(&row, u"value"_s, url);
                expectText(form, u"“API_URL” is a plain key."_s);
                setReason(form, u"Move to "_s + url);
                clickOn(form, u"send"_s);
            };
            submitWith(u"https://app:k8Qz3mVw@example.org"_s);
            const auto *fault = ConsoleFixture::child<QLabel>(form, u"fault-justification"_s);
            QVERIFY(fault->isVisible());
            submitWith(u"https://eu.example.org"_s);
            QVERIFY(!fault->isVisible());
            test::waitUntilClosed(form);
        }
        QCOMPARE(fixture.broker.count("access_requests"), 2);
    }

    void undoWarnsThatAHiddenValueWillBeShown()
    {
        PlainShop fixture;
        const QUuid change(
            fixture.shop.vault.execute(prodApp, R"({"key_values":{"DB_PASSWORD":"k8Qz3mVw"}})"));
        fixture.listKeys(R"(["DB_PASSWORD"])");
        fixture.signIn(u"developer"_s);
        console::UndoDialog dialog(fixture.session(), {.id = change},
                                   console::UndoDialog::Start::FromChange);
        dialog.show();
        expectText(&dialog, u"“DB_PASSWORD” is a plain key"_s);
    }
};

QTEST_MAIN(TestConsolePlainSettings)
#include "tst_console_plain_settings.moc"
