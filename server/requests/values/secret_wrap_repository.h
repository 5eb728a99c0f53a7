// Table secret_wraps: encrypted values in transit. Their metadata remains after the values are
// deleted.
#pragma once

#include "server/platform/database/transaction.h"
#include "server/requests/values/secret_wrap.h"

#include <optional>
#include <span>
#include <vector>

#include <QJsonObject>
#include <QSet>
#include <QString>
#include <QUuid>

namespace sb::storage {

/// SQL condition: whether the requester can still reveal wrap `w` of an executed read.
inline const QString isRevealable =
    QStringLiteral("w.consumed_at IS NULL AND w.shredded_at IS NULL AND w.expires_at > now()");

/// SQL: the earliest expiry among the values of request `r` that the requester can still reveal.
inline const QString valuesExpireAt = QStringLiteral(uR"(
    CASE WHEN r.type = 'read' AND r.status = 'executed' THEN (
        SELECT sb_us(min(w.expires_at)) FROM secret_wraps w WHERE w.request_id = r.id AND )") +
                                      isRevealable + QStringLiteral(") END");

struct Lifetime
{
    /// Defaults to now if unset or in the past.
    std::optional<core::Timestamp> start = {};
    qint64 seconds = 0;
};

/// SQL: the end of a Lifetime. Takes its two fields as parameters.
inline const QString endOfLifetime =
    QStringLiteral("greatest(now(), sb_ts(?)) + ?::bigint * interval '1 second'");

/// Reads the result of sb_value_traces.
[[nodiscard]] domain::ValueTraces tracesFrom(const QJsonObject &traces);

namespace wraps {

/// Sets expires_at to now + `ttlSeconds`.
void insert(Transaction &tx, std::span<const domain::SecretWrap> wraps, qint64 ttlSeconds);
/// Inserts the wraps together with the statement that inserts their request, and returns that
/// statement's result.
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
/// Locks the wraps of these requests, and returns up to `limit` of them like `listByRequest`, but
/// with their wrapped data keys.
[[nodiscard]] std::vector<domain::SecretWrap>
lockOfRequests(Transaction &tx, const QList<QUuid> &requestIds, int limit);
/// Returns the wraps with their ciphertext, in the order of `ids`.
[[nodiscard]] std::vector<domain::SecretWrap> findMany(Transaction &tx, const QList<QUuid> &ids);
/// Lists the wraps of these requests that have a value check result. Only their IDs, key name and
/// result are filled in.
[[nodiscard]] std::vector<domain::SecretWrap> listCheckResults(Transaction &tx,
                                                               const QList<QUuid> &requestIds);
/// Lists the wraps that have a plain copy, with only their IDs, key name and that copy.
[[nodiscard]] std::vector<domain::SecretWrap> listPlainValues(Transaction &tx,
                                                              const QList<QUuid> &requestIds);

/// Locks and returns the request's wraps in the order of their IDs. Skips the first `offset`, and
/// stops before their values exceed `maxBytes`.
[[nodiscard]] std::vector<domain::SecretWrap> lockPage(Transaction &tx, const QUuid &requestId,
                                                       int offset, qint64 maxBytes);

/// Marks the wraps of these keys as superseded by later posts, and shreds them.
void supersede(Transaction &tx, const QUuid &requestId, const QStringList &keyNames);
void markConsumedByAgent(Transaction &tx, const QList<QUuid> &ids, const QUuid &agentId,
                         const QUuid &claimId);
/// Marks the wraps as revealed, and returns the IDs of those that it changed. It skips wraps that
/// are already consumed, shredded, superseded or expired. Without a `mark`, it also shreds them, so
/// the caller must decrypt the values first. With one, it keeps the encrypted values for one
/// minute, so that the call with this mark can be retried.
///
/// The reveal that starts a timed access changes the request's other wraps. So a request whose
/// access hasn't started must have only one wrap in `ids`.
[[nodiscard]] QSet<QUuid> consumeByUser(Transaction &tx, const QList<QUuid> &ids,
                                        const QUuid &userId, const QByteArray &mark);
/// Raises expires_at to at least now + `atLeastSeconds` for all wraps of the request that still
/// have their ciphertext.
void extendExpiry(Transaction &tx, const QUuid &requestId, qint64 atLeastSeconds);
/// Shreds the request's wraps: sets ciphertext, nonce and wrapped key to NULL, but keeps the rows.
/// Returns the number of wraps that still had a value.
int shredByRequest(Transaction &tx, const QUuid &requestId);
/// Like `shredByRequest`, but costs no round trip.
void shredWithoutCounting(Transaction &tx, const QUuid &requestId);
/// Queues a reminder for each request with values still unrevealed after three quarters of their
/// lifetime. Each value triggers at most one reminder. Returns the number of values, at most
/// `limit`.
[[nodiscard]] int remindOfValues(Transaction &tx, int limit);
/// Shreds at most `limit` expired wraps, longest overdue first, and returns their metadata.
/// Wraps of pending and approved requests are shredded when the request expires. Skips wraps
/// that another transaction has locked.
[[nodiscard]] std::vector<domain::SecretWrap> shredExpired(Transaction &tx, int limit);

} // namespace wraps

} // namespace sb::storage
