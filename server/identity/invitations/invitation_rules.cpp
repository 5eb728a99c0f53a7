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
        return refuseInvitee(
            u"The address %1 belongs to a service account, which cannot be invited."_s, user);
    if (!user.enabled)
        return refuseInvitee(u"The account of %1 is disabled. Enable it if it belongs to this "
                             "person. Otherwise give it another address first."_s,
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
                   ? u"The mail is queued."_s
                   : u"The mail is not sent yet, and the server tries again. Cause: "_s + mailError;
    case InvitationStatus::Sent:
        return u"The mail was sent."_s;
    case InvitationStatus::Failed:
        return u"The mail could not be sent. Cause: "_s + mailError;
    case InvitationStatus::Shown:
        return u"The server sends no mails, so the inviter passes the link on."_s;
    case InvitationStatus::Accepted:
        return u"The person has set a password."_s;
    case InvitationStatus::Expired:
        return u"The link has expired. Invite the person again."_s;
    case InvitationStatus::Ended:
        break;
    }
    return u"The link has ended, because the account was changed or the inviter was disabled."_s;
}

} // namespace

core::Result<void> checkRenewable(const InviteesAccount &account)
{
    if (auto usable = checkIsEnabledPerson(account.user); !usable)
        return usable;
    // An account that was linked and unlinked has no password, but its owner may have worked in it.
    if (!account.hasUnusedInvitation || account.hasPassword || account.isLinked ||
        account.user.lastLoginAt)
        return refuseInvitee(
            u"The address %1 has an account already, which no invitation opens. If its "
            "password is lost, set a new one."_s,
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
                         u"This person has no account, and a login creates none, because "
                         "SB_OIDC_CREATE_USERS is false. Create the account first."_s,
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
