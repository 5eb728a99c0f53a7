#include "server/commands/commands.h"
#include "server/commands/service_settings.h"
#include "server/identity/oidc/issuer_change.h"
#include "server/platform/sweepers/sweeper.h"

namespace sb::app {

using namespace Qt::StringLiterals;

int runMoveIdentities(const CommandLine &line)
{
    ServiceSettings settings(line);
    const auto service = settings.becomeService(u"DATABASE_URL"_s);
    if (!service) {
        printError(service.error().message);
        return exit_codes::usage;
    }
    const auto config = readConfiguration();
    if (!config || !hasDatabase(*config))
        return exit_codes::usage;
    if (refusesForeignDatabase(config->databaseUrl))
        return exit_codes::failed;
    const QString &issuer = config->providerLogin.client.issuer;
    if (issuer.isEmpty() || issuer == line.oldIssuer) {
        printError(u"SB_OIDC_ISSUER must be set to the identity provider's new URL."_s);
        return exit_codes::usage;
    }
    const storage::Database database(
        {.url = config->databaseUrl, .applicationName = u"sb-server move-identities"_s});
    const services::AuditLog auditLog;
    const services::UnitOfWork unitOfWork(database, auditLog);
    const auto done =
        services::moveLinks(unitOfWork, sweepers::systemCall(), line.oldIssuer, issuer);
    if (!done) {
        printError(done.error().message);
        return exit_codes::failed;
    }
    const QString form = done->moved == 1 ? u"%1 account is now linked to %2."_s
                                          : u"%1 accounts are now linked to %2."_s;
    print(form.arg(done->moved).arg(issuer));
    if (done->left.isEmpty())
        return exit_codes::done;
    printError(
        u"Skipped these accounts because they were already relinked, or because their owners got a "
        u"new account when they logged in at the new URL: %1. See “sbctl user link”."_s.arg(
            done->left.join(u", "_s)));
    return exit_codes::failed;
}

} // namespace sb::app
