#include "server/requests/query/thread_rules.h"

#include "server/platform/common/sentence_text.h"
#include "server/requests/query/patch_outcome.h"
#include "server/requests/query/summary_rules.h"
#include "server/requests/sets/stored_set.h"
#include "shared/api/access_text.h"
#include "shared/api/change_text.h"
#include "shared/core/person_text.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"
#include "shared/model/audit_action.h"

#include <algorithm>
#include <span>

#include <QHash>

namespace sb::domain {

using namespace Qt::StringLiterals;
using api::AuditEvent;

namespace {

struct ThreadLine
{
    QString text = {};
    QString quote = {};
};

QString nameIn(const AuditEvent &event)
{
    return event.actorDisplay.isEmpty() ? u"Someone"_s : event.actorDisplay;
}

QString textIn(const AuditEvent &event, QLatin1StringView member)
{
    return event.metadata.value(member).toString();
}

ThreadLine approvalLine(const AuditEvent &event, const AccessRequest &request)
{
    if (event.actor == "system"_L1)
        return {.text = request.accessRequestId ? u"Allowed by active timed access."_s
                                                : u"The workflow does not require approval."_s};
    ThreadLine line{.text = nameIn(event) + u" approved."_s};
    for (const Approval &vote : request.approvals.value_or(std::vector<Approval>())) {
        // Skip other users' votes. Also skip this user's vote if it is a rejection, because that
        // has replaced the approval and its comment.
        if (event.actor != u"user:"_s + core::toText(vote.approverId) ||
            vote.decision != Decision::Approve)
            continue;
        line.quote = vote.comment;
        if (!vote.groupName.isEmpty())
            line.text =
                u"%1 approved for the %2 role."_s.arg(nameIn(event), core::quoted(vote.groupName));
        if (!vote.counts)
            line.text += u" This approval no longer counts."_s;
    }
    return line;
}

ThreadLine resultLine(const AuditEvent &event, const AccessRequest &request)
{
    const QString agent = event.actor.startsWith("agent:"_L1) && !event.actorDisplay.isEmpty()
                              ? u"Agent "_s + core::quoted(event.actorDisplay)
                              : u"An agent"_s;
    if (event.status != api::AuditStatus::Success) {
        QString work = request.isPatch() ? u"apply the change"_s : u"read the values"_s;
        if (request.outcome == unknownOutcome)
            work =
                u"confirm the "_s + (request.deletesSecret ? u"deletion"_s : nounOfPatch(request));
        else if (request.deletesOrRestores())
            work = actionText(request);
        else if (api::createsDatabaseUser(request))
            work = u"create the database user"_s;
        return {.text = u"%1 could not %2."_s.arg(agent, work), .quote = request.failureReason};
    }
    // The request that started the access needs no line here, because its database_user.create
    // event already names the user.
    if (api::createsDatabaseUser(request))
        return {.text = request.accessRequestId ? u"%1 created the database user."_s.arg(agent)
                                                : QString()};
    QString done = api::changeText(request, api::Tense::Perfect);
    if (done.isEmpty())
        done = (request.isPatch() ? u"wrote "_s : u"read "_s) +
               (request.targetKeys.isEmpty() ? u"all values"_s
                                             : countText(request.targetKeys.size(), u"value"_s));
    return {.text = u"%1 %2."_s.arg(agent, done), .quote = textIn(event, "note"_L1)};
}

/// Returns the line for a status change that the server made on its own. The other transitions are
/// covered by `job.complete`.
ThreadLine transitionLine(const AuditEvent &event, const AccessRequest &request)
{
    if (textIn(event, "target"_L1) == "approved"_L1)
        return {.text = isInSetOfChanges(request)
                            ? u"Every request in the set was approved."_s
                            : u"The request received all required approvals."_s};
    if (event.metadata.contains("set_id"_L1))
        return {.text = u"The request was stopped because %1."_s.arg(textIn(event, "cause"_L1))};
    if (event.metadata.contains("cause"_L1))
        return {.text = u"The request was stopped."_s,
                .quote = request.rejectReason + request.failureReason};
    return {};
}

ThreadLine rolloutLine(const AuditEvent &event)
{
    const QString application = core::quoted(textIn(event, "application_name"_L1));
    if (event.status != api::AuditStatus::Success)
        return {.text = u"The rollout of %1 failed."_s.arg(application)};
    if (textIn(event, "polling_state"_L1) == "applied"_L1)
        return {.text = u"Argo CD rolled out %1."_s.arg(application)};
    return {.text = u"The rollout of %1 could not be confirmed."_s.arg(application)};
}

/// Removal jobs get no line, because the database user's own events describe the result.
bool isAboutRemovalJob(const AuditEvent &event, const AccessRequest &request)
{
    return api::createsDatabaseUser(request) &&
           !event.resource.endsWith(core::toText(request.jobId.value_or(QUuid())));
}

ThreadLine databaseUserLine(const AuditEvent &event)
{
    if (event.status == api::AuditStatus::Denied)
        return {};
    const QString user = u"database user "_s + core::quoted(textIn(event, "username"_L1));
    if (event.action == "database_user.confirm_removal"_L1)
        return {.text = u"%1 confirmed the removal of %2."_s.arg(nameIn(event), user),
                .quote = textIn(event, "reason"_L1)};
    if (event.status != api::AuditStatus::Success)
        return {.text = u"Could not confirm the removal of %1."_s.arg(user),
                .quote = textIn(event, "reason"_L1)};
    return {.text =
                (event.action == "database_user.create"_L1 ? u"Created %1."_s : u"Removed %1."_s)
                    .arg(user)};
}

/// Returns the text that follows a person's name and describes what they did.
ThreadLine actionLineOf(const AuditEvent &event, const AccessRequest &request)
{
    const QString key = core::quoted(textIn(event, "key_name"_L1));
    const api::Emergency emergency = request.emergency.value_or(api::Emergency());
    const bool hasCause = event.metadata.contains("cause"_L1);
    const QHash<QString, ThreadLine> linesByAction{
        {u"request.submit"_s,
         {.text = request.correctsId ? u"created the request to correct an earlier one"_s
                                     : u"created the request"_s,
          .quote = request.justification}},
        {u"request.reject"_s,
         {.text = hasCause ? u"declined to enter a value"_s : u"rejected the request"_s,
          .quote = request.rejectReason}},
        {u"request.cancel"_s,
         {.text = request.correctedById ? u"replaced the request with a corrected one"_s
                                        : u"withdrew the request"_s}},
        {u"request.emergency"_s,
         {.text = u"gave emergency approval without a vote"_s, .quote = emergency.reason}},
        {u"request.review"_s,
         {.text = u"reviewed the emergency approval"_s, .quote = emergency.reviewComment}},
        {u"request.set_submitted"_s, {.text = u"submitted the last request in the set"_s}},
        {u"request.remind"_s, {.text = u"reminded the approvers"_s}},
        {u"request.call_emergency"_s, {.text = u"alerted the emergency approvers"_s}},
        {u"request.redact"_s, {.text = u"removed some text"_s}},
        {u"request.reveal_again"_s,
         {.text = api::createsDatabaseUser(request) ? u"requested another database user"_s
                                                    : u"requested the values again"_s}},
        {u"request.end_access"_s,
         {.text = hasCause ? u"ended access by disabling the requester"_s : u"ended access"_s}},
        {u"value.link"_s, {.text = u"created a link for entering the value of "_s + key}},
        {u"value.enter"_s, {.text = u"entered a value for "_s + key}}};
    return linesByAction.value(event.action);
}

ThreadLine lineOf(const AuditEvent &event, const AccessRequest &request,
                  const std::vector<api::Comment> &comments)
{
    const QString &action = event.action;
    if (action == "job.fail"_L1 || event.metadata.contains("job_status"_L1))
        return isAboutRemovalJob(event, request) ? ThreadLine() : resultLine(event, request);
    if (action == "request.gitops_observation_finished"_L1)
        return rolloutLine(event);
    if (action.startsWith("database_user."_L1))
        return databaseUserLine(event);
    // A failure always needs a sentence, because clients hide events that don't have one.
    if (event.status == api::AuditStatus::Failure)
        return {.text = u"The step %1 failed."_s.arg(core::quoted(model::auditActionName(action)))};
    if (event.status != api::AuditStatus::Success || action.startsWith("wrap."_L1))
        return {};
    if (action == "request.approve"_L1)
        return approvalLine(event, request);
    if (action == "request.transition"_L1)
        return transitionLine(event, request);
    if (action == "request.expire"_L1)
        return {.text = u"The request expired."_s, .quote = request.failureReason};
    if (action == "request.comment"_L1) {
        const auto comment =
            std::ranges::find(comments, QUuid(textIn(event, "comment_id"_L1)), &api::Comment::id);
        return {.text = nameIn(event) + u" commented."_s,
                .quote = comment == comments.end() ? QString() : comment->text};
    }
    ThreadLine line = actionLineOf(event, request);
    const bool isByLink = event.metadata.value("by_link"_L1).toBool();
    if (!line.text.isEmpty())
        line.text = (isByLink ? u"Someone with a link"_s : nameIn(event)) + u' ' + line.text + u'.';
    return line;
}

/// Summarizes a `run` of consecutive value events in one sentence. Each value has its own event,
/// and a secret can have a thousand values.
QString valuesText(const QString &person, std::span<const AuditEvent> run)
{
    constexpr std::size_t mostNamed = 3;
    const AuditEvent &first = run.front();
    QStringList keys;
    for (const AuditEvent &event : run.first(std::min(run.size(), mostNamed)))
        keys.append(core::quoted(textIn(event, "key_name"_L1)));
    const QString values =
        run.size() > mostNamed ? countText(std::ssize(run), u"value"_s) : core::enumeration(keys);
    if (first.action == "wrap.expire"_L1)
        return u"The server deleted %1 that had not been revealed."_s.arg(values);
    return u"%1 revealed %2."_s.arg(person, values);
}

bool isAboutShownValue(const AuditEvent &event, const AccessRequest &request)
{
    return !request.isPatch() && event.status == api::AuditStatus::Success &&
           (event.action == "wrap.expire"_L1 ||
            (event.action == "wrap.retrieve"_L1 && event.actor.startsWith("user:"_L1)));
}

/// Returns the display names of the people involved in a request, keyed by actor. Each name
/// includes the email address, because some users can rename themselves after a colleague. The
/// requester's address is omitted, since it is shown next to the justification.
QHash<QString, QString> peopleOf(const AccessRequest &request,
                                 const std::vector<api::Comment> &comments)
{
    QHash<QString, QString> people;
    const auto add = [&](const QUuid &id, const QString &name, const QString &email) {
        people.insert(u"user:"_s + core::toText(id), id == request.requesterId
                                                         ? shortName(name, email)
                                                         : core::personText(name, email));
    };
    add(request.requesterId, request.requesterName, request.requesterEmail);
    for (const Approval &vote : request.approvals.value_or(std::vector<Approval>()))
        add(vote.approverId, vote.approverName, vote.approverEmail);
    for (const api::Comment &comment : comments)
        add(comment.authorId, comment.authorName, comment.authorEmail);
    if (const auto &emergency = request.emergency) {
        add(emergency->userId, emergency->userName, emergency->userEmail);
        add(emergency->reviewerId.value_or(QUuid()), emergency->reviewerName,
            emergency->reviewerEmail);
    }
    return people;
}

/// Collapses repetitive lines, because an access can have a hundred database users. For each type
/// of routine event, the first few events keep their sentences, and the last event shows how many
/// more there were. Failures and confirmations are never collapsed.
void foldDatabaseUserLines(std::vector<api::TimelineEvent> &thread)
{
    constexpr std::size_t maxListed = 10;
    for (const auto &[type, summary] :
         {std::pair("request.reveal_again"_L1, u"%1 more database users were requested."_s),
          {"database_user.create"_L1, u"Created %1 more database users."_s},
          {"database_user.remove"_L1, u"Removed %1 more database users."_s}}) {
        std::vector<api::TimelineEvent *> similar;
        for (api::TimelineEvent &event : thread) {
            if (event.type == type && event.status == "success"_L1)
                similar.push_back(&event);
        }
        // Folding a single event isn't worth it, because the summary would take just as much room.
        if (similar.size() <= maxListed + 1)
            continue;
        for (api::TimelineEvent *event : std::span(similar).subspan(maxListed))
            event->text.clear();
        similar.back()->text = summary.arg(similar.size() - maxListed);
    }
}

} // namespace

std::vector<api::TimelineEvent> threadOf(const std::vector<AuditEvent> &events,
                                         const AccessRequest &request,
                                         const std::vector<api::Comment> &comments)
{
    std::vector<api::TimelineEvent> thread;
    thread.reserve(events.size());
    const QHash<QString, QString> people = peopleOf(request, comments);
    auto endOfRun = events.begin();
    for (auto event = events.begin(); event != events.end(); ++event) {
        AuditEvent named = *event;
        named.actorDisplay = people.value(event->actor, event->actorDisplay);
        ThreadLine line = lineOf(named, request, comments);
        if (event >= endOfRun && isAboutShownValue(*event, request)) {
            endOfRun = std::find_if(event, events.end(), [&](const AuditEvent &next) {
                return next.action != event->action || !isAboutShownValue(next, request);
            });
            line.text = valuesText(nameIn(named), {event, endOfRun});
        }
        thread.push_back({.id = event->id,
                          .type = event->action,
                          .at = event->occurredAt,
                          .actor = event->actor,
                          .actorDisplay = event->actorDisplay,
                          .resource = event->resource,
                          .status = event->status.text(),
                          .data = event->metadata,
                          .text = line.text,
                          .quote = line.quote});
    }
    if (api::createsDatabaseUser(request))
        foldDatabaseUserLines(thread);
    return thread;
}

void addUndoToThread(std::vector<api::TimelineEvent> &thread, const AccessRequest &request)
{
    if (!request.undo)
        return;
    const api::Undo &undo = *request.undo;
    api::TimelineEvent line{.id = QUuid::createUuidV5(request.id, u"undone"_s),
                            .type = u"request.undone"_s,
                            .at = undo.at,
                            .actor = u"system"_s,
                            .resource = u"request:"_s + core::toText(request.id),
                            .status = u"success"_s,
                            .text = u"The %1 was undone."_s.arg(
                                request.deletesSecret ? u"deletion"_s : nounOfPatch(request))};
    if (undo.requestId)
        line.data.insert(u"undo_id"_s, core::toText(*undo.requestId));
    if (!undo.requesterName.isEmpty()) {
        line.text = u"The %1 was undone at the request of %2."_s.arg(
            request.deletesSecret ? u"deletion"_s : nounOfPatch(request), undo.requesterName);
    }
    thread.insert(std::ranges::find_if(thread, [&](const auto &one) { return one.at > undo.at; }),
                  std::move(line));
}

} // namespace sb::domain
