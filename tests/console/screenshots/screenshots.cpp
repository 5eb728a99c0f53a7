// Takes screenshots of every page and dialog in both themes, from a real server with sample data.
// scripts/screenshots runs it on a screen of the wanted size.
#include "console/agents/create_agent_dialog.h"
#include "console/agents/discover_dialog.h"
#include "console/agents/revoke_agent_dialog.h"
#include "console/app/command_palette.h"
#include "console/app/settings_dialog.h"
#include "console/audit/audit.h"
#include "console/forms/confirm_dialog.h"
#include "console/forms/edit_dialog.h"
#include "console/forms/form_dialog.h"
#include "console/forms/once_dialog.h"
#include "console/forms/plain_dialog.h"
#include "console/identity/set_password_dialog.h"
#include "console/login/change_password_dialog.h"
#include "console/login/reauthentication_dialog.h"
#include "console/login/second_factor_dialog.h"
#include "console/login/trust_certificate_dialog.h"
#include "console/pages/object_page.h"
#include "console/pages/records.h"
#include "console/policies/policy_simulator.h"
#include "console/requests/decide/comment_dialog.h"
#include "console/requests/decide/decision_dialog.h"
#include "console/requests/inbox/inbox_page.h"
#include "console/requests/reveal/reveal_dialog.h"
#include "console/requests/submit/submit_request_dialog.h"
#include "shared/core/uuid_text.h"
#include "tests/console/screenshots/approval_tour.h"
#include "tests/console/screenshots/manual_tour.h"
#include "tests/console/screenshots/photographer.h"
#include "tests/console/screenshots/secret_tour.h"
#include "tests/console/screenshots/set_tour.h"
#include "tests/console/screenshots/weeks_of_use.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/detail_reader.h"
#include "tests/console/support/own_factor.h"
#include "tests/console/support/shown_once.h"

#include <cstdio>

#include <QClipboard>
#include <QCommandLineParser>
#include <QMenu>
#include <QMessageBox>
#include <QPushButton>
#include <QSslCertificate>

using namespace Qt::StringLiterals;
using namespace sb;
using test::ConsoleFixture;

namespace {

class Tour
{
public:
    Tour(ConsoleFixture &fixture, const test::ArgocdServer &argocd, test::SeededData data,
         const QDir &directory)
        : m_fixture(fixture), m_argocd(argocd), m_data(std::move(data)),
          m_photographer(fixture, directory)
    {}

    void firstStart()
    {
        const QTemporaryDir settings;
        console::ConsoleApplication fresh({.settingsPath = settings.filePath(u"console.ini"_s)});
        fresh.window().resize(m_fixture.window().size());
        if (m_fixture.window().isMaximized())
            fresh.window().showMaximized();
        else
            fresh.window().show();
        fresh.window().begin();
        auto *login = fresh.window().findChild<console::LoginDialog *>();
        shoot(fresh.window(), u"first-start"_s);
        test::clickOn(login, u"advanced"_s);
        shoot(fresh.window(), u"first-start-advanced"_s);
        test::clickOn(login, u"advanced"_s);
        test::clickOn(login, u"send"_s);
        shoot(fresh.window(), u"first-start-error"_s);
        test::typeInto(login, u"server"_s, m_argocd.url());
        test::clickOn(login, u"send"_s);
        shoot(fresh.window(), u"first-start-certificate"_s);
    }

    void login()
    {
        m_fixture.window().askForLogin();
        auto *login = m_fixture.dialog<console::LoginDialog>();
        shoot(u"login"_s);
        test::clickOn(login, u"advanced"_s);
        shoot(u"login-advanced"_s);
        test::clickOn(login, u"advanced"_s);
        test::typeInto(login, u"email"_s, u"dora@example.org"_s);
        test::typeInto(login, u"password"_s, u"wrong"_s);
        test::clickOn(login, u"send"_s);
        shoot(u"login-error"_s);
        login->reject();
        show<console::TrustCertificateDialog>(
            u"trust-certificate"_s, m_fixture.store().profiles().front(),
            QSslCertificate::fromData(m_argocd.caPem()).value(0), &m_fixture.window());
        show<console::SettingsDialog>(u"settings"_s, m_fixture.store(), true, &m_fixture.window());
    }

    void inbox()
    {
        m_fixture.signIn(u"zoe"_s);
        auto *inbox = m_fixture.page<console::InboxPage>(u"inbox"_s);
        test::chooseRow(inbox, u"prod-eu-central-1/search-index"_s);
        shoot(u"inbox-history"_s);
        inbox->open(m_data.pendingRequest);
        shoot(u"inbox"_s);
        auto *tabs = inbox->detail().findChild<QTabWidget *>();
        test::clickOn(inbox, u"details"_s);
        shoot(u"inbox-details"_s);
        tabs->setCurrentIndex(1);
        shoot(u"inbox-timeline"_s);
        tabs->setCurrentIndex(2);
        shoot(u"inbox-rule"_s);
        test::clickOn(inbox, u"details"_s);
        open<console::DecisionDialog>(inbox, u"reject"_s, u"reject"_s);
        test::clickOn(inbox, u"approve"_s);
        auto *approve = m_fixture.dialog<console::DecisionDialog>();
        shoot(*approve, u"approve"_s);
        test::clickOn(approve, u"send"_s);
        test::Photographer::settle();
        shoot(u"inbox-approved"_s);
        inbox->panel().quickFilter().setText(u"no such thing"_s);
        shoot(u"inbox-filtered"_s);
        inbox->panel().quickFilter().clear();
        m_fixture.session().signOut();
        m_fixture.signIn(u"ida"_s);
        m_fixture.window().showPage(u"inbox"_s, u"status=running"_s);
        shoot(u"inbox-empty"_s);
        m_fixture.session().signOut();
    }

    void requests()
    {
        m_fixture.signIn(u"dora"_s);
        auto *page = m_fixture.allRequests();
        page->open(m_data.readableRequest);
        shoot(u"requests"_s);
        reveal(*page);
        page->open(m_data.pendingRequest);
        test::Photographer::settle();
        open<console::DecisionDialog>(page, u"withdraw"_s, u"withdraw"_s);
        submit(*page);
        page->open(u"status=failed&days=7"_s);
        shoot(u"requests-failed"_s);
        m_fixture.session().signOut();
    }

    void corrections()
    {
        const QString id =
            m_fixture.broker.value("SELECT id FROM access_requests WHERE effective_ref = "
                                   "'mail/relay' AND status = 'pending'");
        const test::Reply asked = m_fixture.broker.post(
            u"/api/v1/requests/%1/comments"_s.arg(id), u"zoe"_s,
            R"({"text":"The shop sends its invoices today. Can this wait until the night?"})");
        if (asked.status != 201)
            qFatal("%s", asked.body.constData());
        m_fixture.signIn(u"dora"_s);
        auto *page = m_fixture.allRequests();
        page->open(id);
        test::Photographer::settle();
        test::clickOn(page, u"comment"_s);
        auto *comment = m_fixture.dialog<console::CommentDialog>();
        ConsoleFixture::child<QPlainTextEdit>(comment, u"text"_s)
            ->setPlainText(u"Yes, I will correct it."_s);
        shoot(*comment, u"comment"_s);
        test::clickOn(comment, u"send"_s);
        shoot(u"requests-comments"_s);
        test::clickOn(page, u"again"_s);
        auto *correction = m_fixture.dialog<console::SubmitRequestDialog>();
        test::typeInto(correction, u"notBefore"_s, u"tomorrow 22:00"_s);
        shoot(*correction, u"correct"_s);
        test::clickOn(correction, u"send"_s);
        test::waitUntilClosed(correction);
        shoot(u"requests-corrected"_s);
        const QString corrected = core::toText(page->detail().shownId());
        m_fixture.session().signOut();
        m_fixture.signIn(u"zoe"_s);
        auto *inbox = m_fixture.page<console::InboxPage>(u"inbox"_s);
        inbox->open(corrected);
        shoot(u"inbox-later"_s);
        open<console::DecisionDialog>(inbox, u"approve"_s, u"approve-later"_s);
        m_fixture.session().signOut();
    }

    void agents()
    {
        m_fixture.signIn(u"ann"_s);
        auto *agents = m_fixture.page<console::ObjectPage>(u"stores"_s);
        test::chooseRow(agents, u"notfall"_s);
        shoot(u"agents"_s);
        open<console::RevokeAgentDialog>(agents, u"revoke"_s, u"revoke"_s);
        open<console::OnceDialog>(agents, u"replaceSecret"_s, u"replace-secret"_s);
        test::clickOn(agents, u"connectStore"_s);
        auto *mint = m_fixture.dialog<console::CreateAgentDialog>();
        shoot(*mint, u"mint"_s);
        test::typeInto(mint, u"name"_s, u"warehouse"_s);
        test::typeInto(mint, u"store-vault"_s, u"https://vault.example.org:8200"_s);
        test::typeInto(mint, u"vault_mount"_s, u"secret"_s);
        ConsoleFixture::click(ConsoleFixture::child<QToolButton>(mint, u"advanced"_s));
        shoot(*mint, u"mint-advanced"_s);
        test::clickOn(mint, u"send"_s);
        shoot(*mint, u"mint-secret"_s);
        test::copyShown(mint);
        mint->close();
        auto *jobs = m_fixture.page<console::ObjectPage>(u"jobs"_s);
        test::chooseRow(jobs, u"refused the token"_s);
        shoot(u"jobs"_s);
        auto *secrets = m_fixture.page<console::TablePage>(u"secrets"_s);
        test::chooseRow(secrets, u"feature-flags"_s);
        shoot(u"secrets"_s);
        open<console::DiscoverDialog>(m_fixture.page<console::ObjectPage>(u"jobs"_s), u"discover"_s,
                                      u"discover"_s);
        m_fixture.session().signOut();
    }

    void oversight()
    {
        m_fixture.signIn(u"ann"_s);
        auto *overview = m_fixture.page<console::Page>(u"overview"_s);
        shoot(u"overview"_s);
        test::clickOn(overview, u"asTable"_s);
        shoot(u"overview-table"_s);
        test::clickOn(overview, u"asTable"_s);
        auto *audit = m_fixture.page<console::AuditPage>(u"audit"_s);
        test::Photographer::settle();
        audit->panel().view().selectSourceRow(3);
        shoot(u"audit"_s);
        audit->search({.action = u"request.approve"_s, .lastSeconds = 7 * 24 * 3600});
        test::Photographer::settle();
        audit->panel().view().selectSourceRow(1);
        shoot(u"audit-filtered"_s);
        for (const QString &id : {u"access-report"_s, u"request-report"_s}) {
            auto *report = m_fixture.page<console::ObjectPage>(id);
            test::Photographer::settle();
            report->panel().view().selectSourceRow(1);
            shoot(id);
        }
        m_fixture.session().signOut();
    }

    void window()
    {
        m_fixture.signIn(u"ann"_s);
        test::triggerMenu(m_fixture.window(), u"&Search…"_s);
        auto *search = m_fixture.dialog<console::CommandPalette>();
        shoot(*search, u"commands"_s);
        test::typeInto(search, u"words"_s, u"shop"_s);
        shoot(*search, u"search"_s);
        test::typeInto(search, u"words"_s, u"no such thing"_s);
        shootAndClose<console::CommandPalette>(u"search-empty"_s);
        auto *account = ConsoleFixture::child<QToolButton>(&m_fixture.window(), u"account"_s);
        ConsoleFixture::child<QWidget>(&m_fixture.window(), u"navigation"_s)->setFocus();
        QTest::keyClick(&m_fixture.window(), Qt::Key_F10);
        m_photographer.shootScreen(m_fixture.window(), u"account-menu"_s);
        account->menu()->close();
        m_fixture.window().setHasTray(true);
        m_fixture.window().close();
        shootAndClose<QMessageBox>(u"closing"_s);
        m_fixture.window().setHasTray(false);
        openFromMenu<console::ChangePasswordDialog>(u"Change &password…"_s, u"change-password"_s);
        openFromMenu<QMessageBox>(u"&About Secret Broker"_s, u"about"_s);
        m_fixture.session().lock();
        shoot(u"locked"_s);
        m_fixture.session().signOut();
    }

    void account()
    {
        m_fixture.signIn(u"dora"_s);
        openFromMenu<console::PlainDialog>(u"&My sessions…"_s, u"sessions"_s);
        m_fixture.session().proofs().add({.error = {.maxAgeSeconds = 900}}, [](bool) {});
        auto *fresh = m_fixture.dialog<console::ReauthenticationDialog>();
        shoot(*fresh, u"fresh-login"_s);
        fresh->close();
        test::Photographer::settle();
        secondFactor();
        m_fixture.session().signOut();
        auto *login = m_fixture.dialog<console::LoginDialog>();
        test::typeInto(login, u"password"_s, QString::fromLatin1(test::BrokerFixture::password));
        test::clickOn(login, u"send"_s);
        shoot(u"login-code"_s);
        login->reject();
    }

    void people()
    {
        m_fixture.signIn(u"ann"_s);
        auto *users = m_fixture.page<console::ObjectPage>(u"users"_s);
        test::chooseRow(users, u"maximiliane"_s);
        shoot(u"users"_s);
        test::clickOn(users, u"newUser"_s);
        auto *user = m_fixture.dialog<console::OnceDialog>(u"newUserDialog"_s);
        test::clickOn(user, u"send"_s);
        shoot(*user, u"new-user"_s);
        test::typeInto(user, u"email"_s, u"mia@example.org"_s);
        test::clickOn(user, u"send"_s);
        test::shownOnce(user);
        shoot(*user, u"new-user-password"_s);
        test::copyShown(user);
        user->close();
        auto *first = m_fixture.dialog<console::FormDialog>(u"grantRoleDialog"_s);
        ConsoleFixture::child<QComboBox>(first, u"role_id"_s)->setEditText(u"developer"_s);
        shootAndClose<console::FormDialog>(u"new-user-role"_s);
        open<console::SetPasswordDialog>(users, u"setPassword"_s, u"set-password"_s);
        open<console::FormDialog>(users, u"editUser"_s, u"edit-user"_s);
        leaving(*users);
        test::chooseRow(users, u"robot"_s);
        test::press(users, u"newToken"_s);
        auto *token = m_fixture.dialog<console::OnceDialog>(u"newTokenDialog"_s);
        ConsoleFixture::child<QCheckBox>(token, u"all"_s)->setChecked(false);
        shoot(*token, u"new-token"_s);
        ConsoleFixture::child<QCheckBox>(token, u"all"_s)->setChecked(true);
        test::typeInto(token, u"name"_s, u"Deployment of the customer portal"_s);
        test::clickOn(token, u"send"_s);
        shoot(*token, u"new-token-secret"_s);
        test::copyShown(token);
        token->close();
        shoot(u"service-account"_s);
        trusts(*users);
        auto *roles = m_fixture.page<console::ObjectPage>(u"roles"_s);
        test::chooseRow(roles, u"decides requests"_s);
        shoot(u"roles"_s);
        open<console::EditDialogBase>(roles, u"editRole"_s, u"edit-role"_s);
        test::press(roles, u"allHolders"_s);
        shootAndClose<console::PlainDialog>(u"role-holders"_s);
        test::clickOn(roles, u"grantRole"_s);
        auto *grant = m_fixture.dialog<console::FormDialog>();
        ConsoleFixture::child<QComboBox>(grant, u"user_id"_s)->setEditText(u"li@example.org"_s);
        test::boundIn(grant, u"project_id"_s)->setCurrentIndex(0);
        shootAndClose<console::FormDialog>(u"grant-role"_s);
        // Without an identity provider, the page does not offer this form.
        roles->opening([&](QWidget *parent) {
            return console::grantGroupRole(m_fixture.session(), roles->names(), {}, parent);
        })();
        shootAndClose<console::FormDialog>(u"grant-group-role"_s);
        m_fixture.session().signOut();
    }

    void rules()
    {
        m_fixture.signIn(u"ann"_s);
        auto *policies = m_fixture.page<console::ObjectPage>(u"policies"_s);
        test::chooseRow(policies, u"Default rule"_s);
        newWorkflow(*policies);
        test::chooseRow(policies, u"production"_s);
        shoot(u"policies"_s);
        open<console::EditDialogBase>(policies, u"editPolicy"_s, u"edit-policy"_s);
        open<console::EditDialogBase>(policies, u"newPolicy"_s, u"new-policy"_s);
        open<QDialog>(policies, u"movePolicy"_s, u"move-policy"_s);
        test::clickOn(policies, u"testRequest"_s);
        auto *simulator = m_fixture.dialog<console::PolicySimulator>();
        simulator->secret().setText(u"shop/database"_s);
        test::clickOn(simulator, u"send"_s);
        ConsoleFixture::waitFor([&] { return !simulator->verdict().isEmpty(); });
        shootAndClose<console::PolicySimulator>(u"policies-simulator"_s);
        auto *projects = m_fixture.page<console::ObjectPage>(u"projects"_s);
        test::chooseRow(projects, u"kundenportal"_s);
        ConsoleFixture::waitFor([&] { return test::offers(projects, u"editTargets"_s); });
        shoot(u"projects"_s);
        open<console::EditDialogBase>(projects, u"newProject"_s, u"new-project"_s);
        open<console::EditDialogBase>(projects, u"newEnvironment"_s, u"new-environment"_s);
        open<console::EditDialogBase>(projects, u"editTargets"_s, u"edit-targets"_s);
        open<console::EditDialogBase>(projects, u"editStage"_s, u"edit-stage"_s);
        auto *integrations = m_fixture.page<console::ObjectPage>(u"integrations"_s);
        test::chooseRow(integrations, u"production"_s);
        shoot(u"integrations"_s);
        test::press(integrations, u"listApplications"_s);
        ConsoleFixture::waitFor([&] { return test::offers(integrations, u"mapApplication"_s); });
        shoot(u"integrations-applications"_s);
        open<console::EditDialogBase>(integrations, u"mapApplication"_s, u"new-mapping"_s);
        open<console::FormDialog>(integrations, u"newEndpoint"_s, u"new-endpoint"_s);
        m_fixture.session().signOut();
    }

    void approvals() { test::photographApprovals(m_fixture, m_photographer); }

    void secrets() { test::photographSecrets(m_fixture, m_photographer); }

    /// Ends the server, so it comes last.
    void offline()
    {
        m_fixture.signIn(u"ann"_s);
        auto *inbox = m_fixture.page<console::InboxPage>(u"inbox"_s);
        test::Photographer::settle();
        m_fixture.broker.application.reset();
        ConsoleFixture::waitFor([&] {
            inbox->refresh();
            return m_fixture.session().offlineSince().has_value();
        });
        shoot(u"offline"_s);
        inbox->showView(console::InboxPage::View::Decided);
        shoot(u"inbox-failed"_s);
    }

    /// Returns what does not fit, and pages without a picture. tst_every_dialog has all dialogs.
    [[nodiscard]] QStringList faults(bool isWholeTour)
    {
        QStringList faults = m_photographer.faults();
        if (!isWholeTour)
            return faults;
        for (const console::PageEntry &entry : console::allPages()) {
            if (!m_photographer.seen().contains(entry.info.id))
                faults.append(u"There is no picture of %1."_s.arg(entry.info.id));
        }
        return faults;
    }

private:
    void shoot(const QString &name) { m_photographer.shoot(name); }

    void shoot(QWidget &widget, const QString &name) { m_photographer.shoot(widget, name); }

    /// Takes the question before a user is disabled, and the values that the user knows.
    void trusts(console::ObjectPage &users)
    {
        test::press(&users, u"newTrust"_s);
        auto *form = m_fixture.dialog<console::FormDialog>(u"newTrustDialog"_s);
        test::typeInto(form, u"name"_s, u"deploy"_s);
        test::typeInto(form, u"issuer"_s, u"https://token.actions.githubusercontent.com"_s);
        ConsoleFixture::child<QPlainTextEdit>(form, u"claims"_s)
            ->setPlainText(u"repository_id=456789\nref=refs/heads/main"_s);
        shoot(*form, u"new-trust"_s);
        test::clickOn(form, u"send"_s);
        test::waitUntilClosed(form);
        shoot(u"trusts"_s);
    }

    void leaving(console::ObjectPage &users)
    {
        test::chooseRow(&users, u"dora@"_s);
        test::press(&users, u"disableUser"_s);
        auto *question = m_fixture.dialog<console::ConfirmDialog>();
        shoot(*question, u"disable-user"_s);
        ConsoleFixture::child<QFrame>(question, u"knownValues"_s)
            ->findChild<QPushButton *>()
            ->click();
        shoot(*m_fixture.dialog<console::PlainDialog>(u"knownValuesDialog"_s), u"known-values"_s);
        question->close();
        test::Photographer::settle();
    }

    void newWorkflow(console::ObjectPage &workflows)
    {
        test::press(&workflows, u"newWorkflow"_s);
        auto *form = m_fixture.dialog<console::EditDialogBase>();
        auto *role = ConsoleFixture::child<QComboBox>(form, u"approver_role_id"_s);
        role->setCurrentIndex(role->findText(u"admin"_s));
        ConsoleFixture::child<QSpinBox>(form, u"min_approvers"_s)->setValue(3);
        test::clickOn(form, u"addChannel"_s);
        shoot(*form, u"new-workflow"_s);
        auto *advanced = ConsoleFixture::child<QToolButton>(form, u"reasonFold"_s);
        advanced->setFocus();
        ConsoleFixture::click(advanced);
        shootAndClose<console::EditDialogBase>(u"new-workflow-advanced"_s);
    }

    /// Takes the pictures of enabling it, and of the status afterwards.
    void secondFactor()
    {
        test::triggerMenu(m_fixture.window(), u"Second &factor…"_s);
        auto *factor = m_fixture.dialog<console::SecondFactorDialog>();
        shoot(*factor, u"second-factor-password"_s);
        test::typeInto(factor, u"password"_s, QString::fromLatin1(test::BrokerFixture::password));
        test::clickOn(factor, u"send"_s);
        shoot(*factor, u"second-factor-key"_s);
        const auto *key = ConsoleFixture::child<console::AppKeyView>(factor, u"appKey"_s);
        const test::AuthenticatorApp app(core::toText(key->key()));
        test::typeInto(factor, u"code"_s, QString::fromLatin1(app.code()));
        test::clickOn(factor, u"send"_s);
        shoot(*factor, u"second-factor-codes"_s);
        test::copyShown(factor);
        factor->close();
        test::Photographer::settle();
        m_fixture.broker.sql("INSERT INTO security_keys (id, totp_secret_id, public_key, "
                             "first_challenge) SELECT 'key', id, 'key', 'key' FROM totp_secrets");
        openFromMenu<console::SecondFactorDialog>(u"Second &factor…"_s, u"second-factor"_s);
    }

    /// Opens the dialog with that button, takes its picture and closes it.
    template <typename Dialog> void open(QWidget *page, const QString &button, const QString &name)
    {
        test::press(page, button);
        shootAndClose<Dialog>(name);
    }

    template <typename Dialog> void openFromMenu(const QString &item, const QString &name)
    {
        test::triggerMenu(m_fixture.window(), item);
        shootAndClose<Dialog>(name);
    }

    template <typename Dialog> void shootAndClose(const QString &name)
    {
        auto *dialog = m_fixture.dialog<Dialog>();
        shoot(*dialog, name);
        dialog->close();
        test::Photographer::settle();
    }

    /// Takes the picture of a dialog that no button of a page opens.
    template <typename Dialog, typename... Arguments>
    void show(const QString &name, Arguments &&...arguments)
    {
        const auto dialog = std::make_unique<Dialog>(std::forward<Arguments>(arguments)...);
        dialog->open();
        shoot(*dialog, name);
    }

    void reveal(console::InboxPage &page)
    {
        test::clickOn(&page, u"reveal"_s);
        auto *reveal = m_fixture.dialog<console::RevealDialog>();
        shoot(*reveal, u"reveal-list"_s);
        for (const QString &key : {u"API_KEY"_s, u"WEBHOOK_SECRET"_s}) {
            test::clickOn(reveal, u"reveal-"_s + key);
            test::Photographer::settle();
        }
        shoot(*reveal, u"reveal-shown"_s);
        reveal->close();
        shoot(*reveal, u"reveal-closing"_s);
        ConsoleFixture::child<console::Banner>(reveal, u"problem"_s)
            ->findChild<QPushButton *>()
            ->click();
        test::Photographer::settle();
    }

    void submit(console::InboxPage &page)
    {
        page.submit();
        auto *submit = m_fixture.dialog<console::SubmitRequestDialog>();
        auto *secret = ConsoleFixture::child<QLineEdit>(submit, u"secret"_s);
        test::clickOn(submit, u"send"_s);
        shoot(*submit, u"submit-error"_s);
        secret->setFocus();
        QTest::keyClicks(secret, u"kundenportal prod"_s);
        ConsoleFixture::waitFor([] { return QApplication::activePopupWidget() != nullptr; });
        m_photographer.shootScreen(*submit, u"submit-suggestions"_s);
        QTest::keyClick(QApplication::activePopupWidget(), Qt::Key_Escape);
        secret->clear();
        QTest::keyClicks(secret, u"shop/database"_s);
        ConsoleFixture::waitFor([] { return QApplication::activePopupWidget() != nullptr; });
        QTest::keyClick(QApplication::activePopupWidget(), Qt::Key_Return);
        ConsoleFixture::child<QPlainTextEdit>(submit, u"justification"_s)
            ->setPlainText(u"The database password leaked into a log on Monday."_s);
        QGuiApplication::clipboard()->setText(
            u"USER=shop\nPASSWORD=changeme\nCERTIFICATE=\"-----BEGIN\nCERTIFICATE\n\"\n"_s);
        test::clickOn(submit, u"pasteEnv"_s);
        shoot(*submit, u"submit"_s);
        ConsoleFixture::click(ConsoleFixture::child<QToolButton>(submit, u"advanced"_s));
        shoot(*submit, u"submit-advanced"_s);
        ConsoleFixture::click(ConsoleFixture::child<QToolButton>(submit, u"advanced"_s));
        QGuiApplication::clipboard()->setText(u"URL=postgres://${USER}@db\n"_s);
        test::clickOn(submit, u"pasteEnv"_s);
        submit->findChildren<QToolButton *>(u"removeKey"_s).at(1)->click();
        test::Photographer::settle();
        submit->findChildren<QLineEdit *>(u"value"_s).at(2)->findChild<QToolButton *>()->click();
        m_photographer.shootScreen(*submit, u"submit-value"_s);
        QApplication::activePopupWidget()->close();
        QTest::keyClicks(submit->findChildren<QLineEdit *>(u"value"_s).last(), u"postgres://db"_s);
        test::clickOn(submit, u"send"_s);
        test::waitUntilClosed(submit);
        shoot(u"requests-created"_s);
    }

    ConsoleFixture &m_fixture;
    const test::ArgocdServer &m_argocd;
    test::SeededData m_data;
    test::Photographer m_photographer;
};

using Part = std::pair<QString, void (Tour::*)()>;

const std::vector<Part> parts{{u"first-start"_s, &Tour::firstStart},
                              {u"login"_s, &Tour::login},
                              {u"inbox"_s, &Tour::inbox},
                              {u"requests"_s, &Tour::requests},
                              {u"corrections"_s, &Tour::corrections},
                              {u"agents"_s, &Tour::agents},
                              {u"oversight"_s, &Tour::oversight},
                              {u"window"_s, &Tour::window},
                              {u"account"_s, &Tour::account},
                              {u"people"_s, &Tour::people},
                              {u"rules"_s, &Tour::rules},
                              {u"approvals"_s, &Tour::approvals},
                              {u"secrets"_s, &Tour::secrets},
                              {u"offline"_s, &Tour::offline}};

using OwnTour = void (*)(ConsoleFixture &, test::Photographer &);

/// Each of these has its own server.
const QMap<QString, OwnTour> ownParts{{u"manual"_s, test::photographManual},
                                      {u"sets"_s, test::photographSets}};

/// Returns what does not fit.
QStringList takeOwnPart(OwnTour take, const QDir &directory, bool fills)
{
    ConsoleFixture fixture;
    if (fills)
        fixture.window().showMaximized();
    test::Photographer photographer(fixture, directory);
    take(fixture, photographer);
    return photographer.faults();
}

/// The same for the other parts. Without `wanted`, it takes all.
QStringList takeTour(const QDir &directory, bool fills, const QStringList &wanted)
{
    test::ArgocdServer argocd;
    argocd.set(u"shop"_s, {});
    argocd.set(u"mail"_s, {.sync = u"OutOfSync"_s});
    argocd.set(u"warehouse"_s, {.health = u"Degraded"_s});
    ConsoleFixture fixture([](config::ServerConfig &config) {
        test::withGitops(config);
        // Security keys and links for values need them.
        config.publicUrl = config.pagesUrl = u"https://broker.example.org"_s;
    });
    const test::SeededData data = test::seed(fixture.broker);
    test::seedAdministration(fixture.broker);
    test::seedIntegration(fixture.broker, argocd);
    test::seedWeeksOfUse(fixture.broker);
    fixture.broker.sql("UPDATE user_roles SET granted_by = 'user:' || (SELECT id FROM users WHERE "
                       "email = 'ann@example.org') WHERE granted_by = ''");
    if (fills)
        fixture.window().showMaximized();
    Tour tour(fixture, argocd, data, directory);
    for (const auto &[name, take] : parts) {
        if (wanted.isEmpty() || wanted.contains(name))
            (tour.*take)();
    }
    return tour.faults(wanted.isEmpty());
}

} // namespace

int main(int argc, char *argv[])
{
    const QApplication application(argc, argv);
    QCommandLineParser arguments;
    const QCommandLineOption fill(u"fill"_s, u"Makes the window as large as the screen."_s);
    const QCommandLineOption part(u"part"_s, u"Takes only these pictures."_s, u"part"_s);
    arguments.addOptions({fill, part});
    arguments.addPositionalArgument(u"directory"_s, u"Gets the pictures."_s);
    arguments.addHelpOption();
    arguments.process(application);
    const QStringList wanted = arguments.values(part);
    for (const QString &each : wanted) {
        if (!ownParts.contains(each) &&
            std::none_of(parts.begin(), parts.end(),
                         [&each](const Part &known) { return known.first == each; })) {
            std::fprintf(stderr, "sb-console-screenshots: unknown part %s\n", qPrintable(each));
            return 2;
        }
    }
    if (arguments.positionalArguments().size() != 1)
        arguments.showHelp(2);
    const QDir directory(arguments.positionalArguments().front());
    if (!directory.mkpath(u"."_s)) {
        std::fprintf(stderr, "sb-console-screenshots: cannot create the directory %s\n",
                     qPrintable(directory.path()));
        return 1;
    }
    QStringList faults;
    for (const auto &[name, take] : ownParts.asKeyValueRange()) {
        if (wanted.isEmpty() || wanted.contains(name))
            faults += takeOwnPart(take, directory, arguments.isSet(fill));
    }
    if (wanted.isEmpty() ||
        !std::ranges::all_of(wanted, [](const QString &each) { return ownParts.contains(each); }))
        faults += takeTour(directory, arguments.isSet(fill), wanted);
    for (const QString &fault : faults)
        std::fprintf(stderr, "%s\n", qPrintable(fault));
    return faults.isEmpty() ? 0 : 1;
}
