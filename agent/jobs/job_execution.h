// Executes jobs: patches, reads and discoveries (docs/agent-protocol.md).
#pragma once

#include "agent/jobs/store.h"
#include "agent/providers/boot_clock.h"
#include "shared/api/job_payload.h"
#include "shared/client/agent_api.h"
#include "shared/crypto/random_source.h"

#include <functional>
#include <optional>
#include <stop_token>

#include <QStringList>

namespace sb::agent {

/// A claimed job with its parsed payload.
struct ParsedJob
{
    client::JobClaim claim = {};
    QString jobType = {};
    api::JobPayload payload = {};
    std::optional<client::EarlierWrite> earlierWrite = {};
    /// For a read: the key that encrypts its values, sealed to this agent.
    std::optional<crypto::SealedEnvelope> dataKey = {};
    /// When the claim arrived.
    BootClock::time_point claimedAt = BootClock::now();
};

/// Returns InvalidValue if a member of the payload is malformed.
[[nodiscard]] core::Result<ParsedJob> parseJob(const client::ClaimedJob &claimed);

/// The steps that differ when a job comes from a signed order (agent/lock/order_job.cpp).
class SignedJob
{
public:
    SignedJob() = default;
    SignedJob(const SignedJob &) = delete;
    SignedJob &operator=(const SignedJob &) = delete;
    virtual ~SignedJob() = default;

    /// Used as Target::jobId. The server's job ID can't be trusted here: it could give one order
    /// several IDs, or two orders the same one.
    [[nodiscard]] virtual QUuid jobId() const = 0;
    [[nodiscard]] virtual core::Result<core::SecretBytes>
    openNewValue(const QString &key, const core::SecretBytes &sealed) = 0;
    [[nodiscard]] virtual core::Result<core::SecretBytes>
    sealReadValue(const QString &key, const core::SecretBytes &value) = 0;
    /// Called before each write. Nothing is written unless this succeeds.
    [[nodiscard]] virtual core::Result<void> beforeWrite(const client::EarlierWrite &write) = 0;
};

/// Dependencies of a job. They must outlive it. `api` belongs to the calling thread.
struct JobTools
{
    const client::AgentApi &api;
    const Stores &stores;
    /// 32 bytes. The agent accepts only values that are sealed to this key.
    const core::SecretBytes &privateKey;
    crypto::RandomSource &random;
    /// Returns whether the job's claim is still valid, according to this machine's clock.
    /// Thread-safe.
    std::function<bool()> holdsClaim;
    /// Fails if the current lock file doesn't allow the job. The file can change while a job waits
    /// for the server or the store, so jobs call this after each read of their secret, and right
    /// before each attempt to write or send a value.
    std::function<core::Result<void>()> checkAllowed = [] { return core::Result<void>(); };
    bool reportsKeyNames = false;
    /// Returns false if the current lock file doesn't allow unsigned reads of the job's secret.
    std::function<bool()> mayReportValues = [] { return true; };
    /// Null for a job without an order.
    SignedJob *order = nullptr;
};

/// What a running job has learned so far. Its report needs this even after a failure.
struct JobState
{
    /// Set while a write of this job may have taken effect.
    bool isInDoubt = false;
    /// The secret as the job last read it. Unset if that read failed.
    std::optional<client::SecretState> lastRead = {};
};

/// The result of a successful job.
struct JobResult
{
    /// A note for users. Usually empty.
    QString note = {};
    /// Versions of the secret before and after a patch.
    QString versionBefore = {};
    QString versionAfter = {};
    /// The secret before a patch replaced it, and the secret at the end of the job.
    std::optional<client::SecretState> secretBefore = {};
    std::optional<client::SecretState> secret = {};
    /// The keys that a patch set to the value they already had. Unset if this is not reported.
    std::optional<QStringList> unchangedKeys = {};
    /// Only for a patch that comes from a signed order.
    QByteArray receipt = {};
    /// True for a read, which completes its job in the call that sends the values.
    bool isReported = false;
};

/// Runs the job. Returns its result, or an error that is safe to show to the requester. Neither
/// contains a secret value. If isTrouble() is true for the error, the store is at fault, and the
/// job can continue once the store recovers. If `stop` was requested, the result is meaningless.
[[nodiscard]] core::Result<JobResult> executeJob(const JobTools &tools, const ParsedJob &job,
                                                 JobState &state, const std::stop_token &stop);

/// Prefixes the error message with `what`. An error for which isTrouble() is true stays unchanged,
/// because its text is for the operator.
[[nodiscard]] core::Failure explained(const QString &what, const core::Error &error);
/// Returns `what: one, two` with the first ten parts, or an empty string if there are none.
[[nodiscard]] QString noteOf(const QString &what, const QStringList &parts);

} // namespace sb::agent
