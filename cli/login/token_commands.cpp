#include "cli/core/command_groups.h"
#include "cli/core/object_columns.h"
#include "cli/core/object_commands.h"
#include "cli/core/report.h"
#include "cli/terminal/terminal_text.h"
#include "cli/terminal/time_input.h"
#include "shared/api/object_json.h"
#include "shared/api/user.h"
#include "shared/contract/routes.h"
#include "shared/core/private_file.h"

namespace sb::cli {

using namespace Qt::StringLiterals;
namespace routes = contract::routes;

namespace {

const QString allTokens = u"--all"_s;
const QString toTokenFile = u"--token-file"_s;
const QString tokenName = u"token"_s;
const ObjectRoutes tokenRoutes{
    .all = routes::userTokens, .one = routes::userToken, .noun = u"token"_s};
const QString validOption = u"--valid"_s;
constexpr std::chrono::seconds maxLifetime = std::chrono::days(365);
constexpr std::chrono::seconds usualLifetime = std::chrono::days(90);

std::chrono::seconds lifetimeFrom(const Invocation &given)
{
    if (!given.has(validOption))
        return usualLifetime;
    const auto lifetime = durationOfOption(validOption, given.value(validOption));
    if (lifetime && lifetime->count() > 0 && *lifetime <= maxLifetime)
        return *lifetime;
    stop(validOption + u" must be a duration of up to 365 days, such as 12h or 30d."_s);
}

/// Prints the token's permissions, because it won't gain any that its owner is granted later.
void printPermissions(const codec::JsonNode &made)
{
    const auto permissions = made.member(u"permissions");
    if (!permissions)
        return;
    QStringList names;
    for (const codec::JsonNode &permission : permissions->elements())
        names.append(permission.toText());
    printError(terminalSafe(
        names.isEmpty()
            ? u"The token has no permissions because the account has none. Grant the account a "
              u"role, then create a new token."_s
            : u"The token has these permissions and won't gain any from roles granted later: %1."_s
                  .arg(names.join(u", "_s))));
}

int createToken(Session &session, const Invocation &given)
{
    const auto lifetime = lifetimeFrom(given);
    session.requireLogin();
    // The server shows the token only once, so check first that the file can be written.
    if (given.has(toTokenFile))
        orStop(core::probePrivateFile(given.value(toTokenFile)), exit_codes::refused);
    const auto user = lookUpUser(session, given.argument(u"user"_s));
    api::NewApiToken token{.name = given.argument(u"name"_s), .lifetimeSeconds = lifetime.count()};
    if (given.has(u"--permission"_s))
        token.permissions = given.options.value(u"--permission"_s);
    const auto made = session.send("POST"_ba, contract::pathOf(routes::userTokens, {user}),
                                   api::creationBody(token), client::makeIdempotencyKey());
    reportToken(session, made.document.value().root(), {"id"_L1, "expires_at"_L1},
                given.value(toTokenFile), u"Save this token now. It won't be shown again."_s);
    if (session.form() == OutputForm::Table)
        printPermissions(made.document->root());
    return exit_codes::done;
}

int revokeAllTokens(Session &session, const QString &user)
{
    const auto response = session.send("DELETE"_ba, contract::pathOf(routes::userTokens, {user}));
    const auto count = response.document->root().member(u"revoked");
    const std::int64_t tokens = count ? count->toInteger() : 0;
    QString message = tokens == 1 ? u"Revoked 1 token."_s : u"Revoked %1 tokens."_s.arg(tokens);
    const auto trusts = response.document->root().member(u"trusts_deleted");
    if (const std::int64_t deleted = trusts ? trusts->toInteger() : 0; deleted > 0)
        message += deleted == 1 ? u" Deleted 1 trust."_s : u" Deleted %1 trusts."_s.arg(deleted);
    return reportChange(session, message, {}, u"revoked"_s);
}

int revokeToken(Session &session, const Invocation &given)
{
    if (given.argument(tokenName).isEmpty() != given.has(allTokens))
        stop(u"Specify either a token or --all. To list your tokens: sbctl token list me"_s);
    session.requireLogin();
    const auto user = lookUpUser(session, given.argument(u"user"_s));
    if (given.has(allTokens))
        return revokeAllTokens(session, user);
    const auto token = lookUpIdIn(session, contract::pathOf(routes::userTokens, {user}),
                                  tokenRoutes, given.argument(tokenName));
    session.send("DELETE"_ba, contract::pathOf(routes::userToken, {user, token}));
    return reportChange(session, u"Revoked token “%1”."_s.arg(given.argument(tokenName)), token,
                        u"revoked"_s);
}

} // namespace

std::vector<Command> tokenCommands()
{
    return {
        listing(
            {.word = tokenName}, u"List API tokens for a service account or for yourself (me)"_s,
            listColumnsOf<api::ApiToken>({u"id", u"name", u"expires_at", u"last_used_at",
                                          u"all_permissions", u"permissions"}),
            {.filters = {{.option = {u"user"_s}, .route = routes::userTokens, .find = lookUpUser}},
             .examples = {u"me"_s}}),
        {.words = {u"token"_s, u"create"_s},
         .positionals = {u"user"_s, u"name"_s},
         .options =
             {{.name = validOption,
               .valueName = u"DURATION"_s,
               .help = u"Time until the token expires, up to 365d (default: 90d)"_s},
              {u"--permission"_s, u"PERMISSION"_s,
               u"Permission to give the token (default: all of the account's current permissions)"_s,
               true},
              {toTokenFile, u"FILE"_s, u"Write the token to this file (mode 0600)"_s}},
         .help =
             u"Create an API token for a service account or for yourself (me)\n\nThe token is "
             u"shown only once.\n\nA token keeps the permissions it was created with. If the "
             u"account is granted another role later, create a new token. If the account loses "
             u"a permission, so do its tokens.\n\nYour own tokens are revoked when you change your "
             u"password or enable a second factor. If you log in through an identity provider "
             u"without SCIM, they also become inactive 7 days after your last login. For "
             u"unattended jobs, use a service account."_s,
         .examples = {u"sbctl token create me laptop --valid 30d"_s,
                      u"sbctl token create ci@example.org pipeline --token-file token"_s},
         .run = createToken},
        {.words = {u"token"_s, u"revoke"_s},
         .positionals = {u"user"_s},
         .optionalPositionals = {tokenName},
         .options = {{allTokens,
                      {},
                      u"Revoke all of the account's tokens and delete its trusts"_s}},
         .help = u"Revoke an API token immediately"_s,
         .examples = {u"sbctl token revoke me laptop"_s, u"sbctl token revoke me --all"_s},
         .run = revokeToken},
    };
}

} // namespace sb::cli
