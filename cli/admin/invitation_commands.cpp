#include "cli/core/access_notice.h"
#include "cli/core/command_groups.h"
#include "cli/core/object_columns.h"
#include "cli/core/object_commands.h"
#include "cli/terminal/local_time.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/typed_input.h"
#include "shared/client/user_api.h"
#include "shared/contract/routes.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"

#include <algorithm>
#include <chrono>
#include <thread>

#include <QDeadlineTimer>
#include <QJsonArray>
#include <QJsonDocument>

namespace sb::cli {

using namespace Qt::StringLiterals;
using api::InvitationStatus;
using client::NewInvitation;

namespace {

const QString inviteeArgument = u"email"_s;
const QString inviteesRoleOption = u"--role"_s;

/// Returns the email addresses to invite. Duplicates are removed, because a second invitation would
/// invalidate the first one's link.
QStringList inviteesIn(const Invocation &given)
{
    QStringList addresses;
    for (const QString &list : QStringList{given.argument(inviteeArgument)} + given.further)
        addresses += api::addressesIn(list.toLower());
    // Drop stray separators, which the shell passes as separate arguments for a list such as
    // `a@example.org , b@example.org`.
    if (addresses.size() > 1)
        addresses.removeIf([](const QString &word) { return word == u',' || word == u';'; });
    addresses.removeDuplicates();
    return addresses;
}

/// Waits until the server has tried to send each email, for up to 30 seconds.
void awaitMails(const Session &session, const client::UserApi &users,
                std::vector<NewInvitation> &made)
{
    const QDeadlineTimer end(std::chrono::seconds(30));
    for (NewInvitation &each : made) {
        api::Invitation &invitation = each.invitation;
        while (invitation.status == InvitationStatus::Queued && invitation.mailError.isEmpty()) {
            auto now = session.tryCall(users.invitation, invitation.id);
            // Don't end the command: the invitations were created and must still be shown.
            if (!now) {
                (void)session.reportError(now.error());
                return;
            }
            invitation = std::move(*now);
            if (invitation.status != InvitationStatus::Queued || end.hasExpired())
                break;
            std::this_thread::sleep_for(std::chrono::milliseconds(500));
        }
    }
}

void printInvitation(const NewInvitation &made)
{
    const api::Invitation &invitation = made.invitation;
    // A renewed invitation keeps the account's existing roles, so list all of them.
    const QString roles = invitation.userId.isNull()   ? u"roles come from groups"_s
                          : invitation.roles.isEmpty() ? u"no role"_s
                                                       : invitation.roles.join(u", "_s);
    print(terminalSafe(
        u"%1 (%2): %3"_s.arg(invitation.email, roles,
                             made.url.isEmpty() ? invitation.statusText : core::toText(made.url))));
}

void showInvitations(Session &session, const std::vector<NewInvitation> &made)
{
    const bool hasLinks = !made.empty() && !made.front().url.isEmpty();
    if (hasLinks)
        printOnceOnly();
    if (session.form() == OutputForm::Json) {
        QJsonArray list;
        for (const NewInvitation &each : made) {
            QJsonObject object = each.invitation.source;
            if (!each.url.isEmpty())
                object.insert(api::Invitation::secretMember, core::toText(each.url));
            list.append(object);
        }
        (void)session.showList(list, {});
        return;
    }
    std::ranges::for_each(made, printInvitation);
    if (!hasLinks)
        return;
    const auto &until = made.front().invitation.expiresAt;
    printNote(
        until
            ? u"This server does not send email. Share each link only with its intended recipient. "
              u"Each link can be used once and is valid until %1. The links won't be shown again."_s
                  .arg(localTime(*until))
            : u"This server does not send email. Ask these people to log in at the URL above."_s);
}

int exitCodeOfMails(const std::vector<NewInvitation> &made)
{
    const auto has = [&](InvitationStatus status) {
        return std::ranges::any_of(
            made, [status](const NewInvitation &each) { return each.invitation.status == status; });
    };
    if (has(InvitationStatus::Failed) || has(InvitationStatus::Ended))
        return exit_codes::refused;
    if (!has(InvitationStatus::Queued))
        return exit_codes::done;
    printError(
        u"An email is still waiting to be sent. To check its status, run: sbctl user invitations"_s);
    return exit_codes::unavailable;
}

struct InviteesRole
{
    std::optional<QUuid> id = {};
    /// Set if the user accepted the scope that the server suggested.
    QJsonObject scope = {};
    QStringList shownWarnings = {};
};

InviteesRole confirmInviteesRole(Session &session, const Invocation &given)
{
    if (!given.has(inviteesRoleOption))
        return {};
    const QString id = lookUpId(session, roleRoutes, given.value(inviteesRoleOption));
    // The accounts don't exist yet, so the dry run grants the role to a made-up group that has no
    // other roles.
    QJsonObject grant{{u"group_name"_s, core::toText(QUuid::createUuid())}, {u"role_id"_s, id}};
    const QStringList shown =
        confirmGrant(session, given, contract::pathOf(contract::routes::groupRoles), grant);
    return {.id = QUuid(id), .scope = grant.value(u"scope").toObject(), .shownWarnings = shown};
}

/// Finishes granting the invitee's role. Invitations can't carry a scope, so a scoped role is
/// granted separately here. On failure, prints an error and returns false, so that the command can
/// still show the link.
bool settleInviteesRole(Session &session, const InviteesRole &role, api::Invitation &invitation)
{
    if (role.scope.isEmpty()) {
        const QString text = printAccessResult(session, invitation.source, role.shownWarnings);
        // With piped or JSON output, printAccessResult has already printed the text.
        if (invitation.source.value(u"access")[u"is_emergency_role"].toBool() && terminalWidth() &&
            session.form() != OutputForm::Json)
            printNote(terminalSafe(text));
        return true;
    }
    if (invitation.userId.isNull()) {
        printError(terminalSafe(u"“%1” was not granted the role because roles come from your "
                                u"identity provider's groups."_s.arg(invitation.email)));
        return false;
    }
    const QJsonObject grant{{u"user_id"_s, core::toText(invitation.userId)},
                            {u"role_id"_s, core::toText(role.id.value())},
                            {u"scope"_s, role.scope}};
    const auto made = session.tryPost(contract::pathOf(contract::routes::userRoles),
                                      QJsonDocument(grant).toJson(), client::makeIdempotencyKey());
    if (!made) {
        (void)session.reportError(made.error());
        return false;
    }
    printNote(terminalSafe(printAccessResult(session, made->value.toObject(), role.shownWarnings)));
    auto now = session.tryCall(client::UserApi(session.api()).invitation, invitation.id);
    if (now)
        invitation = std::move(*now);
    else
        (void)session.reportError(now.error());
    return now.has_value();
}

int inviteUsers(Session &session, const Invocation &given)
{
    session.requireLogin();
    const client::UserApi users(session.api());
    const InviteesRole role = confirmInviteesRole(session, given);
    const auto roleId = role.scope.isEmpty() ? role.id : std::nullopt;
    std::vector<NewInvitation> made;
    QStringList refused;
    int exitCode = exit_codes::done;
    bool isHopeless = false;
    for (const QString &address : inviteesIn(given)) {
        if (!isHopeless) {
            auto response = session.tryCall(users.invite, {.email = address, .roleId = roleId},
                                            client::makeIdempotencyKey());
            if (response) {
                made.push_back(std::move(*response));
                continue;
            }
            exitCode = session.reportCause(response.error());
            // Skip the remaining addresses if the error isn't specific to this person, since it
            // would only repeat.
            const core::Error &error = response.error().error;
            isHopeless =
                error.code != core::ErrorCode::Escalation &&
                !std::ranges::contains(error.details, u"/email"_s, &core::ErrorDetail::pointer);
            if (response.error().isInDoubt || error.code == core::ErrorCode::AlreadyDone) {
                printError(terminalSafe(u"Could not confirm whether %1 was invited. To check, run: "
                                        u"sbctl user invitations"_s.arg(core::quoted(address))));
                continue;
            }
        }
        refused.append(core::quoted(address));
    }
    for (NewInvitation &each : made) {
        if (!settleInviteesRole(session, role, each.invitation))
            exitCode = exit_codes::refused;
    }
    awaitMails(session, users, made);
    showInvitations(session, made);
    const int ofMails = exitCodeOfMails(made);
    if (refused.isEmpty())
        return exitCode == exit_codes::done ? ofMails : exitCode;
    printError(terminalSafe(u"Not invited: %1."_s.arg(refused.join(u", "_s))));
    return exitCode;
}

} // namespace

std::vector<Command> invitationCommands()
{
    const Subject invitation{.word = u"user"_s,
                             .routes = {.all = contract::routes::invitations,
                                        .one = contract::routes::invitation,
                                        .noun = u"invitation"_s,
                                        .nameMember = u"email"_s}};
    return {
        {.words = {u"user"_s, u"invite"_s},
         .positionals = {inviteeArgument},
         .repeatsLast = true,
         .options = {{inviteesRoleOption, u"ROLE"_s,
                      u"Role to grant, without a scope (default: none)"_s},
                     withoutQuestionOption()},
         .help =
             u"Invite people by email\n\nEach person gets an account and a link to set their "
             u"password. The link can be used once and is valid for 3 days. If no mail server is "
             u"configured, this command prints the links. Inviting someone again replaces their "
             u"unused link.\n\nIf you use an identity provider, the email only says where to sign "
             u"in, and roles come from groups.\n\nThe command waits for the emails to be sent. The "
             u"exit code is 1 if an email could not be sent, and 7 if one is still pending."_s,
         .examples = {u"sbctl user invite ben@example.org carl@example.org --role developer"_s},
         .run = inviteUsers},
        listing(invitation, u"List invitations and their status, oldest first"_s,
                listColumnsOf<api::Invitation>(
                    {u"email", u"roles", u"status", u"expires_at", u"mail_error"}),
                {.word = u"invitations"_s}),
    };
}

} // namespace sb::cli
