// Readiness of this server, for GET /readyz and GET /routez.
#pragma once

#include "server/platform/crypto/kms.h"
#include "server/platform/database/migrator.h"
#include "server/platform/transactions/unit_of_work.h"

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <map>
#include <mutex>

#include <QString>

namespace sb::services {

class Readiness
{
public:
    using Clock = std::chrono::steady_clock;
    /// Failed checks, each with a short reason without internal details. Empty means ready.
    using Failures = std::map<QString, QString>;

    /// All references must outlive this object. The result of the KMS check is cached for
    /// `kmsCheckLifetime`.
    Readiness(const storage::Database &database, const storage::Migrator &migrator,
              crypto::Kms &kms, std::chrono::milliseconds kmsCheckLifetime);

    /// Checks postgres, schema, audit and kms, and caches the result for 1 s. Only one caller runs
    /// the checks. Concurrent callers get the last result, or the name of a check that is hanging.
    /// If there is no result yet, they wait up to 5 s for the first one.
    [[nodiscard]] Failures check() { return checked(m_whole); }

    /// Like check(), but only for postgres and schema. It never waits for the key service.
    [[nodiscard]] Failures checkForRouting() { return checked(m_routing); }

    /// From now on, check() and checkForRouting() report that the server is draining. Thread-safe.
    void beginDrain() { m_isDraining = true; }

private:
    struct Probe
    {
        bool isForRouting = false;
        std::optional<Clock::time_point> checkedAt = {};
        std::optional<Clock::time_point> runningSince = {};
        QString currentCheck = {};
        Failures last{{QStringLiteral("manual_gate"), QStringLiteral("starting")}};
    };

    [[nodiscard]] Failures checked(Probe &probe);
    [[nodiscard]] Failures runChecks(Probe &probe);
    void setCurrentCheck(Probe &probe, const QString &check);
    [[nodiscard]] bool canAppendAudit() const;
    [[nodiscard]] bool kmsWorks();
    [[nodiscard]] bool canDecryptStoredKey();

    const storage::Database &m_database;
    const storage::Migrator &m_migrator;
    crypto::Kms &m_kms;
    std::chrono::milliseconds m_kmsCheckLifetime;
    std::atomic<bool> m_isDraining = false;
    /// Guards both probes.
    std::mutex m_mutex;
    std::condition_variable m_checksEnded;
    Probe m_whole;
    Probe m_routing{.isForRouting = true};
    /// Only used by the caller that runs the checks of m_whole.
    std::optional<Clock::time_point> m_kmsAskedAt;
    bool m_kmsWorks = false;
};

} // namespace sb::services
