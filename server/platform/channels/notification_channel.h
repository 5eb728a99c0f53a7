// Notification channels of a workflow or a watch: `webhook:<url>`, `slack:<url>`, `teams:<url>` or
// `email:<address>`. `email:requester` and `email:approvers` stand for the users involved in a
// request.
#pragma once

#include "shared/core/result.h"

#include <optional>
#include <vector>

#include <QString>
#include <QStringList>

namespace sb::domain {

enum class ChannelKind { Webhook, Slack, Teams, Email };

/// The prefix before the colon.
QString toName(ChannelKind kind);
std::optional<ChannelKind> channelKindFromName(QStringView name);

struct NotificationChannel
{
    ChannelKind kind = ChannelKind::Webhook;
    /// An https URL, a lowercase email address, `requester` or `approvers`. The trigger that fills
    /// the outbox replaces the last two with the users' addresses.
    QString address = {};

    bool operator==(const NotificationChannel &) const = default;
};

/// Fails with 422 invalid_value at `pointer` for an unknown kind or an invalid address. A URL must
/// be absolute and https, at most 2,000 bytes, without credentials or fragment, and not redacted.
/// The network address is checked later, when the server connects.
core::Result<NotificationChannel> notificationChannelFrom(const QString &text,
                                                          const QString &pointer);
/// Reads a list of channels: at most 20, no duplicates. Returns one detail per error.
core::Result<std::vector<NotificationChannel>> notificationChannelsFrom(const QStringList &texts,
                                                                        const QString &pointer);

/// The delivery methods that the server is configured for.
struct ChannelCapabilities
{
    bool hasWebhookSecret = true;
    bool hasMailServer = true;
};

/// Returns one sentence for each channel that the server cannot deliver to. URLs are redacted.
QStringList validateChannels(const QStringList &texts, const ChannelCapabilities &means);
/// Returns the notice for a channel that was marked as gone and is being resumed.
QString resumedText(const QString &channel);

/// Returns the channel as `<kind>:<address>`.
QString textOf(const NotificationChannel &channel);
/// Returns the channel with its URL reduced to the scheme and host, because anyone who knows the
/// path of an incoming webhook can post to it. Used for the audit trail and for users who may not
/// edit the channel.
QString redactedText(const NotificationChannel &channel);
/// These overloads parse the channel first, and return `?` for an invalid one.
QString redactedText(const QString &text);
QStringList redactedTexts(QStringList texts);

} // namespace sb::domain
