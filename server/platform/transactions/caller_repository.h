// Looks up the current identity and permissions behind a credential. Each lookup is a single
// indexed statement over sessions, api_tokens, users, held_roles, roles and agents.
#pragma once

#include "server/platform/common/caller.h"
#include "server/platform/database/transaction.h"

#include <optional>
#include <vector>

#include <QByteArray>
#include <QSet>
#include <QUuid>

namespace sb::storage {

struct AgentCredential
{
    domain::Caller identity = {};
    /// 32 bytes.
    QByteArray secretHash = {};
    /// Hash of the previous secret while it is still valid, otherwise empty.
    QByteArray previousSecretHash = {};
};

struct TokenIdentity
{
    domain::Caller identity = {};
    /// True if the token's last recorded use is at least a minute old, so it's time to record a new
    /// one.
    bool useIsDue = false;
};

struct LoginRights
{
    std::vector<domain::Grant> grants = {};
    /// nullopt if the grants are not limited by a token.
    std::optional<QSet<QString>> tokenPermissions = {};
};

/// Reads the result of sb_rights_of_login.
[[nodiscard]] std::optional<LoginRights> loginRightsFrom(const std::vector<Row> &rows);

namespace callers {

/// Returns nullopt unless the session is live and belongs to the user, and the user is enabled.
/// `mustSetUpSecondFactor` is set for password-only logins, whether or not the server requires a
/// second factor.
[[nodiscard]] std::optional<domain::Caller> findBySession(Transaction &tx, const QUuid &sessionId,
                                                          const QUuid &userId);
/// Returns an enabled person by ID alone. Only for SB_ALLOW_USER_ID_PARAM, which is not allowed in
/// production.
[[nodiscard]] std::optional<domain::Caller> findByUserId(Transaction &tx, const QUuid &userId);
/// Returns a person or service account with its current grants, even if it is disabled. This does
/// not authenticate anyone.
[[nodiscard]] std::optional<domain::Caller> findAccount(Transaction &tx, const QUuid &userId);
/// Looks up an API token by its SHA-256. Returns std::nullopt unless the token is live and its
/// owner is enabled.
[[nodiscard]] std::optional<TokenIdentity> findByToken(Transaction &tx,
                                                       const QByteArray &tokenHash);
/// Like findByToken(), but by token ID, for a call that was already authenticated with that token.
[[nodiscard]] std::optional<domain::Caller> findByTokenId(Transaction &tx, const QUuid &tokenId);
/// Returns nullopt for an unknown or revoked agent.
[[nodiscard]] std::optional<AgentCredential> findAgent(Transaction &tx, const QUuid &agentId);

} // namespace callers

} // namespace sb::storage
