// The human-readable content of a message about requests, independent of its format.
#pragma once

#include "server/notifications/message_parts.h"
#include "server/notifications/notification.h"

namespace sb::notify {

/// Called with each user-supplied string, to quote it as the output format requires.
using Quoting = QString (*)(QString);

struct MessageWarning
{
    QString text = {};
    bool isMistake = false;
};

struct MessageContent
{
    /// Has no trailing period.
    QString headline = {};
    /// What the reader is asked to do, or what happens next.
    QString next = {};
    bool isProduction = false;
    std::vector<Line> facts = {};
    /// Warnings that an email about a single request shows above its link. Other messages list
    /// their warnings in `facts`.
    std::vector<MessageWarning> warnings = {};
};

/// Only emails list key names and approvers, because a chat has a wider audience.
enum class Medium { Mail, Chat };

/// The notification must have a request.
[[nodiscard]] MessageContent messageContentOf(const domain::Notification &notification,
                                              Medium medium, Quoting quote);

/// Returns whether the message goes to a colleague who was asked for a value. That reader may not
/// be allowed to see anything else about the request.
[[nodiscard]] bool isForSupplier(const domain::Notification &notification);

} // namespace sb::notify
