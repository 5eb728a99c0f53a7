#include "cli/core/command_groups.h"
#include "cli/core/named_objects.h"
#include "cli/core/own_permissions.h"
#include "cli/core/report.h"
#include "cli/terminal/secret_input.h"
#include "cli/terminal/terminal_text.h"
#include "shared/client/trust_api.h"
#include "shared/contract/routes.h"
#include "shared/core/wording.h"

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

const QString trustWord = u"trust"_s;
const QString trustIssuer = u"--issuer"_s;
const QString trustClaim = u"--claim"_s;
const QString trustKeys = u"--keys-file"_s;
const QString trustPermission = u"--permission"_s;

/// Requires a login, and returns the ID of the account given on the command line.
QString accountOfTrusts(Session &session, const Invocation &given)
{
    session.requireLogin();
    return lookUpUser(session, given.argument(u"user"_s));
}

int addTrust(Session &session, const Invocation &given)
{
    if (given.value(trustIssuer).isEmpty() || !given.has(trustClaim))
        stop(u"Specify the token issuer with --issuer, and identify your pipeline with --claim."_s);
    api::Trust trust{.name = given.argument(u"name"_s),
                     .issuer = given.value(trustIssuer),
                     .claims = orStop(api::claimsFrom(given.options.value(trustClaim)))};
    if (given.has(trustKeys)) {
        const auto content = orStop(readSecretFromFile(given.value(trustKeys)));
        const auto keys = api::keySetFrom(viewOf(content).toByteArray());
        if (!keys)
            stop(terminalSafe(u"%1: %2"_s.arg(given.value(trustKeys), keys.error().message)));
        trust.keys = *keys;
    }
    if (given.has(trustPermission))
        trust.permissions = given.options.value(trustPermission);
    const QUuid user(accountOfTrusts(session, given));
    const api::Trust made = session.orStop(session.tryCall(
        client::TrustApi(session.api()).create, user, trust, client::makeIdempotencyKey()));
    const int code = reportCreation(session, u"Created trust “%1”."_s.arg(made.name), made.source);
    const QStringList kept = made.permissions.value_or(QStringList());
    if (session.form() == OutputForm::Table)
        printError(terminalSafe(
            kept.isEmpty()
                ? u"The trust has no permissions. Delete it, grant the account a role, and add "
                  "it again."_s
                : u"The trust has these permissions and won't gain any from roles granted later: "
                  u"%1."_s.arg(kept.join(u", "_s))));
    return code;
}

/// Returns the ID of the account whose trusts to list. Auditors can't list users, so for them we
/// search each role's grants for the email address.
QString accountToList(Session &session, const Invocation &given)
{
    namespace routes = contract::routes;
    session.requireLogin();
    const QString address = given.argument(u"user"_s).trimmed();
    const auto me = [&] { return session.get(contract::pathOf(routes::me)).value; };
    if (!address.contains(u'@') || mayList(routes::users, me) || !mayList(routes::auditActors, me))
        return accountOfTrusts(session, given);
    for (const QJsonValue &role : fetchAll(session, contract::pathOf(routes::roles))) {
        for (const QJsonValue &grant : fetchAll(session, contract::pathOf(routes::userRoles),
                                                {{u"role_id"_s, role[u"id"].toString()}})) {
            if (address.compare(grant[u"user_email"].toString(), Qt::CaseInsensitive) == 0)
                return grant[u"user_id"].toString();
        }
    }
    stop(u"No user with a role has the email address “%1”. For an account without a role, use its "
         u"ID."_s.arg(terminalSafe(address)),
         exit_codes::notFound);
}

int listTrusts(Session &session, const Invocation &given)
{
    QJsonArray trusts = fetchAll(
        session, contract::pathOf(contract::routes::userTrusts, {accountToList(session, given)}));
    if (session.form() == OutputForm::Table) {
        for (QJsonValueRef each : trusts) {
            QJsonObject trust = each.toObject();
            trust[u"claims"] = api::claimsText(trust.value(u"claims").toObject());
            each = trust;
        }
    }
    return session.showList(trusts, {{u"ID"_s, u"id"_s},
                                     {u"NAME"_s, u"name"_s},
                                     {u"ISSUER"_s, u"issuer"_s},
                                     {u"CLAIMS"_s, u"claims"_s},
                                     {u"LAST USED"_s, u"last_used_at"_s},
                                     {u"PERMISSIONS"_s, u"permissions"_s, Shown::InPipes},
                                     {u"PERMISSIONS"_s, u"permissions"_s, Shown::AtWideTerminal}});
}

int deleteTrust(Session &session, const Invocation &given)
{
    const ObjectRoutes kind{
        .all = contract::routes::userTrusts, .one = contract::routes::userTrust, .noun = trustWord};
    const QString user = accountOfTrusts(session, given);
    const QString name = given.argument(trustWord);
    const QString id = lookUpIdIn(session, contract::pathOf(kind.all, {user}), kind, name);
    session.send("DELETE"_ba, contract::pathOf(kind.one, {user, id}));
    return reportChange(session, u"Deleted trust “%1” and ended its sessions."_s.arg(name), id,
                        u"deleted"_s);
}

} // namespace

std::vector<Command> trustCommands()
{
    return {
        {.words = {trustWord, u"list"_s},
         .positionals = {u"user"_s},
         .help = u"List a service account's trusts"_s,
         .examples = {u"sbctl trust list ci@example.org"_s},
         .run = listTrusts},
        {.words = {trustWord, u"add"_s},
         .positionals = {u"user"_s, u"name"_s},
         .options = {{trustIssuer, u"URL"_s,
                      u"Token issuer, exactly as it appears in the “iss” claim"_s},
                     {trustClaim, u"NAME=VALUE"_s, u"Claim that a token must have"_s, true},
                     {trustKeys, u"FILE"_s,
                      u"The issuer's public keys, if the server cannot fetch them"_s},
                     {trustPermission, u"PERMISSION"_s,
                      u"Permission to give the trust's sessions (default: all of the account's "
                      u"current permissions)"_s,
                      true}},
         .help =
             u"Let a pipeline log in as a service account\n\nOne claim must identify the pipeline: "
             u"%1. Prefer IDs, because someone else could take over a name later. If you repeat a "
             u"claim, any of its values can match. Values of other claims can end with *. On "
             u"GitHub, outsiders can trigger events such as pull_request_target. The trust accepts "
             u"these events only if you list them in the event_name claim."_s.arg(
                 core::alternatives(api::claimsOfPipelines())),
         .examples = {u"sbctl trust add ci@example.org deploy --issuer https://gitlab.com --claim "
                      "project_id=42"_s},
         .run = addTrust},
        {.words = {trustWord, u"delete"_s},
         .positionals = {u"user"_s, trustWord},
         .help = u"Delete a trust and end its sessions immediately"_s,
         .examples = {u"sbctl trust delete ci@example.org deploy"_s},
         .run = deleteTrust}};
}

} // namespace sb::cli
