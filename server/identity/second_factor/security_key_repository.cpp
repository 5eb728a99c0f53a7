#include "server/identity/second_factor/security_key_repository.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

std::optional<QUuid> security_keys::insert(Transaction &tx, const QUuid &totpSecretId,
                                           const QByteArray &id, const QByteArray &publicKey,
                                           const QByteArray &challenge)
{
    // The lock makes us wait for any concurrent call that disables the second factor.
    static const QString insertKey = uR"(
        WITH factor AS (
            SELECT s.id, s.user_id FROM totp_secrets s JOIN users u ON u.id = s.user_id
            WHERE s.id = ? AND s.confirmed_at IS NOT NULL AND u.enabled FOR KEY SHARE OF s),
        added AS (
            INSERT INTO security_keys (id, totp_secret_id, public_key, first_challenge)
            SELECT ?::bytea, id, ?::bytea, ?::bytea FROM factor ON CONFLICT DO NOTHING RETURNING 1)
        SELECT user_id FROM factor, added)"_s;

    const auto row = tx.queryRow(insertKey, {totpSecretId, id, publicKey, challenge});
    return row ? std::optional(row->uuid("user_id"_L1)) : std::nullopt;
}

std::optional<StoredSecurityKey> security_keys::find(Transaction &tx, const QByteArray &id)
{
    static const QString findKey = uR"(
        SELECT s.user_id, k.public_key
        FROM security_keys k JOIN totp_secrets s ON s.id = k.totp_secret_id JOIN users u ON u.id = s.user_id
        WHERE k.id = ? AND u.enabled)"_s;

    const auto row = tx.queryRow(findKey, {id});
    if (!row)
        return std::nullopt;
    return StoredSecurityKey{.userId = row->uuid("user_id"_L1),
                             .publicKey = row->bytes("public_key"_L1)};
}

bool security_keys::useChallenge(Transaction &tx, const QByteArray &id, const QByteArray &challenge,
                                 std::int64_t signatureCount)
{
    // Remembering the last 100 challenges is enough, because they expire long before a person could
    // sign that many.
    static const QString useKey = uR"(
        UPDATE security_keys
        SET used_challenges = (ARRAY[:challenge::bytea] || used_challenges)[1 : 100], signature_count = :signature_count
        WHERE id = ? AND NOT :challenge = ANY (used_challenges) AND (signature_count = 0 OR signature_count < :signature_count))"_s;

    return tx.execute(useKey,
                      {{"challenge", challenge}, {"signature_count", signatureCount}, id}) == 1;
}

} // namespace sb::storage
