// Table secret_wraps: encrypted values in transit. Their metadata remains after the values are
// deleted.
#pragma once

#include "server/platform/database/transaction.h"
#include "server/requests/values/secret_wrap.h"

#include <optional>
#include <span>
#include <vector>

#include <QJsonObject>
#include <QString>
#include <QUuid>

namespace sb::storage {

/// SQL condition: whether the requester can still reveal wrap `w` of an executed read.
inline const QString isRevealable =
    QStringLiteral("w.consumed_at IS NULL AND w.shredded_at IS NULL AND w.expires_at > now()");

/// SQL: when the first value of request `r` is deleted that the requester can reveal.
inline const QString valuesExpireAt = QStringLiteral(uR"(
    CASE WHEN r.type = 'read' AND r.status = 'executed' THEN (
        SELECT sb_us(min(w.expires_at)) FROM secret_wraps w WHERE w.request_id = r.id AND )") +
                                      isRevealable + QStringLiteral(") END");

struct Lifetime
{
    /// Now, if it is absent or has passed.
    std::optional<core::Timestamp> start = {};
    qint64 seconds = 0;
};

/// SQL: the end of a Lifetime. Its parameters are the two members.
inline const QString endOfLifetime =
    QStringLiteral("greatest(now(), sb_ts(?)) + ?::bigint * interval '1 second'");

/// Reads the result of sb_value_traces.
[[nodiscard]] domain::ValueTraces tracesFrom(const QJsonObject &traces);

namespace wraps {

/// Sets expires_at to now + `ttlSeconds`.
void insert(Transaction &tx, std::span<const domain::SecretWrap> wraps, qint64 ttlSeconds);
/// Inserts them together with the statement that inserts their request, and returns its result.
std::vector<Row> insertWith(Transaction &tx, std::span<const domain::SecretWrap> wraps,
                            const Lifetime &lifetime, const QString &statement,
                            std::span<const SqlValue> statementValues);
/// Returns the size of all values that are stored for requests of this user.
[[nodiscard]] qint64 bytesStoredFor(Transaction &tx, const QUuid &requesterId);
[[nodiscard]] std::optional<domain::SecretWrap> find(Transaction &tx, const QUuid &id);
[[nodiscard]] std::optional<domain::SecretWrap> findForUpdate(Transaction &tx, const QUuid &id);
/// Returns the state of the request's values and locks them. The caller must lock request and
/// job first.
[[nodiscard]] domain::ValueTraces lockTraces(Transaction &tx, const QUuid &requestId);
/// Lists wraps in order of creation, without superseded ones. Leaves out the ciphertext.
[[nodiscard]] std::vector<domain::SecretWrap> listByRequest(Transaction &tx,
                                                            const QUuid &requestId);

/// Marks the wrap that a later post for the same key replaces, and shreds it. Returns whether
/// there was one.
bool supersede(Transaction &tx, const QUuid &requestId, const QString &keyName);
void markConsumedByAgent(Transaction &tx, const QUuid &id, const QUuid &agentId,
                         const QUuid &claimId);
/// Marks the wrap as consumed and shreds it, so that its value is revealed only once. Returns
/// false and changes nothing if it is already consumed, shredded, superseded or expired. The
/// caller must decrypt the value first.
[[nodiscard]] bool consumeByUser(Transaction &tx, const QUuid &id, const QUuid &userId);
/// Like `consumeByUser`, but keeps the encrypted value for a minute, in which the call with
/// this mark can be repeated.
[[nodiscard]] bool consumeByCall(Transaction &tx, const QUuid &id, const QUuid &userId,
                                 const QByteArray &mark);
/// Raises expires_at to at least now + `atLeastSeconds` for all wraps of the request that still
/// have their ciphertext.
void extendExpiry(Transaction &tx, const QUuid &requestId, qint64 atLeastSeconds);
/// Sets ciphertext, nonce and wrapped key to NULL and keeps the row. Returns the number of
/// wraps that still had a value.
int shredByRequest(Transaction &tx, const QUuid &requestId);
/// Queues a reminder for each request with values that were not revealed in three quarters of
/// their time. Each value causes one. Returns the number of values, at most `limit`.
[[nodiscard]] int remindOfValues(Transaction &tx, int limit);
/// Shreds at most `limit` expired wraps, longest overdue first, and returns their metadata.
/// Wraps of pending and approved requests are shredded when the request expires. Skips wraps
/// that another transaction has locked.
[[nodiscard]] std::vector<domain::SecretWrap> shredExpired(Transaction &tx, int limit);

} // namespace wraps

} // namespace sb::storage
