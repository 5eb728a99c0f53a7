#include "tests/console/screenshots/manual_tour.h"

#include "console/audit/audit.h"
#include "console/requests/inbox_page.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/played_vault.h"
#include "tests/console/support/settle.h"

namespace sb::test {

using namespace Qt::StringLiterals;

namespace {

const QByteArray company = R"(
    UPDATE users SET display_name = v.name FROM (VALUES
        ('marta', 'Marta Lindqvist'), ('nina', 'Nina Okafor'), ('omar', 'Omar Haddad'), ('dev', 'Devendra Rao'),
        ('jonas', 'Jonas Weber'), ('priya', 'Priya Nair'), ('admin', 'Bea Adeyemi'), ('approver', 'Sam Carter'),
        ('developer', 'Lucy Chen')) v (email, name)
    WHERE users.email = v.email || '@example.org';
    INSERT INTO projects (name) VALUES ('shop'), ('billing');
    INSERT INTO environments (project_id, name, type) SELECT id, e, e FROM projects, unnest(ARRAY['staging', 'prod']) e;
    INSERT INTO environment_targets (environment_id, provider_type, secret_ref_prefix)
    SELECT e.id, 'vault', p.name || '/' || e.name || '/' FROM environments e JOIN projects p ON p.id = e.project_id;
    UPDATE agents SET name = 'vault-eu-1';
    UPDATE workflow_definitions SET max_access_seconds = 28800;
    INSERT INTO workflow_definitions (name, min_approvers, max_access_seconds, further_groups)
    SELECT 'production', 1, 14400, jsonb_build_array(jsonb_build_object('role_id', id, 'role_name', name, 'min_approvers', 1))
    FROM roles WHERE name = 'security';
    UPDATE workflow_definitions SET approver_role_id = (SELECT id FROM roles WHERE name = 'team-lead') WHERE name = 'production';
    INSERT INTO policy_rules (name, priority, selector, workflow_id)
    SELECT 'production', 900, '{"environment_type": "prod"}', id FROM workflow_definitions WHERE name = 'production';
)";

/// Copies of a finished request fill the charts.
const QByteArray earlierDays = R"(
    INSERT INTO access_requests
    SELECT (jsonb_populate_record(one, jsonb_build_object(
        'id', gen_random_uuid(), 'job_id', NULL, 'created_at', at, 'updated_at', done, 'decided_at', done, 'finished_at', done,
        'status', CASE WHEN n % 13 = 3 THEN 'rejected' WHEN n = 70 THEN 'failed' ELSE 'executed' END))).*
    FROM access_requests one, generate_series(1, 120) n,
         LATERAL (SELECT now() - n * interval '160 minutes' - (n * n % 17) * interval '2 hours' AS at) a,
         LATERAL (SELECT at + interval '2 minutes' * (1 + n % 9 * (n % 9) * 2) AS done) d
    WHERE one.effective_ref = 'billing/staging/smtp' AND one.status = 'executed';
)";

const QString shopDatabase = u"shop/prod/database"_s;

/// Hides a column, as a user does whose screen is too narrow for all.
void hideColumnOf(console::Page *page, const QString &title)
{
    console::TableView &view = qobject_cast<console::TablePage *>(page)->panel().view();
    for (const int column : view.shownColumns()) {
        if (view.model()->headerData(column, Qt::Horizontal) == title)
            view.showColumn(column, false);
    }
}

class ManualTour
{
public:
    ManualTour(ConsoleFixture &fixture, Photographer &photographer)
        : m_fixture(fixture), m_photographer(photographer), m_vault(fixture.broker)
    {
        BrokerFixture &broker = fixture.broker;
        broker.sql(
            "INSERT INTO roles (name, permissions) VALUES ('security', '[]'), ('team-lead', '[]')");
        for (const QString &name : {u"marta"_s, u"nina"_s, u"omar"_s, u"dev"_s})
            broker.addUser(name, {u"developer"_s});
        broker.addUser(u"jonas"_s, {u"approver"_s, u"team-lead"_s});
        broker.addUser(u"priya"_s, {u"approver"_s, u"security"_s});
        broker.sql(company);
        const QStringList services =
            u"database cache search smtp queue sessions uploads analytics reviews stock"_s.split(
                u' ');
        for (const QString &place :
             {u"shop/prod/"_s, u"shop/staging/"_s, u"billing/prod/"_s, u"billing/staging/"_s}) {
            for (const QString &service : services)
                m_vault.write(place + service, {u"HOST"_s, u"PASSWORD"_s, u"USER"_s});
        }
        m_vault.write(shopDatabase, {u"DB_HOST"_s, u"DB_PASSWORD"_s, u"DB_PORT"_s, u"DB_USER"_s});
        m_vault.write(u"billing/prod/stripe"_s, {u"API_KEY"_s, u"WEBHOOK_SECRET"_s});
        m_vault.discover();
        makeHistory();
        makeInbox(services);
    }

    void approver()
    {
        m_fixture.signIn(u"priya"_s);
        auto *inbox = m_fixture.page<console::InboxPage>(u"inbox"_s);
        chooseRow(inbox, u"shop/staging/database"_s);
        m_photographer.shoot(u"manual-alike"_s);
        clickOn(inbox, u"approve"_s);
        auto *several = m_fixture.dialog<QDialog>(u"decideSeveralDialog"_s);
        m_photographer.shoot(*several, u"manual-approve-alike"_s);
        several->close();
        chooseRow(inbox, m_open);
        inbox->takeFocus();
        m_photographer.shoot(u"manual-inbox"_s);
        inbox->showView(console::InboxPage::View::Decided);
        m_photographer.shoot(u"manual-decided"_s);
        inbox->showView(console::InboxPage::View::All);
        m_photographer.shoot(u"manual-all"_s);
        m_fixture.session().signOut();
    }

    void developer()
    {
        m_fixture.signIn(u"marta"_s);
        m_fixture.window().showPage(u"secret"_s, m_vault.argumentOf(shopDatabase));
        hideColumnOf(m_fixture.window().currentPage(), u"Requester"_s);
        m_photographer.shoot(u"manual-secret"_s);
        m_fixture.window().showPage(u"secret"_s, m_vault.argumentOf(u"shop/prod/search"_s));
        settle(m_fixture.session());
        clickOn(m_fixture.window().currentPage(), u"change"_s);
        auto *form = m_fixture.dialog<console::SubmitRequestDialog>();
        ConsoleFixture::child<QPlainTextEdit>(form, u"justification"_s)
            ->setPlainText(u"We move to the new search cluster, OPS-840"_s);
        form->keys().setKeys({u"HOST"_s, u"PASSWORD"_s, u"USER"_s});
        settle(m_fixture.session());
        typeInto(form, u"value"_s, u"search.internal"_s);
        form->findChildren<QComboBox *>(u"kind"_s).at(1)->setCurrentText(u"Random"_s);
        form->findChildren<QComboBox *>(u"kind"_s).at(2)->setCurrentText(u"Remove"_s);
        settle(m_fixture.session());
        m_vault.work();
        ConsoleFixture::waitFor(
            [&] { return factIn(form, u"Key check"_s).contains(u"Replaced"_s); });
        m_photographer.shoot(*form, u"manual-submit"_s);
        form->close();
        auto *page = m_fixture.allRequests();
        page->open(m_open);
        m_photographer.shoot(u"manual-request"_s);
        page->open(m_read);
        settle(m_fixture.session());
        clickOn(page, u"reveal"_s);
        auto *reveal = m_fixture.dialog<console::RevealDialog>();
        for (const QString &key : {u"API_KEY"_s, u"WEBHOOK_SECRET"_s}) {
            settle(m_fixture.session());
            clickOn(reveal, u"reveal-"_s + key);
        }
        m_photographer.shoot(*reveal, u"manual-reveal"_s);
        m_fixture.session().signOut();
    }

    void administrator()
    {
        m_vault.reportMount(u"kv"_s);
        m_fixture.signIn(u"admin"_s);
        m_fixture.window().showPage(u"dashboard"_s);
        m_photographer.shoot(u"manual-dashboard"_s);
        auto *audit = m_fixture.page<console::AuditPage>(u"audit"_s);
        hideColumnOf(audit, u"More"_s);
        audit->search({.action = u"request.approve"_s, .lastSeconds = 7 * 24 * 3600});
        settle(m_fixture.session());
        audit->panel().view().selectSourceRow(1);
        m_photographer.shoot(u"manual-audit"_s);
    }

private:
    void post(const QString &id, const QString &verb, const QString &who,
              const QByteArray &body = "{}")
    {
        const Reply reply =
            m_fixture.broker.post(u"/api/v1/requests/%1/%2"_s.arg(id, verb), who, body);
        if (reply.status >= 300)
            qFatal("%s: %s", qPrintable(verb), reply.body.constData());
    }

    /// `what` has the members about keys.
    QString ask(const QString &who, const QString &ref, const QByteArray &what,
                const QByteArray &why)
    {
        return m_vault.submit(ref, '{' + what + R"(,"justification":")" + why + "\"}", who);
    }

    /// Lets the agent do the request, and moves all that has happened so far into the past.
    void finish(const QString &id, const QByteArray &ago)
    {
        post(id, u"approve"_s, u"jonas"_s);
        if (m_fixture.broker.count("access_requests WHERE status = 'pending'") > 0)
            post(id, u"approve"_s, u"priya"_s);
        m_vault.work();
        age(ago);
    }

    void age(const QByteArray &by)
    {
        m_fixture.broker.sql(R"(SET session_replication_role = replica;
            UPDATE access_requests SET created_at = created_at - BY, decided_at = decided_at - BY,
                finished_at = finished_at - BY, updated_at = updated_at - BY;
            UPDATE secrets SET changed_at = changed_at - BY;
            UPDATE audit_events SET occurred_at = occurred_at - BY;
            UPDATE approvals SET created_at = created_at - BY;
            SET session_replication_role = origin)"_ba.replace("BY", "interval '" + by + '\''));
    }

    void makeHistory()
    {
        finish(ask(u"nina"_s, shopDatabase, R"("key_values":{"DB_PASSWORD":"v"})",
                   "Quarterly rotation"),
               "9 days 3 hours");
        finish(ask(u"marta"_s, shopDatabase, R"("key_values":{"DB_HOST":"v","DB_PORT":"v"})",
                   "New server, OPS-761"),
               "2 days 95 minutes");
        finish(ask(u"marta"_s, shopDatabase, R"("key_values":{"DB_USER":"v"})",
                   "Fewer rights, OPS-790"),
               "22 hours");
        finish(ask(u"dev"_s, u"billing/staging/smtp"_s, R"("key_values":{"HOST":"v"})",
                   "New mail provider"),
               "170 minutes");
        m_fixture.broker.sql(earlierDays);
    }

    void makeInbox(const QStringList &services)
    {
        for (const QString &service : services)
            ask(u"nina"_s, u"shop/staging/"_s + service,
                R"("key_values":{"PASSWORD":{"generate":{}}})", "Quarterly rotation");
        age("19 hours");
        m_open = ask(u"marta"_s, shopDatabase,
                     R"("key_values":{"DB_PASSWORD":{"generate":{}},"DB_REPLICA_HOST":"v"})",
                     "The password was in a build log, see https://tickets.example.org/OPS-822");
        age("35 minutes");
        post(m_open, u"approve"_s, u"jonas"_s,
             R"({"comment":"The log is deleted. The shop reconnects by itself."})");
        ask(u"dev"_s, u"billing/prod/smtp"_s, R"("key_values":{"PASSWORD":"v"})",
            "The mail provider has issued a new password");
        age("50 minutes");
        ask(u"nina"_s, u"shop/staging/cache"_s, R"("key_values":{"USER":{"remove":true}})",
            "The cache no longer has users");
        ask(u"developer"_s, u"billing/staging/queue"_s, R"("key_values":{"HOST":"v","USER":"v"})",
            "New broker for the load test, BILL-4410");
        age("40 minutes");
        ask(u"omar"_s, u"billing/prod/database"_s,
            R"("target_keys":["USER","PASSWORD"],"access_seconds":7200)",
            "Replay of the invoices after the outage, INC-78");
        m_vault.work();
        m_read = ask(u"marta"_s, u"billing/prod/stripe"_s,
                     R"("target_keys":["API_KEY","WEBHOOK_SECRET"])",
                     "Compare with the keys at Stripe, BILL-4398");
        m_vault.work();
        post(m_read, u"approve"_s, u"jonas"_s);
        post(m_read, u"approve"_s, u"priya"_s);
        m_vault.setValues({{u"API_KEY"_s, "example_4eC39HqLyjWDarjtT1zdp7dc"},
                           {u"WEBHOOK_SECRET"_s, "example_9fK2mPq7Xw41LrT8"}});
        m_vault.work();
        age("6 minutes");
    }

    ConsoleFixture &m_fixture;
    Photographer &m_photographer;
    PlayedVault m_vault;
    QString m_open;
    QString m_read;
};

} // namespace

void photographManual(ConsoleFixture &fixture, Photographer &photographer)
{
    // The server of this process has a port of its own, which says nothing to a reader.
    photographer.prepareWith([&fixture] {
        settle(fixture.session());
        fixture.window().findChild<console::Sidebar *>()->show(
            {.server = QUrl(u"https://broker.example.org"_s)}, fixture.session().user().name());
        settle();
    });
    ManualTour tour(fixture, photographer);
    tour.approver();
    tour.developer();
    tour.administrator();
}

} // namespace sb::test
