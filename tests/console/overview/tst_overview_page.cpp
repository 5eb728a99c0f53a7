// The overview: its lines, what it says without an answer or a permission, and how often it asks.
#include "console/overview/attention.h"
#include "console/parts/action.h"
#include "console/requests/inbox/inbox_page.h"
#include "shared/model/permission.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/cut_texts.h"
#include "tests/console/support/detail_reader.h"
#include "tests/console/support/proxied_fixture.h"
#include "tests/console/support/sample_company.h"
#include "tests/console/support/settle.h"

#include <QComboBox>

using namespace Qt::StringLiterals;
using namespace sb;
using test::ConsoleFixture;
using test::sectionIn;

namespace {

console::Page *overviewOf(ConsoleFixture &fixture, const QString &user)
{
    fixture.signIn(user);
    if (fixture.window().currentPage()->info().id != "overview"_L1)
        fixture.window().showPage(u"overview"_s);
    test::settle(fixture.session());
    return fixture.window().currentPage();
}

QString verdictOf(QWidget *page)
{
    return ConsoleFixture::child<QLabel>(page, u"verdict"_s)->text();
}

/// Returns the first of the texts that is missing or out of order.
QString lackIn(const QString &all, const QStringList &texts)
{
    qsizetype at = 0;
    for (const QString &text : texts) {
        at = all.indexOf(text, at);
        if (at < 0)
            return u"%1 in:\n%2"_s.arg(text, all);
    }
    return {};
}

} // namespace

class TestOverviewPage : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void attentionItemsAreOrderedAndSummarizedByKind()
    {
        const auto now = core::Timestamp::fromSeconds(1'780'000'000);
        console::OverviewFacts facts;
        facts.figures = api::Overview{
            .pending = {.count = 71, .oldestAt = now.plusSeconds(-3 * 86'400)},
            .days = std::vector<api::DayStats>(14, {.day = u"2026-05-30"_s, .failed = 1}),
            .agents = api::AgentStats{.active = 5, .stale = 35, .neverConnected = 1}};
        facts.reviews.emplace().items.resize(2);
        facts.stores.emplace().items.assign(9,
                                            {.name = u"eu"_s, .health = api::StoreHealth::Failing});
        facts.secrets = api::SecretsSummary{.overdue = 6, .changedOutside = 1};
        facts.findings.emplace().items = {{.detail = u"A target matches no secret."_s}};
        facts.invitations.emplace().items = {{.email = u"a@b"_s, .mailError = u"No route."_s}};
        QStringList titles;
        for (const console::Attention &line : attentionOf(facts, {}, now))
            titles.append(line.title);
        QCOMPARE(titles.join(u'|'),
                 u"Store eu is not working|Store eu is not working|7 more stores have problems|35 "
                 u"agents are offline|1 agent has never connected|7 requests failed|2 emergency "
                 u"approvals need review|There is a gap in your rules|1 secret was changed outside "
                 u"Secret Broker|6 secrets are overdue|The invitation to a@b was not sent|71 "
                 u"requests are waiting for other approvers"_s);
        QVERIFY(attentionOf(console::OverviewFacts(), {}, now).empty());
    }

    void unremovedDatabaseUsersNeedAttention()
    {
        console::OverviewFacts facts;
        facts.stores.emplace().items = {{.name = u"shop-db"_s, .databaseUserNote = u"“dora”"_s}};
        const auto lines = attentionOf(facts, {}, {});
        QCOMPARE(lines.size(), 1U);
        QCOMPARE(lines.front().title, u"Database users in shop-db were not removed"_s);
        QCOMPARE(lines.front().note, u"“dora”"_s);
    }

    /// The demo has such a rule, because it runs without a mail server.
    void ruleWithoutNotificationChannelsIsShownAsInfoOnly()
    {
        const api::Workflow workflow{.id = QUuid::createUuid(), .notificationChannels = {}};
        const api::Policy policy{.selector = {{u"environment_type"_s, u"prod"_s}},
                                 .workflowId = workflow.id};
        console::OverviewFacts facts;
        facts.workflows.emplace().items.push_back(workflow);
        facts.policies.emplace().items.push_back(policy);
        const auto lines = attentionOf(facts, {}, {});
        QCOMPARE(lines.size(), 1U);
        QCOMPARE(lines.front().tone, console::Tone::Info);
    }

    void overviewListsProblemsOfSampleCompany()
    {
        ConsoleFixture fixture;
        const test::SampleCompany company(fixture.broker);
        fixture.broker.sql("UPDATE users SET display_name = '<b>x</b>' WHERE email LIKE 'dora@%'");
        console::Page *page = overviewOf(fixture, u"admin"_s);
        QCOMPARE(lackIn(sectionIn(page, u"attention"_s),
                        {u"analytics/prod/ looks like production"_s,
                         u"Rule “crm/prod” needs attention"_s, u"6 secrets are overdue"_s,
                         u"Most overdue: crm/prod/database"_s,
                         u"No one is notified about production requests"_s,
                         u"4 requests are waiting for you"_s}),
                 QString());
        QCOMPARE(verdictOf(page), u"5 items need attention"_s);
        QCOMPARE(lackIn(sectionIn(page, u"coverage"_s),
                        {u"11 of 40"_s, u"11 own rule"_s, u"21 default rule"_s, u"8 default"_s}),
                 QString());
        QCOMPARE(lackIn(sectionIn(page, u"latest"_s),
                        {u"<b>x</b> wants to change 2 keys in shop/prod/database"_s}),
                 QString());
        QCOMPARE(lackIn(sectionIn(page, u"stores"_s), {u"eu · 40 secrets"_s, u"1 agent online"_s}),
                 QString());
        QCOMPARE(test::cutTextsIn(*page), QStringList());

        // The first button has the focus.
        QTest::keyClick(fixture.window().focusWidget(), Qt::Key_Return);
        auto *protect = fixture.dialog<QDialog>(u"protectDialog"_s);
        QVERIFY(ConsoleFixture::child<QComboBox>(protect, u"folder"_s)
                    ->currentText()
                    .contains(u"analytics/prod/"_s));
    }

    void overviewNamesRoleThatHasTooFewApprovers()
    {
        ConsoleFixture fixture;
        const test::SampleCompany company(fixture.broker);
        fixture.broker.sql("DELETE FROM user_roles WHERE role_id = (SELECT id FROM roles WHERE "
                           "name = 'security')");
        QCOMPARE(lackIn(sectionIn(overviewOf(fixture, u"admin"_s), u"attention"_s),
                        {u"has too few approvers"_s,
                         u"This rule needs 1 approval from “security”, but nobody can approve"_s}),
                 QString());
    }

    void markupInToolTipIsEscaped()
    {
        console::ActionButton button(nullptr);
        button.setAction({.what = u"<b>x</b>"_s}, {});
        QCOMPARE(button.toolTip(), u"<p>&lt;b&gt;x&lt;/b&gt;</p>"_s);
    }

    void newServerShowsThreeSetupSteps()
    {
        ConsoleFixture fixture;
        fixture.broker.sql("DELETE FROM users WHERE email <> 'admin@example.org'");
        console::Page *page = overviewOf(fixture, u"admin"_s);
        QCOMPARE(verdictOf(page), u"3 items need attention"_s);
        QCOMPARE(lackIn(sectionIn(page, u"attention"_s),
                        {u"Connect a store"_s, u"Invite people"_s, u"Protect a folder"_s}),
                 QString());
        fixture.broker.addUser(u"ben"_s);
        page->refreshAll();
        QTRY_COMPARE(verdictOf(page), u"2 items need attention"_s);
    }

    void overviewButtonClearsPreviousListFilter()
    {
        ConsoleFixture fixture;
        const QString pending = fixture.broker.submitPatch();
        const QString failed = fixture.broker.submitPatch();
        fixture.broker.sql("UPDATE access_requests SET status = 'failed', finished_at = now() "
                           "WHERE id = '" +
                           failed.toLatin1() + '\'');
        fixture.signIn(u"approver"_s);
        console::TablePanel &list = fixture.allRequests()->panel();
        for (const auto &[button, id] :
             {std::pair{u"failed"_s, failed}, std::pair{u"waiting"_s, pending}}) {
            list.quickFilter().setText(u"nowhere"_s);
            test::press(fixture.page<console::Page>(u"overview"_s), button);
            QTRY_VERIFY(list.isVisible() && list.filter().rowCount() == 1 &&
                        list.filter().table().rowId(0) == id);
        }
    }

    void allClearIsShownOnlyIfEveryCallSucceeds()
    {
        test::ProxiedFixture fixture;
        console::Page *page = overviewOf(fixture, u"auditor"_s);
        QCOMPARE(verdictOf(page), u"Nothing you have access to needs attention"_s);
        for (const char *path : {"overview", "requests", "stores", "secrets", "coverage"}) {
            fixture.proxy.spoil("GET /api/v1/"_ba + path,
                                {.status = 500, .body = R"({"error":"internal","message":"No."})"});
            page->refreshAll();
            QTRY_COMPARE(verdictOf(page), u"Some checks could not be completed"_s);
            test::settle(fixture.session());
            fixture.proxy.spoilNothing();
            test::press(page, u"retry"_s, u"Could not check"_s);
            QTRY_COMPARE(verdictOf(page), u"Nothing you have access to needs attention"_s);
        }

        fixture.session().signOut();
        fixture.proxy.delay("GET /api/v1/coverage", std::chrono::seconds(3));
        fixture.signIn(u"approver"_s);
        page = fixture.page<console::Page>(u"overview"_s);
        QCOMPARE(verdictOf(page), u"Loading…"_s);
        QTRY_VERIFY(sectionIn(page, u"latest"_s).contains(u"no request"_s));
        QCOMPARE(verdictOf(page) == u"Loading…"_s,
                 sectionIn(page, u"coverage"_s).contains(u"Loading…"_s));
    }

    void overviewMakesNoDeniedCallsForAnySinglePermission()
    {
        ConsoleFixture fixture;
        const test::SampleCompany company(fixture.broker);
        for (const QString &permission : model::allPermissions()) {
            fixture.addRole(permission, "[\"" + permission.toLatin1() + "\"]");
            fixture.broker.addUser(permission, {permission});
            console::Page *page = overviewOf(fixture, permission);
            const QString lines = sectionIn(page, u"attention"_s);
            QVERIFY2(!lines.contains(u"Could not"_s) &&
                         lines.contains(u"You do not have permission to check"_s),
                     qPrintable(permission + lines));
            QCOMPARE(lines.contains(u"overdue"_s), permission == "secret.list"_L1);
            QCOMPARE(lines.contains(u"“crm/prod” needs attention"_s),
                     permission == "policy.edit"_L1);
            QCOMPARE(sectionIn(page, u"stores"_s)
                         .contains(u"You do not have permission to view stores."_s),
                     permission != "agent.list"_L1);
            QVERIFY(!test::offers(page, u"connectStore"_s));
            fixture.session().signOut();
        }
        QCOMPARE(fixture.broker.count("audit_events WHERE status = 'denied'"), 0);
    }

    void lintAndCoverageReloadOnlyOnRuleChangeOrRefresh()
    {
        test::ProxiedFixture fixture;
        console::Page *page = overviewOf(fixture, u"admin"_s);
        const auto calls = [&fixture](const char *path) {
            return fixture.proxy.requests("GET /api/v1/"_ba + path).size();
        };
        const auto checks = [&] { return calls("coverage") + calls("policies/lint"); };
        QCOMPARE(checks(), 2U);
        const std::size_t before = calls("overview");
        page->followChange({{.type = u"agent.stale"_s}});
        page->followChange({});
        QTRY_VERIFY(calls("overview") > before);
        test::settle(fixture.session());
        QCOMPARE(checks(), 2U);
        for (int change = 0; change < 5; ++change)
            page->followChange({{.type = u"policy.update"_s}});
        QTRY_VERIFY(checks() >= 4);
        test::settle(fixture.session());
        const std::size_t afterChanges = checks();
        QVERIFY(afterChanges <= 6);
        page->refreshAll();
        QTRY_VERIFY(checks() >= afterChanges + 2);
    }

    void tableViewOfDailyStatsSurvivesRestart()
    {
        ConsoleFixture fixture;
        fixture.broker.submitPatch();
        console::Page *page = overviewOf(fixture, u"approver"_s);
        QCOMPARE(lackIn(sectionIn(page, u"days"_s),
                        {u"1 request in the last 14 days"_s, u"1 waiting"_s}),
                 QString());
        test::press(page, u"asTable"_s);
        fixture.restartConsole();
        page = overviewOf(fixture, u"approver"_s);
        QCOMPARE(lackIn(sectionIn(page, u"days"_s), {u"Today, 1 waiting"_s}), QString());
    }
};

QTEST_MAIN(TestOverviewPage)
#include "tst_overview_page.moc"
