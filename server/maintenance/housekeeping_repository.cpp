#include "server/maintenance/housekeeping_repository.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

Forgotten housekeeping::forgetOld(Transaction &tx, int limit)
{
    static const QString forgetSessions = uR"(
        DELETE FROM sessions WHERE id IN (
            SELECT id FROM sessions WHERE expires_at < now() - interval '7 days' LIMIT ?))"_s;
    static const QString forgetResponses = uR"(
        DELETE FROM idempotency_keys WHERE ctid IN (
            SELECT ctid FROM idempotency_keys WHERE expires_at < now() LIMIT ? FOR UPDATE SKIP LOCKED))"_s;
    static const QString forgetCounters = uR"(
        DELETE FROM login_counters WHERE ctid IN (
            SELECT ctid FROM login_counters
            WHERE last_attempt_at < now() - interval '1 day' AND coalesce(locked_until, now()) <= now()
              AND coalesce(signed_in_at < now() - interval '90 days', true)
            LIMIT ? FOR UPDATE SKIP LOCKED))"_s;
    static const QString forgetRates = uR"(
        DELETE FROM call_rates WHERE ctid IN (
            SELECT ctid FROM call_rates WHERE full_again_at < now() LIMIT ? FOR UPDATE SKIP LOCKED))"_s;
    static const QString forgetDeks = uR"(
        DELETE FROM issued_deks WHERE fingerprint IN (
            SELECT fingerprint FROM issued_deks WHERE expires_at < now() - interval '1 day' LIMIT ?))"_s;

    // An invitation without an account only exists to send an email, so it's deleted along with old
    // messages.
    static const QString forgetNotifications = uR"(
        WITH invited AS (DELETE FROM invitations WHERE user_id IS NULL AND created_at < now() - interval '30 days')
        DELETE FROM notification_outbox WHERE id IN (
            SELECT id FROM notification_outbox WHERE finished_at < now() - interval '30 days' LIMIT ?))"_s;

    static const QString forgetOutsideVersions = uR"(
        DELETE FROM outside_versions WHERE ctid IN (
            SELECT ctid FROM outside_versions o
            WHERE NOT EXISTS (SELECT FROM access_requests r
                              WHERE r.secret_id = ANY (sb_same_secrets(o.secret_id)) AND r.type = 'patch' AND r.status IN ('pending', 'approved'))
            LIMIT ?))"_s;

    return {.sessions = tx.execute(forgetSessions, {limit}),
            .idempotencyKeys = tx.execute(forgetResponses, {limit}),
            .loginCounters = tx.execute(forgetCounters, {limit}),
            .callRates = tx.execute(forgetRates, {limit}),
            .issuedDeks = tx.execute(forgetDeks, {limit}),
            .notifications = tx.execute(forgetNotifications, {limit}),
            .outsideVersions = tx.execute(forgetOutsideVersions, {limit})};
}

} // namespace sb::storage
