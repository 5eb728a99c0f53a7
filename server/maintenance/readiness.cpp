#include "server/maintenance/readiness.h"

#include "server/platform/transactions/audit_event_repository.h"
#include "server/platform/transactions/fingerprint_key_repository.h"
#include "shared/core/secret_bytes.h"

#include <QLoggingCategory>
#include <QScopeGuard>

namespace sb::services {

using namespace Qt::StringLiterals;

namespace {

Q_LOGGING_CATEGORY(readinessLog, "sb.readiness")

constexpr std::chrono::seconds lookLasts{1};
/// A check that runs longer than this is reported as hanging.
constexpr std::chrono::seconds maxLook{5};

QString reasonOf(const storage::StorageError &error)
{
    if (error.sqlState() == "25006"_L1)
        return u"is read-only"_s;
    return error.sqlState() == "53100"_L1 ? u"has no room on its disk"_s : u"is unreachable"_s;
}

QString schemaFault(const storage::SchemaState &state)
{
    switch (state.fit) {
    case storage::SchemaFit::Current:
        return {};
    case storage::SchemaFit::Behind:
        return u"lacks migrations"_s;
    case storage::SchemaFit::Foreign:
        break;
    }
    return u"was made by another version of the server"_s;
}

} // namespace

Readiness::Readiness(const storage::Database &database, const storage::Migrator &migrator,
                     crypto::Kms &kms, std::chrono::milliseconds kmsLookLasts)
    : m_database(database), m_migrator(migrator), m_kms(kms), m_kmsLookLasts(kmsLookLasts)
{}

Readiness::Failures Readiness::checked(Probe &probe)
{
    if (m_isDraining)
        return {{u"manual_gate"_s, u"draining"_s}};
    {
        std::unique_lock lock(m_mutex);
        m_lookEnded.wait_for(lock, maxLook, [&] { return probe.lookedAt || !probe.looksSince; });
        const auto now = Clock::now();
        if (probe.looksSince && now - *probe.looksSince >= maxLook)
            return {{probe.looksAt, u"does not answer"_s}};
        if (probe.looksSince || (probe.lookedAt && now - *probe.lookedAt < lookLasts))
            return probe.last;
        probe.looksSince = now;
    }
    const auto over = qScopeGuard([&] {
        const std::lock_guard lock(m_mutex);
        probe.looksSince.reset();
        m_lookEnded.notify_all();
    });
    Failures found = look(probe);
    const std::lock_guard lock(m_mutex);
    probe.last = found;
    probe.lookedAt = Clock::now();
    return found;
}

void Readiness::looksAt(Probe &probe, const QString &check)
{
    const std::lock_guard lock(m_mutex);
    probe.looksAt = check;
}

Readiness::Failures Readiness::look(Probe &probe)
{
    Failures failures;
    looksAt(probe, u"postgres"_s);
    try {
        const QString schema = schemaFault(m_migrator.state());
        if (!schema.isEmpty())
            failures[u"schema"_s] = schema;
        // The attempt also finds a database that is read-only or full.
        else if (!canAppendAudit() && !probe.isForRouting)
            failures[u"audit"_s] = u"cannot be written"_s;
    } catch (const storage::StorageError &error) {
        qCWarning(readinessLog, "postgres: %s", error.what());
        failures[u"postgres"_s] = reasonOf(error);
    }
    if (probe.isForRouting)
        return failures;
    looksAt(probe, u"kms"_s);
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
        return true;
    } catch (const storage::StorageError &error) {
        if (error.isUnavailable())
            throw;
        qCWarning(readinessLog, "audit: %s", error.what());
        return false;
    }
}

/// A KMS with another key can wrap and unwrap new keys but cannot open the stored ones.
bool Readiness::opensWhatIsStored()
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
    if (m_kmsAskedAt && now - *m_kmsAskedAt < m_kmsLookLasts)
        return m_kmsWorks;
    m_kmsWorks = false;
    if (const auto key = m_kms.generateDataKey()) {
        const auto opened = m_kms.decryptDataKey(key->wrapped, key->keyId);
        m_kmsWorks = opened && opened->equals(key->plaintext) && opensWhatIsStored();
    }
    m_kmsAskedAt = now;
    return m_kmsWorks;
}

} // namespace sb::services
