#include "server/identity/users/name_erasure_repository.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

void name_erasure::overwriteCopies(Transaction &tx, const QUuid &userId,
                                   const QString &placeholderEmail)
{
    // The SCIM userName placeholder must not be an email address, or a partial update would copy it
    // to a returning user's account.
    static const QString overwriteNames = uR"(
        WITH scim AS (
            UPDATE scim_users
            SET user_name = 'erased-' || id, display_name = '', given_name = '', family_name = '', formatted_name = '', email = ''
            WHERE user_id = :user_id::uuid),
        invitation AS (UPDATE invitations SET email = :email::text WHERE user_id = :user_id::uuid),
        tokens AS (UPDATE api_tokens SET name = 'erased' WHERE user_id = :user_id::uuid)
        UPDATE access_requests SET asked_values = (
            SELECT jsonb_agg(CASE WHEN asked @> jsonb_build_object('user_id', :user_id::uuid)
                                  THEN (asked - 'name') || jsonb_build_object('email', :email::text) ELSE asked END ORDER BY place)
            FROM jsonb_array_elements(asked_values) WITH ORDINALITY AS a (asked, place))
        WHERE asked_values <> '[]' AND asked_values @> jsonb_build_array(jsonb_build_object('user_id', :user_id::uuid)))"_s;

    static const QString overwriteReasons = uR"(
        UPDATE access_requests SET failure_reason = 'Nothing was written, because a later request changed the same secret.'
        WHERE status = 'failed' AND overtaken_by = ?)"_s;

    tx.execute(overwriteReasons, {userId});
    tx.execute(overwriteNames, {{"user_id", userId}, {"email", placeholderEmail}});
}

} // namespace sb::storage
