#include "cli/core/command_groups.h"
#include "cli/core/listing.h"
#include "cli/core/object_columns.h"
#include "cli/core/object_commands.h"
#include "cli/core/report.h"
#include "shared/api/object_json.h"
#include "shared/api/scim_token.h"
#include "shared/contract/routes.h"
#include "shared/core/private_file.h"

namespace sb::cli {

using namespace Qt::StringLiterals;
namespace routes = contract::routes;

namespace {

const QString intoFile = u"--token-file"_s;
const QString scimTokenName = u"name"_s;

int createScimToken(Session &session, const Invocation &given)
{
    session.requireLogin();
    const QString file = given.value(intoFile);
    // The server shows the token only once, so check first that the file can be written.
    if (!file.isEmpty())
        orStop(core::probePrivateFile(file), exit_codes::refused);
    const api::ScimToken wanted{.name = given.argument(scimTokenName)};
    const auto made = session.send("POST"_ba, contract::pathOf(routes::scimTokens),
                                   api::creationBody(wanted), client::makeIdempotencyKey());
    reportToken(session, made.document->root(), {"id"_L1}, file,
                u"Add this token to your identity provider now. It won't be shown again."_s);
    return exit_codes::done;
}

} // namespace

std::vector<Command> scimTokenCommands()
{
    const QString group = u"scim-token"_s;
    const Subject token{
        .word = group,
        .sample = u"\"Entra ID\""_s,
        .routes = {.all = routes::scimTokens, .one = routes::scimToken, .noun = u"SCIM token"_s},
        .argument = scimTokenName};
    return {
        listing(token, u"List identity provider tokens"_s,
                listColumnsOf<api::ScimToken>({u"id", u"name", u"created_at", u"last_used_at"})),
        {.words = {group, u"create"_s},
         .positionals = {scimTokenName},
         .options = {{intoFile, u"FILE"_s, u"Write the token to this file (mode 0600)"_s}},
         .help = u"Create a token for an identity provider\n\nThe provider uses the token to "
                 u"manage users and groups via SCIM 2.0. The token is shown only once and does not "
                 u"expire.\n\nTo replace a token, create a new one, add it to the provider, and "
                 u"revoke the old one."_s,
         .examples = {u"sbctl scim-token create \"Entra ID\""_s},
         .run = createScimToken},
        changing(token,
                 {.word = u"revoke"_s,
                  .help =
                      u"Revoke an identity provider's token immediately\n\nUnless it has another "
                      u"token, the provider will no longer be able to disable users who leave."_s,
                  .method = "DELETE",
                  .route = routes::scimToken,
                  .result = u"revoked"_s}),
    };
}

} // namespace sb::cli
