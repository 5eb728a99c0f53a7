#include "cli/core/access_notice.h"
#include "cli/core/command_groups.h"
#include "cli/core/confirmation.h"
#include "cli/core/listing.h"
#include "cli/core/object_columns.h"
#include "cli/core/object_commands.h"
#include "cli/core/report.h"
#include "cli/terminal/secret_input.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/name_erasure.h"
#include "shared/api/user.h"
#include "shared/client/report_api.h"
#include "shared/codec/json_writer.h"
#include "shared/contract/routes.h"
#include "shared/core/uuid_text.h"
#include "shared/model/permission.h"

#include <QJsonArray>

namespace sb::cli {

using namespace Qt::StringLiterals;
using codec::JsonWriter;
namespace routes = contract::routes;

namespace {

const QString service = u"--service"_s;
const QString userName = u"user"_s;
const QString nameOption = u"--name"_s;

/// Prints the new user. A password that the server generated is shown only this once.
int showAdded(const Session &session, const codec::JsonNode &user)
{
    const auto password = user.member(u"password");
    if (password)
        printOnceOnly();
    if (session.form() == OutputForm::Json) {
        JsonWriter json;
        json.beginObject();
        for (const auto &[name, value] : user.members()) {
            json.key(name);
            if (name == "password"_L1)
                json.utf8(viewOf(value.toSecret()));
            else
                json.json(value.toQJson());
        }
        print(QString::fromUtf8(json.endObject().take()));
        return exit_codes::done;
    }
    const auto id = user.member(u"id");
    print(u"id        "_s + terminalSafe(id ? id->toText() : QString()));
    if (password) {
        print(u"password  "_s + terminalSafe(password->toText()));
        printError(u"This password won't be shown again. The user must change it after their first "
                   u"login."_s);
    }
    return exit_codes::done;
}

int addUser(Session &session, const Invocation &given)
{
    session.requireLogin();
    JsonWriter json;
    json.beginObject()
        .field(u"email", given.argument(u"email"_s))
        .fieldIfPresent(u"display_name", given.value(nameOption));
    if (given.has(service))
        json.field(u"kind", u"service"_s);
    if (given.has(passwordFromStdin)) {
        const auto password = orStop(readLineFromStdin());
        json.key(u"password").utf8(viewOf(password));
    }
    json.endObject();
    const auto added = session.send("POST"_ba, contract::pathOf(routes::users), json.take(),
                                    client::makeIdempotencyKey());
    return showAdded(session, added.document.value().root());
}

int setPassword(Session &session, const Invocation &given)
{
    session.confirmLogin();
    const auto user = lookUpUser(session, given.argument(userName));
    const auto password =
        orStop(given.has(passwordFromStdin) ? readLineFromStdin()
                                            : promptTwice(u"New password"_s, passwordFromStdin));
    JsonWriter json;
    json.beginObject().key(u"password").utf8(viewOf(password)).endObject();
    session.send("PUT"_ba, contract::pathOf(routes::userPassword, {user}), json.take());
    return reportChange(
        session,
        u"Set the password for “%1”. They must change it after their next login."_s.arg(
            given.argument(userName)),
        user, u"set"_s, u"set; it must be changed at the next login"_s);
}

/// Returns a message that says how many values the user knows and what to do next.
QString knownValuesAdvice(const Session &session, const QString &id, const QString &name,
                          const QJsonArray &ownPermissions)
{
    const QString command = u"sbctl report known-values "_s + (name.contains(u'@') ? name : id);
    // Don't try without the permissions, because the server would record the denied call in the
    // audit trail.
    if (!ownPermissions.contains(model::permissions::auditRead) ||
        !ownPermissions.contains(model::permissions::requestReadAll))
        return u"An auditor can list the values this user knows: "_s + command;
    const client::ReportApi reports(session.api());
    const auto report =
        session.tryCall(reports.knownValues, {{contract::query_names::userId, id}}, {.limit = 1});
    if (!report || !report->summary)
        return u"Could not count the values this user knows. To list them: "_s + command;
    const api::KnownValueSummary &summary = *report->summary;
    return summary.current + summary.unclear == 0
               ? summary.text
               : u"%1 To list them: %2"_s.arg(summary.text, command);
}

int disableUser(Session &session, const Invocation &given)
{
    session.requireLogin();
    const QString name = given.argument(userName);
    const QString id = lookUpUser(session, name);
    // Fetch the caller's permissions first, because callers who disable themselves are logged out.
    const QJsonValue me = session.get(contract::pathOf(routes::me)).value;
    const QString message = sendChange(session,
                                       {.method = "PUT",
                                        .path = contract::pathOf(routes::userEnabled, {id}),
                                        .body = R"({"enabled":false})"_ba},
                                       u"Disabled user “%1”."_s.arg(name));
    reportChange(session, message, id, u"disabled"_s);
    const QString advice = knownValuesAdvice(session, id, name, me[u"permissions"].toArray());
    if (!advice.isEmpty())
        printNote(terminalSafe(advice));
    return exit_codes::done;
}

int eraseUserName(Session &session, const Invocation &given)
{
    session.requireLogin();
    const QString name = given.argument(userName);
    const QString id = lookUpUser(session, name);
    const bool asks = asksAbout(given, Concern::Routine);
    if (asks)
        printError(api::nameErasureLimits());
    confirm(given, {.concern = Concern::Routine,
                    .question = terminalSafe(
                        u"Permanently erase the name and email address of “%1”?"_s.arg(name))});
    const QJsonValue erasure = session.post(contract::pathOf(routes::userEraseName, {id})).value;
    reportChange(session,
                 u"Erased the name. The account is now “%1”."_s.arg(erasure[u"email"].toString()),
                 id, u"erased"_s);
    if (const QString limits = erasure[u"not_erased"].toString();
        !asks || limits != api::nameErasureLimits())
        printNote(terminalSafe(limits));
    return exit_codes::done;
}

} // namespace

// NOLINTNEXTLINE(readability-function-size): a table with one row for each command
std::vector<Command> userCommands()
{
    const Option passwordOption{passwordFromStdin, {}, u"Read the password from standard input"_s};
    const Subject user{
        .word = userName, .sample = u"ada@example.org"_s, .routes = userRoutes, .find = lookUpUser};
    return {
        listing(user, u"List users and service accounts, oldest first"_s,
                listColumnsOf<api::User>({u"id", u"email", u"display_name", u"kind", u"enabled",
                                          u"locked_until", u"last_login_at"})),
        {.words = {u"user"_s, u"add"_s},
         .positionals = {u"email"_s},
         .options = {{nameOption, u"TEXT"_s, u"Name shown to other users"_s},
                     {service,
                      {},
                      u"Create a service account, which uses API tokens instead of a password"_s},
                     passwordOption},
         .help =
             u"Create a user\n\nWithout --password-stdin, the server generates a password and "
             u"shows it only once. Either way, the user must change it after their first login."_s,
         .examples = {u"sbctl user add ada@example.org --name \"Ada Lovelace\""_s,
                      u"sbctl user add ci@example.org --service"_s},
         .run = addUser},
        changing(
            user,
            {.word = u"update"_s,
             .help = u"Change a user's name or email address\n\nIf a new colleague has the same "
                     u"email address as someone who left, change the address on the old account "
                     u"first. For people who log in with your identity provider, make these "
                     u"changes in the provider."_s,
             .route = routes::user,
             .result = u"updated"_s,
             .options = {{u"--email"_s, u"ADDRESS"_s, u"Email address the user logs in with"_s,
                          u"email"_s},
                         {nameOption, u"TEXT"_s,
                          u"Name shown to other users. If empty, the email address is shown"_s,
                          u"display_name"_s}},
             .withoutOptions = u"Specify --email, --name or both."_s,
             .examples = {u"ada@example.org --email ada.king@example.org --name \"Ada King\""_s,
                          u"ben@example.org --email ben.until-2026@example.org"_s}}),
        {.words = {u"user"_s, u"disable"_s},
         .positionals = {userName},
         .help = u"Disable a user\n\nThis ends all of the user's sessions and permanently revokes "
                 u"their API tokens. It then reports how many secret values known to the user are "
                 u"still in use."_s,
         .examples = {u"sbctl user disable ada@example.org"_s},
         .run = disableUser},
        changing(user,
                 {.word = u"enable"_s,
                  .help = u"Enable a disabled user\n\nThe user will have the same roles and "
                          u"password as before. If the account belonged to someone else, don't "
                          u"enable it. Change its email address instead: sbctl user update"_s,
                  .route = routes::userEnabled,
                  .body = {{u"enabled"_s, true}},
                  .result = u"enabled"_s}),
        {.words = {u"user"_s, u"erase-name"_s},
         .positionals = {userName},
         .options = {{u"--yes"_s, {}, u"Skip the confirmation prompt"_s}},
         .help = u"Erase a disabled user's name and email address\n\nThe account and its history "
                 u"are kept under a placeholder email address. This can't be undone. "_s +
                 api::nameErasureLimits(),
         .examples = {u"sbctl user erase-name ada@example.org"_s},
         .run = eraseUserName},
        {.words = {u"user"_s, u"set-password"_s},
         .positionals = {userName},
         .options = {passwordOption},
         .help = u"Set a new password for another user\n\nThis ends all of the user's sessions and "
                 u"revokes their API tokens. The user must change the password after their next "
                 u"login."_s,
         .examples = {u"sbctl user set-password ada@example.org"_s},
         .run = setPassword},
        changing(user, {.word = u"unlock"_s,
                        .help = u"Unlock a user after too many failed password attempts"_s,
                        .method = "POST",
                        .route = routes::userUnlock,
                        .result = u"unlocked"_s}),
        changing(user, {.word = u"link"_s,
                        .help = u"Link a user to a person in your identity provider\n\nThat person "
                                u"can then log in as this user. The subject is the provider's ID "
                                u"for the person. If a login fails because the link is missing, "
                                u"you can find the subject in the server log."_s,
                        .route = routes::userIdentity,
                        .result = u"linked"_s,
                        .successMessage = u"Linked “%1” to the identity “%2”."_s,
                        .member = u"subject"_s,
                        .sample = u"248289761001"_s}),
        changing(user,
                 {.word = u"unlink"_s,
                  .help = u"Unlink a user from the identity provider\n\nThis ends all of the "
                          u"user's sessions. It does not block a user who was provisioned through "
                          u"SCIM: they keep the roles from their SCIM groups, and their next login "
                          u"links the account again. To block a user, use “sbctl user disable”."_s,
                  .method = "DELETE",
                  .route = routes::userIdentity,
                  .result = u"unlinked"_s,
                  .successMessage = u"Unlinked “%1” from the identity provider."_s}),
    };
}

} // namespace sb::cli
