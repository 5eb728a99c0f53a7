#include "server/platform/channels/notification_channel.h"

#include "server/platform/common/email_rules.h"
#include "server/platform/common/enum_names.h"
#include "server/platform/common/name_rules.h"
#include "shared/api/typed_input.h"
#include "shared/core/json_pointer.h"

#include <algorithm>

#include <QUrl>

using namespace Qt::StringLiterals;

namespace sb::domain {

namespace {

/// In bytes of UTF-8. The limit is needed because the outbox has a unique index on the channel, and
/// an index row holds at most 2,704 bytes.
constexpr qsizetype maxUrlBytes = 2000;
constexpr qsizetype maxChannels = 20;
/// Replaces the path in a redacted URL.
const QString redactedPath = QStringLiteral("/…");

constexpr EnumNames<ChannelKind, 4> channelKindNames{{{ChannelKind::Webhook, u"webhook"},
                                                      {ChannelKind::Slack, u"slack"},
                                                      {ChannelKind::Teams, u"teams"},
                                                      {ChannelKind::Email, u"email"}}};

/// Returns what is wrong with a webhook URL, or an empty string.
QString validateUrl(const QString &text)
{
    if (text.toUtf8().size() > maxUrlBytes)
        return u"must be at most %1 bytes"_s.arg(maxUrlBytes);
    const QUrl url(text, QUrl::StrictMode);
    const bool isPlain = !text.contains(u' ') && !containsControlCharacter(text);
    if (!isPlain || !url.isValid() || url.host().isEmpty() || url.scheme() != "https"_L1)
        return u"must be an https URL such as https://example.org/hook"_s;
    if (!url.userInfo().isEmpty())
        return u"must not contain a username or password"_s;
    if (url.hasFragment())
        return u"must not have a fragment (#…)"_s;
    if (text.endsWith(redactedPath))
        return u"is a redacted URL; enter the full URL again"_s;
    return {};
}

} // namespace

QString toName(ChannelKind kind)
{
    return toName(channelKindNames, kind);
}

std::optional<ChannelKind> channelKindFromName(QStringView name)
{
    return fromName(channelKindNames, name);
}

core::Result<NotificationChannel> notificationChannelFrom(const QString &text,
                                                          const QString &pointer)
{
    const qsizetype colon = text.indexOf(u':');
    const auto kind = colon < 0 ? std::nullopt : channelKindFromName(text.first(colon));
    if (!kind)
        return core::failure(core::ErrorCode::InvalidValue,
                             u"must begin with “webhook:”, “slack:”, “teams:” or “email:”"_s,
                             pointer);
    const QString address = text.mid(colon + 1);
    if (*kind == ChannelKind::Email) {
        if (address == "requester"_L1 || address == "approvers"_L1)
            return NotificationChannel{.kind = *kind, .address = address};
        const auto email = checkExistingEmail(address, pointer);
        if (!email)
            return core::failure(email);
        if (!mailboxOf(*email))
            return core::failure(core::ErrorCode::InvalidValue,
                                 u"must have a host after the @, and only printable ASCII "
                                 u"characters before it, excluding < > , ; \" and \\"_s,
                                 pointer);
        return NotificationChannel{.kind = *kind, .address = *email};
    }
    if (const QString fault = validateUrl(address); !fault.isEmpty())
        return core::failure(core::ErrorCode::InvalidValue, fault, pointer);
    return NotificationChannel{.kind = *kind, .address = address};
}

core::Result<std::vector<NotificationChannel>> notificationChannelsFrom(const QStringList &texts,
                                                                        const QString &pointer)
{
    if (texts.size() > maxChannels)
        return core::failure(core::ErrorCode::InvalidValue,
                             u"must have at most %1 entries"_s.arg(maxChannels), pointer);
    std::vector<NotificationChannel> channels;
    core::Error error{.code = core::ErrorCode::InvalidValue};
    for (qsizetype at = 0; at < texts.size(); ++at) {
        const QString place = core::jsonPointer(pointer, QString::number(at));
        const QString pasted = texts[at].startsWith("email:"_L1)
                                   ? api::validateTypedAddress(texts[at].section(u':', 1))
                                   : QString();
        const core::Result<NotificationChannel> channel =
            pasted.isEmpty() ? notificationChannelFrom(texts[at], place)
                             : core::failure(core::ErrorCode::InvalidValue, pasted, place);
        if (!channel) {
            error.details.append_range(channel.error().details);
        } else if (std::ranges::contains(channels, *channel)) {
            error.details.push_back({place, u"is listed twice"_s});
        } else {
            channels.push_back(*channel);
        }
    }
    if (!error.details.empty())
        return core::failure(std::move(error));
    return channels;
}

QStringList validateChannels(const QStringList &texts, const ChannelCapabilities &means)
{
    QStringList faults;
    for (const QString &text : texts) {
        const auto channel = notificationChannelFrom(text, {});
        if (!channel)
            continue;
        const auto add = [&](const QString &setting) {
            faults.append(u"%1 will not receive notifications until %2 is set on the server."_s.arg(
                redactedText(*channel), setting));
        };
        if (channel->kind == ChannelKind::Webhook && !means.hasWebhookSecret)
            add(u"SB_WEBHOOK_SECRET"_s);
        if (channel->kind == ChannelKind::Email && !means.hasMailServer)
            add(u"SB_SMTP_URL"_s);
    }
    return faults;
}

QString resumedText(const QString &channel)
{
    return u"Notifications to %1 were paused after it returned 410 or 404 (gone). They will now "
           u"resume."_s.arg(redactedText(channel));
}

QString textOf(const NotificationChannel &channel)
{
    return toName(channel.kind) + u':' + channel.address;
}

QString redactedText(const NotificationChannel &channel)
{
    if (channel.kind == ChannelKind::Email)
        return textOf(channel);
    const QUrl url(channel.address);
    return toName(channel.kind) + u':' + url.scheme() + u"://"_s + url.host() + redactedPath;
}

QString redactedText(const QString &text)
{
    const auto channel = notificationChannelFrom(text, {});
    return channel ? redactedText(*channel) : u"?"_s;
}

QStringList redactedTexts(QStringList texts)
{
    for (QString &text : texts)
        text = redactedText(text);
    return texts;
}

} // namespace sb::domain
