#include "cli/requests/request_view.h"

#include "cli/core/parsed_object.h"
#include "cli/core/value_text.h"
#include "cli/terminal/local_time.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/access_text.h"
#include "shared/api/change_text.h"
#include "shared/api/generated_text.h"
#include "shared/api/later_text.h"
#include "shared/api/request_text.h"
#include "shared/core/person_text.h"
#include "shared/core/timestamp_text.h"
#include "shared/model/request_warning.h"

#include <algorithm>

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

const QString warningsMember = u"warnings"_s;

/// True if the output is for programs.
bool isForPrograms(const Session &session)
{
    return session.form() == OutputForm::Json || !terminalWidth();
}

bool isPatch(const QJsonValue &request)
{
    return request[u"type"].toString() == "patch"_L1;
}

/// Prints one line for each warning code. Programs get the codes.
void sayWarnings(const Session &session, const QJsonValue &object)
{
    if (isForPrograms(session))
        return;
    const QString aboutGroups = object[u"quorum"][u"warning"].toString();
    for (const QJsonValue &code : object[warningsMember].toArray())
        print(u"%1 %2"_s.arg(u"warning:"_s, -18)
                  .arg(harmless(model::warningText(code.toString(), aboutGroups))));
}

/// Prints one line for each group, if there are several.
void sayGroups(const Session &session, const QJsonValue &object)
{
    if (isForPrograms(session) || !object[u"quorum"].isObject())
        return;
    const auto quorum = parsed<api::Quorum>(object[u"quorum"].toObject());
    for (const QString &line : api::groupLines(quorum, !quorum.waitsFor.isEmpty()))
        print(u"%1 %2"_s.arg(u"group:"_s, -18).arg(harmless(line)));
}

void sayAccess(const QJsonValue &request)
{
    const QString text =
        api::accessText(parsed<api::AccessRequest>(request.toObject()), core::SystemClock().now());
    if (!text.isEmpty())
        print(text);
}

api::AskedValues askedValuesOf(const QJsonValue &request)
{
    api::AskedValues values;
    for (const QJsonValue &value : request[u"asked_values"].toArray())
        values.push_back(parsed<api::AskedValue>(value.toObject()));
    return values;
}

/// Prints one line for each value that somebody else enters.
void sayAskedValues(const Session &session, const QJsonValue &request)
{
    if (isForPrograms(session))
        return;
    const bool isPending = request[u"status"].toString() == "pending"_L1;
    for (const QString &line : api::askedValueLines(askedValuesOf(request), isPending))
        print(u"%1 %2"_s.arg(u"value:"_s, -18).arg(harmless(line)));
}

/// Prints the link in one line, so that a terminal can open it.
void sayLink(const Session &session, const QJsonValue &request)
{
    if (const QString url = request[u"url"].toString(); !url.isEmpty() && !isForPrograms(session))
        print(u"%1 %2"_s.arg(u"link:"_s, -18).arg(harmless(url)));
}

QString approvalsText(const QJsonValue &request)
{
    const int given = request[u"approve_count"].toInt();
    const int missing = request[u"required_approvals"].toInt() - given;
    if (missing <= 0)
        return u"It has all approvals."_s;
    const QString more = given > 0 ? u" more"_s : QString();
    const QString open = harmless(request[u"quorum"][u"waits_for"].toString());
    const QString from = open.isEmpty() ? open : u" from "_s + open;
    return missing == 1
               ? u"1%1 approval is needed%2."_s.arg(more, from)
               : u"%1%2 approvals are needed%3."_s.arg(QString::number(missing), more, from);
}

/// Returns the time for which the change waits, or nothing.
QString waitText(const QJsonValue &request)
{
    const auto time = core::timestampFromText(request[u"not_before"].toString());
    return time > core::SystemClock().now() ? api::laterText(*time) : QString();
}

QString pendingText(const QJsonValue &request)
{
    if (const QString who = api::missingSuppliers(askedValuesOf(request)); !who.isEmpty())
        return harmless(u"It waits for a value from %1."_s.arg(who));
    const QString time = waitText(request);
    return approvalsText(request) +
           (time.isEmpty() ? QString() : u" Nothing is written before %1."_s.arg(time));
}

QString changeOf(const QJsonValue &request, api::Tense tense)
{
    return api::changeText(parsed<api::AccessRequest>(request.toObject()), tense);
}

/// Says what an agent does after the approval, or why it cannot.
QString workText(const QJsonValue &request)
{
    QString work = changeOf(request, api::Tense::Present);
    if (work.isEmpty())
        work = isPatch(request) ? u"writes the new values"_s : u"reads the values"_s;
    const QJsonArray warnings = request[warningsMember].toArray();
    if (warnings.contains("no_agent_for_store"_L1))
        return u"Nothing happens until an agent serves its cluster."_s;
    if (const QString time = waitText(request); !time.isEmpty())
        return u"An agent %1 on %2."_s.arg(work, time);
    if (warnings.contains("earlier_change_waits"_L1))
        return u"An agent %1 after the earlier change."_s.arg(work);
    if (const QString note = request[u"note"].toString(); !note.isEmpty())
        return harmless(note);
    const bool hasAgent = !warnings.contains("no_live_agent"_L1);
    return hasAgent ? u"An agent %1 now."_s.arg(work)
                    : u"The first agent that connects %1."_s.arg(work);
}

QString doneText(const QJsonValue &request)
{
    if (const QString done = changeOf(request, api::Tense::Perfect); !done.isEmpty())
        return u"Done. An agent has %1."_s.arg(done);
    if (isPatch(request))
        return u"Done. The new values are in the secret store."_s;
    // Servers up to version 0.2.0 do not tell.
    const auto until = core::timestampFromText(request[u"values_expire_at"].toString());
    return until ? u"Done. You can reveal the values until %1."_s.arg(localTime(*until))
                 : u"Done. The values are ready."_s;
}

/// Returns `1 of 2`.
QString ofText(const QJsonValue &object, QStringView part, QStringView whole)
{
    return u"%1 of %2"_s.arg(object[part].toInt()).arg(object[whole].toInt());
}

std::vector<Column> requestColumns()
{
    return {{u"id"_s, u"id"_s},
            {u"type"_s, u"type"_s},
            {u"status"_s, u"status"_s},
            {u"emergency"_s, u"emergency_text"_s, Shown::AtTerminal},
            {u"review"_s, u"review_text"_s, Shown::AtTerminal},
            {u"not before"_s, u"not_before_text"_s, Shown::AtTerminal},
            {u"access"_s, u"access_text"_s, Shown::AtTerminal},
            {u"first request"_s, u"access_request_id"_s, Shown::AtTerminal},
            {u"corrects"_s, u"corrects_id"_s, Shown::AtTerminal},
            {u"corrected by"_s, u"corrected_by_id"_s, Shown::AtTerminal},
            {u"requester"_s, u"requester_name"_s, Shown::InPipes},
            {u"requester"_s, u"requester_text"_s, Shown::AtTerminal},
            {u"provider"_s, u"location/provider_type"_s},
            {u"cluster"_s, u"location/cluster_name"_s},
            {u"mount"_s, u"location/kv_mount"_s},
            {u"secret"_s, u"location/effective_ref"_s},
            {u"keys"_s, u"target_keys"_s, Shown::InPipes},
            {u"keys"_s, u"keys_text"_s, Shown::AtTerminal},
            {u"undoes"_s, u"undoes_id"_s, Shown::AtTerminal},
            {u"effect"_s, u"undo_text"_s, Shown::AtTerminal},
            {u"project"_s, u"target_scope/project_id"_s, Shown::AtTerminal},
            {u"environment"_s, u"environment_text"_s, Shown::AtTerminal},
            {u"history"_s, u"history_text"_s, Shown::AtTerminal},
            {u"justification"_s, u"justification"_s, Shown::InPipes},
            {u"reason"_s, u"justification"_s, Shown::AtTerminal},
            {u"approvals"_s, u"approve_count"_s, Shown::InPipes},
            {u"needed"_s, u"required_approvals"_s, Shown::InPipes},
            {u"approvals"_s, u"approvals_text"_s, Shown::AtTerminal},
            {u"you may decide"_s, u"may_decide"_s, Shown::InPipes},
            {u"you can"_s, u"actions_text"_s, Shown::AtTerminal},
            {u"rejected"_s, u"reject_reason"_s},
            {u"failed"_s, u"failure_reason"_s},
            {u"outcome"_s, u"outcome"_s, Shown::InPipes},
            {u"check"_s, u"what_to_check"_s},
            {u"random values"_s, u"generated_text"_s, Shown::AtTerminal},
            {u"version before"_s, u"version_before"_s},
            {u"version after"_s, u"version_after"_s},
            {u"note"_s, u"note"_s, Shown::AtTerminal},
            {u"reveal until"_s, u"values_expire_at"_s, Shown::AtTerminal},
            {u"warnings"_s, u"warnings"_s, Shown::InPipes},
            {u"created"_s, u"created_at"_s},
            {u"expires"_s, u"expires_at"_s},
            {u"requester e-mail"_s, u"requester_email"_s, Shown::InPipes},
            {u"note"_s, u"note"_s, Shown::InPipes},
            {u"reveal until"_s, u"values_expire_at"_s, Shown::InPipes},
            {u"link"_s, u"url"_s, Shown::InPipes},
            {u"waits for"_s, u"quorum/waits_for"_s, Shown::InPipes},
            {u"removes"_s, u"removed_keys"_s, Shown::InPipes},
            {u"undoes"_s, u"undoes_id"_s, Shown::InPipes},
            {u"not before"_s, u"not_before"_s, Shown::InPipes},
            {u"corrects"_s, u"corrects_id"_s, Shown::InPipes},
            {u"corrected by"_s, u"corrected_by_id"_s, Shown::InPipes},
            {u"access"_s, u"access_seconds"_s, Shown::InPipes},
            {u"access until"_s, u"access_ends_at"_s, Shown::InPipes},
            {u"first request"_s, u"access_request_id"_s, Shown::InPipes},
            {u"emergency by"_s, u"emergency/user_email"_s, Shown::InPipes},
            {u"reviewed by"_s, u"emergency/reviewer_email"_s, Shown::InPipes},
            {u"whole value"_s, u"target_provider_config/wholeValue"_s, Shown::InPipes}};
}

/// Returns `“security” (Ana, Ben)`, or nothing.
QString openText(const api::Quorum &quorum)
{
    QStringList people;
    bool hasMore = false;
    for (const api::GroupVotes &group : quorum.groups) {
        people += group.approvers;
        hasMore = hasMore || group.hasMoreApprovers;
    }
    people.removeDuplicates();
    if (hasMore)
        people.append(u"…"_s);
    return people.isEmpty() ? quorum.waitsFor
                            : u"%1 (%2)"_s.arg(quorum.waitsFor, people.join(u", "_s));
}

/// Uses the words that the other programs use, too.
void addCommonTexts(QJsonObject &request)
{
    const auto read = parsed<api::AccessRequest>(request);
    const core::Timestamp now = core::SystemClock().now();
    request.insert(u"history_text"_s, api::historyText(read, [&](core::Timestamp time) {
                       return relativeTime(time, now);
                   }));
    request.insert(u"keys_text"_s,
                   (read.undoesId ? u"undo: "_s : QString()) + api::markedKeys(read).join(u", "_s));
    request.insert(u"undo_text"_s, api::undoText(read));
    request.insert(u"not_before_text"_s, api::notBeforeText(read, now));
    if (api::waitsUntil(read, now) &&
        (read.isPending() || read.status == api::RequestStatus::Approved))
        request.insert(u"due_at"_s, request.value(u"not_before"));
    request.insert(u"access_text"_s, api::accessText(read, now));
    if (read.accessSeconds)
        request.insert(u"type_text"_s, u"read for "_s + api::accessLengthText(*read.accessSeconds));
    request.insert(u"environment_text"_s,
                   read.environment.value_or(QString()) +
                       (read.isProduction() ? u" (production)"_s : QString()));
    if (read.quorum)
        request.insert(u"open_text"_s, openText(*read.quorum));
    // Lists keep this column longer than that of the environment.
    if (read.isProduction())
        request.insert(u"production_text"_s, u"production"_s);
    if (read.emergency) {
        request.insert(u"emergency_text"_s, api::emergencyText(*read.emergency));
        request.insert(u"review_text"_s, api::reviewText(*read.emergency));
    }
    if (read.isToReview())
        request.insert(u"to_review_text"_s, u"to review"_s);
    if (read.accessSeconds && api::hasRunningAccess(read, now))
        request.insert(u"status"_s, api::accessLeftText(read, now) + u" left"_s);
    else if (read.isReadyToReveal())
        request.insert(u"status"_s, u"ready to reveal"_s);
    if (!api::hasReadableVersions(read)) {
        request.remove(u"version_before"_s);
        request.remove(u"version_after"_s);
    }
}

} // namespace

QJsonObject requestForPeople(QJsonObject request)
{
    addCommonTexts(request);
    QStringList actions;
    for (const auto &[member, action] :
         {std::pair(u"may_decide"_s, u"approve"_s), std::pair(u"may_reject"_s, u"reject"_s),
          std::pair(u"may_cancel"_s, u"cancel"_s), std::pair(u"may_correct"_s, u"correct"_s),
          std::pair(u"may_comment"_s, u"comment"_s),
          std::pair(u"may_end_access"_s, u"end-access"_s), std::pair(u"may_undo"_s, u"undo"_s),
          std::pair(u"may_use_emergency"_s, u"emergency"_s),
          std::pair(u"may_review"_s, u"review"_s)}) {
        if (request[member].toBool())
            actions.append(action);
    }
    request.insert(u"requester_text"_s, core::personText(request[u"requester_name"].toString(),
                                                         request[u"requester_email"].toString()));
    request.insert(u"actions_text"_s, actions.join(u", "_s));
    request.insert(u"generated_text"_s,
                   api::generatedText(request[u"generated_values"].toObject()));
    request.insert(u"approvals_text"_s, ofText(request, u"approve_count", u"required_approvals"));
    const QString status = request[u"status"].toString();
    if (status != "pending"_L1 && status != "approved"_L1)
        request.remove(u"expires_at"_s);
    return request;
}

std::vector<Column> requestListColumns()
{
    return {{u"ID"_s, u"id"_s},
            {u"TYPE"_s, u"type_text|type"_s},
            {u"STATUS"_s, u"status"_s},
            {u"EMERGENCY"_s, u"to_review_text"_s, Shown::AtTerminal},
            {u"STAGE"_s, u"production_text"_s, Shown::AtWideTerminal},
            {u"VALUES EXPIRE"_s, u"values_expire_at"_s, Shown::AtWideTerminal},
            {u"NOT BEFORE"_s, u"due_at"_s, Shown::AtTerminal},
            {u"PROVIDER"_s, u"location/provider_type"_s, Shown::InPipes},
            {u"PROVIDER"_s, u"location/provider_type"_s, Shown::AtWideTerminal},
            {u"SECRET"_s, u"location/effective_ref"_s},
            {u"KEYS"_s, u"target_keys"_s, Shown::InPipes},
            {u"KEYS"_s, u"keys_text"_s, Shown::AtTerminal},
            {u"ENVIRONMENT"_s, u"target_scope/environment"_s, Shown::AtWideTerminal},
            {u"REQUESTER"_s, u"requester_name"_s},
            {u"CREATED"_s, u"created_at"_s}};
}

std::vector<Column> inboxColumns()
{
    std::vector<Column> columns = requestListColumns();
    // All of them are pending, unless the next column marks them.
    columns[2].shown = Shown::InPipes;
    // A name alone does not tell who asks.
    const auto requester = std::find_if(columns.begin(), columns.end(), [](const Column &column) {
        return column.member == "requester_name"_L1;
    });
    requester->shown = Shown::InPipes;
    columns.insert(requester + 1,
                   {{u"REQUESTER"_s, u"requester_email|requester_name"_s, Shown::AtTerminal},
                    {u"NAME"_s, u"requester_name"_s, Shown::AtWideTerminal}});
    columns.insert(columns.end() - 1, {u"JUSTIFICATION"_s, u"justification"_s, Shown::AtTerminal});
    columns.insert(columns.end() - 2, {u"WAITS FOR"_s, u"open_text"_s, Shown::AtWideTerminal});
    return columns;
}

QJsonArray withVoters(QJsonArray approvals)
{
    for (QJsonValueRef each : approvals) {
        QJsonObject vote = each.toObject();
        vote.insert(u"approver_text"_s, core::personText(vote[u"approver_name"].toString(),
                                                         vote[u"approver_email"].toString()));
        if (vote[u"decision"] == "approve"_L1 && !vote[u"counts"].toBool(true))
            vote.insert(u"decision_text"_s, u"approve (no longer counts)"_s);
        each = vote;
    }
    return approvals;
}

QString requestTitle(const QJsonValue &request)
{
    const auto read = parsed<api::AccessRequest>(request.toObject());
    const QString keys = api::markedKeys(read).join(u", "_s);
    const QString change = read.undoesId ? u"undo the change of"_s : u"change"_s;
    return harmless(u"%1: %2 %3 of %4"_s.arg(shortenedId(request[u"id"].toString()),
                                             isPatch(request) ? change : u"read"_s,
                                             keys.isEmpty() ? u"all values"_s : keys,
                                             request[u"location"][u"effective_ref"].toString()));
}

QString stateText(const QJsonValue &request)
{
    const QString status = request[u"status"].toString();
    if (status == "pending"_L1)
        return u"Pending. "_s + pendingText(request);
    if (status == "approved"_L1)
        return u"Approved. "_s + workText(request);
    if (status == "executed"_L1) {
        const QString note = harmless(request[u"note"].toString());
        return note.isEmpty() ? doneText(request) : doneText(request) + u"\nCheck this: "_s + note;
    }
    if (const QString next = request[u"corrected_by_id"].toString(); !next.isEmpty())
        return harmless(u"Withdrawn for the corrected request %1."_s.arg(shortenedId(next)));
    if (status == "cancelled"_L1)
        return u"Withdrawn by the requester."_s;
    const QString missing = api::missingSuppliers(askedValuesOf(request));
    if (status == "expired"_L1 && !missing.isEmpty())
        return harmless(u"Expired. No value came from %1."_s.arg(missing));
    if (status == "expired"_L1)
        return harmless(u"Expired. "_s + request[u"what_to_check"].toString()).trimmed();
    const bool isRejected = status == "rejected"_L1;
    QString reason = request[isRejected ? u"reject_reason" : u"failure_reason"].toString();
    if (const QString check = request[u"what_to_check"].toString(); !check.isEmpty())
        reason += u' ' + check;
    return harmless((isRejected ? u"Rejected: "_s : u"Failed: "_s) + reason);
}

int showRequest(Session &session, const QJsonValue &request)
{
    const int shown = session.showObject(
        isForPrograms(session) ? request : requestForPeople(request.toObject()), requestColumns());
    sayAskedValues(session, request);
    sayGroups(session, request);
    sayLink(session, request);
    sayWarnings(session, request);
    return shown;
}

int showSubmitted(Session &session, const QJsonValue &request)
{
    if (isForPrograms(session))
        return showRequest(session, request);
    print(u"Requested "_s + requestTitle(request));
    if (const QString earlier = request[u"corrects_id"].toString(); !earlier.isEmpty())
        print(harmless(u"The request %1 is withdrawn."_s.arg(shortenedId(earlier))));
    sayAccess(request);
    print(stateText(request));
    sayAskedValues(session, request);
    sayGroups(session, request);
    sayLink(session, request);
    sayWarnings(session, request);
    const api::AskedValues asked = askedValuesOf(request);
    const bool needsLink = std::any_of(asked.begin(), asked.end(), [](const api::AskedValue &one) {
        return one.isByLink() && !one.enteredAt;
    });
    const QString id = shortenedId(request[u"id"].toString());
    if (request[u"status"] == "pending"_L1 && api::missingSuppliers(asked).isEmpty())
        print(u"An approver runs: sbctl request approve "_s + id);
    print(u"Next: sbctl %1 %2"_s.arg(needsLink ? u"value link"_s : u"request watch"_s, id));
    return exit_codes::done;
}

int showDecided(Session &session, const QJsonValue &request, const QString &done)
{
    if (isForPrograms(session))
        return showRequest(session, request);
    print(u"Request "_s + requestTitle(request));
    sayAccess(request);
    const QString status = request[u"status"].toString();
    if (status == "pending"_L1)
        print(done + u' ' + pendingText(request));
    else if (status == "approved"_L1)
        print(done + u' ' + workText(request));
    else
        print(done);
    sayWarnings(session, request);
    return exit_codes::done;
}

int showExplanation(Session &session, const QJsonValue &explanation)
{
    QJsonObject told = explanation.toObject();
    if (!isForPrograms(session)) {
        told.insert(
            u"access_text"_s,
            api::accessLengthText(explanation[u"workflow"][u"max_access_seconds"].toInteger()));
        told.insert(u"votes_text"_s, ofText(explanation[u"votes"], u"approve", u"required"));
        const QJsonValue workflow = explanation[u"workflow"];
        told.insert(
            u"emergency_text"_s,
            api::emergencyRoleText(workflow[u"emergency_role_name"].toString(),
                                   explanation[u"emergency_approvers"].toVariant().toStringList()));
        if (const std::chrono::seconds time(workflow[u"remind_after_seconds"].toInteger());
            time.count() > 0)
            told.insert(u"reminder_text"_s, u"after "_s + durationText(time));
        told.insert(u"agents_text"_s, ofText(explanation[u"agents"], u"live", u"matching"));
    }
    const int shown = session.showObject(
        told, {{u"provider"_s, u"location/provider_type"_s},
               {u"secret"_s, u"location/effective_ref"_s},
               {u"environment"_s, u"target_scope/environment"_s, Shown::AtTerminal},
               {u"environment type"_s, u"target_scope/environment_type"_s, Shown::AtTerminal},
               {u"policy"_s, u"policy/name"_s},
               {u"workflow"_s, u"workflow/name"_s},
               {u"approvals"_s, u"votes/approve"_s, Shown::InPipes},
               {u"needed"_s, u"votes/required"_s, Shown::InPipes},
               {u"agents"_s, u"agents/matching"_s, Shown::InPipes},
               {u"agents live"_s, u"agents/live"_s, Shown::InPipes},
               {u"warnings"_s, u"warnings"_s, Shown::InPipes},
               {u"approvals"_s, u"votes_text"_s, Shown::AtTerminal},
               {u"longest access"_s, u"access_text"_s, Shown::AtTerminal},
               {u"reminder"_s, u"reminder_text"_s, Shown::AtTerminal},
               {u"in an emergency"_s, u"emergency_text"_s, Shown::AtTerminal},
               {u"agents online"_s, u"agents_text"_s, Shown::AtTerminal}});
    if (session.form() == OutputForm::Json)
        return shown;
    sayGroups(session, explanation);
    sayWarnings(session, explanation);
    print({});
    (void)session.showList(
        explanation[u"considered"],
        {{u"POLICY"_s, u"name"_s}, {u"PRIORITY"_s, u"priority"_s}, {u"OUTCOME"_s, u"outcome"_s}});
    print({});
    const QJsonValue approvers = explanation[u"eligible_approvers"];
    if (terminalWidth() && approvers.toArray().isEmpty()) {
        print(u"Nobody can approve it now."_s);
        return shown;
    }
    return session.showList(approvers,
                            {{u"MAY APPROVE"_s, u"display_name"_s}, {u"THROUGH"_s, u"via_role"_s}});
}

} // namespace sb::cli
