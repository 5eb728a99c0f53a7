#include "server/identity/oidc/oidc_renewal.h"

#include "server/identity/login/session_repository.h"

#include <stdexcept>

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using storage::RefreshToken;
using storage::Transaction;

int OidcRenewal::renewDue(const domain::CallContext &system, int most) const
{
    using Due = std::optional<RefreshToken>;
    for (int done = 0; done < most; ++done) {
        const auto due = m_unitOfWork.write(system, [&](Transaction &tx) -> Result<Unaudited<Due>> {
            return Unaudited<Due>{AuditExemption::LeaseRenewal,
                                  storage::refresh_tokens::takeDue(tx, m_pause)};
        });
        if (!due || !*due)
            return done;
        const RefreshToken &token = **due;
        const auto sealed = renewed(token);
        if (!sealed && sealed.error().code == ErrorCode::InvalidCredentials) {
            end(system, token, sealed.error().message);
            continue;
        }
        if (!sealed)
            throw std::runtime_error("Could not recheck logins with the identity provider. " +
                                     sealed.error().message.toStdString());
        if (sealed->isEmpty())
            continue;
        (void)m_unitOfWork.write(system, [&](Transaction &tx) -> Result<Unaudited<bool>> {
            return Unaudited<bool>{AuditExemption::LeaseRenewal,
                                   storage::refresh_tokens::replace(tx, token, *sealed)};
        });
    }
    return most;
}

Result<QByteArray> OidcRenewal::renewed(const RefreshToken &token) const
{
    const auto old = m_fingerprints.openRefreshToken(token.userId, token.sealed);
    // If the token can't be decrypted, end the session. Otherwise, the person could stay logged in
    // without ever being rechecked.
    if (!old)
        return failure(ErrorCode::InvalidCredentials, old.error().message);
    const auto next = m_provider.refresh(*old);
    if (!next)
        return failure(next);
    return next->isEmpty() ? QByteArray() : m_fingerprints.sealRefreshToken(token.userId, *next);
}

void OidcRenewal::end(const domain::CallContext &system, const RefreshToken &token,
                      const QString &reason) const
{
    (void)m_unitOfWork.write(system, [&](Transaction &tx) -> Result<MaybeAudited<bool>> {
        // The session may have ended meanwhile.
        if (!storage::refresh_tokens::remove(tx, token) ||
            !storage::sessions::revoke(tx, token.sessionId))
            return MaybeAudited<bool>{.whyNone = AuditExemption::LeaseRenewal};
        return MaybeAudited<bool>{.value = true,
                                  .events = {{.action = u"auth.logout"_s,
                                              .resource = userResource(token.userId),
                                              .metadata = {{u"cause"_s, u"identity provider"_s},
                                                           {u"reason"_s, reason},
                                                           {u"sessions_ended"_s, 1}},
                                              .actor = u"system"_s}}};
    });
}

} // namespace sb::services
