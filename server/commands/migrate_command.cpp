// `sb-server migrate`: connects as the role in DATABASE_URL. Root on the database's machine can
// instead migrate as the owner of the tables.
#include "server/app/upgrade_notes.h"
#include "server/commands/commands.h"
#include "server/commands/owner_login.h"
#include "server/maintenance/recovery.h"
#include "server/platform/database/embedded_migrations.h"
#include "server/platform/database/provisioning.h"

namespace sb::app {

using namespace Qt::StringLiterals;
using storage::Database;
using storage::Migrator;

namespace {

const QString applicationName = QStringLiteral("sb-server migrate");

/// Grants privileges to `named` and to all roles that servers already use. Without this, only the
/// owner has access to new tables.
void grantPrivileges(const Migrator &migrator, const QString &named)
{
    if (named.isEmpty() && !migrator.mayMigrate())
        return;
    QStringList roles = migrator.appRoles();
    if (!named.isEmpty() && !roles.contains(named))
        roles.append(named);
    for (const QString &role : roles)
        migrator.grant(role, storage::embeddedGrants());
    if (roles.isEmpty())
        print(u"Only the table owner has access. If the server connects as a different role, "
              u"specify it with --app-role."_s);
    else
        print(u"Access granted to %1."_s.arg(roles.join(u", "_s)));
}

void printMissingTargets(const Database &database)
{
    const QStringList lines = environmentsWithoutTargets(database);
    if (!lines.isEmpty())
        print(u"Only targets place a secret in a project and environment. Requests that specify "
              u"one of the following will be refused until you run “sbctl environment "
              u"set-targets”:\n  "_s +
              lines.join(u"\n  "_s));
}

/// Returns whether the service's role is sufficient: either it's allowed to migrate, or there is
/// nothing to do.
bool mayServiceMigrate(const QString &url)
{
    const Database database({.url = url, .applicationName = applicationName});
    const Migrator migrator(database, storage::embeddedMigrations());
    return migrator.mayMigrate() || (migrator.state().fit == storage::SchemaFit::Current &&
                                     services::unfinishedRestoreFault(database).isEmpty());
}

/// Returns why the first migration must not run, or an empty string. The tables must be in
/// `public`, the only schema that sql/grants.sql lets the server access. Tables that an earlier
/// version created elsewhere stay where they are.
QString refusalToCreateTables(const Database &database, const Migrator &migrator)
{
    const storage::ConnectedRole role = storage::connectedRole(database);
    if (role.schema != "public"_L1)
        return u"The tables must be in the “public” schema, but the search_path of role “%1” does "
               u"not resolve to it. Set search_path to public for both this role and the server's "
               u"role."_s.arg(role.name);
    if (!migrator.mayMigrate())
        return u"The role “%1” is not allowed to create tables in the “public” schema. Migrate "
               u"with a role that owns the database. To transfer ownership, use ALTER DATABASE … "
               u"OWNER TO … (GRANT ALL is not enough). The server's own role must not own "
               u"anything."_s.arg(role.name);
    return {};
}

} // namespace

bool lacksSchemaGrant(const Database &database)
{
    // Only give this advice to the owner. The server's role isn't supposed to own anything.
    const storage::ConnectedRole role = storage::connectedRole(database);
    const QString grant =
        role.isOwner ? storage::missingSchemaGrant(database, role.name) : QString();
    if (!grant.isEmpty())
        printError(u"The database owner is not allowed to create tables. Run this in that database "
                   u"as a PostgreSQL administrator, then try again:\n  %1;"_s.arg(grant));
    return !grant.isEmpty();
}

int migrateDatabase(const QString &url, const QString &appRole)
{
    const Database database({.url = url, .applicationName = applicationName});
    // Check the role first, because the server couldn't use a migrated schema that it has no
    // privileges on.
    if (!appRole.isEmpty() && !storage::hasRole(database, appRole)) {
        printError(u"The role “%1” does not exist. Nothing was changed."_s.arg(appRole));
        return exit_codes::failed;
    }
    const Migrator migrator(database, storage::embeddedMigrations());
    const auto state = migrator.state();
    if (state.fit == storage::SchemaFit::Foreign) {
        printError(state.fault);
        return exit_codes::failed;
    }
    if (state.fit == storage::SchemaFit::Behind && !migrator.mayMigrate() &&
        lacksSchemaGrant(database))
        return exit_codes::failed;
    if (const QString why =
            state.applied == 0 ? refusalToCreateTables(database, migrator) : QString();
        !why.isEmpty()) {
        printError(why + u" Nothing was changed."_s);
        return exit_codes::failed;
    }
    const int applied = migrator.apply([] {
        print(u"The database was moved from another PostgreSQL instance. New audit events will now "
              u"be recorded in the correct order."_s);
    });
    print(applied == 0 ? u"The schema is up to date."_s : u"Applied %1 migrations."_s.arg(applied));
    if (const QString note = manualStepsNote(state.applied); !note.isEmpty())
        print(note);
    if (applied > 0)
        printMissingTargets(database);
    finishRestore(database);
    grantPrivileges(migrator, appRole);
    return exit_codes::done;
}

int runMigrate(const CommandLine &line)
{
    ServiceSettings settings(line);
    // After a migration, the running version may no longer work, so the new one must be able to
    // start.
    if (const auto fit = settings.checkServiceOfSameDatabase(); !fit) {
        printError(fit.error().message);
        return exit_codes::usage;
    }
    return asOwner(settings, mayServiceMigrate,
                   [&](const QString &url) { return migrateDatabase(url, line.appRole); });
}

} // namespace sb::app
