#include "server/notifications/notification_text.h"

#include "server/notifications/message_parts.h"
#include "server/notifications/watch_text.h"
#include "shared/api/access_text.h"
#include "shared/api/change_text.h"
#include "shared/api/request_text.h"
#include "shared/codec/json_writer.h"
#include "shared/core/person_text.h"
#include "shared/core/timestamp_text.h"
#include "shared/model/request_warning.h"

#include <algorithm>
#include <iterator>

#include <QJsonArray>

namespace sb::notify {

using namespace Qt::StringLiterals;
using codec::JsonWriter;
using codec::TimeFormat;
using domain::Notification;
using domain::NotificationEvent;

namespace {

QString happened(const Notification &notification)
{
    switch (notification.event) {
    case NotificationEvent::Submitted:
    case NotificationEvent::Waiting:
        return u"needs approval"_s;
    case NotificationEvent::Approved:
        return u"was approved"_s;
    case NotificationEvent::Rejected:
        return u"was rejected"_s;
    case NotificationEvent::Executed:
        return u"was executed"_s;
    case NotificationEvent::Failed:
        return u"failed"_s;
    case NotificationEvent::Expired:
    case NotificationEvent::SecretsDue:
    case NotificationEvent::ChangedOutside:
        break;
    case NotificationEvent::Cancelled:
        return u"was withdrawn"_s;
    case NotificationEvent::Expiring:
        return u"has values that will be deleted soon"_s;
    case NotificationEvent::ValueAsked:
        return u"needs a value from you"_s;
    case NotificationEvent::ValueUnneeded:
        return u"no longer needs a value from you"_s;
    case NotificationEvent::Answered:
        return u"has an answer for you"_s;
    case NotificationEvent::Commented:
        return u"has a new comment"_s;
    case NotificationEvent::Emergency:
        return u"was approved in an emergency"_s +
               (notification.isReviewed ? QString() : u" and needs a review"_s);
    }
    return u"expired"_s;
}

QString untilText(const Notification &notification)
{
    return utcText(notification.valuesExpireAt);
}

/// Empty when the change no longer waits.
QString notBeforeText(const Notification &notification)
{
    const bool waits = notification.event == NotificationEvent::Submitted ||
                       notification.event == NotificationEvent::Approved ||
                       notification.event == NotificationEvent::Emergency ||
                       notification.event == NotificationEvent::Commented;
    return waits ? utcText(notification.notBefore) : QString();
}

QString lengthOf(const Notification &notification)
{
    return api::accessLengthText(notification.accessSeconds.value_or(0));
}

QString accessOf(const Notification &notification)
{
    return notification.accessSeconds
               ? u"any number of reveals for %1, from the first one"_s.arg(lengthOf(notification))
               : QString();
}

QString commenterOf(const Notification &notification)
{
    return notification.event == NotificationEvent::Commented ? notification.actor : QString();
}

QString correctedOf(const Notification &notification)
{
    return notification.correctsId ? notification.correctsId->toString(QUuid::WithoutBraces)
                                   : QString();
}

QString undoneOf(const Notification &notification)
{
    return notification.undoesId ? notification.undoesId->toString(QUuid::WithoutBraces)
                                 : QString();
}

/// Returns the words after `Request to`.
QString actionOf(const Notification &notification)
{
    if (notification.type != domain::RequestType::Patch)
        return u"read"_s;
    if (notification.undoesId)
        return u"undo a change of"_s;
    if (notification.isWholeValue)
        return u"replace the whole content of"_s;
    const qsizetype removed = notification.removedKeys.size();
    if (removed == 0)
        return u"change"_s;
    const QString keys = removed == 1 ? u"1 key"_s : u"%1 keys"_s.arg(removed);
    return (removed == notification.keys.size() ? u"remove %1 from"_s
                                                : u"write values and remove %1 in"_s)
        .arg(keys);
}

QString idOf(const Notification &notification)
{
    return notification.requestId.toString(QUuid::WithoutBraces);
}

/// Longest secret name in a mail subject, in characters.
constexpr qsizetype maxNameLength = 60;

/// Keeps both ends, because they identify a secret better than its beginning alone:
/// `team/…/db-password`.
QString shortened(const QString &name)
{
    if (name.size() <= maxNameLength)
        return name;
    qsizetype head = maxNameLength / 2;
    qsizetype tail = maxNameLength - head - 1;
    // A surrogate pair stays whole.
    head -= name[head - 1].isHighSurrogate() ? 1 : 0;
    tail -= name[name.size() - tail].isLowSurrogate() ? 1 : 0;
    return name.first(head) + u'…' + name.last(tail);
}

QString requesterOf(const Notification &notification)
{
    return core::personText(notification.requesterName, notification.requesterEmail);
}

bool isProduction(const Notification &notification)
{
    if (notification.event == NotificationEvent::Waiting)
        return std::ranges::any_of(notification.reminder.requests,
                                   &domain::WaitingRequest::isProduction);
    return notification.environmentType &&
           *notification.environmentType == api::EnvironmentType::Prod;
}

QString linkOf(const Notification &notification, const OwnAddresses &own)
{
    // A colleague may not see the request. The start page has what is asked of them.
    if (notification.event == NotificationEvent::ValueAsked)
        return own.pages.isEmpty() ? QString() : own.pages + u'/';
    if (notification.event == NotificationEvent::ValueUnneeded ||
        notification.event == NotificationEvent::Answered)
        return {};
    return api::requestUrl(own.pages, notification.requestId);
}

const QString openRequest = u"Open request"_s;

/// A request can have a hundred keys.
QString keysText(const QStringList &keys)
{
    constexpr qsizetype most = 20;
    if (keys.size() <= most)
        return keys.isEmpty() ? u"all"_s : keys.join(u", "_s);
    return keys.first(most).join(u", "_s) + u" and %1 more"_s.arg(keys.size() - most);
}

/// Returns `1 from “team” and 1 from “security”`. Empty for a request with one group.
QString groupsText(const Notification &notification)
{
    api::ApproverGroups groups;
    for (const api::GroupVotes &group : notification.quorum.value_or(api::Quorum()).groups)
        groups.push_back({.roleName = group.roleName, .minApprovers = group.minApprovers});
    return api::groupsText(groups);
}

std::vector<Line> groupFacts(const Notification &notification, bool isMail)
{
    if (!notification.quorum)
        return {};
    const api::Quorum &quorum = *notification.quorum;
    if (!isMail || quorum.waitsFor.isEmpty())
        return {{u"Approvals"_s, groupsText(notification)}};
    std::vector<Line> lines;
    for (const QString &line : api::groupLines(quorum, true))
        lines.push_back({u"Approvals"_s, line});
    lines.push_back({u"Warning"_s, quorum.warning});
    return lines;
}

/// Returns the parts of the place beside provider and name. The same name elsewhere is another
/// secret.
template <typename Request>
std::vector<Line> placeFacts(const Request &request, const QString &stage = {})
{
    return withValues({{u"Project"_s, request.projectName},
                       {u"Environment"_s, request.environment + stage},
                       {u"Store"_s, request.clusterName},
                       {u"KV mount"_s, request.kvMount}});
}

template <typename Request> QString warningOf(const Request &request)
{
    return request.isChangedSince ? model::warningText(u"changed_since"_s) : QString();
}

bool isForSupplier(const Notification &notification)
{
    return notification.event == NotificationEvent::ValueAsked ||
           notification.event == NotificationEvent::ValueUnneeded ||
           notification.event == NotificationEvent::Answered;
}

std::vector<Line> factsForSupplier(const Notification &notification, const OwnAddresses &own)
{
    const QStringList keys = domain::keysAskedOf(notification);
    std::vector<Line> lines{{u"Requested by"_s, requesterOf(notification)},
                            {u"Keys"_s, keys.isEmpty() ? QString() : keysText(keys)}};
    std::ranges::move(placeFacts(notification), std::back_inserter(lines));
    lines.insert(lines.end(), {{u"Request"_s, idOf(notification)}, {u"Server"_s, own.server}});
    return withValues(std::move(lines));
}

/// Only mails name keys, as the note can, too, and approvers. A chat has more readers.
std::vector<Line> factsOf(const Notification &notification, const OwnAddresses &own, bool isMail)
{
    if (isForSupplier(notification))
        return factsForSupplier(notification, own);
    const QString stage = isProduction(notification) ? u" (production)"_s : QString();
    std::vector<Line> lines{
        {u"Warning"_s, warningOf(notification)},
        {u"Comment by"_s, commenterOf(notification)},
        {u"Approved without votes by"_s, notification.emergencyBy},
        {u"Not before"_s, notBeforeText(notification)},
        {u"Access"_s, accessOf(notification)},
        {u"Requested by"_s, requesterOf(notification)},
        {u"Keys"_s, isMail ? keysText(api::markedKeys(notification.keys, notification.removedKeys))
                           : QString()}};
    std::ranges::move(placeFacts(notification, stage), std::back_inserter(lines));
    lines.push_back({u"Workflow"_s, notification.workflowName});
    if (isMail && (notification.event == NotificationEvent::Submitted ||
                   notification.event == NotificationEvent::Emergency)) {
        for (const QString &line : api::askedValueLines(notification.askedValues, true))
            lines.push_back({u"Value"_s, line});
    }
    if (isMail && notification.event == NotificationEvent::Expired)
        lines.push_back({u"No value came from"_s, api::missingSuppliers(notification.askedValues)});
    for (Line &line : groupFacts(notification, isMail))
        lines.push_back(std::move(line));
    lines.insert(lines.end(), {{u"Note"_s, isMail ? notification.note : QString()},
                               {u"The values can be revealed until"_s, untilText(notification)},
                               {u"Request"_s, idOf(notification)},
                               {u"Undoes the request"_s, undoneOf(notification)},
                               {u"Corrects the request"_s, correctedOf(notification)},
                               {u"Server"_s, own.server}});
    return withValues(std::move(lines));
}

std::vector<Line> commandsOf(const Notification &notification, const OwnAddresses &own)
{
    const QString server = own.server.isEmpty() ? QString() : u" --server "_s + own.server;
    const auto command = [&](bool isOfUse, const QString &words) {
        return isOfUse ? u"sbctl %1 %2%3"_s.arg(words, idOf(notification), server) : QString();
    };
    const bool isAsked = notification.event == NotificationEvent::ValueAsked;
    if (isForSupplier(notification))
        return withValues({{u"Enter"_s, command(isAsked, u"value enter"_s)},
                           {u"Decline"_s, command(isAsked, u"value decline --reason TEXT"_s)},
                           {u"Read"_s, command(notification.event == NotificationEvent::Answered,
                                               u"request comments"_s)}});
    const bool isOpen = notification.event == NotificationEvent::Submitted;
    return withValues(
        {{u"Show"_s, command(true, u"request show"_s)},
         {u"Approve"_s, command(isOpen, u"request approve"_s)},
         {u"Reject"_s, command(isOpen, u"request reject --reason TEXT"_s)},
         {u"Answer"_s, command(notification.event == NotificationEvent::Commented,
                               u"request comment --text TEXT"_s)},
         {u"Close the review"_s,
          command(notification.event == NotificationEvent::Emergency && !notification.isReviewed,
                  u"request review --comment TEXT"_s)},
         {u"Reveal"_s, command(notification.valuesExpireAt.has_value(), u"reveal"_s)}});
}

QString reminderHeadline(const Notification &notification)
{
    const domain::Reminder &reminder = notification.reminder;
    return (isProduction(notification) ? u"[Production] "_s : QString()) +
           (reminder.count == 1 ? u"1 request waits for your decision"_s
                                : u"%1 requests wait for your decision"_s.arg(reminder.count));
}

QString waitingTitle(const domain::WaitingRequest &request)
{
    QString action = request.type == domain::RequestType::Patch ? u"Change"_s : u"Read"_s;
    if (request.isUndo)
        action = u"Undo a change of"_s;
    QString title = u"%1%2 %3 %4"_s.arg(request.isProduction ? u"[Production] "_s : QString(),
                                        action, request.providerType, request.secretRef);
    if (request.accessSeconds != 0)
        title += u" for "_s + api::accessLengthText(request.accessSeconds);
    if (request.removesKeys)
        title += u" (removes keys)"_s;
    if (request.isWholeValue)
        title += u" (whole secret)"_s;
    return title;
}

QString waitingDetails(const domain::WaitingRequest &request)
{
    std::vector<Line> lines = placeFacts(request);
    lines.insert(lines.begin(), {{u"Warning"_s, warningOf(request)},
                                 {u"Not before"_s, utcText(request.notBefore)}});
    return plainLines(withValues(std::move(lines))) +
           u"Requested by %1. Expires %2. ID: %3"_s.arg(request.requester,
                                                        utcText(request.expiresAt),
                                                        request.id.toString(QUuid::WithoutBraces));
}

std::vector<Line> reminderEnd(const domain::Reminder &reminder, const OwnAddresses &own)
{
    const qsizetype more = reminder.count - std::ssize(reminder.requests);
    return withValues(
        {{u"Not listed here"_s, more > 0 ? u"%1 more"_s.arg(more) : QString()},
         {u"List all"_s, u"sbctl request list --inbox"_s +
                             (own.server.isEmpty() ? QString() : u" --server "_s + own.server)}});
}

QString reminderText(const domain::Reminder &reminder, const OwnAddresses &own)
{
    QString text;
    for (const domain::WaitingRequest &request : reminder.requests) {
        const QString link = api::requestUrl(own.pages, request.id);
        text += u"%1\n%2\n%3\n"_s.arg(waitingTitle(request), waitingDetails(request),
                                      link.isEmpty() ? link : link + u'\n');
    }
    return text + plainLines(reminderEnd(reminder, own));
}

QString reminderHtml(const domain::Reminder &reminder, const OwnAddresses &own)
{
    QString html;
    for (const domain::WaitingRequest &request : reminder.requests)
        html += htmlEntry(waitingTitle(request), waitingDetails(request),
                          api::requestUrl(own.pages, request.id));
    return html + htmlTable(reminderEnd(reminder, own), u"font-family:monospace"_s);
}

} // namespace

QString headlineOf(const Notification &notification)
{
    if (notification.report)
        return watch_text::headline(notification);
    if (notification.event == NotificationEvent::Waiting)
        return reminderHeadline(notification);
    return u"%1Request to %2 %3 %4 %5"_s.arg(
        isProduction(notification) ? u"[Production] "_s : QString(), actionOf(notification),
        notification.providerType,
        notification.secretRef +
            (notification.accessSeconds ? u" for "_s + lengthOf(notification) : QString()),
        happened(notification));
}

QString subjectOf(const Notification &notification)
{
    Notification brief = notification;
    brief.secretRef = shortened(notification.secretRef);
    return headlineOf(brief);
}

QString mailTextOf(const Notification &notification, const OwnAddresses &own)
{
    if (notification.report)
        return watch_text::mailText(notification, own);
    QString text = headlineOf(notification) + u".\n\n"_s;
    if (notification.event == NotificationEvent::Waiting)
        return text + reminderText(notification.reminder, own);
    if (const QString link = linkOf(notification, own); !link.isEmpty())
        text += plainLines({{openRequest, link}}) + u'\n';
    return text + plainLines(factsOf(notification, own, true)) + u'\n' +
           plainLines(commandsOf(notification, own));
}

QString mailHtmlOf(const Notification &notification, const OwnAddresses &own)
{
    if (notification.report)
        return watch_text::mailHtml(notification, own);
    if (notification.event == NotificationEvent::Waiting)
        return htmlMail(headlineOf(notification), isProduction(notification),
                        reminderHtml(notification.reminder, own));
    QString html;
    if (const QString link = linkOf(notification, own); !link.isEmpty())
        html +=
            u"<p><a href=\"%1\" style=\"display:inline-block;padding:12px 20px;border-radius:6px;"
            "background:#1d4ed8;color:#fff;text-decoration:none\">%2</a></p>\n"_s.arg(
                link.toHtmlEscaped(), openRequest);
    html += htmlTable(factsOf(notification, own, true), {}) +
            htmlTable(commandsOf(notification, own), u"font-family:monospace"_s);
    return htmlMail(headlineOf(notification), isProduction(notification), html);
}

QByteArray webhookBodyOf(const Notification &notification, const OwnAddresses &own)
{
    if (notification.report)
        return watch_text::webhookBody(notification, own);
    JsonWriter json;
    json.beginObject()
        .field(u"type", u"request."_s + domain::toWord(notification.event))
        .field(u"timestamp", notification.at, TimeFormat::Tn)
        .key(u"data")
        .beginObject()
        .field(u"request_id", notification.requestId)
        .field(u"type", domain::toWord(notification.type))
        .field(u"requester_name", notification.requesterName)
        .field(u"requester_email", notification.requesterEmail)
        .field(u"target_provider_type", notification.providerType)
        .field(u"effective_ref", notification.secretRef)
        .fieldIfPresent(u"cluster_name", notification.clusterName)
        .fieldIfPresent(u"kv_mount", notification.kvMount)
        .fieldIfPresent(u"project_name", notification.projectName)
        .fieldIfPresent(u"environment", notification.environment)
        .fieldIfPresent(u"environment_type", notification.environmentType
                                                 ? notification.environmentType->text()
                                                 : QString())
        .field(u"workflow_name", notification.workflowName)
        .fieldIfPresent(u"not_before",
                        notification.notBefore
                            ? QString::fromLatin1(core::toTextTn(*notification.notBefore))
                            : QString())
        .fieldIfPresent(u"corrects_id", correctedOf(notification))
        .fieldIfPresent(u"undoes_id", undoneOf(notification))
        .fieldIfPresent(u"emergency_by", notification.emergencyBy)
        .fieldIfPresent(u"server_url", own.server)
        .fieldIfPresent(u"url", linkOf(notification, own));
    if (notification.accessSeconds)
        json.field(u"access_seconds", *notification.accessSeconds);
    if (notification.accessRequestId)
        json.field(u"access_request_id", *notification.accessRequestId);
    if (!notification.removedKeys.isEmpty())
        json.field(u"removed_key_count", static_cast<int>(notification.removedKeys.size()));
    if (notification.isWholeValue)
        json.field(u"whole_value", true);
    if (notification.quorum) {
        json.key(u"groups").beginArray();
        for (const api::GroupVotes &group : notification.quorum->groups)
            json.beginObject()
                .fieldIfPresent(u"role_name", group.roleName)
                .field(u"min_approvers", group.minApprovers)
                .endObject();
        json.endArray();
    }
    json.endObject().endObject();
    return json.take();
}

QByteArray slackBodyOf(const Notification &notification, const OwnAddresses &own)
{
    if (notification.report)
        return watch_text::slackBody(notification, own);
    JsonWriter json;
    const QString link = linkOf(notification, own);
    const QString place =
        own.server.isEmpty() || !link.isEmpty() ? QString() : u" at "_s + own.server;
    Notification marked = notification;
    marked.secretRef = asCode(notification.secretRef);
    QString text = u"%1 (by %2, request %3%4)"_s.arg(
        headlineOf(marked), asCode(requesterOf(notification)), idOf(notification), place);
    if (notification.valuesExpireAt)
        text += u". The values can be revealed until %1."_s.arg(untilText(notification));
    std::vector<Line> lines{{u"Warning"_s, warningOf(notification)},
                            {u"Approvals"_s, asCode(groupsText(notification))},
                            {u"Not before"_s, notBeforeText(notification)},
                            {u"Comment by"_s, asCode(commenterOf(notification))},
                            {u"Approved without votes by"_s, asCode(notification.emergencyBy)}};
    for (const Line &line : placeFacts(notification))
        lines.push_back({line.title, asCode(line.value)});
    for (const Line &line : withValues(std::move(lines)))
        text += u"\n%1: %2"_s.arg(line.title, line.value);
    text = escapedForSlack(text);
    if (!link.isEmpty())
        text += u"\n<%1|%2>"_s.arg(escapedForSlack(link), openRequest);
    json.beginObject().field(u"text", text).endObject();
    return json.take();
}

QByteArray teamsBodyOf(const Notification &notification, const OwnAddresses &own)
{
    if (notification.report)
        return watch_text::teamsBody(notification, own);
    QJsonArray blocks{textBlock({textRun(headlineOf(notification), true)})};
    for (const Line &line : factsOf(notification, own, false))
        blocks.append(textBlock({textRun(line.title + u": "_s, true), textRun(line.value, false)}));
    const QString link = linkOf(notification, own);
    return teamsCard(blocks,
                     link.isEmpty() ? QJsonArray() : QJsonArray{openUrlAction(openRequest, link)});
}

} // namespace sb::notify
