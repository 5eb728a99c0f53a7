#include "server/identity/invitations/invitation_links.h"

#include "server/identity/invitations/invitation_repository.h"
#include "server/identity/login/login_counter_repository.h"
#include "server/identity/login/password_rules.h"
#include "server/identity/users/user_repository.h"
#include "server/platform/common/address_block.h"
#include "server/platform/crypto/password_hash.h"
#include "shared/crypto/sha256.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using storage::Transaction;

namespace {

core::Failure deadInvitation()
{
    return failure(
        ErrorCode::NotFound,
        u"This link does not work. It may be incomplete, expired or already used. If you have "
        u"already set your password, sign in. Otherwise, ask for a new invitation."_s);
}

} // namespace

Result<api::OpenedInvitation> InvitationLinks::open(const domain::CallContext &call,
                                                    const core::SecretBytes &token) const
{
    if (const auto taken = m_calls.take(addressBlock(call.peerAddress)); !taken.isAdmitted)
        return failure(core::Error{.code = ErrorCode::RateLimited,
                                   .message = u"Too many attempts. Try again in a minute."_s,
                                   .retryAfterSeconds = taken.secondsToNext});
    return m_unitOfWork.readOnce([&](Transaction &tx) -> Result<api::OpenedInvitation> {
        auto opened = storage::invitations::findByLink(tx, crypto::sha256(token.span()));
        if (!opened)
            return deadInvitation();
        return std::move(*opened);
    });
}

Result<void> InvitationLinks::accept(const domain::CallContext &call,
                                     const core::SecretBytes &token,
                                     const core::SecretBytes &password) const
{
    // Check the link first, so that nobody can make the server hash a password without a valid
    // link.
    const auto opened = open(call, token);
    if (!opened)
        return failure(opened);
    if (auto fit = domain::checkPassword(password, opened->email, u"/password"_s); !fit)
        return fit;
    const QString hash = crypto::hashPassword(password);
    const QString owner = userResource(opened->userId);

    const auto accepted = m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<bool>> {
        // Renewing the invitation also starts by locking the user. A concurrent renewal therefore
        // either sees the new password, or replaces the link before it can be used here.
        if (!storage::users::findForUpdate(tx, opened->userId) ||
            !storage::invitations::accept(tx, crypto::sha256(token.span())))
            return deadInvitation();
        storage::users::setPassword(tx, opened->userId, hash, false);
        // Failed logins from before the account had a password must not lock its owner out.
        storage::login_counters::clear(tx, m_fingerprints.ofLoginSubject(opened->email));
        return Audited<bool>(true, AuditEvent{.action = u"user.accept_invitation"_s,
                                              .resource = owner,
                                              .metadata = {{u"email"_s, opened->email},
                                                           {u"address"_s, call.peerAddress}},
                                              .actor = owner});
    });
    return accepted ? Result<void>() : Result<void>(failure(accepted));
}

} // namespace sb::services
