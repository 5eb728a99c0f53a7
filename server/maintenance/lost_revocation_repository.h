// Reads what was revoked after a backup was taken. `scripts/restore --replace` copies those audit
// events from the database that it replaces into the table lost_revocations.
#pragma once

#include "server/platform/database/transaction.h"

#include <optional>
#include <vector>

#include <QUuid>

namespace sb::storage {

enum class Revoked { User, Password, Token, Trust, ScimToken, Agent, AgentSecret };

/// Something that the restored database would accept again.
struct LostRevocation
{
    Revoked what = {};
    QUuid id = {};
    /// The name of the token, trust or agent, or the user's email address.
    QString name = {};
    /// The owner of a token or trust.
    std::optional<QUuid> userId = {};
    QString userEmail = {};
    /// Whether SCIM disabled the user, and may enable them again.
    bool isByScim = false;
};

namespace lost_revocations {

/// Drops the table, if there is one, and returns its revocations with users last. Only the table
/// owner may do this. `connection` must be the connection of `tx`.
[[nodiscard]] std::vector<LostRevocation> take(Transaction &tx, Connection &connection);

void clearPassword(Transaction &tx, const QUuid &userId);

} // namespace lost_revocations

} // namespace sb::storage
