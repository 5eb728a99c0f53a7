// The text of a notification for each kind of channel. It never contains a secret value, a
// justification or a reason. User-supplied names are never interpreted as markup, in any format.
#pragma once

#include "server/notifications/notification.h"

#include <QByteArray>
#include <QString>

namespace sb::notify {

/// Public URLs of this server. Each is empty if there is none.
struct OwnAddresses
{
    QString server = {};
    QString pages = {};
};

/// Returns one line, such as `Marta wants to change app/db`. For production, it begins with
/// `[Production]`. The middle of a long secret name is left out.
[[nodiscard]] QString subjectOf(const domain::Notification &notification);

[[nodiscard]] QString mailTextOf(const domain::Notification &notification,
                                 const OwnAddresses &own = {});
/// Returns an HTML document that loads no external resources.
[[nodiscard]] QString mailHtmlOf(const domain::Notification &notification,
                                 const OwnAddresses &own = {});
/// Returns `{type, timestamp, data}` (Standard Webhooks).
[[nodiscard]] QByteArray webhookBodyOf(const domain::Notification &notification,
                                       const OwnAddresses &own = {});
/// Returns `{text}` (Slack incoming webhooks), with names formatted as code.
[[nodiscard]] QByteArray slackBodyOf(const domain::Notification &notification,
                                     const OwnAddresses &own = {});
/// Returns a message with one Adaptive Card, in the format that Microsoft Teams workflows accept.
[[nodiscard]] QByteArray teamsBodyOf(const domain::Notification &notification,
                                     const OwnAddresses &own = {});

} // namespace sb::notify
