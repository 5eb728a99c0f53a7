// The page of stores, and the watch of an environment.
#include "console/forms/edit_dialog.h"
#include "console/pages/object_page.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/detail_reader.h"
#include "tests/console/support/played_vault.h"
#include "tests/console/support/settle.h"
#include "tests/console/support/shown_once.h"

#include <algorithm>

#include <QJsonDocument>
#include <QLabel>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::clickOn;
using test::ConsoleFixture;
using test::detailIn;
using test::factIn;
using test::offers;

namespace {

bool detailContains(console::Page *page, const QString &text)
{
    return test::detailTextIn(page).contains(text);
}

void confirm(ConsoleFixture &fixture, QWidget *page, const QString &button)
{
    test::press(page, button);
    auto *question = fixture.dialog<console::ConfirmDialog>();
    clickOn(question, u"send"_s);
    test::waitUntilClosed(question);
    test::settle(fixture.session());
}

} // namespace

class TestStoresPage : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void discoverNowRunsOnlyOnSelectedStoreAndShowsResult_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("title");
        QTest::newRow("named") << u"eu-1"_s << u"Vault · eu-1"_s;
        QTest::newRow("without a name") << QString() << u"Vault · default"_s;
    }

    void discoverNowRunsOnlyOnSelectedStoreAndShowsResult()
    {
        QFETCH(QString, name);
        QFETCH(QString, title);
        ConsoleFixture fixture;
        test::PlayedVault vault(fixture.broker, name);
        test::PlayedVault other(fixture.broker, u"us-1"_s);
        vault.write(u"shop/db"_s, {});
        vault.write(u"shop/pay"_s, {});
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::ObjectPage>(u"stores"_s);
        test::chooseRow(page, title);
        QCOMPARE(factIn(page, u"Last discovery"_s), u"never"_s);
        clickOn(page, u"discoverNow"_s);
        QTRY_COMPARE(page->notice(), u"Searching…"_s);
        QCOMPARE(other.work(), 0);
        QCOMPARE(vault.work(), 1);
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return page->notice().startsWith(u"Found 2 secrets"_s); }));
        QTRY_VERIFY(detailContains(page, u"\n2 secrets found."_s));
        QTRY_VERIFY(test::sectionIn(page, u"jobs"_s).contains(u"succeeded"_s));
        test::chooseRow(page, u"us-1"_s);
        QTRY_VERIFY(test::sectionIn(page, u"jobs"_s).endsWith(u"No jobs."_s));
    }

    void adminCanToggleDiscoveryConfirmMountAndForgetStore()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault(fixture.broker);
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::ObjectPage>(u"stores"_s);
        test::chooseRow(page, u"eu-1"_s);
        QVERIFY(!offers(page, u"confirmMount"_s) && !offers(page, u"forgetStore"_s));
        confirm(fixture, page, u"disableDiscovery"_s);
        QCOMPARE(factIn(page, u"Automatic discovery"_s), u"off"_s);
        confirm(fixture, page, u"enableDiscovery"_s);
        QCOMPARE(factIn(page, u"Automatic discovery"_s), u"hourly"_s);

        // The mount of a store without secrets would need no confirmation.
        vault.write(u"shop/db"_s, {u"PASSWORD"_s});
        vault.discover();
        vault.reportMount(u"secret"_s, u"Vault is sealed."_s);
        page->refreshAll();
        QTRY_VERIFY(detailContains(page, u"Vault is sealed."_s));
        QCOMPARE(detailIn(page, u"Default mount"_s), u"kv"_s);
        confirm(fixture, page, u"confirmMount"_s);
        QCOMPARE(detailIn(page, u"Default mount"_s), u"secret"_s);
        QVERIFY(!offers(page, u"confirmMount"_s));

        QCOMPARE(fixture.broker.post(u"/api/v1/agents/%1/revoke"_s.arg(vault.agentId()), u"admin"_s)
                         .status /
                     100,
                 2);
        page->refreshAll();
        QTRY_VERIFY(detailContains(page, u"No agent serves this store."_s));
        QVERIFY(!offers(page, u"discoverNow"_s));
        confirm(fixture, page, u"forgetStore"_s);
        QCOMPARE(test::rowsIn(page).size(), 1);
        QVERIFY(test::selectedRowIn(page).startsWith(u"Revoked agents"_s));
    }

    void storeThatNeverWorkedIsShownAsFailingOnAllPages()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault(fixture.broker);
        fixture.broker.sql(
            "UPDATE stores SET discovery_note = 'The last discovery has failed: No such mount.'");
        fixture.signIn(u"admin"_s);
        auto *overview = fixture.page<console::Page>(u"overview"_s);
        QTRY_VERIFY(
            test::sectionIn(overview, u"attention"_s).contains(u"Store eu-1 is not working"_s));

        auto *secrets = fixture.page<console::TablePage>(u"secrets"_s);
        QVERIFY(ConsoleFixture::waitFor([&] {
            return std::ranges::any_of(secrets->findChildren<QLabel *>(), [](const QLabel *label) {
                return label->isVisible() && label->text().contains(u"No such mount."_s);
            });
        }));

        auto *page = fixture.page<console::ObjectPage>(u"stores"_s);
        test::chooseRow(page, u"discovery failing"_s);
        vault.write(u"shop/db"_s, {});
        vault.discover();
        page->refreshAll();
        QTRY_VERIFY(test::selectedRowIn(page).startsWith(u"eu-1, online"_s));
    }

    void storeCanBeRenamedButNotToExistingName()
    {
        ConsoleFixture fixture;
        const test::PlayedVault vault(fixture.broker);
        const test::PlayedVault other(fixture.broker, u"us-1"_s);
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::ObjectPage>(u"stores"_s);
        test::chooseRow(page, u"eu-1"_s);
        clickOn(page, u"renameStore"_s);
        auto *form = fixture.dialog<console::FormDialog>();
        test::typeInto(form, u"name"_s, u"us-1"_s);
        clickOn(form, u"send"_s);
        QTRY_VERIFY(form->problem().contains(u"another store"_s));
        test::typeInto(form, u"name"_s, u"frankfurt"_s);
        clickOn(form, u"send"_s);
        test::waitUntilClosed(form);
        QTRY_COMPARE(detailIn(page, u"Previous names"_s), u"eu-1"_s);
    }

    void agentIsListedAsNotConnectedOrUnderItsStore()
    {
        ConsoleFixture fixture;
        const test::PlayedVault vault(fixture.broker);
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::ObjectPage>(u"stores"_s);
        test::press(page, u"addAgent"_s);
        auto *form = fixture.dialog<console::FormDialog>();
        test::typeInto(form, u"name"_s, u"<b>x</b>"_s);
        test::typeInto(form, u"store-vault"_s, u"https://vault.example.org"_s);
        clickOn(form, u"send"_s);
        QVERIFY(ConsoleFixture::waitFor([&] {
            return test::selectedRowIn(page).startsWith(u"Not connected yet, <b>x</b>, never"_s);
        }));
        QVERIFY(detailContains(page, u"Can serve Vault in eu-1"_s) && !offers(page, u"addAgent"_s));
        QVERIFY(test::stepsIn(form).contains(u"SB_VAULT_KV_MOUNT=kv"_s));
        // A link to an agent leads to its store.
        fixture.window().showPage(u"stores"_s, vault.agentId());
        QTRY_VERIFY(test::selectedRowIn(page).startsWith(u"eu-1"_s));
        QVERIFY(test::sectionIn(page, u"agents"_s).contains(u"online, Replace secret…, Revoke…"_s));
        QVERIFY(!detailContains(page, vault.agentId()));
    }

    void aViewerGetsNoButtons()
    {
        ConsoleFixture fixture;
        const test::PlayedVault vault(fixture.broker);
        fixture.addRole(u"viewer"_s, R"(["agent.list"])");
        fixture.broker.addUser(u"vi"_s, {u"viewer"_s});
        fixture.signIn(u"vi"_s);
        auto *page = fixture.page<console::ObjectPage>(u"stores"_s);
        test::chooseRow(page, u"eu-1"_s);
        QVERIFY(!offers(page, u"discoverNow"_s) && !offers(page, u"disableDiscovery"_s));
    }

    void environmentMonitoringIsSetPreservedAndCleared()
    {
        ConsoleFixture fixture;
        fixture.broker.sql("INSERT INTO projects (name) VALUES ('shop');"
                           "INSERT INTO environments (project_id, name, type) SELECT id, 'live', "
                           "'prod' FROM projects WHERE name = 'shop'");
        const QString path =
            u"/api/v1/environments/"_s +
            fixture.broker.value("SELECT id FROM environments WHERE name = 'live'");
        const auto stored = [&] {
            return fixture.broker.get(path, u"admin"_s).object().value(u"watch").toObject();
        };
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::ObjectPage>(u"projects"_s);
        test::chooseRow(page, u"shop"_s);
        const auto shown = [&] { return test::detailTextIn(page).section(u"Monitoring"_s, -1); };
        QTRY_VERIFY(shown().contains(u"None"_s));
        const auto edit = [&](const std::function<void(QWidget *)> &change) {
            test::press(page, u"editWatch"_s);
            auto *form = fixture.dialog<console::EditDialogBase>();
            test::settle(fixture.session());
            change(form);
            clickOn(form, u"send"_s);
            test::waitUntilClosed(form);
            test::settle(fixture.session());
        };
        edit([](QWidget *form) {
            ConsoleFixture::child<QSpinBox>(form, u"max_age_seconds"_s)->setValue(90);
            clickOn(form, u"addChannel"_s);
            ConsoleFixture::child<QComboBox>(form, u"channelKind"_s)->setCurrentText(u"Slack"_s);
            test::typeInto(form, u"channelAddress"_s, u"https://hooks.example.org/T1/token"_s);
        });
        QVERIFY2(shown().contains(u"Due after 90 days; Slack"_s), qPrintable(shown()));

        // What the user leaves alone stays as it is, also an age with hours and a whole URL.
        QCOMPARE(fixture.broker
                     .call("PUT", path + u"/watch"_s, u"admin"_s, R"({"max_age_seconds":129600})")
                     .status,
                 200);
        edit([](QWidget *form) {
            ConsoleFixture::child<QCheckBox>(form, u"outside_changes"_s)->click();
        });
        QCOMPARE(stored(),
                 QJsonDocument::fromJson(R"({"max_age_seconds":129600,"outside_changes":true,
            "notification_channels":["slack:https://hooks.example.org/T1/token"]})")
                     .object());

        edit([](QWidget *form) {
            ConsoleFixture::child<QSpinBox>(form, u"max_age_seconds"_s)->setValue(0);
            ConsoleFixture::child<QCheckBox>(form, u"outside_changes"_s)->click();
            test::typeInto(form, u"channelAddress"_s, {});
        });
        QCOMPARE(stored(), QJsonObject());
    }
};

QTEST_MAIN(TestStoresPage)
#include "tst_stores_page.moc"
