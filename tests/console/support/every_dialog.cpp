#include "tests/console/support/every_dialog.h"

#include "console/agents/create_agent_dialog.h"
#include "console/agents/discover_dialog.h"
#include "console/agents/revoke_agent_dialog.h"
#include "console/app/command_palette.h"
#include "console/app/settings_dialog.h"
#include "console/audit/audit.h"
#include "console/forms/confirm_dialog.h"
#include "console/forms/list_dialog.h"
#include "console/identity/known_values.h"
#include "console/identity/people.h"
#include "console/identity/set_password_dialog.h"
#include "console/identity/trusts.h"
#include "console/inventory/compare_dialog.h"
#include "console/inventory/secret_content.h"
#include "console/inventory/secret_history_dialog.h"
#include "console/inventory/stores.h"
#include "console/locks/locks_dialog.h"
#include "console/login/change_password_dialog.h"
#include "console/login/reauthentication_dialog.h"
#include "console/login/second_factor_dialog.h"
#include "console/login/trust_certificate_dialog.h"
#include "console/pages/records.h"
#include "console/policies/policy_simulator.h"
#include "console/policies/rule_list.h"
#include "console/requests/decide/comment_dialog.h"
#include "console/requests/decide/confirm_removal_dialog.h"
#include "console/requests/decide/decision_dialog.h"
#include "console/requests/reveal/reveal_dialog.h"
#include "console/requests/submit/asked_value_dialogs.h"
#include "console/requests/submit/change_several_dialog.h"
#include "console/requests/submit/delete_dialog.h"
#include "console/requests/submit/submit_request_dialog.h"
#include "console/requests/submit/undo_dialog.h"
#include "console/requests/submit/undo_set_dialog.h"

namespace sb::test {

using namespace Qt::StringLiterals;

namespace {

template <typename Dialog, typename... Arguments>
void add(std::vector<std::unique_ptr<QDialog>> &dialogs, Arguments &&...arguments)
{
    dialogs.push_back(std::make_unique<Dialog>(std::forward<Arguments>(arguments)...));
}

void addOfSecret(std::vector<std::unique_ptr<QDialog>> &dialogs, ConsoleFixture &fixture,
                 const SeededData &data)
{
    console::Session &session = fixture.session();
    const api::SecretDetails secret{
        .id = QUuid(data.secret),
        .location = {.providerType = u"file"_s, .effectiveRef = u"shop/payment"_s},
        .keys = {{.name = u"API_KEY"_s}, {.name = u"WEBHOOK_SECRET"_s}}};
    for (const api::RequestType type : {api::RequestType::Patch, api::RequestType::Read}) {
        auto form = std::make_unique<console::SubmitRequestDialog>(session, fixture.store());
        form->startAt(secret, console::requestAbout(secret, type));
        dialogs.push_back(std::move(form));
    }
    add<console::CompareDialog>(dialogs, session, secret.shownName(),
                                std::vector<api::SecretDetails>());
    add<console::DeleteSecretDialog>(dialogs, session, secret,
                                     console::requestAbout(secret, api::RequestType::Patch));
    dialogs.emplace_back(
        console::showSecretHistory(session, secret, *fixture.window().currentPage()));
    dialogs.back()->setAttribute(Qt::WA_DeleteOnClose, false);
    // Like the others, it does not follow the main window, which may exceed the test's screen.
    dialogs.back()->setParent(nullptr, dialogs.back()->windowFlags());
}

void addOfPeople(std::vector<std::unique_ptr<QDialog>> &dialogs, ConsoleFixture &fixture,
                 const SeededData &data)
{
    console::Session &session = fixture.session();
    const api::AccessRequest request{.id = QUuid(data.readableRequest),
                                     .requesterName = u"dora@example.org"_s,
                                     .type = api::RequestType::Read,
                                     .justification = QString(400, u'w'),
                                     .targetProviderType = u"vault"_s,
                                     .effectiveRef = u"shop/"_s + QString(200, u'x')};
    api::AccessRequest pending = request;
    pending.id = QUuid(data.pendingRequest);
    using enum api::DecisionAction;
    for (const api::DecisionAction action : {Approve, Reject, Withdraw, Emergency, Review})
        add<console::DecisionDialog>(dialogs, session, action, std::vector{pending});
    api::AccessRequest member = request;
    member.setId = request.id;
    member.set = {
        .id = request.id, .size = 2, .counts = {.pending = 2}, .action = u"change 2 secrets"_s};
    add<console::UndoSetDialog>(dialogs, session, std::vector{member});
    add<console::CommentDialog>(dialogs, session, request);
    api::AccessRequest withUsers = request;
    for (const QString &name : {u"dora-96ce97ed-x4k2m9qa"_s, u"dora-96ce97ed-p7c3n5rw"_s})
        withUsers.databaseUsers.push_back({.username = name, .mayConfirmRemoval = true});
    add<console::ConfirmRemovalDialog>(dialogs, session, withUsers);
    add<console::UndoDialog>(dialogs, session, request, console::UndoDialog::Start::FromChange);
    add<console::ValueLinkDialog>(dialogs, session, request.id, QStringList{u"API_KEY"_s});
    add<console::DeclineValueDialog>(dialogs, session,
                                     api::WantedValue{.effectiveRef = request.effectiveRef});
    add<console::EnterValueDialog>(
        dialogs, session,
        std::vector<api::WantedValue>{{.keyName = u"API_KEY"_s,
                                       .note = u"The key of our live account"_s,
                                       .requesterName = u"Ana"_s,
                                       .requesterEmail = u"ana@example.org"_s,
                                       .expiresAt = request.expiresAt,
                                       .providerType = u"vault"_s,
                                       .effectiveRef = u"shop/pay"_s,
                                       .environment = u"prod"_s}});
    add<console::ChangePasswordDialog>(dialogs, session);
    add<console::ReauthenticationDialog>(dialogs, session);
    add<console::SecondFactorDialog>(dialogs, session);
    dialogs.emplace_back(console::showOwnSessions(session));
    add<console::CommandPalette>(dialogs, std::vector<console::PaletteCommand>(), nullptr);
    add<console::SubmitRequestDialog>(dialogs, session, fixture.store());
    addOfSecret(dialogs, fixture, data);
    add<console::RevealDialog>(dialogs, session, request);
    add<console::TrustCertificateDialog>(dialogs, console::ConnectionProfile(), QSslCertificate());
    add<console::LocksDialog>(dialogs);
    add<console::SettingsDialog>(dialogs, fixture.store(), true);
}

} // namespace

std::vector<std::unique_ptr<QDialog>>
everyDialog(ConsoleFixture &fixture, console::NameDirectory &names, const SeededData &data)
{
    std::vector<std::unique_ptr<QDialog>> dialogs;
    addOfPeople(dialogs, fixture, data);
    console::Session &session = fixture.session();
    const api::User robot{.id = fixture.broker.idOf(u"li"_s), .kind = api::UserKind::Service};
    add<console::ConfirmDialog>(
        dialogs,
        console::Confirmation{.title = u"Really?"_s, .action = u"Do it"_s, .name = u"it"_s},
        console::ConfirmDialog::Action());
    const api::Project project{.id = QUuid::createUuid(), .name = u"portal"_s};
    const api::Environment environment{.id = QUuid::createUuid(), .name = u"test"_s};
    fixture.broker.sql(
        u"WITH p AS (INSERT INTO projects (id, name) VALUES ('%1', 'portal')) INSERT INTO environments (id, project_id, name, type) VALUES ('%2', '%1', 'test', 'dev')"_s
            .arg(project.id.toString(), environment.id.toString())
            .toUtf8());
    for (QDialog *dialog :
         {console::grantRole(session, names), console::grantGroupRole(session, names),
          console::editPolicy(session, names, {}),
          console::editTargets(session, project, environment), console::newProject(session),
          console::newEnvironment(session, project),
          console::newUser(session, [](const api::User &) {}), console::editUser(session, robot),
          console::newToken(session, robot),
          console::trusts(session, robot).creation.dialog({}, nullptr),
          console::newEndpoint(session), console::newMapping(session, names, {})})
        dialogs.emplace_back(dialog);
    dialogs.emplace_back(console::editRole(session, {}));
    dialogs.emplace_back(console::showHolders(session, names, {.id = QUuid::createUuid()}));
    dialogs.emplace_back(console::editWorkflow(
        session, names, {.notificationChannels = {u"email:a@example.org"_s}}));
    dialogs.emplace_back(console::showKnownValues({session, fixture.store()},
                                                  {.id = fixture.broker.idOf(u"dora"_s)}));
    dialogs.emplace_back(new console::ChangeSeveralDialog(
        session,
        {{.name = u"shop/database"_s,
          .draft = {{.targetProviderType = u"vault"_s, .targetSecretRef = u"shop/database"_s}}}},
        {}));
    add<console::DiscoverDialog>(dialogs, session);
    dialogs.emplace_back(console::editStage(session, project, environment));
    const console::Rule rule{
        {.id = QUuid(fixture.broker.value("SELECT id FROM policy_rules WHERE is_system")),
         .name = u"default"_s}};
    dialogs.emplace_back(console::editPolicy(session, names, rule));
    dialogs.emplace_back(console::moveRule(session, names, {{}, rule}, 1, -1, nullptr));
    add<console::PolicySimulator>(dialogs, session, names, nullptr);
    dialogs.emplace_back(console::editWatch(session, project, environment));
    dialogs.emplace_back(console::grantRole(
        session, names, {},
        {QUuid(fixture.broker.value("SELECT id FROM roles WHERE name = 'approver'")),
         u"approver"_s}));
    dialogs.emplace_back(console::changeGrantEnd(session, {}, names, nullptr));
    dialogs.emplace_back(
        console::saveAuditSearch(console::SavedSearches(fixture.store()), {}, {}, nullptr));
    dialogs.emplace_back(console::editSecretWatch(session, {.id = QUuid(data.secret)}));
    add<console::SetPasswordDialog>(dialogs, session, robot);
    add<console::CreateAgentDialog>(dialogs, session);
    add<console::CreateAgentDialog>(
        dialogs, session, nullptr,
        console::NewAgent{.providers = {u"gcp-sm"_s}, .clusters = {u"eu"_s}});
    dialogs.emplace_back(console::protectFolder(session, {}));
    dialogs.emplace_back(console::invitePeople(session));
    dialogs.emplace_back(console::replaceAgentSecret(session, {.name = u"eu-1"_s}));
    add<console::RevokeAgentDialog>(dialogs, session, api::Agent{.name = u"eu-1"_s},
                                    QStringList{u"“eu”"_s});
    dialogs.emplace_back(console::renameStore(session, {.name = u"eu"_s}));
    dialogs.emplace_back(console::showGroupRoles(session, names, nullptr));
    dialogs.emplace_back(console::showParagraphs(u"What is not covered"_s,
                                                 {u"One gap."_s, u"Another gap."_s}, nullptr));
    return dialogs;
}

} // namespace sb::test
