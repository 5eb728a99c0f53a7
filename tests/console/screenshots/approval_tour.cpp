#include "tests/console/screenshots/approval_tour.h"

#include "console/pages/object_page.h"
#include "console/requests/inbox/inbox_page.h"
#include "console/requests/reveal/reveal_dialog.h"
#include "shared/core/uuid_text.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/detail_reader.h"
#include "tests/console/support/seeded_data.h"
#include "tests/support/broker/executed_change.h"

#include <QJsonDocument>

namespace sb::test {

using namespace Qt::StringLiterals;

namespace {

/// Abe is in security. Li, who requests, is on call.
const QByteArray payments = R"(
    INSERT INTO roles (name, permissions) VALUES ('security', '[]'), ('on-call', '[]');
    INSERT INTO user_roles (user_id, role_id) SELECT u.id, r.id FROM users u, roles r
    WHERE (u.email, r.name) IN (('abe@example.org', 'security'), ('li@example.org', 'on-call'));
    INSERT INTO workflow_definitions (name, min_approvers, remind_after_seconds, max_access_seconds, emergency_role_id, further_groups)
    SELECT 'team and security', 1, 14400, 28800, (SELECT id FROM roles WHERE name = 'on-call'),
           jsonb_build_array(jsonb_build_object('role_id', id, 'role_name', name, 'min_approvers', 1))
    FROM roles WHERE name = 'security';
    INSERT INTO policy_rules (name, priority, selector, workflow_id)
    SELECT 'payments', 900, '{"secret_ref_prefix": "pay/"}', id FROM workflow_definitions WHERE name = 'team and security';
    INSERT INTO environment_targets (environment_id, provider_type, secret_ref_prefix)
    SELECT e.id, 'vault', 'pay/' || e.name || '/' FROM environments e JOIN projects p ON p.id = e.project_id WHERE p.name = 'shop';
    UPDATE sync_jobs SET not_before = now() + interval '1 day' WHERE status = 'queued';
)";

class ApprovalTour
{
public:
    ApprovalTour(ConsoleFixture &fixture, Photographer &photographer)
        : m_fixture(fixture), m_photographer(photographer)
    {
        fixture.broker.sql(payments);
        m_agent = fixture.broker.mintAgent(R"({"providers":["vault"],"clusters":["pay-1"]})");
        (void)fixture.broker.asAgent(m_agent, "POST", u"/heartbeat"_s);
        m_change = submit(u"pay/prod/gateway"_s, R"({"key_values":{"OLD_KEY":{"remove":true},
            "API_KEY":{"ask":{"link":true}},"SALT":{"generate":{"length":32}}}})");
        m_access = submit(u"pay/prod/database"_s,
                          R"({"target_keys":["PASSWORD"],"access_seconds":14400})");
        submit(u"pay/staging/database"_s, R"({"target_keys":["PASSWORD"],"access_seconds":7200})");
        submit(u"pay/staging/gateway"_s, R"({"key_values":{"OLD_KEY":{"remove":true},"URL":"u"}})");
        submit(u"pay/prod/bank"_s, R"({"key_values":{"CERTIFICATE":{"ask":
            {"email":"zoe@example.org","note":"The one that the bank has sent you on Monday"}}}})");
    }

    void requester()
    {
        m_fixture.signIn(u"li"_s);
        auto *page = m_fixture.allRequests();
        forms(*page);
        show(*page, m_change, u"requests-waits-for-value"_s);
        press(page, u"valueLink"_s);
        shootAndClose(u"valueLinkDialog"_s, u"value-link"_s);
        const QString link =
            post(u"requests/%1/links"_s.arg(m_change), u"li"_s, R"({"key_name":"API_KEY"})")[u"url"]
                .toString();
        post(u"links/enter"_s, {},
             R"({"value":"v","token":")" + link.section(u'#', 1).toUtf8() + "\"}");
        show(*page, m_change, u"requests-groups"_s);
        clickOn(page, u"emergency"_s);
        shootAndClose(u"decisionDialog"_s, u"emergency"_s);
        page->open(m_access);
        Photographer::settle();
        clickOn(page, u"emergency"_s);
        shootAndClose(u"decisionDialog"_s, u"emergency-access"_s);
        m_fixture.session().signOut();
    }

    void approver()
    {
        m_fixture.signIn(u"zoe"_s);
        auto *inbox = m_fixture.page<console::InboxPage>(u"inbox"_s);
        Photographer::settle();
        for (const auto &[id, name] :
             {std::pair(m_change, u"removal"_s), std::pair(m_access, u"access"_s)}) {
            show(*inbox, id, u"inbox-"_s + name);
            clickOn(inbox, u"approve"_s);
            shootAndClose(u"decisionDialog"_s, u"approve-"_s + name);
        }
        press(&m_fixture.window(), u"wantedValues"_s);
        shootAndClose(u"enterValueDialog"_s, u"enter-value"_s);
        chooseRow(inbox, u"pay/staging/gateway"_s);
        Photographer::settle();
        inbox->takeFocus();
        QTest::keyClick(&inbox->panel().view(), Qt::Key_A, Qt::ShiftModifier);
        shootAndClose(u"decisionDialog"_s, u"approve-alike-access"_s);
        m_fixture.broker.sql("UPDATE sessions SET proven_at = now()");
        post(u"requests/%1/emergency"_s.arg(m_access), u"li"_s,
             R"({"reason":"No payment has gone through since 03:10."})");
        completeRead(m_fixture.broker, m_agent, m_access, {{u"PASSWORD"_s, "changeme"}});
        show(*inbox, m_access, u"inbox-review"_s);
        clickOn(inbox, u"emergency"_s);
        shootAndClose(u"decisionDialog"_s, u"review"_s);
        m_fixture.session().signOut();
    }

    void afterwards()
    {
        m_fixture.signIn(u"li"_s);
        auto *page = m_fixture.allRequests();
        page->open(m_access);
        Photographer::settle();
        clickOn(page, u"reveal"_s);
        auto *reveal = m_fixture.dialog<console::RevealDialog>();
        m_photographer.shoot(*reveal, u"reveal-access"_s);
        clickOn(reveal, u"reveal-PASSWORD"_s);
        Photographer::settle();
        reveal->close();
        press(reveal, u"problem"_s);
        m_photographer.shoot(u"requests-access"_s);
        clickOn(page, u"endAccess"_s);
        shootAndClose(u"confirmDialog"_s, u"end-access"_s);
        executeInVault(m_fixture.broker, m_change);
        changeBehindTheServer(m_fixture.broker, m_change);
        page->open(m_change);
        Photographer::settle();
        clickOn(page, u"undo"_s);
        auto *undo = m_fixture.dialog<console::UndoDialog>();
        ConsoleFixture::child<QPlainTextEdit>(undo, u"justification"_s)
            ->setPlainText(u"The gateway refuses the new key."_s);
        m_photographer.shoot(*undo, u"undo"_s);
        clickOn(undo, u"send"_s);
        waitUntilClosed(undo);
        m_photographer.shoot(u"requests-undo"_s);
        m_fixture.session().signOut();
    }

    void administrator()
    {
        m_fixture.signIn(u"ann"_s);
        auto *workflows = m_fixture.page<console::ObjectPage>(u"policies"_s);
        chooseRow(workflows, u"team and security"_s);
        m_photographer.shoot(u"workflows-groups"_s);
        clickOn(workflows, u"editPolicy"_s);
        auto *form = m_fixture.dialog<console::FormDialog>();
        m_photographer.shoot(*form, u"edit-workflow-groups"_s);
        auto *advanced = ConsoleFixture::child<QToolButton>(form, u"timeFold"_s);
        advanced->setFocus();
        ConsoleFixture::click(advanced);
        shootAndClose(form->objectName(), u"edit-workflow-absence"_s);
        auto *grants = m_fixture.page<console::ObjectPage>(u"roles"_s);
        chooseRow(grants, u"on-call"_s);
        Photographer::settle();
        press(grants, u"setGrantEnd"_s);
        form = m_fixture.dialog<console::FormDialog>();
        typeInto(form, u"ends_at"_s, u"14d"_s);
        m_photographer.shoot(*form, u"grant-end"_s);
        clickOn(form, u"send"_s);
        waitUntilClosed(form);
        m_photographer.shoot(u"role-with-end"_s);
        m_fixture.session().signOut();
    }

private:
    void forms(console::InboxPage &page)
    {
        page.submit();
        auto *form = m_fixture.dialog<console::SubmitRequestDialog>();
        form->startWith(api::AccessRequest{.justification = u"We move to the new gateway."_s,
                                           .targetProviderType = u"vault"_s,
                                           .targetSecretRef = u"pay/prod/gateway"_s,
                                           .targetKeys = {u"OLD_KEY"_s, u"API_KEY"_s},
                                           .removedKeys = {u"OLD_KEY"_s},
                                           .askedValues = {{.keyName = u"API_KEY"_s}}});
        m_photographer.shoot(*form, u"submit-remove-and-ask"_s);
        form->startWith(api::AccessRequest{.type = api::RequestType::Read,
                                           .justification = u"We move to the new gateway."_s,
                                           .targetProviderType = u"vault"_s,
                                           .targetSecretRef = u"pay/prod/database"_s,
                                           .accessSeconds = 14'400});
        clickOn(form, u"anotherSecret"_s);
        shootAndClose(form->objectName(), u"submit-access-several"_s);
    }

    QJsonObject post(const QString &path, const QString &who, const QByteArray &body)
    {
        const Reply reply = m_fixture.broker.post(u"/api/v1/"_s + path, who, body);
        if (reply.status >= 300)
            qFatal("%s: %s", qPrintable(path), reply.body.constData());
        return reply.body.isEmpty() ? QJsonObject() : reply.object();
    }

    QString submit(const QString &ref, const QByteArray &what)
    {
        QJsonObject body = QJsonDocument::fromJson(what).object();
        body.insert(u"target_provider_type"_s, u"vault"_s);
        body.insert(u"target_secret_ref"_s, ref);
        body.insert(u"cluster_name"_s, u"pay-1"_s);
        body.insert(u"justification"_s, u"We move to the new gateway, see change 318."_s);
        const QString path = body.contains(u"target_keys") ? u"requests/read"_s : u"requests"_s;
        return post(path, u"li"_s, QJsonDocument(body).toJson())[u"id"].toString();
    }

    void show(console::InboxPage &page, const QString &id, const QString &name)
    {
        page.open(id);
        m_photographer.shoot(name);
    }

    static void press(QWidget *parent, const QString &banner)
    {
        ConsoleFixture::child<console::Banner>(parent, banner)->findChild<QPushButton *>()->click();
    }

    void shootAndClose(const QString &dialogName, const QString &name)
    {
        auto *dialog = m_fixture.dialog<QDialog>(dialogName);
        m_photographer.shoot(*dialog, name);
        dialog->close();
        Photographer::settle();
    }

    ConsoleFixture &m_fixture;
    Photographer &m_photographer;
    BrokerFixture::BenchAgent m_agent;
    QString m_change;
    QString m_access;
};

} // namespace

void photographApprovals(ConsoleFixture &fixture, Photographer &photographer)
{
    ApprovalTour tour(fixture, photographer);
    tour.requester();
    tour.approver();
    tour.afterwards();
    tour.administrator();
}

} // namespace sb::test
