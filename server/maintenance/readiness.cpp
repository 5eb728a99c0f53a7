#include "server/maintenance/readiness.h"

#include "server/platform/database/connection.h"
#include "server/platform/transactions/audit_event_repository.h"
#include "server/platform/transactions/fingerprint_key_repository.h"
#include "shared/core/secret_bytes.h"

#include <QLoggingCategory>
#include <QScopeGuard>

namespace sb::services {

using namespace Qt::StringLiterals;

namespace {

Q_LOGGING_CATEGORY(readinessLog, "sb.readiness")

constexpr std::chrono::seconds probeCacheLifetime{1};
/// A check that runs longer than this is reported as hanging.
constexpr std::chrono::seconds maxProbeTime{5};

QString reasonOf(const storage::StorageError &error)
{
    if (error.sqlState() == "25006"_L1)
        return u"is read-only"_s;
    return error.sqlState() == "53100"_L1 ? u"is out of disk space"_s : u"is unreachable"_s;
}

QString schemaFault(const storage::SchemaState &state)
{
    switch (state.fit) {
    case storage::SchemaFit::Current:
        return {};
    case storage::SchemaFit::Behind:
        return u"has pending migrations"_s;
    case storage::SchemaFit::Foreign:
        break;
    }
    return u"was created by a different server version"_s;
}

} // namespace

Readiness::Readiness(const storage::Database &database, const storage::Migrator &migrator,
                     crypto::Kms &kms, std::chrono::milliseconds kmsCheckLifetime)
    : m_database(database), m_migrator(migrator), m_kms(kms), m_kmsCheckLifetime(kmsCheckLifetime)
{}

Readiness::Failures Readiness::checked(Probe &probe)
{
    if (m_isDraining)
        return {{u"manual_gate"_s, u"draining"_s}};
    {
        std::unique_lock lock(m_mutex);
        m_checksEnded.wait_for(lock, maxProbeTime,
                               [&] { return probe.checkedAt || !probe.runningSince; });
        const auto now = Clock::now();
        if (probe.runningSince && now - *probe.runningSince >= maxProbeTime)
            return {{probe.currentCheck, u"is not responding"_s}};
        if (probe.runningSince || (probe.checkedAt && now - *probe.checkedAt < probeCacheLifetime))
            return probe.last;
        probe.runningSince = now;
    }
    const auto over = qScopeGuard([&] {
        const std::lock_guard lock(m_mutex);
        probe.runningSince.reset();
        m_checksEnded.notify_all();
    });
    Failures found = runChecks(probe);
    const std::lock_guard lock(m_mutex);
    probe.last = found;
    probe.checkedAt = Clock::now();
    return found;
}

void Readiness::setCurrentCheck(Probe &probe, const QString &check)
{
    const std::lock_guard lock(m_mutex);
    probe.currentCheck = check;
}

Readiness::Failures Readiness::runChecks(Probe &probe)
{
    Failures failures;
    setCurrentCheck(probe, u"postgres"_s);
    try {
        const QString schema = schemaFault(m_migrator.state());
        if (!schema.isEmpty())
            failures[u"schema"_s] = schema;
        // Attempt the write even when checking for routing, because it also detects a read-only or
        // full database.
        else if (!canAppendAudit() && !probe.isForRouting)
            failures[u"audit"_s] = u"cannot be written"_s;
    } catch (const storage::StorageError &error) {
        qCWarning(readinessLog, "postgres: %s", error.what());
        failures[u"postgres"_s] = reasonOf(error);
    }
    if (probe.isForRouting)
        return failures;
    setCurrentCheck(probe, u"kms"_s);
    if (!kmsWorks())
        failures[u"kms"_s] = u"cannot encrypt and decrypt"_s;
    return failures;
}

/// Inserts an audit row and rolls back, to test whether rows can be written.
bool Readiness::canAppendAudit() const
{
    storage::Transaction tx(m_database.connection());
    try {
        const api::AuditEvent probe{
            .actor = u"system"_s, .action = u"readiness"_s, .resource = u"audit:probe"_s};
        storage::audit_events::insert(tx, {&probe, 1});
        // The insert is only queued, and the rollback would discard it.
        m_database.connection().flush();
        return true;
    } catch (const storage::StorageError &error) {
        if (error.isUnavailable())
            throw;
        qCWarning(readinessLog, "audit: %s", error.what());
        return false;
    }
}

/// Returns whether the KMS can decrypt the stored fingerprint key. Testing with a new data key
/// isn't enough, because a KMS with the wrong key can still wrap and unwrap new keys.
bool Readiness::canDecryptStoredKey()
{
    try {
        const auto stored = [&] {
            storage::Transaction tx(m_database.connection(), storage::Access::ReadOnly);
            return storage::fingerprint_keys::find(tx);
        }();
        return !stored || m_kms.decryptDataKey(stored->wrapped, stored->kmsKeyId);
    } catch (const storage::StorageError &) {
        // Other checks report this error.
        return true;
    }
}

bool Readiness::kmsWorks()
{
    const auto now = Clock::now();
    if (m_kmsAskedAt && now - *m_kmsAskedAt < m_kmsCheckLifetime)
        return m_kmsWorks;
    m_kmsWorks = false;
    if (const auto key = m_kms.generateDataKey()) {
        const auto opened = m_kms.decryptDataKey(key->wrapped, key->keyId);
        m_kmsWorks = opened && opened->equals(key->plaintext) && canDecryptStoredKey();
    }
    m_kmsAskedAt = now;
    return m_kmsWorks;
}

} // namespace sb::services
