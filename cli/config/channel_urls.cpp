#include "cli/config/channel_urls.h"

#include <algorithm>

#include <QJsonArray>
#include <QMap>
#include <QUrl>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

const QString channelsMember = u"notification_channels"_s;

QStringList channelsOf(const QJsonObject &object)
{
    return object.value(channelsMember).toVariant().toStringList();
}

bool isShortened(const QString &channel)
{
    return channel.endsWith(u"/…"_s);
}

QString shortenedChannel(const QString &channel)
{
    if (channel.startsWith("email:"_L1))
        return channel;
    const QUrl url(channel.section(u':', 1));
    return u"%1:%2://%3/…"_s.arg(channel.section(u':', 0, 0), url.scheme(), url.host());
}

QString mismatchText(const QString &channel, qsizetype listed, qsizetype stored)
{
    if (stored == 0)
        return u"The shortened URL “%1” matches no channel on the server. To add the channel, "
               u"apply the file once with its full URL. Otherwise, remove it from the file. To copy rules from another server, use “sbctl export --full-urls” there."_s
                   .arg(channel);
    return u"The shortened URL “%1” is listed %2, but matches %3 on the server. To keep the "
           u"channels as they are, list it once for each. To add or remove one, apply the file "
           u"once with full URLs, which “sbctl export --full-urls” prints."_s.arg(
               channel, listed == 1 ? u"once"_s : u"%1 times"_s.arg(listed),
               stored == 1 ? u"1 channel"_s : u"%1 channels"_s.arg(stored));
}

} // namespace

QJsonObject withShortenedUrls(QJsonObject object)
{
    if (object.contains("watch"_L1))
        object.insert(u"watch"_s, withShortenedUrls(object.value("watch"_L1).toObject()));
    for (const QString &list : {u"workflows"_s, u"projects"_s, u"environments"_s}) {
        if (!object.contains(list))
            continue;
        QJsonArray shortened;
        for (const QJsonValue &each : object.value(list).toArray())
            shortened.append(withShortenedUrls(each.toObject()));
        object.insert(list, shortened);
    }
    if (object.contains(channelsMember)) {
        QStringList channels = channelsOf(object);
        std::ranges::transform(channels, channels.begin(), shortenedChannel);
        object.insert(channelsMember, QJsonArray::fromStringList(channels));
    }
    return object;
}

bool hasShortenedUrl(const QJsonObject &object)
{
    return std::ranges::any_of(channelsOf(object), isShortened);
}

bool containsShortenedUrl(const QJsonValue &part)
{
    if (part.isArray())
        return std::ranges::any_of(part.toArray(), containsShortenedUrl);
    const QJsonObject object = part.toObject();
    return hasShortenedUrl(object) || std::ranges::any_of(object.keys(), [&](const QString &key) {
               return containsShortenedUrl(object.value(key));
           });
}

QStringList restoreUrls(QJsonObject &wanted, const QJsonObject &stored)
{
    QStringList channels;
    QMap<QString, qsizetype> listed;
    for (QString channel : channelsOf(wanted)) {
        // Treat three dots like “…”, which is hard to type. Otherwise, a URL ending in three dots
        // would overwrite the real one.
        if (channel.endsWith("/..."_L1))
            channel = channel.chopped(3) + u'…';
        if (isShortened(channel))
            ++listed[channel];
        else
            channels.append(channel);
    }
    if (listed.isEmpty())
        return {};
    QMap<QString, QStringList> remaining;
    for (const QString &channel : channelsOf(stored)) {
        if (!channels.contains(channel))
            remaining[shortenedChannel(channel)].append(channel);
    }
    QStringList errors;
    for (const auto &[channel, count] : listed.asKeyValueRange()) {
        const QStringList matches = remaining.value(channel);
        if (matches.size() != count)
            errors.append(mismatchText(shortenedChannel(channel), count, matches.size()));
        channels += matches;
    }
    channels.sort();
    wanted.insert(channelsMember, QJsonArray::fromStringList(channels));
    return errors;
}

} // namespace sb::cli
