#include "server/notifications/invitation_text.h"

#include "server/notifications/message_parts.h"
#include "shared/core/person_text.h"

namespace sb::notify {

using namespace Qt::StringLiterals;

Mail invitationMailOf(const domain::Notification &notification, const OwnAddresses &own)
{
    const domain::InvitationMail &invitation = notification.invitation.value();
    const QString headline = u"%1 invited you to Secret Broker"_s.arg(
        core::personText(notification.actorName, notification.actorEmail));
    QString next = u"Secret Broker lets you request and approve secret reads and changes. "_s;
    Line action{u"Set password"_s, invitation.link};
    if (!invitation.link.isEmpty()) {
        next += u"This link can be used once and is valid until %1. Don't share it: it gives "
                u"access to your account."_s.arg(utcText(invitation.expiresAt));
    } else {
        next += u"Sign in with your company account."_s;
        action = {u"Sign in"_s, own.pages.isEmpty()
                                    ? u"sbctl login --sso --server %1"_s.arg(own.server)
                                    : u"%1/"_s.arg(own.pages)};
    }
    const bool isCommand = invitation.link.isEmpty() && own.pages.isEmpty();
    const QString html = u"<p>%1</p>\n%2"_s.arg(
        next.toHtmlEscaped(),
        isCommand ? htmlTable({action}, u"font-family:monospace"_s) : htmlButton(action));
    return {.subject = headline,
            .text = u"%1.\n\n%2\n\n%3"_s.arg(headline, next, plainLines({action})),
            .html = htmlMail(headline, false, html)};
}

} // namespace sb::notify
