// Lets the holder of an invitation link see whose account it is for, and set that account's
// password.
#pragma once

#include "server/platform/common/token_buckets.h"
#include "server/platform/transactions/fingerprint_key.h"
#include "server/platform/transactions/unit_of_work.h"
#include "shared/api/invitation.h"

namespace sb::services {

class InvitationLinks
{
public:
    /// The limit for each IP address, counted separately on each server.
    static constexpr int callsPerMinute = 30;

    /// Both arguments must outlive this object.
    InvitationLinks(const UnitOfWork &unitOfWork, const FingerprintKey &fingerprints)
        : m_unitOfWork(unitOfWork), m_fingerprints(fingerprints)
    {}

    /// Looks up the invitation without changing anything. Returns RateLimited for too many calls,
    /// and the same NotFound error for every link that doesn't work.
    [[nodiscard]] core::Result<api::OpenedInvitation> open(const domain::CallContext &call,
                                                           const core::SecretBytes &token) const;
    /// Sets the account's password, but doesn't open a session. The link is only used up on
    /// success. Returns the same errors as `open`, plus InvalidValue for an unacceptable password.
    /// Slow, because it hashes the password.
    [[nodiscard]] core::Result<void> accept(const domain::CallContext &call,
                                            const core::SecretBytes &token,
                                            const core::SecretBytes &password) const;

private:
    const UnitOfWork &m_unitOfWork;
    const FingerprintKey &m_fingerprints;
    mutable TokenBuckets m_calls{callsPerMinute};
};

} // namespace sb::services
