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

/// Returns the permissions for a new token or trust of `ownerId`: `wanted` if given, or otherwise
/// all of the owner's current permissions. Returns Escalation in the same cases as TokenAdmin::add.
/// Call storage::user_roles::lockChanges first.
[[nodiscard]] core::Result<QStringList>
permissionsOfNewToken(storage::Transaction &tx, const domain::Caller &maker, const QUuid &ownerId,
                      const std::optional<QStringList> &wanted);

/// Users manage their own tokens. Holders of `user.edit` also manage the tokens of service
/// accounts, but get Forbidden for other people's tokens. All other callers get NotFound.
class TokenAdmin
{
public:
    /// The references must outlive this object. `hasProvider` is true if an identity provider is
    /// configured.
    TokenAdmin(const UnitOfWork &unitOfWork, crypto::RandomSource &random, bool hasProvider)
        : m_unitOfWork(unitOfWork), m_random(random), m_hasProvider(hasProvider)
    {}

    /// Creates a token. If no permissions are listed, it gets its owner's current permissions, but
    /// none that the owner is granted later. Returns InvalidValue for an invalid name, lifetime or
    /// permission. Returns Escalation if the caller doesn't hold a listed permission globally or,
    /// for a service account, if domain::checkMayTakeOver fails. Returns Forbidden if the token
    /// would be inactive until its owner logs in again.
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
    /// Revokes all of a user's tokens and deletes their trusts. Returns Forbidden if the call is
    /// made with one of that user's own tokens.
    [[nodiscard]] core::Result<api::RevokedAccess> revokeAll(const domain::CallContext &call,
                                                             const QUuid &userId) const;

private:
    [[nodiscard]] core::Result<api::User>
    findManaged(storage::Transaction &tx, const domain::Caller &manager, const QUuid &userId) const;
    /// Older servers created tokens without their own list of permissions. For such a token, fills
    /// in the owner's current permissions.
    void addPermissions(storage::Transaction &tx, api::ApiToken &token) const;

    const UnitOfWork &m_unitOfWork;
    crypto::RandomSource &m_random;
    bool m_hasProvider;
};

} // namespace sb::services
