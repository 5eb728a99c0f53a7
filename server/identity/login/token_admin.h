// Creates, lists and revokes API tokens, the credentials for programs.
#pragma once

#include "server/platform/common/page.h"
#include "server/platform/transactions/unit_of_work.h"
#include "shared/api/trust.h"
#include "shared/core/secret_bytes.h"
#include "shared/crypto/random_source.h"

#include <optional>

namespace sb::services {

struct MadeToken
{
    api::ApiToken token = {};
    /// `sbt_` and 43 characters, returned only once. Only the hash is stored.
    core::SecretBytes secret = {};
};

/// Returns the permissions that a new token or trust of `ownerId` keeps: `wanted`, or else all that
/// the owner has now. Returns Escalation as TokenAdmin::add. Call it after
/// storage::user_roles::lockChanges.
[[nodiscard]] core::Result<QStringList>
permissionsOfNewToken(storage::Transaction &tx, const domain::Caller &maker, const QUuid &ownerId,
                      const std::optional<QStringList> &wanted);

/// Users manage their own tokens. Holders of `user.edit` also manage the tokens of service
/// accounts. For the tokens of other users they get Forbidden, and all other callers get NotFound.
class TokenAdmin
{
public:
    /// Both must outlive this object.
    TokenAdmin(const UnitOfWork &unitOfWork, crypto::RandomSource &random)
        : m_unitOfWork(unitOfWork), m_random(random)
    {}

    /// Without a list of permissions, the token keeps those that its owner has now. It gains
    /// nothing that the owner is granted later. Returns InvalidValue for an invalid name, lifetime
    /// or permission. Returns Escalation for a listed permission that the caller does not hold
    /// globally, and for a service account as domain::checkMayTakeOver.
    [[nodiscard]] core::Result<MadeToken> add(const domain::CallContext &call, const QUuid &userId,
                                              const api::NewApiToken &token) const;
    /// Lists the tokens that are not revoked, oldest first.
    [[nodiscard]] core::Result<domain::Page<api::ApiToken>>
    list(const domain::CallContext &call, const QUuid &userId,
         const domain::PageRequest &page) const;
    /// Revokes a token immediately. Returns NotFound when it belongs to another user or is already
    /// revoked. A call with one of the user's own tokens can only revoke that same token.
    [[nodiscard]] core::Result<void> revoke(const domain::CallContext &call, const QUuid &userId,
                                            const QUuid &tokenId) const;
    /// Revokes all tokens of a user, and deletes the trusts. Not for calls with one of the user's
    /// own tokens.
    [[nodiscard]] core::Result<api::RevokedAccess> revokeAll(const domain::CallContext &call,
                                                             const QUuid &userId) const;

private:
    [[nodiscard]] core::Result<api::User>
    findManaged(storage::Transaction &tx, const domain::Caller &manager, const QUuid &userId) const;
    /// Sets the permissions of a token without its own list, as older servers made them, to those
    /// that its owner has now.
    void addPermissions(storage::Transaction &tx, api::ApiToken &token) const;

    const UnitOfWork &m_unitOfWork;
    crypto::RandomSource &m_random;
};

} // namespace sb::services
