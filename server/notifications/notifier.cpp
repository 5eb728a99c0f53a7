#include "server/notifications/notifier.h"

#include "server/notifications/invitation_text.h"
#include "server/notifications/webhook_signature.h"
#include "server/platform/common/email_rules.h"
#include "shared/core/http_date.h"

#include <algorithm>

#include <QDateTime>
#include <QHostAddress>
#include <QRegularExpression>

namespace sb::notify {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using domain::ChannelKind;
using domain::Notification;

namespace {

constexpr int badRequest = 400;
constexpr int forbidden = 403;
constexpr int notFound = 404;
constexpr int gone = 410;
/// Timeout of a call. Standard Webhooks recommends 15 to 30 s.
constexpr std::chrono::seconds timeout{20};
constexpr int maxRetryAfter = 24 * 3600;

/// Returns the seconds that the Retry-After header asks for (RFC 9110: a number or a date), or 0
/// without one.
int retryAfterOf(const outbound::HttpsResponse &response)
{
    const auto retryAfter = response.header("retry-after");
    if (!retryAfter)
        return 0;
    bool isNumber = false;
    qint64 seconds = retryAfter->toLongLong(&isNumber);
    if (!isNumber) {
        const auto time = core::timestampFromHttpDate(*retryAfter);
        seconds = time ? time->seconds() - QDateTime::currentSecsSinceEpoch() : 0;
    }
    return static_cast<int>(std::clamp<qint64>(seconds, 0, maxRetryAfter));
}

/// Returns the body if it is a Slack error code, such as `channel_not_found`. Any other body is
/// dropped, because it may come from a proxy and quote the URL.
QString slacksReasonIn(const QByteArray &body)
{
    static const QRegularExpression word(uR"(\A[a-z]{1,20}(_[a-z]{1,20}){1,6}\z)"_s);
    return word.match(QString::fromLatin1(body.trimmed())).captured();
}

Result<void> deliveryResultOf(const Result<outbound::HttpsResponse> &response)
{
    if (!response) {
        // Retry even if the network rules blocked the address, because an administrator can still
        // allow its network.
        return failure(ErrorCode::Unavailable, response.error().message);
    }
    if (response->status >= 200 && response->status < 300)
        return {};
    core::Error error{.code =
                          response->status == gone ? ErrorCode::NotFound : ErrorCode::Unavailable,
                      .message = u"the receiver returned status %1"_s.arg(response->status),
                      .retryAfterSeconds = retryAfterOf(*response)};
    if (const QString reason = slacksReasonIn(response->body); !reason.isEmpty()) {
        error.message += u" (%1)"_s.arg(reason);
        if (response->status == notFound)
            error.code = ErrorCode::NotFound;
        else if (response->status == badRequest || response->status == forbidden)
            error.code = ErrorCode::InvalidValue;
    }
    return failure(std::move(error));
}

QByteArray textOf(const QUuid &id)
{
    return id.toByteArray(QUuid::WithoutBraces);
}

/// Returns the host name for the SMTP greeting. Strict relays require a fully qualified name, and
/// libcurl would use the machine's short name.
QString mailHostOf(const MailSettings &mail, const OwnAddresses &own)
{
    if (QString chosen = mail.url.path(QUrl::FullyEncoded).mid(1); !chosen.isEmpty())
        return chosen;
    const QString host = QUrl(own.server).host(QUrl::FullyEncoded);
    return host.contains(u'.') && QHostAddress(host).isNull() ? host : mail.from.section(u'@', -1);
}

std::unique_ptr<MailClient> mailClientFrom(std::optional<MailSettings> settings,
                                           const QString &host)
{
    if (!settings)
        return nullptr;
    settings->url.setPath(u'/' + host, QUrl::TolerantMode);
    return std::make_unique<MailClient>(std::move(*settings));
}

} // namespace

Notifier::Notifier(NotifierSettings settings)
    : m_https(std::move(settings.networks)), m_webhookSecret(std::move(settings.webhookSecret)),
      m_previousWebhookSecret(std::move(settings.previousWebhookSecret)),
      m_addresses(std::move(settings.addresses)), m_caPem(std::move(settings.caPem)),
      m_mailHost(settings.mail ? mailHostOf(*settings.mail, m_addresses) : QString()),
      m_mail(mailClientFrom(std::move(settings.mail), m_mailHost))
{}

QStringList Notifier::lackingKinds() const
{
    QStringList lacking;
    if (m_webhookSecret.isEmpty())
        lacking.append(toName(ChannelKind::Webhook));
    if (!m_mail)
        lacking.append(toName(ChannelKind::Email));
    return lacking;
}

Result<void> Notifier::checkMailServer() const
{
    if (!m_mail)
        return failure(ErrorCode::Unavailable, u"SB_SMTP_URL is not set"_s);
    return m_mail->check();
}

Result<void> Notifier::deliver(const Notification &notification, const std::stop_token &stop) const
{
    const auto channel = domain::notificationChannelFrom(notification.channel, {});
    if (!channel)
        return failure(ErrorCode::InvalidValue, channel.error().message);
    switch (channel->kind) {
    case ChannelKind::Email:
        return sendMail(notification, channel->address, stop);
    case ChannelKind::Slack:
        return callChat(slackBodyOf(notification, m_addresses), *channel, stop);
    case ChannelKind::Teams:
        return callChat(teamsBodyOf(notification, m_addresses), *channel, stop);
    case ChannelKind::Webhook:
        break;
    }
    return callWebhook(notification, channel->address, stop);
}

Result<void> Notifier::callWebhook(const Notification &notification, const QString &url,
                                   const std::stop_token &stop) const
{
    if (m_webhookSecret.isEmpty())
        return failure(ErrorCode::Unavailable, u"SB_WEBHOOK_SECRET is not set"_s);
    const QByteArray id = textOf(notification.id);
    // Time of this attempt, not of the event: receivers reject old timestamps.
    const QByteArray now = QByteArray::number(QDateTime::currentSecsSinceEpoch());
    const QByteArray body = webhookBodyOf(notification, m_addresses);
    QByteArray signatures = webhookSignature(receiverSecret(m_webhookSecret, url), id, now, body);
    if (!m_previousWebhookSecret.isEmpty())
        signatures +=
            ' ' + webhookSignature(receiverSecret(m_previousWebhookSecret, url), id, now, body);
    return deliveryResultOf(m_https.post({.url = QUrl(url, QUrl::StrictMode),
                                          .headers = {{"Content-Type", "application/json"},
                                                      {"webhook-id", id},
                                                      {"webhook-timestamp", now},
                                                      {"webhook-signature", signatures}},
                                          .caPem = m_caPem,
                                          .caSetting = u"SB_OUTBOUND_CA_FILE"_s,
                                          .timeout = timeout,
                                          .wantsBody = false,
                                          .stop = stop},
                                         body));
}

Result<void> Notifier::callChat(const QByteArray &message,
                                const domain::NotificationChannel &channel,
                                const std::stop_token &stop) const
{
    return deliveryResultOf(m_https.post({.url = QUrl(channel.address, QUrl::StrictMode),
                                          .headers = {{"Content-Type", "application/json"}},
                                          .caPem = m_caPem,
                                          .caSetting = u"SB_OUTBOUND_CA_FILE"_s,
                                          .timeout = timeout,
                                          .wantsBody = channel.kind == ChannelKind::Slack,
                                          .stop = stop},
                                         message));
}

Result<void> Notifier::sendMail(const Notification &notification, const QString &address,
                                const std::stop_token &stop) const
{
    if (!m_mail)
        return failure(ErrorCode::Unavailable, u"SB_SMTP_URL is not set"_s);
    Mail mail = notification.invitation ? invitationMailOf(notification, m_addresses)
                                        : Mail{.subject = subjectOf(notification),
                                               .text = mailTextOf(notification, m_addresses),
                                               .html = mailHtmlOf(notification, m_addresses)};
    mail.to = domain::mailboxOf(address).value_or(address);
    mail.messageId = QString::fromLatin1(textOf(notification.id)) + u'@' + m_mailHost;
    return m_mail->send(mail, stop);
}

} // namespace sb::notify
