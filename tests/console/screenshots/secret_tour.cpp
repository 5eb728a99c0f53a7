#include "tests/console/screenshots/secret_tour.h"

#include "console/agents/create_agent_dialog.h"
#include "console/pages/object_page.h"
#include "console/pages/records.h"
#include "console/requests/inbox/inbox_page.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/chip_clicks.h"
#include "tests/console/support/detail_reader.h"
#include "tests/console/support/played_vault.h"
#include "tests/console/support/rule_clicks.h"
#include "tests/console/support/settle.h"

#include <QTabWidget>

namespace sb::test {

using namespace Qt::StringLiterals;

namespace {

const QString ordersDatabase = u"orders/prod/database"_s;

class SecretTour
{
public:
    SecretTour(ConsoleFixture &fixture, Photographer &photographer)
        : m_fixture(fixture), m_photographer(photographer), m_vault(fixture.broker, u"eu-2"_s)
    {
        BrokerFixture &broker = fixture.broker;
        broker.sql(
            R"(UPDATE sync_jobs SET not_before = now() + interval '1 day' WHERE status = 'queued';
            INSERT INTO projects (name) VALUES ('orders');
            INSERT INTO environments (project_id, name, type) SELECT id, 'live', 'prod' FROM projects WHERE name = 'orders';
            INSERT INTO environment_targets (environment_id, provider_type, secret_ref_prefix)
            SELECT id, 'vault', 'orders/prod/' FROM environments WHERE name = 'live')");
        const QString live = broker.value("SELECT id FROM environments WHERE name = 'live'");
        (void)broker.call(
            "PUT", u"/api/v1/environments/%1/watch"_s.arg(live), u"admin"_s,
            R"({"max_age_seconds":7776000,"outside_changes":true,"notification_channels":["email:orders@example.org"]})");
        const QStringList keys{u"DB_HOST"_s, u"DB_PASSWORD"_s, u"DB_PORT"_s, u"DB_USER"_s,
                               u"LEGACY_DSN"_s};
        for (const QString &ref : {ordersDatabase, u"orders/prod/stripe"_s, u"orders/prod/smtp"_s,
                                   u"orders/test/database"_s})
            m_vault.write(ref, keys);
        for (int number = 1; number <= 28; ++number)
            m_vault.write(u"orders/prod/service-%1"_s.arg(number), {u"PASSWORD"_s, u"USER"_s});
        m_vault.discover();
        PlayedVault second(broker, u"us-1"_s);
        for (int number = 1; number <= 28; ++number)
            second.write(u"crm/service-%1"_s.arg(number), {u"TOKEN"_s});
        second.discover();
        m_vault.write(ordersDatabase, keys);
        m_vault.discover();
        m_vault.execute(
            ordersDatabase,
            R"({"key_values":{"DB_PASSWORD":"v"},"justification":"Quarterly rotation"})", u"li"_s);
        m_vault.execute(
            ordersDatabase,
            R"({"target_keys":["DB_USER","DB_PASSWORD"],"justification":"Restore of the replica, OPS-790"})",
            u"dora"_s);
        m_undone = m_vault.execute(
            ordersDatabase,
            R"({"key_values":{"DB_HOST":"v"},"justification":"Move to the new server"})",
            u"dora"_s);
        const Reply undo = broker.post(u"/api/v1/requests/%1/undo"_s.arg(m_undone), u"dora"_s,
                                       R"({"justification":"The new server refuses us"})");
        if (undo.status != 201)
            qFatal("undo: %s", undo.body.constData());
        broker.approve(undo.object().value(u"id").toString());
        m_vault.work();
        broker.sql("UPDATE secrets SET changed_at = now() - interval '100 days' WHERE secret_ref = "
                   "'orders/prod/stripe'");
        broker.sql("UPDATE secrets SET changed_at = now() - right(secret_ref, 1)::int * interval "
                   "'100 days' WHERE secret_ref ~ '^orders/prod/service-[1-5]$'");
        m_misspelt = m_vault.submit(
            ordersDatabase,
            R"({"key_values":{"DB_PASWORD":"v","DB_HOST":"v","LEGACY_DSN":{"remove":true}},
            "justification":"Rotate the database password"})",
            u"dora"_s);
        m_vault.work();
    }

    void developer()
    {
        m_fixture.signIn(u"dora"_s);
        auto *list = m_fixture.page<console::TablePage>(u"secrets"_s);
        Photographer::settle();
        m_photographer.shoot(u"secrets-all"_s);
        list->open(u"status=overdue"_s);
        settle(m_fixture.session());
        Photographer::settle();
        m_photographer.shoot(u"secrets-due"_s);
        ConsoleFixture::click(
            ConsoleFixture::child<QWidget>(list, u"listNote"_s)->findChild<QPushButton *>());
        const auto editors = m_fixture.dialog<QDialog>(u"changeSeveralDialog"_s)
                                 ->findChildren<console::KeyValueEditor *>();
        settle(m_fixture.session());
        m_vault.work();
        for (const console::KeyValueEditor *editor : editors)
            ConsoleFixture::waitFor(
                [editor] { return !editor->findChildren<console::KeyRow *>().last()->isBlank(); });
        shootAndClose(u"changeSeveralDialog"_s, u"change-several"_s);
        list->open(u"status="_s);
        typeInto(list, u"quickFilter"_s, u"password"_s);
        Photographer::settle();
        m_photographer.shoot(u"secrets-by-key"_s);
        console::Page *page = openSecret();
        settle(m_fixture.session());
        clickOn(page, u"rotate"_s);
        shootAndClose(u"submitRequestDialog"_s, u"rotate"_s);
        press(page, u"deleteSecret"_s);
        settle(m_fixture.session());
        shootAndClose(u"deleteSecretDialog"_s, u"delete"_s);
        clickOn(page, u"change"_s);
        auto *form = m_fixture.dialog<console::SubmitRequestDialog>();
        form->keys().setKeys({u"DB_PASWORD"_s, u"DB_USER"_s});
        Photographer::settle();
        shootAndClose(u"submitRequestDialog"_s, u"submit-keys"_s);
        m_fixture.window().showPage(u"inbox"_s, m_undone);
        m_photographer.shoot(u"requests-undone"_s);
        m_fixture.session().signOut();
    }

    void administrator()
    {
        m_fixture.signIn(u"ann"_s);
        auto *inbox = m_fixture.page<console::InboxPage>(u"inbox"_s);
        inbox->open(m_misspelt);
        m_photographer.shoot(u"inbox-keys"_s);
        clickOn(inbox, u"approve"_s);
        shootAndClose(u"decisionDialog"_s, u"approve-keys"_s);
        console::Page *page = openSecret();
        m_photographer.shoot(u"secret"_s);
        clickOn(page, u"wholeHistory"_s);
        settle(m_fixture.session());
        shootAndClose(u"secretHistoryDialog"_s, u"secret-history"_s);
        clickOn(page, u"editWatch"_s);
        Photographer::settle();
        ConsoleFixture::child<QComboBox>(m_fixture.dialog<QDialog>(u"secretWatchDialog"_s),
                                         u"never_due"_s)
            ->setCurrentIndex(1);
        shootAndClose(u"secretWatchDialog"_s, u"secret-watch"_s);
        m_vault.reportMount(u"secret"_s);
        auto *stores = m_fixture.page<console::ObjectPage>(u"stores"_s);
        chooseRow(stores, u"eu-2"_s);
        m_photographer.shoot(u"stores"_s);
        clickOn(stores, u"confirmMount"_s);
        shootAndClose(u"confirmDialog"_s, u"confirm-mount"_s);
        auto *projects = m_fixture.page<console::ObjectPage>(u"projects"_s);
        chooseRow(projects, u"orders"_s);
        Photographer::settle();
        m_photographer.shoot(u"projects-watch"_s);
        press(projects, u"editWatch"_s);
        shootAndClose(u"editWatchDialog"_s, u"edit-watch"_s);
        firstSteps();
        m_fixture.session().signOut();
    }

private:
    void firstSteps()
    {
        auto *coverage = m_fixture.page<console::ObjectPage>(u"coverage"_s);
        chooseRow(coverage, u"orders"_s);
        m_photographer.shoot(u"coverage"_s);
        auto *policies = m_fixture.page<console::ObjectPage>(u"policies"_s);
        chooseRow(policies, u"production"_s);
        clickOn(policies, u"editPolicy"_s);
        auto *policy = m_fixture.dialog<QDialog>(u"editPolicyDialog"_s);
        settle(m_fixture.session());
        setCondition(policy, u"secret_ref_prefix"_s, u"shpo/"_s);
        ConsoleFixture::awaitPreview(policy);
        shootAndClose(u"editPolicyDialog"_s, u"policy-effect"_s);
        console::Session &session = m_fixture.session();
        const auto open = [](QDialog *dialog) {
            dialog->setAttribute(Qt::WA_DeleteOnClose);
            dialog->open();
        };
        open(new console::CreateAgentDialog(session, &m_fixture.window()));
        shootAndClose(u"connectStoreDialog"_s, u"connect-store"_s);
        open(console::protectFolder(session, {}, &m_fixture.window()));
        auto *protect = m_fixture.dialog<QDialog>(u"protectDialog"_s);
        ConsoleFixture::child<QComboBox>(protect, u"folder"_s)->setEditText(u"eu-2:orders/"_s);
        addChip(protect, u"ann@example.org"_s);
        ConsoleFixture::awaitPreview(protect);
        shootAndClose(u"protectDialog"_s, u"protect-folder"_s);
        open(console::invitePeople(session, &m_fixture.window()));
        shootAndClose(u"inviteDialog"_s, u"invite-people"_s);
    }

    console::Page *openSecret()
    {
        m_fixture.window().showPage(u"secrets"_s, m_vault.argumentOf(ordersDatabase));
        settle(m_fixture.session());
        Photographer::settle();
        return m_fixture.window().currentPage();
    }

    void shootAndClose(const QString &objectName, const QString &name)
    {
        auto *dialog = m_fixture.dialog<QDialog>(objectName);
        m_photographer.shoot(*dialog, name);
        dialog->close();
        Photographer::settle();
    }

    ConsoleFixture &m_fixture;
    Photographer &m_photographer;
    PlayedVault m_vault;
    QString m_undone;
    QString m_misspelt;
};

} // namespace

void photographSecrets(ConsoleFixture &fixture, Photographer &photographer)
{
    // The agent of `seed` serves every store, and reports no default mount.
    const QString old = fixture.broker.value(
        "SELECT id FROM agents WHERE name LIKE 'agent-%' ORDER BY created_at LIMIT 1");
    if (fixture.broker.post(u"/api/v1/agents/%1/revoke"_s.arg(old), u"admin"_s).status / 100 != 2)
        qFatal("the agent was not revoked");
    SecretTour tour(fixture, photographer);
    tour.developer();
    tour.administrator();
}

} // namespace sb::test
