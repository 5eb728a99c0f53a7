// Client for the routes that agents call (docs/agent-protocol.md), one method each. It never
// retries: only the caller can judge whether a retry is safe.
#pragma once

#include "shared/client/api_channel.h"
#include "shared/core/timestamp.h"
#include "shared/crypto/dek_envelope.h"
#include "shared/crypto/sealed_envelope.h"

#include <optional>
#include <vector>

#include <QByteArrayList>
#include <QJsonObject>
#include <QStringList>
#include <QUuid>

namespace sb::client {

/// A job under one claim. Every call about the job sends the claim's id as proof.
struct JobClaim
{
    QUuid jobId = {};
    QUuid claimId = {};
};

/// What an earlier claim of a job recorded before a write whose result is not known.
struct EarlierWrite
{
    /// Empty: the secret did not exist.
    QString version = {};
    QString mark = {};
};

/// What an agent has read before it writes.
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
    /// The rest is only for a user that the job has just created.
    QString username = {};
    /// The lease expires within this time from now.
    std::chrono::seconds left = {};
    /// Identifies the mount that has the lease, also among other Vaults.
    QString issuer = {};
};

struct ClaimedJob
{
    JobClaim claim = {};
    QString jobType = {};
    QJsonObject payload = {};
    QUuid correlationId = {};
    std::optional<EarlierWrite> earlierWrite = {};
    /// Counted from the arrival of the answer, so this machine's clock does not matter.
    std::chrono::milliseconds leaseLeft = {};
};

/// Jobs of a store that the agent does not want now.
enum class Paused { None, Patches, All };

/// A secret store of the agent, as it tells the server.
struct ServedStore
{
    QString type = {};
    /// Empty: the store serves every cluster in the agent's scope.
    QString cluster = {};
    /// It also serves every cluster in the agent's scope that has no store of its own.
    bool servesScope = false;
    Paused paused = Paused::None;
    /// Why it does not work. Heartbeats tell it.
    QString trouble = {};
    /// The mount of jobs that name none. Heartbeats tell it.
    QString defaultMount = {};
};

/// Which jobs the agent wants from a claim.
struct LeftOut
{
    /// Provider types that are excluded.
    QStringList providers = {};
    /// Provider types of which only patch jobs are excluded.
    QStringList patchesOf = {};
    /// All stores of the agent. Older servers know only the two lists above.
    std::vector<ServedStore> stores = {};
};

/// What an agent tells about one secret. It has no value, and no length or digest of one.
struct SecretState
{
    bool exists = false;
    /// As in listings. Empty if it is not known.
    QString version = {};
    /// `keys`, `text` or `binary`. Empty if it is not known.
    QString form = {};
    /// Why a single value that looks like a JSON object cannot be parsed. Otherwise empty.
    QString jsonError = {};
    /// The names that a read would return. Unset if the agent does not tell them.
    std::optional<QStringList> keys = {};
    std::optional<core::Timestamp> versionCreatedAt = {};
    std::optional<core::Timestamp> expiresAt = {};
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
    /// No write of a failed job has taken effect.
    bool wroteNothing = false;
    /// The secret that a patch has replaced, and the secret at the end of the job.
    std::optional<SecretState> secretBefore = {};
    std::optional<SecretState> secret = {};
    /// The keys to which a patch has given the value that they had. Unset if that is not told.
    std::optional<QStringList> unchangedKeys = {};
    /// For a patch by an order.
    QByteArray receipt = {};
};

/// Why the agent returns a job.
struct JobRelease
{
    /// Set when the job's secret store cannot serve this agent. Such a release never counts as an
    /// attempt of the job.
    QString storeTrouble = {};
    /// No write of the job has taken effect.
    bool wroteNothing = false;
};

struct IssuedDek
{
    /// 32 bytes.
    core::SecretBytes plaintext = {};
    QByteArray ciphertext = {};
    QString kmsKeyId = {};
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
    /// The only folders that the agent has looked into. Empty: all that the job names.
    QStringList listedOnly = {};
};

template <typename T> using ApiCallback = std::function<void(ApiResult<T>)>;

class AgentApi
{
public:
    /// `client` must outlive this object and live in the same thread.
    AgentApi(HttpClient &client, const QUrl &server, const QUuid &agentId,
             core::SecretBytes secret);

    /// Replaces the secret of all later calls.
    void setSecret(core::SecretBytes secret) { m_secret = std::move(secret); }

    /// Later heartbeats and claims name this ability too.
    void addAbility(const QString &ability) { m_abilities.append(ability); }

    /// Gives a new agent the secret with this SHA-256 (hexadecimal). Returns the agent's ID. The
    /// call can be repeated with the same secret.
    static void enroll(HttpClient &client, const QUrl &server, const core::SecretBytes &token,
                       const QByteArray &secretHash, QObject *context, ApiCallback<QUuid> callback);
    /// Replaces the agent's secret by the one with this SHA-256. The old one stays valid for a day.
    void renewSecret(const QByteArray &secretHash, QObject *context,
                     ApiCallback<void> callback) const;
    void putPublicKey(const QByteArray &key, QObject *context, ApiCallback<void> callback) const;
    void putLock(const QJsonObject &content, QObject *context, ApiCallback<void> callback) const;
    /// Returns the pause until the next heartbeat, if the server sets one.
    void heartbeat(const QString &version, const std::vector<ServedStore> &stores, QObject *context,
                   ApiCallback<std::optional<std::chrono::seconds>> callback) const;
    /// Waits up to `wait` for a job that `leftOut` does not exclude. Returns nullopt if there is
    /// none. Older servers ignore `leftOut` and may return an excluded job. Without `leftOut`, the
    /// call has no body.
    void claim(std::chrono::seconds wait, const std::optional<LeftOut> &leftOut, QObject *context,
               ApiCallback<std::optional<ClaimedJob>> callback) const;
    /// Returns the time left on the renewed lease.
    void renew(const JobClaim &claim, QObject *context,
               ApiCallback<std::chrono::milliseconds> callback) const;
    /// Records what the agent has read, before it writes. Without success it must not write.
    void recordWrite(const JobClaim &claim, const WriteRecord &record, QObject *context,
                     ApiCallback<void> callback) const;
    /// Records the user that a read has created, or the lease that a revoke has found. Unless this
    /// succeeds, the agent must not post the values or go on with the revoke.
    void recordDatabaseUser(const JobClaim &claim, const LeaseRecord &record, QObject *context,
                            ApiCallback<void> callback) const;
    void release(const JobClaim &claim, const JobRelease &given, QObject *context,
                 ApiCallback<void> callback) const;
    void complete(const JobClaim &claim, const JobReport &report, QObject *context,
                  ApiCallback<void> callback) const;
    void issueDek(const JobClaim &claim, QObject *context, ApiCallback<IssuedDek> callback) const;
    void postWrap(const JobClaim &claim, const QUuid &requestId, const QString &keyName,
                  const crypto::DekEnvelope &envelope, QObject *context,
                  ApiCallback<void> callback) const;
    /// The body may have at most 32 MiB, the server's limit for this route.
    void postSecrets(const JobClaim &claim, const SeenSecrets &seen, QObject *context,
                     ApiCallback<void> callback) const;
    [[nodiscard]] static QByteArray seenSecretJson(const SeenSecret &secret);
    void getWrap(const JobClaim &claim, const QUuid &wrapId, QObject *context,
                 ApiCallback<FetchedWrap> callback) const;

private:
    template <typename T, typename Read>
    void send(ApiCall call, QObject *context, ApiCallback<T> callback, Read read) const;
    [[nodiscard]] HttpHeaders headersFor(const JobClaim &claim) const;

    ApiChannel m_channel;
    QUuid m_agentId;
    core::SecretBytes m_secret;
    QStringList m_abilities;
};

} // namespace sb::client
