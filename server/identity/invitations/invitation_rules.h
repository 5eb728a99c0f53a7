// Rules for who can be invited, and for an invitation's status.
#pragma once

#include "shared/api/invitation.h"
#include "shared/api/user.h"
#include "shared/core/result.h"

namespace sb::domain {

inline constexpr qint64 invitationSeconds = 3LL * 24 * 3600;

/// The existing account that has the invitee's email address.
struct InviteesAccount
{
    api::User user = {};
    /// The account was created by an invitation, and no invitation for it has been accepted.
    bool hasUnusedInvitation = false;
    bool hasPassword = false;
    bool isLinked = false;
};

/// Fails with Conflict unless the account was created by an invitation and nobody has a way to log
/// in to it.
core::Result<void> checkRenewable(const InviteesAccount &account);

/// Fails with Conflict or WrongState if the invitee couldn't log in with the identity provider.
/// `user` is the account with their email address, if any. `createsUsers` is SB_OIDC_CREATE_USERS.
core::Result<void> checkCanUseProvider(const std::optional<api::User> &user, bool createsUsers);

struct InvitationFacts
{
    bool isAccepted = false;
    bool isEnded = false;
    bool isExpired = false;
    bool hasMail = false;
    /// The email was delivered, or the server gave up on it.
    bool isMailFinished = false;
    QString mailError = {};
};

/// Returns the invitation with its status, status text and email error filled in.
[[nodiscard]] api::Invitation withStatus(api::Invitation invitation, const InvitationFacts &facts);

/// The contents of an invitation email. All members are empty if users sign in with an identity
/// provider.
struct InvitationMail
{
    QByteArray sealedLink = {};
    /// The plaintext link, which is only decrypted for a delivery attempt.
    QString link = {};
    std::optional<core::Timestamp> expiresAt = {};
};

} // namespace sb::domain
