// The human-readable content of a message about requests, independent of its format.
#pragma once

#include "server/notifications/message_parts.h"
#include "server/notifications/notification.h"

namespace sb::notify {

/// Gets each text that a user has chosen, and returns it as the format needs it.
using Quoting = QString (*)(QString);

struct MessageWarning
{
    QString text = {};
    bool isMistake = false;
};

struct MessageContent
{
    /// Without a full stop.
    QString headline = {};
    /// Why the message needs the reader, or what is next.
    QString next = {};
    bool isProduction = false;
    std::vector<Line> facts = {};
    /// Warnings that a mail about one request shows above its link. Other messages have their
    /// warnings among `facts`.
    std::vector<MessageWarning> warnings = {};
};

/// Only mails name keys and approvers. A chat has more readers.
enum class Medium { Mail, Chat };

/// The notification must have a request.
[[nodiscard]] MessageContent messageContentOf(const domain::Notification &notification,
                                              Medium medium, Quoting quote);

/// Such a reader may see nothing else of the request.
[[nodiscard]] bool isForSupplier(const domain::Notification &notification);

} // namespace sb::notify
