// Client for the routes that agents call (docs/agent-protocol.md), one method each. It never
// retries: only the caller can judge whether a retry is safe.
#pragma once

#include "shared/api/plain_value.h"
#include "shared/client/api_channel.h"
#include "shared/core/timestamp.h"
#include "shared/crypto/dek_envelope.h"
#include "shared/crypto/sealed_envelope.h"

#include <map>
#include <optional>
#include <vector>

#include <QByteArrayList>
#include <QJsonObject>
#include <QStringList>
#include <QUuid>

namespace sb::client {

/// Identifies one claim of a job. Every call about the job sends the claim's ID as proof.
struct JobClaim
{
    QUuid jobId = {};
    QUuid claimId = {};
};

/// What an earlier claim of the job recorded before a write whose result is unknown.
struct EarlierWrite
{
    /// Empty if the secret didn't exist.
    QString version = {};
    QString mark = {};
};

/// The state of the secret that an agent read just before writing.
struct WriteRecord
{
    QString version = {};
    bool exists = false;
    QString mark = {};
};

/// The lease of a temporary database user.
struct LeaseRecord
{
    QString leaseId = {};
    /// The remaining members are set only for a user that the job has just created.
    QString username = {};
    /// The lease expires within this time from now.
    std::chrono::seconds left = {};
    /// Uniquely identifies the mount that holds the lease, even across different Vaults.
    QString issuer = {};
};

struct ClaimedJob
{
    JobClaim claim = {};
    QString jobType = {};
    QJsonObject payload = {};
    QUuid correlationId = {};
    std::optional<EarlierWrite> earlierWrite = {};
    /// Counted from when the response arrived, so this machine's clock doesn't matter.
    std::chrono::milliseconds leaseLeft = {};
    /// For a read: the key that encrypts its values, sealed to the agent's public key.
    std::optional<crypto::SealedEnvelope> dataKey = {};
};

/// How many jobs the agent can take.
struct JobRoom
{
    int maxJobs = 1;
    /// How many patches the agent runs at once, including `runningPatches`.
    int maxPatches = 1;
    /// Job IDs. The server counts each one until its claim ends.
    std::vector<QUuid> runningPatches = {};
};

/// Which of a store's jobs the agent currently doesn't want.
enum class Paused { None, Patches, All };

/// One of the agent's secret stores, as reported to the server.
struct ServedStore
{
    QString type = {};
    /// If empty, the store serves every cluster in the agent's scope.
    QString cluster = {};
    Paused paused = Paused::None;
    /// Why the store isn't working. Reported in heartbeats.
    QString trouble = {};
    /// The mount for jobs that don't specify one. Reported in heartbeats.
    QString defaultMount = {};
};

/// What an agent reports about one secret. Except for `plainValues`, it never includes a value, or
/// a value's length or digest.
struct SecretState
{
    bool exists = false;
    /// The same version string as in listings. Empty if unknown.
    QString version = {};
    /// `keys`, `text` or `binary`. Empty if it is not known.
    QString form = {};
    /// Why a single value that looks like a JSON object cannot be parsed. Otherwise empty.
    QString jsonError = {};
    /// The key names that a read would return. Unset if the agent doesn't report them.
    std::optional<QStringList> keys = {};
    std::optional<core::Timestamp> versionCreatedAt = {};
    /// For a store without `versionCreatedAt`: when the secret was last modified.
    std::optional<core::Timestamp> updatedAt = {};
    std::optional<core::Timestamp> expiresAt = {};
    /// The secret's keys that the job lists as plain. A value is unset if it stays hidden. They're
    /// only sent along with `keys`.
    std::map<QString, std::optional<api::PlainValue>> plainValues = {};
};

/// A value that a job has read, encrypted with the job's data key.
struct ValueOfRead
{
    QString keyName = {};
    crypto::DekEnvelope envelope = {};
    std::optional<api::ValueType> type = {};
};

struct JobReport
{
    bool succeeded = false;
    /// Reason for a failure. It never contains a secret value.
    QString error = {};
    /// Remark on a job that succeeded, such as which secrets were skipped.
    QString note = {};
    /// Versions of the secret before and after a patch.
    QString versionBefore = {};
    QString versionAfter = {};
    /// For a failed job: true if none of its writes took effect.
    bool wroteNothing = false;
    /// The secret's state before a patch, and its state at the end of the job.
    std::optional<SecretState> secretBefore = {};
    std::optional<SecretState> secret = {};
    /// The keys that a patch set to the value they already had. Unset if this isn't reported.
    std::optional<QStringList> unchangedKeys = {};
    /// Set for a patch that was executed under a signed order.
    QByteArray receipt = {};
    /// For a successful read. Each item is an output of AgentApi::valueJson.
    QByteArrayList values = {};
};

/// Why the agent is releasing a job.
struct JobRelease
{
    /// Set if the agent can't use the job's secret store. Such a release never counts as an
    /// attempt.
    QString storeTrouble = {};
    /// True if none of the job's writes took effect.
    bool wroteNothing = false;
};

struct FetchedWrap
{
    QUuid wrapId = {};
    /// Empty when the server sends none.
    QString keyName = {};
    std::optional<core::SecretBytes> value = {};
    std::optional<crypto::SealedEnvelope> sealed = {};
    /// SHA-256 of the plaintext, lower-case hexadecimal.
    QByteArray contentHash = {};
};

/// A secret that discovery found.
struct SeenSecret
{
    QString secretRef = {};
    QJsonObject labels = {};
    QString version = {};
    std::optional<core::Timestamp> createdAt = {};
    std::optional<core::Timestamp> updatedAt = {};
    std::optional<core::Timestamp> expiresAt = {};
    std::optional<core::Timestamp> versionCreatedAt = {};
    /// True if the secret has no value that can be read, for example because it's disabled.
    bool isUnreadable = false;
};

struct SeenSecrets
{
    /// Empty for a store without a name.
    QString clusterName = {};
    QString providerType = {};
    QJsonObject providerConfig = {};
    /// Each item is an output of AgentApi::seenSecretJson.
    QByteArrayList items = {};
    /// Secrets and folders that the agent has no permission to list. Folders end with a slash.
    QStringList notListed = {};
    /// The only folders that the agent listed. If empty, it listed everything that the job asked
    /// for.
    QStringList listedOnly = {};
};

template <typename T> using ApiCallback = std::function<void(ApiResult<T>)>;

class AgentApi
{
public:
    /// `client` must outlive this object and live in the same thread.
    AgentApi(HttpClient &client, const QUrl &server, const QUuid &agentId,
             core::SecretBytes secret);

    /// Sets the secret to use for all later calls.
    void setSecret(core::SecretBytes secret) { m_secret = std::move(secret); }

    /// Adds abilities to report in later heartbeats and claims.
    void addAbilities(const QStringList &abilities) { m_abilities.append(abilities); }

    /// Makes later claims ask for the data key of each read, sealed to this key.
    void setPublicKey(const QByteArray &key) { m_publicKey = key; }

    /// Enrolls a new agent, registering the SHA-256 (in hex) of its secret. Returns the agent's ID.
    /// It's safe to repeat the call with the same secret.
    static void enroll(HttpClient &client, const QUrl &server, const core::SecretBytes &token,
                       const QByteArray &secretHash, QObject *context, ApiCallback<QUuid> callback);
    /// Replaces the agent's secret with the one that has this SHA-256. The old one stays valid for
    /// a day.
    void renewSecret(const QByteArray &secretHash, QObject *context,
                     ApiCallback<void> callback) const;
    void putPublicKey(const QByteArray &key, QObject *context, ApiCallback<void> callback) const;
    void putLock(const QJsonObject &content, QObject *context, ApiCallback<void> callback) const;
    /// Sends a heartbeat. Returns the interval until the next one, if the server specifies it.
    void heartbeat(const QString &version, const std::vector<ServedStore> &stores, QObject *context,
                   ApiCallback<std::optional<std::chrono::seconds>> callback) const;
    /// Waits up to `wait` for jobs that one of `stores` accepts, and claims as many as `room`
    /// allows. Without `stores`, those of the last heartbeat apply.
    void claim(std::chrono::seconds wait, const std::optional<std::vector<ServedStore>> &stores,
               const JobRoom &room, QObject *context,
               ApiCallback<std::vector<ClaimedJob>> callback) const;
    /// Returns the time left on the renewed lease.
    void renew(const JobClaim &claim, QObject *context,
               ApiCallback<std::chrono::milliseconds> callback) const;
    /// Records the state that the agent read, before it writes. The agent must not write unless
    /// this call succeeds.
    void recordWrite(const JobClaim &claim, const WriteRecord &record, QObject *context,
                     ApiCallback<void> callback) const;
    /// Like `recordWrite`, but also returns what `getValues` would from the start.
    void recordWriteAndGetValues(const JobClaim &claim, const WriteRecord &record, QObject *context,
                                 ApiCallback<std::vector<FetchedWrap>> callback) const;
    /// Returns a patch's values after the first `offset`, or as many as fit into a response.
    void getValues(const JobClaim &claim, qsizetype offset, QObject *context,
                   ApiCallback<std::vector<FetchedWrap>> callback) const;
    /// Records the database user that a read job created, or the lease that a revoke job found. The
    /// agent must not post the values or continue with the revoke unless this call succeeds.
    void recordDatabaseUser(const JobClaim &claim, const LeaseRecord &record, QObject *context,
                            ApiCallback<void> callback) const;
    void release(const JobClaim &claim, const JobRelease &given, QObject *context,
                 ApiCallback<void> callback) const;
    void complete(const JobClaim &claim, const JobReport &report, QObject *context,
                  ApiCallback<void> callback) const;
    /// Sends values of a read ahead of its report. Each item is an output of `valueJson`.
    void postValues(const JobClaim &claim, const QByteArrayList &values, QObject *context,
                    ApiCallback<void> callback) const;
    [[nodiscard]] static QByteArray valueJson(const ValueOfRead &value);
    /// The body may have at most 32 MiB, the server's limit for this route.
    void postSecrets(const JobClaim &claim, const SeenSecrets &seen, QObject *context,
                     ApiCallback<void> callback) const;
    [[nodiscard]] static QByteArray seenSecretJson(const SeenSecret &secret);

private:
    template <typename T, typename Read>
    void send(ApiCall call, QObject *context, ApiCallback<T> callback, Read read) const;
    [[nodiscard]] HttpHeaders headersFor(const JobClaim &claim) const;

    ApiChannel m_channel;
    QUuid m_agentId;
    core::SecretBytes m_secret;
    QStringList m_abilities;
    QByteArray m_publicKey;
};

} // namespace sb::client
