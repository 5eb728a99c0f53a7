#include "server/identity/second_factor/second_factor_repository.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

api::SecondFactor second_factors::find(Transaction &tx, const QUuid &userId)
{
    static const QString findFactor = uR"(
        SELECT u.second_factor,
            (SELECT count(*) FROM recovery_codes c WHERE c.user_id = u.id AND c.expires_at IS NULL) AS recovery_codes,
            (SELECT count(*) FROM security_keys k JOIN totp_secrets s ON s.id = k.totp_secret_id
             WHERE s.user_id = u.id) AS security_keys
        FROM users u WHERE u.id = ?)"_s;

    const auto row = tx.queryRow(findFactor, {userId});
    if (!row)
        return {};
    return {.enabled = row->flag("second_factor"_L1),
            .recoveryCodes = row->integer("recovery_codes"_L1),
            .securityKeys = row->integer("security_keys"_L1)};
}

std::optional<SealedTotpSecret> second_factors::findSecret(Transaction &tx, const QUuid &userId)
{
    static const QString findTotpSecret = uR"(
        SELECT id, ciphertext, nonce, data_key_ciphertext, kms_key_id, confirmed_at IS NOT NULL AS confirmed
        FROM totp_secrets WHERE user_id = ?)"_s;

    const auto row = tx.queryRow(findTotpSecret, {userId});
    if (!row)
        return std::nullopt;
    return SealedTotpSecret{.id = row->uuid("id"_L1),
                            .userId = userId,
                            .ciphertext = row->bytes("ciphertext"_L1),
                            .nonce = row->bytes("nonce"_L1),
                            .wrappedKey = row->bytes("data_key_ciphertext"_L1),
                            .kmsKeyId = row->text("kms_key_id"_L1),
                            .isConfirmed = row->flag("confirmed"_L1)};
}

bool second_factors::insertSecret(Transaction &tx, const SealedTotpSecret &secret)
{
    static const QString insertTotpSecret = uR"(
        INSERT INTO totp_secrets AS known (id, user_id, ciphertext, nonce, data_key_ciphertext, kms_key_id)
        VALUES (?, ?, ?, ?, ?, ?)
        ON CONFLICT (user_id) DO UPDATE SET
            (id, ciphertext, nonce, data_key_ciphertext, kms_key_id, created_at) =
            (excluded.id, excluded.ciphertext, excluded.nonce, excluded.data_key_ciphertext, excluded.kms_key_id, now())
        WHERE known.confirmed_at IS NULL)"_s;

    return tx.execute(insertTotpSecret, {secret.id, secret.userId, secret.ciphertext, secret.nonce,
                                         secret.wrappedKey, secret.kmsKeyId}) == 1;
}

bool second_factors::confirmSecret(Transaction &tx, const SealedTotpSecret &secret,
                                   std::int64_t step, const std::vector<QByteArray> &recoveryHashes)
{
    static const QString confirmTotpSecret = uR"(
        UPDATE totp_secrets SET confirmed_at = now(), used_steps = ARRAY[?::bigint]
        WHERE id = ? AND confirmed_at IS NULL)"_s;
    static const QString markUser = u"UPDATE users SET second_factor = true WHERE id = ?"_s;
    static const QString insertCode =
        u"INSERT INTO recovery_codes (user_id, code_hash) VALUES (?, ?)"_s;

    if (tx.execute(confirmTotpSecret, {step, secret.id}) != 1)
        return false;
    tx.execute(markUser, {secret.userId});
    for (const QByteArray &hash : recoveryHashes)
        tx.execute(insertCode, {secret.userId, hash});
    return true;
}

bool second_factors::useStep(Transaction &tx, const QUuid &secretId, std::int64_t step)
{
    // Only three codes are valid at a time, but we remember more used steps in case the clock jumps
    // back.
    static const QString useTimeStep = uR"(
        UPDATE totp_secrets SET used_steps = (ARRAY[:step::bigint] || used_steps)[1 : 20]
        WHERE id = ? AND confirmed_at IS NOT NULL AND NOT :step = ANY (used_steps))"_s;

    return tx.execute(useTimeStep, {{"step", step}, secretId}) == 1;
}

std::optional<CodeSource> second_factors::findRecoveryCode(Transaction &tx, const QUuid &userId,
                                                           const QByteArray &hash)
{
    static const QString findCode = uR"(
        SELECT expires_at IS NOT NULL AS by_key FROM recovery_codes
        WHERE user_id = ? AND code_hash = ? AND (expires_at IS NULL OR expires_at > now()))"_s;

    const auto row = tx.queryRow(findCode, {userId, hash});
    if (!row)
        return std::nullopt;
    return row->flag("by_key"_L1) ? CodeSource::SecurityKey : CodeSource::List;
}

void second_factors::insertKeyCode(Transaction &tx, const QUuid &userId, const QByteArray &hash,
                                   int lifetimeSeconds)
{
    static const QString forgetExpired =
        u"DELETE FROM recovery_codes WHERE user_id = ? AND expires_at < now()"_s;
    static const QString insertExpiring = uR"(
        INSERT INTO recovery_codes (user_id, code_hash, expires_at)
        VALUES (?, ?, now() + ? * interval '1 second'))"_s;

    tx.execute(forgetExpired, {userId});
    tx.execute(insertExpiring, {userId, hash, lifetimeSeconds});
}

bool second_factors::useRecoveryCode(Transaction &tx, const QUuid &userId, const QByteArray &hash)
{
    static const QString useCode = uR"(
        DELETE FROM recovery_codes
        WHERE user_id = ? AND code_hash = ? AND (expires_at IS NULL OR expires_at > now()))"_s;

    return tx.execute(useCode, {userId, hash}) == 1;
}

bool second_factors::remove(Transaction &tx, const QUuid &userId)
{
    static const QString removeSecret = u"DELETE FROM totp_secrets WHERE user_id = ?"_s;
    static const QString removeCodes = u"DELETE FROM recovery_codes WHERE user_id = ?"_s;
    static const QString unmarkUser =
        u"UPDATE users SET second_factor = false WHERE id = ? AND second_factor"_s;

    if (tx.execute(unmarkUser, {userId}) != 1)
        return false;
    tx.execute(removeSecret, {userId});
    tx.execute(removeCodes, {userId});
    return true;
}

} // namespace sb::storage
