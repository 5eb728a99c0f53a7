// The tokens that identity providers use to call the SCIM routes.
#pragma once

#include "server/identity/login/failed_attempts.h"
#include "server/platform/common/page.h"
#include "server/platform/transactions/unit_of_work.h"
#include "shared/api/scim_token.h"
#include "shared/core/secret_bytes.h"
#include "shared/crypto/random_source.h"

namespace sb::services {

struct MadeScimToken
{
    api::ScimToken token = {};
    /// `sbs_` and 43 characters, returned only once. Only the hash is stored.
    core::SecretBytes secret = {};
};

class ScimTokens
{
public:
    /// All arguments must outlive this object.
    ScimTokens(const UnitOfWork &unitOfWork, crypto::RandomSource &random,
               const FailedAttempts &failedAttempts)
        : m_unitOfWork(unitOfWork), m_random(random), m_failedAttempts(failedAttempts)
    {}

    /// Creates a token. Several tokens can be valid at the same time, so that one can be replaced
    /// without a gap. Returns InvalidValue for an invalid name. Returns Escalation unless the
    /// caller has all permissions, because whoever has the token can put users into groups, and so
    /// give them roles.
    [[nodiscard]] core::Result<MadeScimToken> add(const domain::CallContext &call,
                                                  const QString &name) const;
    /// Oldest first.
    [[nodiscard]] core::Result<domain::Page<api::ScimToken>>
    list(const domain::PageRequest &page) const;
    /// Returns NotFound for an unknown or revoked token.
    [[nodiscard]] core::Result<void> revoke(const domain::CallContext &call, const QUuid &id) const;

    /// Returns the identity behind a credential, or the same Unauthenticated error for every
    /// invalid one.
    [[nodiscard]] core::Result<domain::Caller> identify(const domain::CallContext &call,
                                                        const QByteArray &credential) const;

private:
    const UnitOfWork &m_unitOfWork;
    crypto::RandomSource &m_random;
    const FailedAttempts &m_failedAttempts;
};

/// Returns Unauthenticated if the caller's SCIM token was revoked while the call waited for a lock.
[[nodiscard]] core::Result<void> checkScimCaller(storage::Transaction &tx,
                                                 const domain::CallContext &call);

} // namespace sb::services
