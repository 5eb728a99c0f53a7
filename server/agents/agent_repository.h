// Tables agents and issued_deks.
#pragma once

#include "server/platform/common/page.h"
#include "server/platform/database/transaction.h"
#include "shared/api/access_request.h"
#include "shared/api/agent.h"
#include "shared/api/overview.h"

#include <optional>
#include <vector>

#include <QByteArray>
#include <QJsonArray>
#include <QString>
#include <QUuid>

namespace sb::storage {

/// The store types and store names in an agent's scope, whichever key the scope uses for them, such
/// as `cluster` or `clusters`. nullopt if the scope sets no limit.
struct AgentScopeColumns
{
    std::optional<QStringList> providers = {};
    std::optional<QStringList> clusters = {};
};

struct EnrolledAgent
{
    QUuid id = {};
    QString name = {};
    /// False if the agent repeats a call.
    bool isNew = false;
};

struct Heartbeat
{
    /// If unset, the stored version of the agent stays.
    std::optional<QString> version = {};
    /// The agent's stores as in docs/agent-protocol.md. A store that does not work has the member
    /// `trouble`. Unset for older agents, which report no stores.
    std::optional<QJsonArray> stores = {};
    QStringList abilities = {};
};

/// Number of agents that could run a job.
struct AgentMatches
{
    /// Agents that serve the store and are not revoked.
    int matching = 0;
    /// Matching agents that are online (sb_is_online).
    int live = 0;
};

/// Record of a data key issued to an agent. The key itself is not stored.
struct IssuedDek
{
    /// Keyed fingerprint of the wrapped key.
    QByteArray fingerprint = {};
    /// Key of the KMS that unwraps the data key.
    QString kmsKeyId = {};
    /// Common prefix of all data keys wrapped with this key version. See
    /// crypto::Kms::generationMark.
    QByteArray kmsMark = {};
};

namespace agents {

/// Returns false if the name is taken.
[[nodiscard]] bool insert(Transaction &tx, const api::Agent &agent,
                          const AgentScopeColumns &columns, const QByteArray &secretHash);
/// Lets an agent that insert() has just created replace its secret once, by showing the token with
/// this hash. Returns when the token expires.
[[nodiscard]] core::Timestamp allowEnrollment(Transaction &tx, const QUuid &id,
                                              const QByteArray &tokenHash, int validSeconds);
/// Removes agents with this name whose token has expired unused, so that the name is free.
/// Returns their ids.
[[nodiscard]] std::vector<QUuid> forgetExpiredEnrollment(Transaction &tx, const QString &name);
/// Sets the first own secret of an agent, and ends its token. Returns the agent's ID and name.
/// The same call with the same secret has the same result, also after the token has expired.
/// Returns nullopt for a token that is unknown, used or expired.
[[nodiscard]] std::optional<EnrolledAgent> enroll(Transaction &tx, const QByteArray &tokenHash,
                                                  const QByteArray &secretHash);
[[nodiscard]] std::optional<api::Agent> find(Transaction &tx, const QUuid &id);
[[nodiscard]] std::optional<api::Agent> findForUpdate(Transaction &tx, const QUuid &id);
/// Returns an empty array if the agent has no public key.
[[nodiscard]] QByteArray publicKeyOf(Transaction &tx, const QUuid &id);
/// Oldest first, keyset (created_at, id).
[[nodiscard]] domain::Page<api::Agent> list(Transaction &tx, const domain::PageRequest &page);
/// Returns false if the secret with this hash was replaced, and the agent has already set
/// another key with its current secret.
[[nodiscard]] bool setPublicKey(Transaction &tx, const QUuid &id, const QByteArray &key,
                                const QByteArray &usedSecretHash);
/// Marks the public key as set with the current secret, so that an older secret cannot replace the
/// key. For an agent that has renewed its secret itself.
void keepPublicKey(Transaction &tx, const QUuid &id);
/// Sets last_seen_at to now, makes a stale agent active and stores what it reports. Returns false
/// if the agent is revoked or unknown.
[[nodiscard]] bool heartbeat(Transaction &tx, const QUuid &id, const Heartbeat &beat);
void revoke(Transaction &tx, const QUuid &id);
/// Returns the hash of the current secret, and locks the agent. Empty for an unknown agent.
[[nodiscard]] QByteArray secretHashForUpdate(Transaction &tx, const QUuid &id);
/// Sets a new secret. The current secret stays valid for `graceSeconds`, and a still older one
/// ends at once. Returns the end of the grace period, or nullopt if `graceSeconds` is 0.
/// Changes nothing if the agent already has this secret.
[[nodiscard]] std::optional<core::Timestamp>
rotateSecret(Transaction &tx, const QUuid &id, const QByteArray &secretHash, int graceSeconds);
/// Counts the agents that would get the job of the request.
[[nodiscard]] AgentMatches countMatching(Transaction &tx, const api::AccessRequest &request);
[[nodiscard]] api::AgentStats countByStatus(Transaction &tx);
/// Marks active agents as stale that were last seen, or created and never seen, more than `seconds`
/// ago. Skips agents that have yet to enroll. Returns the ids of the marked agents.
[[nodiscard]] std::vector<QUuid> markStale(Transaction &tx, int seconds);
/// Revokes agents whose enrollment token has expired unused. Returns their ids.
[[nodiscard]] std::vector<QUuid> revokeUnenrolled(Transaction &tx);

void rememberDek(Transaction &tx, const IssuedDek &dek, const QUuid &agentId, int validSeconds);
enum class DekUse { Spent, Unknown, Now };

struct DekSpending
{
    DekUse use = DekUse::Unknown;
    /// For `Now`: key of the KMS that unwraps the data key. Empty if the key of the KMS was not
    /// recorded.
    QString kmsKeyId = {};
};

/// Marks the data key as used, if that key was issued to this agent, is valid and is unused. The
/// row lock decides between concurrent calls.
[[nodiscard]] DekSpending spendDek(Transaction &tx, const QByteArray &fingerprint,
                                   const QUuid &agentId);

} // namespace agents

} // namespace sb::storage
