#include "server/identity/login/login_counter_repository.h"

#include <algorithm>

namespace sb::storage {

using namespace Qt::StringLiterals;

CountedLogin login_counters::raise(Transaction &tx, const LoginAttemptKey &key,
                                   const LockRule &rule)
{
    // The count restarts when a lock has ended or the count is too old.
    static const QString raiseCounter = uR"(
        INSERT INTO login_counters AS c (subject, place, failures) VALUES (?, ?, 1)
        ON CONFLICT (subject, place) DO UPDATE SET
            (failures, counted_since, locked_until, last_attempt_at) = (
                SELECT next.failures, next.since,
                       CASE WHEN next.failures >= ? THEN now() + ? * interval '1 second' END, now()
                FROM (SELECT CASE WHEN old.is_over THEN 1 ELSE c.failures + 1 END AS failures,
                             CASE WHEN old.is_over THEN now() ELSE c.counted_since END AS since
                      FROM (SELECT c.locked_until IS NOT NULL
                                OR c.counted_since < now() - ? * interval '1 second') AS old (is_over)
                     ) AS next)
        WHERE c.locked_until IS NULL OR c.locked_until <= now()
        RETURNING locked_until IS NOT NULL AS is_locking)"_s;

    const auto row = tx.queryRow(raiseCounter, {key.subject, key.origin, rule.attempts,
                                                rule.lockSeconds, rule.countSeconds});
    if (row)
        return {.isLocking = row->flag("is_locking"_L1)};
    return {.lockedSeconds = lockOf(tx, key).value_or(1)};
}

void login_counters::takeBack(Transaction &tx, const LoginAttemptKey &key)
{
    static const QString lowerCounter = uR"(
        UPDATE login_counters SET failures = failures - 1, locked_until = NULL
        WHERE subject = ? AND place = ? AND failures > 0)"_s;

    tx.execute(lowerCounter, {key.subject, key.origin});
}

std::optional<int> login_counters::lockOf(Transaction &tx, const LoginAttemptKey &key)
{
    static const QString findLock = uR"(
        SELECT ceil(extract(epoch FROM locked_until - now()))::bigint AS seconds
        FROM login_counters WHERE subject = ? AND place = ? AND locked_until > now())"_s;

    const auto row = tx.queryRow(findLock, {key.subject, key.origin});
    return row ? std::optional(std::max(1, static_cast<int>(row->integer("seconds"_L1))))
               : std::nullopt;
}

bool login_counters::isKnown(Transaction &tx, const LoginAttemptKey &key)
{
    static const QString findLogin = uR"(
        SELECT EXISTS (SELECT FROM login_counters
                       WHERE subject = ? AND place = ? AND signed_in_at IS NOT NULL) AS known)"_s;

    return tx.queryRow(findLogin, {key.subject, key.origin}).value().flag("known"_L1);
}

void login_counters::rememberLogin(Transaction &tx, const LoginAttemptKey &key)
{
    static const QString keepOrigin = uR"(
        INSERT INTO login_counters (subject, place, signed_in_at) VALUES (?, ?, now())
        ON CONFLICT (subject, place) DO UPDATE SET
            failures = 0, counted_since = now(), locked_until = NULL, last_attempt_at = now(),
            signed_in_at = now())"_s;

    tx.execute(keepOrigin, {key.subject, key.origin});
}

void login_counters::forget(Transaction &tx, const LoginAttemptKey &key)
{
    static const QString forgetOrigin =
        u"DELETE FROM login_counters WHERE subject = ? AND place = ?"_s;

    tx.execute(forgetOrigin, {key.subject, key.origin});
}

void login_counters::forgetLoginsElsewhere(Transaction &tx, const LoginAttemptKey &key)
{
    static const QString forgetLogins = uR"(
        UPDATE login_counters SET signed_in_at = NULL
        WHERE subject = ? AND place <> ? AND signed_in_at IS NOT NULL)"_s;

    tx.execute(forgetLogins, {key.subject, key.origin});
}

std::map<QByteArray, core::Timestamp>
login_counters::locksOf(Transaction &tx, const std::vector<QByteArray> &subjects)
{
    static const QString listLocks = uR"(
        SELECT subject, sb_us(max(locked_until)) AS locked_until
        FROM login_counters
        WHERE locked_until > now()
          AND subject IN (SELECT decode(hex, 'hex') FROM unnest(string_to_array(?, ' ')) AS hex)
        GROUP BY subject)"_s;

    QStringList wanted;
    for (const QByteArray &subject : subjects)
        wanted.append(QString::fromLatin1(subject.toHex()));
    std::map<QByteArray, core::Timestamp> locks;
    for (const auto rows = tx.query(listLocks, {wanted.join(u' ')}); const Row &row : rows)
        locks.emplace(row.bytes("subject"_L1), row.time("locked_until"_L1));
    return locks;
}

bool login_counters::clear(Transaction &tx, const QByteArray &subject)
{
    // Keep the record of which origins had a successful login, so that the owner can still log in
    // from them while an attacker guesses passwords elsewhere.
    static const QString clearCounters = uR"(
        UPDATE login_counters SET failures = 0, counted_since = now(), locked_until = NULL
        WHERE subject = ? AND failures > 0)"_s;

    return tx.execute(clearCounters, {subject}) > 0;
}

} // namespace sb::storage
