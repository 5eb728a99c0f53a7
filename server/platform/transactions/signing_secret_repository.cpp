#include "server/platform/transactions/signing_secret_repository.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

void signing_secrets::use(Transaction &tx, const QByteArray &fingerprint, bool isStart)
{
    static const QString use = uR"(
        INSERT INTO signing_secrets AS known (fingerprint, signing_since, used_at) VALUES (?, now(), now())
        ON CONFLICT (fingerprint) DO UPDATE
            SET used_at = now(), signing_since = CASE WHEN ? THEN now() ELSE known.signing_since END)"_s;
    static const QString forget =
        u"DELETE FROM signing_secrets WHERE used_at < now() - interval '1 day'"_s;

    tx.execute(use, {fingerprint, isStart});
    tx.execute(forget, {});
}

bool signing_secrets::isAnotherInUse(Transaction &tx, const SigningSecrets &known)
{
    // Ignore rows last used before `current` came into use, because a server that restarts with a
    // new secret leaves the old secret's row behind.
    static const QString find = uR"(
        SELECT EXISTS (
            SELECT FROM signing_secrets
            WHERE fingerprint NOT IN (:current, ?) AND used_at > now() - interval '90 seconds'
              AND used_at > coalesce((SELECT signing_since FROM signing_secrets WHERE fingerprint = :current), '-infinity')) AS another)"_s;

    return tx.queryRow(find, {{"current", known.current}, known.previous})
        .value()
        .flag("another"_L1);
}

} // namespace sb::storage
