#include "server/commands/owner_login.h"

#include "server/commands/commands.h"
#include "server/commands/peer_user.h"
#include "server/platform/database/conninfo.h"
#include "server/platform/database/database.h"

#include <unistd.h>

#include <QFile>
#include <QHostAddress>

namespace sb::app {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

/// Returns the URL of the local PostgreSQL socket for the database in `served`, which is the
/// service's URL. Returns Unavailable when that database is on another machine.
Result<QString> administratorsUrl(const QString &served, const QString &socketDirectory)
{
    const QString host = storage::conninfoValue(served, u"host"_s);
    const bool isSocket = isLocalSocket(served);
    if (!isSocket && host != "localhost"_L1 && !QHostAddress(host).isLoopback())
        return failure(
            ErrorCode::Unavailable,
            u"The database is on another machine, and the server's role is not allowed to do this. "
            u"Set DATABASE_URL to connect as the table owner, and run this again."_s);
    std::vector<std::pair<QString, QString>> parts{
        {u"dbname"_s, storage::conninfoValue(served, u"dbname"_s)}};
    const QString directory = isSocket && !host.isEmpty() ? host : socketDirectory;
    if (!directory.isEmpty())
        parts.emplace_back(u"host"_s, directory);
    if (const QString port = storage::conninfoValue(served, u"port"_s); !port.isEmpty())
        parts.emplace_back(u"port"_s, port);
    return storage::conninfoWith(u"postgresql://"_s, parts);
}

QString ownerOfTables(const QString &url)
{
    static const QString sql = uR"(
        SELECT pg_get_userbyid(coalesce(
            (SELECT relowner FROM pg_class WHERE oid = to_regclass('schema_migrations')),
            (SELECT datdba FROM pg_database WHERE datname = current_database()))) AS owner)"_s;
    const storage::Database database({.url = url, .applicationName = u"sb-server owner"_s});
    storage::Transaction tx(database.connection(), storage::Access::ReadOnly);
    QString owner = tx.queryRow(sql).value().text("owner"_L1);
    tx.commit();
    return owner;
}

} // namespace

QString urlWithRole(const QString &url, QString role)
{
    role.replace(u'\\', u"\\\\"_s).replace(u' ', u"\\ "_s);
    return storage::conninfoWith(url, {{u"options"_s, u"-c role="_s + role}});
}

int asOwner(ServiceSettings &settings, const std::function<bool(const QString &url)> &isEnough,
            const std::function<int(const QString &url)> &work)
{
    const bool isRoot = ::geteuid() == 0;
    const bool hasFile = settings.isNamed() || (isRoot && QFile::exists(settings.path()));
    const bool usesService = hasFile && !isInEnvironment(u"DATABASE_URL"_s);
    const QString socketDirectory = qEnvironmentVariable("PGHOST");
    QString served;
    {
        const auto service = hasFile ? settings.becomeService(u"DATABASE_URL"_s) : nullptr;
        if (!service) {
            printError(service.error().message);
            return exit_codes::usage;
        }
        const auto config = readDatabaseConfiguration();
        if (!config || !hasDatabase(*config))
            return exit_codes::usage;
        served = config->databaseUrl;
        // This also tests the connection, so that a failure throws with the real cause. If libpq
        // misparses part of the password as the host, port or database, pg_dump would print that
        // part, and `administratorsUrl` would mistake it for a remote host.
        if (refusesForeignDatabase(served))
            return exit_codes::failed;
        if (!usesService || isEnough(served))
            return work(served);
    }
    if (!isRoot) {
        printError(
            u"The server's role in %1 is not allowed to do this. Set DATABASE_URL to connect "
            u"as the table owner, and run this again."_s.arg(settings.path()));
        return exit_codes::failed;
    }
    const auto url = administratorsUrl(served, socketDirectory);
    if (!url) {
        printError(url.error().message);
        return exit_codes::failed;
    }
    const PeerUser administrator(*url);
    return work(urlWithRole(*url, ownerOfTables(*url)));
}

} // namespace sb::app
