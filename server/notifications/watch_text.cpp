#include "server/notifications/watch_text.h"

#include "server/notifications/message_parts.h"
#include "server/platform/common/sentence_text.h"
#include "shared/api/request_text.h"
#include "shared/codec/json_writer.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"

#include <QHash>

namespace sb::notify {

using namespace Qt::StringLiterals;
using domain::Notification;
using domain::WatchedSecret;
using domain::WatchReport;

namespace {

/// A list entry for a secret or a gap. Only `place` contains user-supplied names.
struct WatchEntry
{
    QString place = {};
    QString details = {};
    QString link = {};
};

bool isDueList(const Notification &notification)
{
    return notification.event == domain::NotificationEvent::SecretsDue;
}

bool isAboutProduction(const Notification &notification)
{
    return notification.report.value().environmentType == api::toName(api::EnvironmentType::Prod);
}

QString dueSummary(const WatchReport &report)
{
    QStringList parts;
    const auto add = [&](int count, const QString &noun, const QString &state) {
        if (count > 0)
            parts.append(u"%1 %2 %3"_s.arg(domain::countText(count, noun),
                                           count == 1 ? u"is"_s : u"are"_s, state));
    };
    add(report.overdueCount, u"secret"_s, u"overdue"_s);
    add(report.soonCount, u"secret"_s, u"due within 7 days"_s);
    add(report.secretCount - report.overdueCount - report.soonCount, u"secret"_s,
        u"due within 30 days"_s);
    add(report.gapCount, u"location"_s, u"not monitored"_s);
    return core::enumeration(parts);
}

QString headlineWith(const Notification &notification, const QString &environment)
{
    const WatchReport &report = notification.report.value();
    const QString changed = u"%1 changed outside Secret Broker"_s.arg(
        report.secretCount == 1 ? u"1 secret was"_s : u"%1 secrets were"_s.arg(report.secretCount));
    return u"%1%2: %3"_s.arg(isAboutProduction(notification) ? u"[Production] "_s : QString(),
                             environment, isDueList(notification) ? dueSummary(report) : changed);
}

QString environmentNameOf(const Notification &notification)
{
    const WatchReport &report = notification.report.value();
    return report.projectName + u'/' + report.environment;
}

QString secretStateText(const Notification &notification, const WatchedSecret &secret)
{
    static const QHash<QString, QString> sentences{
        {u"overdue"_s, u"Overdue since %1."_s},
        {u"within_7_days"_s, u"Due within 7 days, on %1."_s},
        {u"within_30_days"_s, u"Due within 30 days, on %1."_s},
        {u"changed"_s, u"New version detected on %1."_s},
        {u"appeared"_s, u"New secret detected on %1."_s},
        {u"gone"_s, u"Removal detected on %1."_s}};
    const QString sentence = sentences.value(secret.state);
    if (!isDueList(notification) || !secret.leastAgeSince)
        return sentence.arg(utcText(secret.at));
    return sentence.arg(utcText(secret.at) + u" or earlier"_s) + u' ' +
           domain::leastAgeSentence(*secret.leastAgeSince, notification.at);
}

QString secretLinkOf(const Notification &notification, const WatchedSecret &secret,
                     const OwnAddresses &own)
{
    if (!isDueList(notification))
        return api::secretUrl(own.pages, secret.id);
    return own.pages.isEmpty() ? QString()
                               : own.pages + u"/new?secret="_s + core::toText(secret.id);
}

QString secretLinkTitle(const Notification &notification)
{
    return isDueList(notification) ? u"Request a change"_s : u"Open secret"_s;
}

std::vector<WatchEntry> watchEntries(const Notification &notification, const OwnAddresses &own)
{
    const WatchReport &report = notification.report.value();
    std::vector<WatchEntry> entries;
    entries.reserve(report.secrets.size());
    for (const WatchedSecret &secret : report.secrets)
        entries.push_back({.place = core::quoted(secret.secretName),
                           .details = secretStateText(notification, secret),
                           .link = secretLinkOf(notification, secret, own)});
    for (const domain::WatchGap &gap : report.gaps)
        entries.push_back(
            {.place = gap.placeText.isEmpty() ? environmentNameOf(notification) : gap.placeText,
             .details = u"Not monitored. "_s + domain::gapCauseText(gap)});
    return entries;
}

std::vector<Line> watchEnd(const Notification &notification, const OwnAddresses &own)
{
    const WatchReport &report = notification.report.value();
    QStringList more;
    if (const qint64 count = report.secretCount - std::ssize(report.secrets); count > 0)
        more.append(domain::countText(count, u"more secret"_s));
    if (const qint64 count = report.gapCount - std::ssize(report.gaps); count > 0)
        more.append(domain::countText(count, u"more location"_s));
    const bool isDue = isDueList(notification);
    const QString listAll = u"sbctl secret list %1%2"_s.arg(
        isDue ? u"--due-within 30d"_s : u"--changed-outside"_s,
        own.server.isEmpty() ? QString() : u" --server "_s + own.server);
    return withValues(
        {{u"Not listed here"_s, core::enumeration(more)},
         {u"Note"_s, isDue ? QString()
                           : u"To see who changed a secret and when, check the store's own log."_s},
         {u"List all"_s, report.secretCount > 0 ? listAll : QString()}});
}

} // namespace

QString watch_text::headline(const Notification &notification)
{
    return headlineWith(notification, environmentNameOf(notification));
}

QString watch_text::mailText(const Notification &notification, const OwnAddresses &own)
{
    QString text = headline(notification) + u".\n\n"_s;
    for (const WatchEntry &entry : watchEntries(notification, own))
        text += u"%1\n%2\n%3\n"_s.arg(
            entry.place, entry.details,
            plainLines(withValues({{secretLinkTitle(notification), entry.link}})));
    return text + plainLines(watchEnd(notification, own));
}

QString watch_text::mailHtml(const Notification &notification, const OwnAddresses &own)
{
    QString html;
    for (const WatchEntry &entry : watchEntries(notification, own))
        html += htmlEntry(entry.place, entry.details, entry.link);
    return htmlMail(headline(notification), isAboutProduction(notification),
                    html + htmlTable(watchEnd(notification, own), {}));
}

QByteArray watch_text::webhookBody(const Notification &notification, const OwnAddresses &own)
{
    const WatchReport &report = notification.report.value();
    const bool isDue = isDueList(notification);
    codec::JsonWriter json;
    json.beginObject()
        .field(u"type", isDue ? u"secrets.due"_s : u"secrets.changed_outside"_s)
        .field(u"timestamp", notification.at, codec::TimeFormat::Tn)
        .key(u"data")
        .beginObject()
        .field(u"environment_id", report.environmentId)
        .field(u"project_name", report.projectName)
        .field(u"environment", report.environment)
        .field(u"environment_type", report.environmentType)
        .fieldIfPresent(u"server_url", own.server)
        .field(u"secret_count", report.secretCount)
        .key(u"secrets")
        .beginArray();
    for (const WatchedSecret &secret : report.secrets) {
        json.beginObject()
            .field(u"secret_id", secret.id)
            .field(u"provider_type", secret.providerType)
            .fieldIfPresent(u"cluster_name", secret.clusterName)
            .fieldIfPresent(u"kv_mount", secret.kvMount)
            .field(u"secret_ref", secret.secretRef)
            .field(u"secret_name", secret.secretName)
            .field(u"state", secret.state)
            .field(isDue ? u"due_at"_s : u"noticed_at"_s, secret.at, codec::TimeFormat::Tn)
            .fieldIfPresent(u"url", secretLinkOf(notification, secret, own));
        if (isDue && secret.leastAgeSince)
            json.field(u"may_be_due_earlier", true);
        json.endObject();
    }
    json.endArray();
    if (isDue) {
        json.field(u"overdue_count", report.overdueCount).field(u"gap_count", report.gapCount);
        json.key(u"gaps").beginArray();
        for (const domain::WatchGap &gap : report.gaps)
            json.beginObject()
                .field(u"kind", gap.kind)
                .fieldIfPresent(u"provider_type", gap.providerType)
                .fieldIfPresent(u"cluster_name", gap.clusterName)
                .fieldIfPresent(u"kv_mount", gap.kvMount)
                .fieldIfPresent(u"place", gap.place)
                .endObject();
        json.endArray();
    }
    json.endObject().endObject();
    return json.take();
}

QByteArray watch_text::slackBody(const Notification &notification, const OwnAddresses &own)
{
    QString text =
        escapedForSlack(headlineWith(notification, asCode(environmentNameOf(notification))));
    for (const WatchEntry &entry : watchEntries(notification, own)) {
        text += escapedForSlack(u"\n• %1: %2"_s.arg(asCode(entry.place), entry.details));
        if (!entry.link.isEmpty())
            text += u" <%1|%2>"_s.arg(escapedForSlack(entry.link), secretLinkTitle(notification));
    }
    text += u'\n' + escapedForSlack(plainLines(watchEnd(notification, own)));
    codec::JsonWriter json;
    json.beginObject().field(u"text", text.trimmed()).endObject();
    return json.take();
}

QByteArray watch_text::teamsBody(const Notification &notification, const OwnAddresses &own)
{
    QJsonArray blocks{textBlock({textRun(headline(notification), true)})};
    for (const WatchEntry &entry : watchEntries(notification, own)) {
        QJsonObject place = textRun(entry.place, true);
        if (!entry.link.isEmpty())
            place.insert(u"selectAction"_s,
                         openUrlAction(secretLinkTitle(notification), entry.link));
        blocks.append(textBlock({place, textRun(u": "_s + entry.details, false)}));
    }
    for (const Line &line : watchEnd(notification, own))
        blocks.append(textBlock({textRun(line.title + u": "_s, true), textRun(line.value, false)}));
    return teamsCard(blocks);
}

} // namespace sb::notify
