#include "console/requests/text/timeline_text.h"

#include "console/locks/known_locks.h"
#include "console/requests/text/decision_text.h"
#include "console/requests/text/request_words.h"
#include "console/requests/text/rollout_columns.h"
#include "console/requests/text/set_text.h"
#include "console/style/text_style.h"
#include "console/style/tr.h"
#include "shared/core/uuid_text.h"
#include "shared/model/audit_action.h"

#include <algorithm>

#include <QMap>
#include <QSet>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

struct ActionText
{
    const char *words = nullptr;
    const char *icon = nullptr;
    Tone tone = Tone::Muted;
};

const QMap<QString, ActionText> &actions()
{
    static const QMap<QString, ActionText> table{
        {u"request.submit"_s, {"%1 created the request", "submit"}},
        {u"request.approve"_s, {"%1 approved", "done", Tone::Good}},
        {u"request.reject"_s, {"%1 rejected the request", "reject", Tone::Bad}},
        {u"request.cancel"_s, {"%1 withdrew the request", "cancel"}},
        {u"request.comment"_s, {"%1 commented", "info", Tone::Info}},
        {u"request.redact"_s, {"%1 redacted some text", "info"}},
        {u"request.reveal_again"_s, {"%1 requested another reveal", "reveal", Tone::Info}},
        {u"request.end_access"_s, {"%1 ended the timed access", "cancel"}},
        {u"request.emergency"_s, {"%1 gave an emergency approval", "warning", Tone::Warning}},
        {u"request.review"_s, {"%1 closed the review", "done", Tone::Good}},
        {u"request.undone"_s, {"The change was undone", "undo", Tone::Info}},
        {u"request.expire"_s, {"The request expired", "clock", Tone::Warning}},
        {u"value.link"_s, {"%1 created a link for entering a value", "info"}},
        {u"value.enter"_s, {"%1 entered a value", "user", Tone::Info}},
        {u"job.enqueue"_s, {"Queued for an agent", "job"}},
        {u"job.claim"_s, {"%1 started the job", "agents"}},
        {u"job.renew"_s, {"%1 is still working", "agents"}},
        {u"job.write"_s, {"%1 started writing", "agents"}},
        {u"job.complete"_s, {"%1 finished the job", "done", Tone::Good}},
        {u"job.fail"_s, {"The job failed", "error", Tone::Bad}},
        {u"job.lapse"_s, {"The agent stopped responding", "warning", Tone::Warning}},
        {u"job.release"_s, {"%1 returned the job to the queue", "agents", Tone::Warning}},
        {u"wrap.list"_s, {"%1 listed the available values", "search"}},
        {u"wrap.refetch"_s, {"%1 fetched a value again", "reveal", Tone::Warning}},
        {u"wrap.rearm"_s, {"%1 fetched a value after an interruption", "reveal", Tone::Warning}},
        {u"wrap.expire"_s, {"An unused value was deleted", "delete"}},
        {u"request.gitops_observation_started"_s,
         {"Checking whether applications use the new values", "integration"}},
        {u"request.gitops_observation_skipped"_s,
         {"No applications are known to use this secret", "integration"}},
    };
    return table;
}

ActionText actionOf(const api::TimelineEvent &event)
{
    // A user creates a wrap by entering a value for a change, and an agent by reading one for a
    // read request.
    if (event.type == "wrap.create"_L1)
        return {event.actor.startsWith("user:"_L1) ? "%1 entered a value" : "%1 read a value",
                "lock"};
    // A user reveals a value, and an agent fetches it.
    if (event.type == "wrap.retrieve"_L1)
        return {event.actor.startsWith("user:"_L1) ? "%1 revealed a value" : "%1 fetched a value",
                "reveal", Tone::Info};
    // A user refetches a value if the response to the first call was lost.
    if (event.type == "wrap.refetch"_L1 && event.actor.startsWith("user:"_L1))
        return {"%1 revealed a value again", "reveal", Tone::Info};
    if (event.type == "job.complete"_L1 &&
        event.data.value("job_status"_L1).toString() == "failed"_L1)
        return {"%1 could not finish the job", "error", Tone::Bad};
    if (event.type == "request.approve"_L1 && event.data.contains("access_request_id"_L1))
        return {"Covered by the earlier approval for timed access", "approve", Tone::Good};
    if (event.type == "request.approve"_L1 && event.data.value("required"_L1).toInt(-1) == 0)
        return {"Approved automatically", "approve", Tone::Good};
    if (event.data.value("by_link"_L1).toBool())
        return {"Someone entered a value using the link", "user", Tone::Info};
    if (event.data.contains("corrected_by_id"_L1))
        return {"%1 replaced the request with a corrected one", "cancel"};
    return actions().value(event.type);
}

QString inQuotes(const QString &text)
{
    return text.isEmpty() ? QString() : u"“%1”"_s.arg(text);
}

/// Returns the comment or reason that the actor of the event has given.
QString voteText(const api::TimelineEvent &event, const api::AccessRequest &request)
{
    const api::Decision decision =
        event.type == "request.reject"_L1 ? api::Decision::Reject : api::Decision::Approve;
    for (const api::Approval &vote : request.approvals.value_or(std::vector<api::Approval>())) {
        if (vote.decision == decision && event.actor == u"user:"_s + core::toText(vote.approverId))
            return vote.comment;
    }
    return decision == api::Decision::Reject ? request.rejectReason : QString();
}

/// Returns the event's details, limited to the few that add something to its title.
QString detailOf(const api::TimelineEvent &event, const api::AccessRequest &request)
{
    const auto text = [&](QLatin1StringView member) { return event.data.value(member).toString(); };
    const auto number = [&](QLatin1StringView member) { return event.data.value(member).toInt(); };
    QStringList parts;
    if (event.type == "request.submit"_L1 && number("min_approvers"_L1) > 0)
        parts = {
            counted(number("min_approvers"_L1), tr("approval required"), tr("approvals required"))};
    else if (event.type == "request.approve"_L1 && number("required"_L1) > 0)
        parts = {tr("%1 of %2 approvals").arg(number("approves"_L1)).arg(number("required"_L1)),
                 inQuotes(voteText(event, request))};
    else if (event.type == "request.reject"_L1)
        parts = {inQuotes(voteText(event, request))};
    else if (event.type == "request.emergency"_L1 && request.emergency)
        parts = {inQuotes(request.emergency->reason)};
    else if (event.type == "request.review"_L1 && request.emergency)
        parts = {inQuotes(request.emergency->reviewComment)};
    else if (event.type == "request.comment"_L1)
        parts = {event.quote};
    else if (event.type == "job.complete"_L1)
        parts = {text("job_status"_L1) == "failed"_L1 ? request.failureReason : text("note"_L1)};
    else if (event.type.startsWith("job."_L1))
        parts = {text("reason"_L1), text("store_trouble"_L1)};
    else if (event.type.startsWith("wrap."_L1))
        parts = {text("key_name"_L1)};
    else if (event.type == "request.gitops_observation_started"_L1)
        parts = {event.data.value("applications"_L1).toVariant().toStringList().join(u", "_s)};
    parts.removeAll(QString());
    return parts.join(u"  ·  "_s);
}

TimelineEntry transitionText(const api::TimelineEvent &event)
{
    const StatusEnum status = StatusEnum::fromText(event.data.value("target"_L1).toString());
    const bool isDisabled = event.data.value("cause"_L1).toString() == "requester disabled"_L1;
    return {.icon = iconOfRequestStatus(status),
            .tone = toneOfRequestStatus(status),
            .title = tr("Status changed to “%1”").arg(labelOfRequestStatus(status)),
            .detail = isDisabled ? tr("The requester's account was disabled.") : QString()};
}

/// Returns the entry for an event that reports one application's rollout outcome.
TimelineEntry rolloutText(const QJsonObject &data)
{
    const QString application = data.value("application_name"_L1).toString();
    const QString state = data.value("polling_state"_L1).toString();
    const QString evidence = labelOfEvidence(
        api::OpenEnum<api::RolloutEvidence>::fromText(data.value("evidence"_L1).toString()));
    if (state == "applied"_L1)
        return {.icon = u"integration"_s,
                .tone = Tone::Good,
                .title = tr("%1 is using the new values").arg(application),
                .detail = evidence};
    if (state == "failed"_L1)
        return {.icon = u"integration"_s,
                .tone = Tone::Bad,
                .title = tr("The rollout of %1 failed").arg(application)};
    return {.icon = u"integration"_s,
            .tone = Tone::Warning,
            .title = tr("Could not confirm whether %1 is using the new values").arg(application),
            .detail = data.value("reason"_L1).toString()};
}

QString approvedByText(const api::AccessRequest &request)
{
    if (request.emergency)
        return tr("Emergency approval by %1.").arg(oneLine(request.emergency->userName));
    QStringList voters;
    for (const api::Approval &vote : request.approvals.value_or(std::vector<api::Approval>())) {
        if (vote.decision == api::Decision::Approve)
            voters.append(approverText(vote));
    }
    return voters.isEmpty() ? tr("Approved.") : tr("Approved by %1.").arg(voters.join(u", "_s));
}

TimelineEntry eventText(const api::TimelineEvent &event, const api::AccessRequest &request)
{
    if (event.type == "request.gitops_observation_finished"_L1)
        return rolloutText(event.data);
    if (event.type == "request.transition"_L1)
        return transitionText(event);
    const QString actor = event.actorDisplay.isEmpty() ? event.actor : event.actorDisplay;
    const ActionText action = actionOf(event);
    // Rare events, and unknown ones from a newer server, fall back to their name in the audit
    // trail.
    if (!action.words)
        return {.icon = u"info"_s,
                .title = u"%1 (%2)"_s.arg(model::auditActionName(event.type), actor)};
    const QString words = tr(action.words);
    return {.icon = QString::fromLatin1(action.icon),
            .tone = event.status == "failure"_L1 ? Tone::Bad : action.tone,
            .title = words.contains("%1"_L1) ? words.arg(actor) : words,
            .detail = detailOf(event, request)};
}

} // namespace

TimelineEntry timelineEntry(const api::TimelineEvent &event, const api::AccessRequest &request)
{
    TimelineEntry entry = eventText(event, request);
    entry.at = event.at;
    if (request.isToReview() && event.type == "request.emergency"_L1)
        entry.tone = Tone::Bad;
    else if (entry.tone == Tone::Good &&
             (request.isToReview() || lacksReceipt(request) || isPartOfUnwrittenSet(request)))
        entry.tone = Tone::Muted;
    return entry;
}

QString outcomeText(const api::AccessRequest &request)
{
    using Status = api::RequestStatus;
    if (request.isPending())
        return {};
    QString text = progressOf(request);
    if (request.status == Status::Approved || request.status == Status::Executed ||
        request.status == Status::Failed)
        text.prepend(approvedByText(request) + u' ');
    const QString review = request.isToReview() ? tr("Not reviewed yet.") : QString();
    for (const QString &more :
         {request.rolloutFailure, request.whatToCheck, request.note, review}) {
        if (!more.isEmpty())
            text += u'\n' + more;
    }
    return text;
}

std::optional<ReadValues> readValuesIn(const std::vector<api::TimelineEvent> &events)
{
    QSet<QString> waiting;
    core::Timestamp end;
    for (const api::TimelineEvent &event : events) {
        const QString key = event.data.value("key_name"_L1).toString();
        const qint64 seconds = event.data.value("ttl_seconds"_L1).toInteger();
        if (event.type == "wrap.create"_L1 && seconds > 0) {
            waiting.insert(key);
            end = std::max(end, event.at.plusSeconds(seconds));
        } else if (event.type == "wrap.retrieve"_L1 && event.status == "success"_L1) {
            waiting.remove(key);
        }
    }
    if (end == core::Timestamp())
        return std::nullopt;
    return ReadValues{.waiting = static_cast<int>(waiting.size()), .end = end};
}

} // namespace sb::console
