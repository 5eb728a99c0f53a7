#include "server/commands/trial_mark.h"

#include "server/platform/database/connection.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

const QString trialMark = u"Secret Broker: unfinished trial in "_s;

/// Runs the SQL in `pattern` in one transaction. PostgreSQL's format() quotes the role and the
/// comment and inserts them.
void runOnRole(const Database &maintenance, const QString &pattern, const QString &role,
               const QString &comment = {})
{
    static const QString quote = u"SELECT format(?::text, ?::text, ?::text) AS statements"_s;
    Transaction tx(maintenance.connection());
    maintenance.connection().run(
        tx.queryRow(quote, {pattern, role, comment}).value().text("statements"_L1));
    tx.commit();
}

} // namespace

QString unfinishedTrialOf(const Database &maintenance, const QString &role)
{
    static const QString sql =
        u"SELECT shobj_description(oid, 'pg_authid') AS comment FROM pg_roles WHERE rolname = ?"_s;
    Transaction tx(maintenance.connection(), Access::ReadOnly);
    const auto row = tx.queryRow(sql, {role});
    tx.commit();
    const QString comment = row ? row->text("comment"_L1) : QString();
    return comment.startsWith(trialMark) ? comment.sliced(trialMark.size()) : QString();
}

void markTrial(const Database &maintenance, const QString &role, const QString &database)
{
    if (unfinishedTrialOf(maintenance, role).isEmpty())
        runOnRole(maintenance, u"CREATE ROLE %1$I LOGIN; COMMENT ON ROLE %1$I IS %2$L"_s, role,
                  trialMark + database);
}

void unmarkTrial(const Database &maintenance, const QString &role)
{
    if (!unfinishedTrialOf(maintenance, role).isEmpty())
        runOnRole(maintenance, u"COMMENT ON ROLE %I IS NULL"_s, role);
}

} // namespace sb::storage
