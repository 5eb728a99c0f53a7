// Delivers one notification to its channel: a webhook, Slack, Teams or email.
#pragma once

#include "server/notifications/mail_client.h"
#include "server/notifications/notification.h"
#include "server/notifications/notification_text.h"
#include "server/platform/channels/notification_channel.h"
#include "shared/core/secret_bytes.h"
#include "shared/outbound/https_client.h"

#include <memory>
#include <optional>
#include <stop_token>

namespace sb::notify {

struct NotifierSettings
{
    outbound::NetworkRules networks = {};
    /// Signs webhooks. When empty, no webhooks are sent.
    core::SecretBytes webhookSecret = {};
    /// Adds a second signature while receivers switch to the new secret. Empty unless a rotation is
    /// in progress.
    core::SecretBytes previousWebhookSecret = {};
    OwnAddresses addresses = {};
    /// PEM certificates that replace the system's root certificates for everything but email. If
    /// empty, the system's are used.
    QByteArray caPem = {};
    /// When absent, no email is sent.
    std::optional<MailSettings> mail = {};
};

class Notifier
{
public:
    explicit Notifier(NotifierSettings settings);

    /// Returns the kinds of channels (domain::ChannelKind) that aren't configured.
    [[nodiscard]] QStringList lackingKinds() const;

    /// Tests the mail server without sending an email. Blocks for at most a minute.
    [[nodiscard]] core::Result<void> checkMailServer() const;

    /// Delivers the notification. Blocks for at most 20 s, or for MailSettings::timeout if it sends
    /// an email. Safe on any thread.
    ///
    /// Returns InvalidValue when a retry cannot help: the channel is malformed, the mailbox does
    /// not exist, or Slack refuses the message. Returns NotFound when the receiver is gone.
    /// Returns Unavailable for all other errors. `retryAfterSeconds` is the receiver's Retry-After.
    ///
    /// Error messages contain at most the host of a URL, because the path of a webhook URL can be a
    /// secret.
    [[nodiscard]] core::Result<void> deliver(const domain::Notification &notification,
                                             const std::stop_token &stop) const;

private:
    [[nodiscard]] core::Result<void> callWebhook(const domain::Notification &notification,
                                                 const QString &url,
                                                 const std::stop_token &stop) const;
    [[nodiscard]] core::Result<void> callChat(const QByteArray &message,
                                              const domain::NotificationChannel &channel,
                                              const std::stop_token &stop) const;
    [[nodiscard]] core::Result<void> sendMail(const domain::Notification &notification,
                                              const QString &address,
                                              const std::stop_token &stop) const;

    outbound::HttpsClient m_https;
    core::SecretBytes m_webhookSecret;
    core::SecretBytes m_previousWebhookSecret;
    OwnAddresses m_addresses;
    QByteArray m_caPem;
    /// This server's name in EHLO and in message IDs.
    QString m_mailHost;
    std::unique_ptr<MailClient> m_mail;
};

} // namespace sb::notify
