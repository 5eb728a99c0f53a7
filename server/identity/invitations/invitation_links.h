// What the holder of an invitation's link can do: see whose account it is, and set its password.
#pragma once

#include "server/identity/login/password_rules.h"
#include "server/platform/common/token_buckets.h"
#include "server/platform/transactions/fingerprint_key.h"
#include "server/platform/transactions/unit_of_work.h"
#include "shared/api/invitation.h"

namespace sb::services {

class InvitationLinks
{
public:
    /// Calls that one address may make in a minute, on each server.
    static constexpr int callsPerMinute = 30;

    /// Both arguments must outlive this object.
    InvitationLinks(const UnitOfWork &unitOfWork, const FingerprintKey &fingerprints)
        : m_unitOfWork(unitOfWork), m_fingerprints(fingerprints)
    {}

    /// Changes nothing. Returns RateLimited, or the same NotFound for every link that does not
    /// work.
    [[nodiscard]] core::Result<api::OpenedInvitation> open(const domain::CallContext &call,
                                                           const core::SecretBytes &token) const;
    /// Has the errors of `open`, and InvalidValue for the password. Only a success uses the link
    /// up. It opens no session. Slow, because it hashes the password.
    [[nodiscard]] core::Result<void> accept(const domain::CallContext &call,
                                            const core::SecretBytes &token,
                                            const core::SecretBytes &password,
                                            domain::PasswordStrength strength) const;

private:
    const UnitOfWork &m_unitOfWork;
    const FingerprintKey &m_fingerprints;
    mutable TokenBuckets m_calls{callsPerMinute};
};

} // namespace sb::services
