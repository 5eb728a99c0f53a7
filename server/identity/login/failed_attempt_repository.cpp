#include "server/identity/login/failed_attempt_repository.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

std::optional<int> failed_attempts::count(Transaction &tx, const FailedAttempt &attempt)
{
    static const QString countAttempt = uR"(
        INSERT INTO failed_attempts AS f (subject, address, minute, action, resource)
        VALUES (?, ?, date_trunc('minute', now()), ?, ?)
        ON CONFLICT (subject, address, minute) DO UPDATE SET attempts = f.attempts + 1
        RETURNING attempts)"_s;
    static const QString takeUnreported = uR"(
        WITH told AS (
            DELETE FROM failed_attempts
            WHERE subject = ? AND address = ? AND minute < date_trunc('minute', now())
            RETURNING attempts - 1 AS untold)
        SELECT coalesce(sum(untold), 0)::bigint AS untold FROM told)"_s;

    const auto counted = tx.queryRow(
        countAttempt, {attempt.subject, attempt.address, attempt.action, attempt.resource});
    if (counted.value().integer("attempts"_L1) > 1)
        return std::nullopt;
    return static_cast<int>(tx.queryRow(takeUnreported, {attempt.subject, attempt.address})
                                .value()
                                .integer("untold"_L1));
}

FinishedAttempts failed_attempts::takeFinished(Transaction &tx, int limit)
{
    // No further attempts followed rows this old, because a later attempt would have deleted them
    // and reported their counts.
    static const QString takeOld = uR"(
        WITH old AS (
            DELETE FROM failed_attempts WHERE ctid IN (
                SELECT ctid FROM failed_attempts WHERE minute < now() - interval '3 minutes'
                ORDER BY minute LIMIT ? FOR UPDATE SKIP LOCKED)
            RETURNING subject, address, action, resource, attempts)
        SELECT subject, address, min(action) AS action, min(resource) AS resource,
               count(*) AS minutes, sum(attempts - 1)::bigint AS untold
        FROM old GROUP BY subject, address)"_s;

    FinishedAttempts taken;
    for (const auto rows = tx.query(takeOld, {limit}); const Row &row : rows) {
        taken.minutes += static_cast<int>(row.integer("minutes"_L1));
        const int unreported = static_cast<int>(row.integer("untold"_L1));
        if (unreported > 0)
            taken.unreported.push_back({.like = {.subject = row.bytes("subject"_L1),
                                                 .address = row.text("address"_L1),
                                                 .action = row.text("action"_L1),
                                                 .resource = row.text("resource"_L1)},
                                        .count = unreported});
    }
    return taken;
}

} // namespace sb::storage
