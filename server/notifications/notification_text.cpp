#include "server/notifications/notification_text.h"

#include "server/notifications/message_content.h"
#include "server/notifications/watch_text.h"
#include "server/requests/decide/similar_requests.h"
#include "shared/api/request_text.h"
#include "shared/api/store_rules.h"
#include "shared/codec/json_writer.h"
#include "shared/core/person_text.h"
#include "shared/core/uuid_text.h"

#include <algorithm>

#include <QJsonArray>
#include <QUrl>

namespace sb::notify {

using namespace Qt::StringLiterals;
using codec::JsonWriter;
using codec::TimeFormat;
using domain::Notification;
using domain::NotificationEvent;

namespace {

QString asTyped(QString name)
{
    return name;
}

/// Shortens a long name in the middle, because both ends together identify a secret better than its
/// beginning alone: `team/…/db-password`.
QString shortened(QString name)
{
    constexpr qsizetype maxLength = 60;
    if (name.size() <= maxLength)
        return name;
    qsizetype head = maxLength / 2;
    qsizetype tail = maxLength - head - 1;
    // Don't split a surrogate pair.
    head -= name[head - 1].isHighSurrogate() ? 1 : 0;
    tail -= name[name.size() - tail].isLowSurrogate() ? 1 : 0;
    return name.replace(head, name.size() - head - tail, u'…');
}

QString firstLineOf(const MessageContent &content)
{
    return QString(content.headline + u". "_s + content.next).trimmed();
}

bool isAboutOneSet(const Notification &notification)
{
    const std::optional<QUuid> &setId = notification.requests.at(0).setId;
    return setId && std::ranges::all_of(notification.requests, [&](const auto &request) {
               return request.setId == setId;
           });
}

/// Returns the query string for the page of similar requests (resources/web/similar_page.js), or an
/// empty string if the requests must be decided one by one.
QString queryOfSimilar(const Notification &notification)
{
    const domain::NotifiedRequest &first = notification.requests.at(0);
    const auto isSimilar = [&](const api::AccessRequest &request) {
        return request.isPending() && domain::whyNotSimilar(first, request).isEmpty();
    };
    if (!domain::asksForDecision(notification.event) || notification.moreCount > 0 ||
        !std::ranges::all_of(notification.requests, isSimilar))
        return {};
    return u"?similar=%1&project=%2&environment=%3"_s.arg(
        core::toText(first.requesterId), core::toText(first.projectId.value()),
        QString::fromLatin1(QUrl::toPercentEncoding(first.environment.value())));
}

/// Returns the message's single link, with its label. The value is empty if there is no page to
/// link to.
Line linkOf(const Notification &notification, const OwnAddresses &own)
{
    const QString start = own.pages.isEmpty() ? QString() : own.pages + u'/';
    // A colleague who is asked for a value may not be allowed to see the request, so link to the
    // start page, which shows what they are asked for.
    if (isForSupplier(notification))
        return {u"Open Secret Broker"_s,
                notification.event == NotificationEvent::ValueAsked ? start : QString()};
    if (notification.event == NotificationEvent::UndoRequested)
        return {u"Open your request"_s,
                api::requestUrl(own.pages, notification.requests.at(0).undoesId.value())};
    // By default, a requester's start page shows the list of secrets or the requests awaiting their
    // vote. A link to their own requests therefore has to select the view explicitly.
    const bool areOwn = !domain::asksForDecision(notification.event) &&
                        notification.goesTo(notification.requests.at(0).requesterEmail);
    // The page of any request in a set shows the whole set, so link to a request from this message.
    // The reader may not be allowed to see the set's first request.
    if (isAboutOneSet(notification))
        return {u"Open set"_s, api::requestUrl(own.pages, notification.requests.at(0).id)};
    if (notification.requests.size() > 1) {
        const QString query = areOwn ? u"?view=mine"_s : queryOfSimilar(notification);
        return {u"Open requests"_s, start.isEmpty() ? start : QString(start + query)};
    }
    return {u"Open request"_s, api::requestUrl(own.pages, notification.requests.at(0).id)};
}

/// Returns the sbctl command to show when there is no link.
Line commandOf(const Notification &notification, const OwnAddresses &own)
{
    if (!linkOf(notification, own).value.isEmpty() ||
        notification.event == NotificationEvent::ValueUnneeded)
        return {};
    const domain::NotifiedRequest &request = notification.requests.at(0);
    const QString id = core::toText(request.id);
    const auto command = [&](const QString &title, const QString &words) {
        return Line{title, u"sbctl "_s + words +
                               (own.server.isEmpty() ? QString() : u" --server "_s + own.server)};
    };
    if (notification.event == NotificationEvent::ValueAsked)
        return command(u"Enter"_s, u"value enter "_s + id);
    if (notification.event == NotificationEvent::Answered)
        return command(u"Read"_s, u"request comments "_s + id);
    if (notification.event == NotificationEvent::UndoRequested)
        return command(u"Show"_s, u"request show "_s + core::toText(request.undoesId.value()));
    if (isAboutOneSet(notification))
        return command(u"Show"_s, u"request show "_s + id);
    if (notification.requests.size() > 1)
        return command(u"List"_s, domain::asksForDecision(notification.event)
                                      ? u"request list --inbox"_s
                                      : u"request list"_s);
    return request.valuesExpireAt && notification.goesTo(request.requesterEmail)
               ? command(u"Reveal"_s, u"reveal "_s + id)
               : command(u"Show"_s, u"request show "_s + id);
}

void writeGroups(JsonWriter &json, const api::Quorum &quorum)
{
    json.key(u"groups").beginArray();
    for (const api::GroupVotes &group : quorum.groups)
        json.beginObject()
            .fieldIfPresent(u"role_name", group.roleName)
            .field(u"min_approvers", group.minApprovers)
            .endObject();
    json.endArray();
}

} // namespace

QString subjectOf(const Notification &notification)
{
    return notification.report ? watch_text::headline(notification)
                               : messageContentOf(notification, Medium::Mail, shortened).headline;
}

QString mailTextOf(const Notification &notification, const OwnAddresses &own)
{
    if (notification.report)
        return watch_text::mailText(notification, own);
    const MessageContent content = messageContentOf(notification, Medium::Mail, asTyped);
    QString middle;
    for (const MessageWarning &warning : content.warnings)
        middle += u"Warning: %1\n"_s.arg(warning.text);
    middle += plainLines(withValues({linkOf(notification, own), commandOf(notification, own)}));
    return firstLineOf(content) + u"\n\n"_s + (middle.isEmpty() ? middle : middle + u'\n') +
           plainLines(content.facts);
}

QString mailHtmlOf(const Notification &notification, const OwnAddresses &own)
{
    if (notification.report)
        return watch_text::mailHtml(notification, own);
    const MessageContent content = messageContentOf(notification, Medium::Mail, asTyped);
    QString html =
        content.next.isEmpty() ? QString() : u"<p>%1</p>\n"_s.arg(content.next.toHtmlEscaped());
    for (const MessageWarning &warning : content.warnings)
        html +=
            u"<p style=\"border-left:6px solid %1;padding-left:10px\"><b>Warning:</b> %2</p>\n"_s
                .arg(warning.isMistake ? u"#b0221b"_s : u"#838e9e"_s, warning.text.toHtmlEscaped());
    if (const Line link = linkOf(notification, own); !link.value.isEmpty())
        html += htmlButton(link);
    if (const Line command = commandOf(notification, own); !command.value.isEmpty())
        html += htmlTable({command}, u"font-family:monospace"_s);
    return htmlMail(content.headline, content.isProduction, html + htmlTable(content.facts, {}));
}

QByteArray webhookBodyOf(const Notification &notification, const OwnAddresses &own)
{
    if (notification.report)
        return watch_text::webhookBody(notification, own);
    const domain::NotifiedRequest &request = notification.requests.at(0);
    JsonWriter json;
    json.beginObject()
        .field(u"type", u"request."_s + domain::toName(notification.event))
        .field(u"timestamp", notification.at, TimeFormat::Tn)
        .key(u"data")
        .beginObject()
        .field(u"request_id", request.id)
        .field(u"type", request.type.text())
        .field(u"requester_name", request.requesterName)
        .field(u"requester_email", request.requesterEmail)
        .field(u"target_provider_type", request.targetProviderType)
        .field(u"effective_ref", request.effectiveRef)
        .fieldIfPresent(u"secret_name", request.secretName)
        .fieldIfPresent(u"cluster_name", request.clusterName.value_or(QString()))
        .fieldIfPresent(u"kv_mount", request.kvMount.value_or(QString()))
        .fieldIfPresent(u"project_name", request.projectName)
        .fieldIfPresent(u"environment", request.environment.value_or(QString()))
        .fieldIfPresent(u"environment_type",
                        request.environmentType ? request.environmentType->text() : QString())
        .field(u"workflow_name", request.snapshot.workflowName);
    if (request.notBefore)
        json.field(u"not_before", *request.notBefore, TimeFormat::Tn);
    if (request.correctsId)
        json.field(u"corrects_id", *request.correctsId);
    if (request.setId)
        json.field(u"set_id", *request.setId).field(u"set_size", request.setSize.value());
    if (request.undoesId)
        json.field(u"undoes_id", *request.undoesId);
    if (request.emergency && notification.event != NotificationEvent::Submitted)
        json.field(u"emergency_by",
                   core::personText(request.emergency->userName, request.emergency->userEmail));
    json.fieldIfPresent(u"server_url", own.server)
        .fieldIfPresent(u"url", api::requestUrl(own.pages, request.id));
    if (request.accessSeconds)
        json.field(u"access_seconds", *request.accessSeconds);
    if (request.accessRequestId)
        json.field(u"access_request_id", *request.accessRequestId);
    if (!request.removedKeys.isEmpty())
        json.field(u"removed_key_count", static_cast<int>(request.removedKeys.size()));
    if (api::isWholeValue(request.targetProviderConfig))
        json.field(u"whole_value", true);
    if (request.deletesOrRestores())
        json.field(request.deletesSecret ? u"deletes_secret"_s : u"restores_secret"_s, true);
    if (request.quorum)
        writeGroups(json, *request.quorum);
    json.endObject().endObject();
    return json.take();
}

QByteArray slackBodyOf(const Notification &notification, const OwnAddresses &own)
{
    if (notification.report)
        return watch_text::slackBody(notification, own);
    MessageContent content = messageContentOf(notification, Medium::Chat, asCode);
    const Line command = commandOf(notification, own);
    content.facts.push_back({command.title, asCode(command.value)});
    QString text = escapedForSlack(firstLineOf(content)) + u'\n';
    if (const Line link = linkOf(notification, own); !link.value.isEmpty())
        text += u"<%1|%2>\n"_s.arg(escapedForSlack(link.value), link.title);
    text += escapedForSlack(plainLines(withValues(std::move(content.facts))));
    JsonWriter json;
    json.beginObject().field(u"text", text.trimmed()).endObject();
    return json.take();
}

QByteArray teamsBodyOf(const Notification &notification, const OwnAddresses &own)
{
    if (notification.report)
        return watch_text::teamsBody(notification, own);
    MessageContent content = messageContentOf(notification, Medium::Chat, asTyped);
    content.facts.push_back(commandOf(notification, own));
    QJsonArray blocks{textBlock({textRun(firstLineOf(content), true)})};
    for (const Line &line : withValues(std::move(content.facts)))
        blocks.append(textBlock({textRun(line.title + u": "_s, true), textRun(line.value, false)}));
    const Line link = linkOf(notification, own);
    return teamsCard(blocks, link.value.isEmpty()
                                 ? QJsonArray()
                                 : QJsonArray{openUrlAction(link.title, link.value)});
}

} // namespace sb::notify
