// ArgoCD pages: endpoints, applications, mappings and rollouts. The tests use a complete server
// with GitOps enabled and a fake ArgoCD.
#include "console/forms/confirm_dialog.h"
#include "console/forms/edit_dialog.h"
#include "console/forms/form_dialog.h"
#include "console/pages/object_page.h"
#include "console/requests/inbox/inbox_page.h"
#include "console/requests/text/timeline_text.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/detail_reader.h"
#include "tests/console/support/seeded_data.h"
#include "tests/console/support/settle.h"

#include <QMenu>
#include <QPlainTextEdit>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::chooseRow;
using test::clickOn;
using test::ConsoleFixture;
using test::typeInto;
using test::waitUntilClosed;

namespace {

/// True when the menu entry exists and is visible.
bool isInMenu(console::MainWindow &window, const QString &title)
{
    for (const QMenu *menu : window.findChildren<QMenu *>()) {
        for (const QAction *action : menu->actions()) {
            if (action->text() == title)
                return action->isVisible();
        }
    }
    return false;
}

/// Returns the id of a patch by `developer` that was approved and executed.
QString executedPatch(test::BrokerFixture &broker)
{
    const auto agent = broker.mintAgent();
    const QString id = broker.submitPatch();
    broker.approve(id);
    const auto claimed = broker.asAgent(agent, "POST", u"/jobs/claim"_s);
    const QString job = claimed.object().value("id"_L1).toString();
    const auto done =
        broker.asAgent(agent, "POST", u"/jobs/%1/complete"_s.arg(job), R"({"status":"succeeded"})");
    if (done.status != 204)
        qFatal("complete: %d %s", done.status, done.body.constData());
    return id;
}

int rolloutTabOf(console::RequestDetail &detail)
{
    auto *tabs = detail.findChild<QTabWidget *>();
    return tabs->indexOf(detail.findChild<console::RequestRollout *>());
}

} // namespace

class TestIntegrations : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void integrationsPageIsHiddenIfGitopsIsDisabled()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"admin"_s);
        const console::Page *page = fixture.window().page(u"integrations"_s);
        QVERIFY(page);
        // The page has received the reply and sends no further calls.
        QVERIFY(ConsoleFixture::waitFor([&] { return !page->refreshesInBackground(); }));
        QVERIFY(!page->isOffered());
        QVERIFY(!isInMenu(fixture.window(), u"Integrations"_s));
    }

    void argocdServerIsAddedMappedDisabledAndDeleted()
    {
        test::ArgocdServer argocd;
        argocd.set(u"shop"_s, {});
        argocd.set(u"search"_s, {.health = u"Degraded"_s});
        ConsoleFixture fixture(test::withGitops);
        fixture.signIn(u"admin"_s);
        QVERIFY(
            ConsoleFixture::waitFor([&] { return isInMenu(fixture.window(), u"Integrations"_s); }));
        auto *page = fixture.page<console::ObjectPage>(u"integrations"_s);
        clickOn(page, u"newEndpoint"_s);
        auto *endpoint = fixture.dialog<console::FormDialog>(u"newEndpointDialog"_s);
        typeInto(endpoint, u"name"_s, u"production"_s);
        typeInto(endpoint, u"base_url"_s, u"http://localhost"_s);
        typeInto(endpoint, u"token"_s, QString::fromLatin1(test::ArgocdServer::token) + u'\n');
        ConsoleFixture::child<QPlainTextEdit>(endpoint, u"tls_ca_pem"_s)
            ->setPlainText(QString::fromLatin1(argocd.caPem()));
        clickOn(endpoint, u"send"_s);
        auto *fault = ConsoleFixture::child<QLabel>(endpoint, u"fault-base_url"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return fault->isVisible(); }));
        typeInto(endpoint, u"base_url"_s, argocd.url());
        clickOn(endpoint, u"send"_s);
        waitUntilClosed(endpoint);

        chooseRow(page, u"production"_s);
        // The new server is checked by itself.
        const console::TableModel &servers = page->panel().filter().table();
        QVERIFY(
            ConsoleFixture::waitFor([&] { return servers.searchText(0).contains(u"online"_s); }));
        test::press(page, u"mapApplication"_s, u"shop"_s);
        auto *mapping = fixture.dialog<console::EditDialogBase>(u"newMappingDialog"_s);
        QCOMPARE(ConsoleFixture::child<QLineEdit>(mapping, u"application_name"_s)->text(),
                 u"shop"_s);
        clickOn(mapping, u"send"_s);
        QVERIFY(!mapping->problem().isEmpty());
        test::boundIn(mapping, u"secret_ref_prefix"_s)->setEditText(u"app/"_s);
        clickOn(mapping, u"send"_s);
        waitUntilClosed(mapping);
        QTRY_VERIFY(test::sectionIn(page, u"mappings"_s).contains(u"app/"_s));
        const QStringList mapped =
            test::sectionIn(page, u"applications"_s).split(u'\n').filter(u"app/"_s);
        QCOMPARE(mapped.size(), 1);
        QVERIFY(mapped.front().startsWith(u"shop"_s));

        test::press(page, u"deleteMapping"_s);
        auto *confirm = fixture.dialog<console::ConfirmDialog>();
        clickOn(confirm, u"send"_s);
        waitUntilClosed(confirm);
        QTRY_VERIFY(test::sectionIn(page, u"mappings"_s).contains(u"None yet"_s));

        clickOn(page, u"disableEndpoint"_s);
        confirm = fixture.dialog<console::ConfirmDialog>();
        clickOn(confirm, u"send"_s);
        waitUntilClosed(confirm);
        QCOMPARE(fixture.broker.count("argocd_endpoints WHERE NOT enabled"), 1);
        chooseRow(page, u"disabled"_s);
        clickOn(page, u"deleteEndpoint"_s);
        confirm = fixture.dialog<console::ConfirmDialog>();
        typeInto(confirm, u"name"_s, u"production"_s);
        clickOn(confirm, u"send"_s);
        waitUntilClosed(confirm);
        QVERIFY(ConsoleFixture::waitFor([&] { return page->panel().shownState() == u"empty"_s; }));
    }

    void unreachableArgocdDoesNotMarkServerOffline()
    {
        auto argocd = std::make_unique<test::ArgocdServer>();
        ConsoleFixture fixture(test::withGitops);
        fixture.broker.addUser(u"ann"_s, {u"admin"_s});
        test::seedIntegration(fixture.broker, *argocd);
        argocd.reset();
        fixture.signIn(u"ann"_s);
        auto *page = fixture.page<console::ObjectPage>(u"integrations"_s);
        chooseRow(page, u"production"_s);
        test::press(page, u"listApplications"_s);
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return test::selectedRowIn(page).contains(u"Error"_s); }));
        // Waits until a probe of the server itself has succeeded.
        test::settle(fixture.session());
        QVERIFY(!fixture.session().offlineSince());
    }

    void requesterSeesRolloutProgress()
    {
        test::ArgocdServer argocd;
        argocd.set(u"shop"_s, {});
        ConsoleFixture fixture(test::withGitops);
        fixture.broker.addUser(u"ann"_s, {u"admin"_s});
        test::seedIntegration(fixture.broker, argocd);
        const test::Reply mapped = fixture.broker.post(
            u"/api/v1/gitops-app-mappings"_s, u"admin"_s,
            R"({"application_name":"shop","provider_type":"file","argocd_endpoint_id":")" +
                fixture.broker.value("SELECT id FROM argocd_endpoints").toLatin1() + R"("})");
        QVERIFY2(mapped.status == 201, mapped.body.constData());
        const QString id = executedPatch(fixture.broker);

        fixture.signIn(u"developer"_s);
        auto *page = fixture.allRequests();
        page->open(id);
        auto *tabs = page->detail().findChild<QTabWidget *>();
        const int tab = rolloutTabOf(page->detail());
        QVERIFY(ConsoleFixture::waitFor([&] { return tabs->isTabVisible(tab); }));
        const auto &table = page->detail()
                                .findChild<console::RequestRollout *>()
                                ->findChild<console::TableView *>()
                                ->table()
                                ->table();
        QVERIFY(ConsoleFixture::waitFor([&] { return table.rowCount() == 1; }));
        QCOMPARE(table.index(0, 0).data().toString(), u"shop"_s);
        // A user without the permission can view the page but change nothing.
        auto *integrations = fixture.page<console::ObjectPage>(u"integrations"_s);
        chooseRow(integrations, u"production"_s);
        QVERIFY(!integrations->findChild<QPushButton *>(u"deleteEndpoint"_s));
        QVERIFY(!integrations->findChild<QPushButton *>(u"newMapping"_s));
        fixture.session().signOut();

        // The server rejects this call from other users, so the console does not send it.
        fixture.signIn(u"approver"_s);
        page = fixture.allRequests();
        page->open(id);
        QVERIFY(ConsoleFixture::waitFor([&] { return !page->detail().outcome().isEmpty(); }));
        test::settle(fixture.session());
        tabs = page->detail().findChild<QTabWidget *>();
        QVERIFY(!tabs->isTabVisible(rolloutTabOf(page->detail())));
        QCOMPARE(fixture.broker.count("audit_events WHERE status = 'denied'"), 0);
    }

    void timelineDescribesRolloutResult_data()
    {
        QTest::addColumn<QString>("state");
        QTest::addColumn<QString>("title");
        QTest::newRow("applied") << u"applied"_s << u"shop is using the new values"_s;
        QTest::newRow("failed") << u"failed"_s << u"The rollout of shop failed"_s;
        QTest::newRow("unproven") << u"applied_unverified"_s
                                  << u"Could not confirm whether shop is using the new values"_s;
    }

    void timelineDescribesRolloutResult()
    {
        QFETCH(const QString, state);
        QFETCH(const QString, title);
        const api::TimelineEvent event{
            .type = u"request.gitops_observation_finished"_s,
            .data = {{u"application_name"_s, u"shop"_s}, {u"polling_state"_s, state}}};
        QCOMPARE(console::timelineEntry(event, {}).title, title);
    }
};

QTEST_MAIN(TestIntegrations)
#include "tst_integrations.moc"
