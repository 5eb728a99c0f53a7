#include "server/commands/dependency_checks.h"

#include "server/app/kms_factory.h"
#include "server/commands/port_holder.h"
#include "server/maintenance/recovery.h"
#include "server/platform/database/conninfo.h"
#include "server/platform/database/embedded_migrations.h"
#include "server/platform/database/migrator.h"
#include "server/platform/database/storage_error.h"
#include "server/platform/transactions/fingerprint_key.h"

#include <QDateTime>
#include <QDeadlineTimer>
#include <QThread>

namespace sb::app {

using namespace Qt::StringLiterals;
using storage::Transaction;

namespace {

constexpr qint64 toleratedSkewSeconds = 5;
constexpr std::chrono::seconds toleratedCommitWait(5);
constexpr quint16 firstUnprivilegedPort = 1024;

bool checkSchema(CheckReport &report, const storage::Database &database, MissingMigrations missing)
{
    const storage::Migrator migrator(database, storage::embeddedMigrations());
    const storage::SchemaState state = migrator.state();
    if (const QString fault = services::unfinishedRestoreFault(database);
        !fault.isEmpty() && state.fit != storage::SchemaFit::Foreign) {
        report.bad(u"schema"_s, fault);
        return false;
    }
    switch (state.fit) {
    case storage::SchemaFit::Current:
        report.good(u"schema"_s, u"current"_s);
        return true;
    case storage::SchemaFit::Behind:
        if (missing == MissingMigrations::Awaited && migrator.mayMigrate())
            report.warn(u"schema"_s, u"Migrations are pending. The server will apply them at "
                                     u"startup, or you can run them now: sb-server migrate"_s);
        else if (!state.fault.isEmpty())
            report.bad(u"schema"_s, state.fault);
        else
            report.bad(u"schema"_s, u"Migrations are pending. Run: sb-server migrate"_s);
        return false;
    case storage::SchemaFit::Foreign:
        break;
    }
    report.bad(u"schema"_s, state.fault);
    return false;
}

/// Returns whether the oldest commit that is waiting for a standby stays blocked for too long. We
/// have to poll, because with `track_activities = off`, PostgreSQL doesn't report how long a commit
/// has been waiting.
bool isCommitStuck(const storage::Database &database)
{
    static const QString sql = uR"(
        SELECT backend_xid::text AS id FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND backend_xid IS NOT NULL
        ORDER BY age(backend_xid) DESC LIMIT 1)"_s;
    const auto oldest = [&] {
        Transaction tx(database.connection(), storage::Access::OneSelect);
        const auto row = tx.queryRow(sql);
        return row ? row->text("id"_L1) : QString();
    };
    const QString first = oldest();
    for (const QDeadlineTimer end(toleratedCommitWait); !first.isEmpty() && oldest() == first;
         QThread::msleep(100)) {
        if (end.hasExpired())
            return true;
    }
    return false;
}

/// Checks that replication is synchronous and isn't blocking commits. A disconnected replica can
/// only be detected by its slot, or as an additional host in DATABASE_URL.
void checkReplication(CheckReport &report, const storage::Database &database)
{
    static const QString sql = uR"(
        SELECT EXISTS (SELECT FROM pg_stat_replication) OR EXISTS (SELECT FROM pg_replication_slots WHERE slot_type = 'physical') AS has_replica,
               current_setting('synchronous_standby_names') <> '' AND current_setting('synchronous_commit') NOT IN ('off', 'local') AS waits)"_s;
    if (isCommitStuck(database))
        report.bad(u"replication"_s, u"Database commits are waiting for a standby server, so no "
                                     u"one can log in, create requests, vote or reveal values. "
                                     u"Start a standby that matches synchronous_standby_names."_s);
    Transaction tx(database.connection(), storage::Access::OneSelect);
    const auto row = tx.queryRow(sql).value();
    const bool hasSeveralHosts =
        storage::conninfoValue(database.options().url, u"host"_s).contains(u',');
    if (!row.flag("waits"_L1) && (hasSeveralHosts || row.flag("has_replica"_L1)))
        report.warn(u"replication"_s,
                    u"Replication is not synchronous, so a failover can lose recent changes and "
                    u"close all open "
                    u"requests. Set synchronous_standby_names and synchronous_commit = on."_s);
}

/// Checks that all servers of this database accept each other's logins.
void checkSigning(CheckReport &report, const config::ServerConfig &config,
                  const services::FingerprintKey &key, const storage::Database &database)
{
    if (config.jwtSecret.isEmpty())
        return;
    Transaction tx(database.connection(), storage::Access::ReadOnly);
    const bool isAnother = storage::signing_secrets::isAnotherInUse(
        tx, key.ofSigningSecrets(config.jwtSecret, config.jwtSecretPrevious));
    tx.commit();
    if (isAnother)
        report.bad(u"logins"_s, u"Another server using this database has a different "
                                u"SB_JWT_SECRET, so a login on one server is not valid on the "
                                u"other. Set the same value on all servers and restart them."_s);
    else
        report.good(u"logins"_s, u"all servers have the same SB_JWT_SECRET"_s);
}

} // namespace

bool checkDatabase(CheckReport &report, const storage::Database &database,
                   MissingMigrations missing)
{
    static const QString sql = uR"(
        SELECT extract(epoch FROM clock_timestamp())::bigint AS seconds,
               pg_is_in_recovery() OR current_setting('default_transaction_read_only')::boolean AS read_only,
               current_setting('server_encoding') AS encoding, current_setting('server_version') AS version)"_s;
    database.refuseSharedSessions();
    Transaction tx(database.connection(), storage::Access::ReadOnly);
    const auto row = tx.queryRow(sql).value();
    tx.commit();
    if (row.flag("read_only"_L1))
        report.bad(u"database"_s, u"is read-only"_s);
    else if (row.text("encoding"_L1) != u"UTF8"_s)
        report.bad(u"database"_s,
                   u"uses the %1 encoding. Restore a backup into a UTF8 database."_s.arg(
                       row.text("encoding"_L1)));
    else
        report.good(u"database"_s, u"PostgreSQL "_s + row.text("version"_L1));
    checkReplication(report, database);
    const qint64 skew = qAbs(QDateTime::currentSecsSinceEpoch() - row.integer("seconds"_L1));
    const QString text = u"differs from the database’s clock by %1 s"_s.arg(skew);
    if (skew > toleratedSkewSeconds)
        report.bad(u"clock"_s, text);
    else
        report.good(u"clock"_s, text);
    return checkSchema(report, database, missing);
}

void checkKeyService(CheckReport &report, const config::ServerConfig &config,
                     const storage::Database *database)
{
    crypto::SystemRandom random;
    const auto kms = makeKms(config, random);
    if (!kms) {
        report.bad(u"kms"_s, kms.error().message,
                   kms.error().code == core::ErrorCode::Forbidden ? exit_codes::refused
                                                                  : exit_codes::failed);
        return;
    }
    if (const auto works = crypto::tryKms(**kms); !works) {
        const core::Error &error = works.error();
        report.bad(u"kms"_s, error.internal.isEmpty() ? error.message : error.internal);
        return;
    }
    report.good(u"kms"_s, u"can encrypt and decrypt with key "_s + (*kms)->currentKeyId());
    if (!database)
        return;
    Transaction tx(database->connection(), storage::Access::ReadOnly);
    const auto stored = storage::fingerprint_keys::find(tx);
    tx.commit();
    if (!stored)
        return;
    auto key = services::FingerprintKey::unwrap(**kms, *stored);
    if (!key && key.error().code != core::ErrorCode::InvalidValue) {
        const core::Error &error = key.error();
        report.bad(u"stored keys"_s, error.internal.isEmpty() ? error.message : error.internal);
        return;
    }
    if (!key) {
        report.bad(u"stored keys"_s, anotherKeyFault(config), exit_codes::refused);
        return;
    }
    if (const QString fault = missingKeyFault(config, *database); !fault.isEmpty()) {
        report.bad(u"stored keys"_s, fault, exit_codes::refused);
        return;
    }
    report.good(u"stored keys"_s, u"can be decrypted"_s);
    checkSigning(report, config, services::FingerprintKey(std::move(*key)), *database);
}

std::optional<QAbstractSocket::SocketError> refusalToListen(const process::ListenAddress &address)
{
    QTcpServer listener;
    if (listener.listen(address.host, address.port))
        return std::nullopt;
    return listener.serverError();
}

void reportListener(CheckReport &report, const process::ListenAddress &address,
                    std::optional<QAbstractSocket::SocketError> refusal,
                    const std::optional<ServiceState> &service)
{
    const QString place = u"API_ADDR "_s + address.toText();
    if (!refusal) {
        report.good(u"listener"_s, place + u" is free"_s);
        return;
    }
    if (*refusal == QAbstractSocket::SocketAccessError && address.port < firstUnprivilegedPort) {
        if (service && service->mayTakeLowPorts)
            report.good(u"listener"_s,
                        place + u" uses a port below 1024, which the service unit allows"_s);
        else
            report.bad(u"listener"_s,
                       place + u" is not available: the service is not allowed to use ports below "
                               u"1024. Choose another port, such as API_ADDR=:8443, and forward "
                               u"traffic to it with a proxy or firewall."_s);
        return;
    }
    if (*refusal != QAbstractSocket::AddressInUseError) {
        report.bad(u"listener"_s, place + u" is not an address on this machine"_s);
        return;
    }
    const auto holder = holderOf(address.port);
    if (!holder)
        report.warn(u"listener"_s, place + u" is in use by this server or another program. Run "
                                           u"this as root to find out which."_s);
    else if (service ? holder->pid == service->mainPid : holder->program == "sb-server"_L1)
        report.good(u"listener"_s, place + u" is in use by the server"_s);
    else
        report.bad(
            u"listener"_s,
            u"%1 is in use by %2 (process %3)"_s.arg(place, holder->program).arg(holder->pid));
}

} // namespace sb::app
