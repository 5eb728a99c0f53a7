// Text of a notification for each kind of channel. It never contains a secret value, a
// justification or a reason. Names that users chose stay text in every format.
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
/// Returns a document that loads nothing.
[[nodiscard]] QString mailHtmlOf(const domain::Notification &notification,
                                 const OwnAddresses &own = {});
/// Returns `{type, timestamp, data}` (Standard Webhooks).
[[nodiscard]] QByteArray webhookBodyOf(const domain::Notification &notification,
                                       const OwnAddresses &own = {});
/// Returns `{text}` (Slack incoming webhooks), with names set as code.
[[nodiscard]] QByteArray slackBodyOf(const domain::Notification &notification,
                                     const OwnAddresses &own = {});
/// Returns a message with one Adaptive Card, as the workflows of Microsoft Teams take it.
[[nodiscard]] QByteArray teamsBodyOf(const domain::Notification &notification,
                                     const OwnAddresses &own = {});

} // namespace sb::notify
