#include "server/identity/invitations/invitation_rules.h"

namespace sb::domain {

using namespace Qt::StringLiterals;
using api::InvitationStatus;

namespace {

core::Failure refuseInvitee(const QString &why, const api::User &user)
{
    return core::failure(core::ErrorCode::Conflict, why.arg(user.email), u"/email"_s);
}

core::Result<void> checkIsEnabledPerson(const api::User &user)
{
    if (user.isService())
        return refuseInvitee(u"%1 belongs to a service account, which cannot be invited."_s, user);
    if (!user.enabled)
        return refuseInvitee(u"The account for %1 is disabled. If it belongs to this person, "
                             u"enable it. Otherwise, change its email address first."_s,
                             user);
    return {};
}

InvitationStatus invitationStatusOf(const InvitationFacts &facts)
{
    if (facts.isAccepted)
        return InvitationStatus::Accepted;
    if (facts.isEnded)
        return InvitationStatus::Ended;
    if (facts.isExpired)
        return InvitationStatus::Expired;
    if (!facts.hasMail)
        return InvitationStatus::Shown;
    if (!facts.isMailFinished)
        return InvitationStatus::Queued;
    return facts.mailError.isEmpty() ? InvitationStatus::Sent : InvitationStatus::Failed;
}

QString invitationStatusText(InvitationStatus status, const QString &mailError)
{
    switch (status) {
    case InvitationStatus::Queued:
        return mailError.isEmpty()
                   ? u"The email is queued for delivery."_s
                   : u"The email has not been sent yet. The server will retry. Error: "_s +
                         mailError;
    case InvitationStatus::Sent:
        return u"The email was sent."_s;
    case InvitationStatus::Failed:
        return u"The email could not be sent. Error: "_s + mailError;
    case InvitationStatus::Shown:
        return u"This server does not send email, so the inviter needs to share the link."_s;
    case InvitationStatus::Accepted:
        return u"The invitee has set a password."_s;
    case InvitationStatus::Expired:
        return u"The link has expired. Send a new invitation."_s;
    case InvitationStatus::Ended:
        break;
    }
    return u"The link is no longer valid because the account was changed or the inviter's account "
           u"was disabled."_s;
}

} // namespace

core::Result<void> checkRenewable(const InviteesAccount &account)
{
    if (auto usable = checkIsEnabledPerson(account.user); !usable)
        return usable;
    // Also check for a past login: an account that was linked and then unlinked has no password,
    // but its owner may have used it.
    if (!account.hasUnusedInvitation || account.hasPassword || account.isLinked ||
        account.user.lastLoginAt)
        return refuseInvitee(u"%1 already has an account and cannot be invited. If they have lost "
                             u"their password, set a new one."_s,
                             account.user);
    return {};
}

core::Result<void> checkCanUseProvider(const std::optional<api::User> &user, bool createsUsers)
{
    if (user)
        return checkIsEnabledPerson(*user);
    if (createsUsers)
        return {};
    return core::failure(core::ErrorCode::WrongState,
                         u"This person does not have an account, and logging in will not create "
                         u"one because SB_OIDC_CREATE_USERS is false. Create the account first."_s,
                         u"/email"_s);
}

api::Invitation withStatus(api::Invitation invitation, const InvitationFacts &facts)
{
    const InvitationStatus status = invitationStatusOf(facts);
    invitation.status = status;
    if (status == InvitationStatus::Queued || status == InvitationStatus::Failed)
        invitation.mailError = facts.mailError;
    invitation.statusText = invitationStatusText(status, facts.mailError);
    return invitation;
}

} // namespace sb::domain
