// Queries for the `agents` and `issued_deks` tables.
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

/// The store types and store names in an agent's scope, regardless of how the scope spells its keys
/// (such as `cluster` or `clusters`). A member is nullopt if the scope doesn't restrict it.
struct AgentScopeColumns
{
    std::optional<QStringList> providers = {};
    std::optional<QStringList> clusters = {};
};

struct EnrolledAgent
{
    QUuid id = {};
    QString name = {};
    /// False if the agent is repeating an earlier enrollment call.
    bool isNew = false;
};

struct Heartbeat
{
    /// If unset, the agent's stored version is left unchanged.
    std::optional<QString> version = {};
    /// The agent's stores, in the format of docs/agent-protocol.md. A store that isn't working has
    /// a `trouble` member. Unset if the agent doesn't report its stores.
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
    /// ID of the KMS key that unwraps the data key.
    QString kmsKeyId = {};
    /// Common prefix of all data keys wrapped with this key version. See
    /// crypto::Kms::generationMark.
    QByteArray kmsMark = {};
};

namespace agents {

/// Returns false if the name is taken.
[[nodiscard]] bool insert(Transaction &tx, const api::Agent &agent,
                          const AgentScopeColumns &columns, const QByteArray &secretHash);
/// Allows a newly inserted agent to replace its secret once, by presenting the token with this
/// hash. Returns the token's expiry time.
[[nodiscard]] core::Timestamp allowEnrollment(Transaction &tx, const QUuid &id,
                                              const QByteArray &tokenHash, int validSeconds);
/// Removes agents with this name whose token has expired unused, so that the name is free.
/// Returns their ids.
[[nodiscard]] std::vector<QUuid> forgetExpiredEnrollment(Transaction &tx, const QString &name);
/// Sets the first secret that an agent generated itself, and uses up its token. Returns the agent's
/// ID and name, or nullopt if the token is unknown, used or expired. Repeating a successful call
/// with the same secret returns the agent again, even after the token has expired.
[[nodiscard]] std::optional<EnrolledAgent> enroll(Transaction &tx, const QByteArray &tokenHash,
                                                  const QByteArray &secretHash);
[[nodiscard]] std::optional<api::Agent> find(Transaction &tx, const QUuid &id);
[[nodiscard]] std::optional<api::Agent> findForUpdate(Transaction &tx, const QUuid &id);
/// Returns an empty array if the agent has no public key.
[[nodiscard]] QByteArray publicKeyOf(Transaction &tx, const QUuid &id);
/// Lists agents, oldest first, with keyset pagination on (created_at, id).
[[nodiscard]] domain::Page<api::Agent> list(Transaction &tx, const domain::PageRequest &page);
/// Stores the agent's public key. Returns false if the secret with `usedSecretHash` has been
/// replaced, and the agent has already set a different key using its current secret.
[[nodiscard]] bool setPublicKey(Transaction &tx, const QUuid &id, const QByteArray &key,
                                const QByteArray &usedSecretHash);
/// Marks the public key as having been set with the current secret, so that an older secret can't
/// be used to replace it. Called when an agent renews its own secret.
void keepPublicKey(Transaction &tx, const QUuid &id);
/// Sets last_seen_at to now, makes a stale agent active and stores what it reports. Returns false
/// if the agent is revoked or unknown.
[[nodiscard]] bool heartbeat(Transaction &tx, const QUuid &id, const Heartbeat &beat);
void revoke(Transaction &tx, const QUuid &id);
/// Leaves the agent without a secret until it gets a new one.
void clearSecret(Transaction &tx, const QUuid &id);
/// Returns the hash of the current secret, and locks the agent. Empty for an unknown agent.
[[nodiscard]] QByteArray secretHashForUpdate(Transaction &tx, const QUuid &id);
/// Sets a new secret. The current secret stays valid for `graceSeconds`, and any older one is
/// invalidated immediately. Returns the end of the grace period, or nullopt if `graceSeconds` is 0.
/// Does nothing if the agent already has this secret.
[[nodiscard]] std::optional<core::Timestamp>
rotateSecret(Transaction &tx, const QUuid &id, const QByteArray &secretHash, int graceSeconds);
/// Counts the agents that are eligible for the request's job.
[[nodiscard]] AgentMatches countMatching(Transaction &tx, const api::AccessRequest &request);
[[nodiscard]] api::AgentStats countByStatus(Transaction &tx);
/// Marks active agents as stale if they haven't been seen for more than `seconds`, counting from
/// creation for agents that were never seen. Skips agents that have yet to enroll. Returns the IDs
/// of the marked agents.
[[nodiscard]] std::vector<QUuid> markStale(Transaction &tx, int seconds);
/// Revokes agents whose enrollment token has expired unused. Returns their ids.
[[nodiscard]] std::vector<QUuid> revokeUnenrolled(Transaction &tx);

void rememberDek(Transaction &tx, const IssuedDek &dek, const QUuid &agentId, int validSeconds);
enum class DekUse { Spent, Unknown, Now };

struct DekSpending
{
    DekUse use = DekUse::Unknown;
    /// For `DekUse::Now`, the ID of the KMS key that unwraps the data key. Empty if it wasn't
    /// recorded.
    QString kmsKeyId = {};
};

/// Marks the data key as used, provided that it was issued to this agent and is still valid and
/// unused. The row lock ensures that only one of several concurrent calls succeeds.
[[nodiscard]] DekSpending spendDek(Transaction &tx, const QByteArray &fingerprint,
                                   const QUuid &agentId);

} // namespace agents

} // namespace sb::storage
