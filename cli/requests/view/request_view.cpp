#include "cli/requests/view/request_view.h"

#include "cli/core/object_names.h"
#include "cli/core/parsed_object.h"
#include "cli/core/value_text.h"
#include "cli/locks/order_view.h"
#include "cli/locks/own_orders.h"
#include "cli/requests/view/inbox_view.h"
#include "cli/requests/view/key_view.h"
#include "cli/requests/view/set_view.h"
#include "cli/terminal/local_time.h"
#include "cli/terminal/terminal_text.h"
#include "cli/terminal/text_width.h"
#include "shared/api/access_text.h"
#include "shared/api/change_text.h"
#include "shared/api/explanation.h"
#include "shared/api/generated_text.h"
#include "shared/api/later_text.h"
#include "shared/api/provider_types.h"
#include "shared/api/request_text.h"
#include "shared/api/request_warnings.h"
#include "shared/core/person_text.h"
#include "shared/core/uuid_text.h"
#include "shared/lock/order_request.h"

#include <algorithm>
#include <limits>

#include <QHash>
#include <QJsonArray>
#include <QJsonObject>

namespace sb::cli {

using namespace Qt::StringLiterals;
using api::AccessRequest;
using api::RequestStatus;

namespace {

constexpr int fieldTitleCells = 18;

void printLines(const QString &title, const QStringList &lines)
{
    for (const QString &line : lines)
        print(u"%1 %2"_s.arg(title + u':', -fieldTitleCells).arg(terminalSafe(line)));
}

/// Like printLines, but at a terminal, long sentences wrap with a hanging indent like the other
/// fields.
void printSentences(const QString &title, const QStringList &sentences)
{
    const auto width = terminalWidth();
    if (!width)
        return printLines(title, sentences);
    const QString indent(fieldTitleCells + 1, u' ');
    for (const QString &sentence : sentences) {
        const QStringList rows = wrapped(terminalSafe(sentence), *width - cellsOf(indent));
        print(u"%1 %2"_s.arg(title + u':', -fieldTitleCells).arg(rows.join(u'\n' + indent)));
    }
}

/// True if the list of keys says what happens to each key.
bool hasKeyStates(const AccessRequest &request)
{
    return request.keyChanges && !request.keyChanges->keys.empty();
}

void printWarnings(AccessRequest request)
{
    if (hasKeyStates(request))
        api::removeWarning(request, u"undoes_a_change");
    printSentences(u"warning"_s, api::warningLines(request));
}

void printDatabaseUsers(const AccessRequest &request)
{
    const bool folds = terminalWidth() && !request.foldedUsersText.isEmpty();
    for (const api::DatabaseUser &user : request.databaseUsers) {
        if (!folds || !user.isFolded)
            printSentences(u"database user"_s, {api::withLocalTimes(user.text)});
    }
    if (folds)
        printSentences(u"database user"_s,
                       {request.foldedUsersText + u" Use -o json to list them."_s});
}

/// Prints the details that follow a request's fields or state.
void printDetails(const AccessRequest &request)
{
    printDatabaseUsers(request);
    printLines(u"value"_s, api::askedValueLines(request.askedValues, request.isPending()));
    if (request.quorum)
        printSentences(terminalWidth() ? u"approvers"_s : u"group"_s,
                       api::groupLines(*request.quorum, !request.quorum->waitsFor.isEmpty()));
    // The link is not wrapped, so that a terminal can open it.
    if (!request.url.isEmpty())
        printLines(u"link"_s, {request.url});
}

void printAccess(const AccessRequest &request)
{
    if (const QString text = api::accessText(request, core::SystemClock().now()); !text.isEmpty())
        print(text);
}

bool isOpen(const AccessRequest &request)
{
    return request.isPending() || request.status == RequestStatus::Approved;
}

/// Returns `start`, followed by the server's description of the request's progress.
QString withProgress(const QString &start, const AccessRequest &request)
{
    const bool isToCheck = request.status == RequestStatus::Executed && !hasCreatedSecret(request);
    QStringList parts{start, api::withLocalTimes(request.progressText),
                      isToCheck ? QString() : request.note, request.whatToCheck};
    parts.removeAll(QString());
    const QString text = terminalSafe(parts.join(u' '));
    return isToCheck && !request.note.isEmpty()
               ? text + u"\nNeeds attention: "_s + terminalSafe(request.note)
               : text;
}

/// Formats two members as, for example, `1 of 2`.
QString ofText(const QJsonValue &object, QStringView part, QStringView whole)
{
    return u"%1 of %2"_s.arg(object[part].toInt()).arg(object[whole].toInt());
}

/// The API describes deletes and restores as patches with a flag.
QString deleteOrRestore(const QJsonValue &request)
{
    if (request[u"deletes_secret"].toBool())
        return u"delete"_s;
    return request[u"restores_secret"].toBool() ? u"restore"_s : QString();
}

std::vector<Column> requestFieldsForPrograms()
{
    return {{u"id"_s, u"id"_s},
            {u"type"_s, u"type"_s, Shown::Everywhere, deleteOrRestore},
            {u"status"_s, u"status"_s},
            {u"requester"_s, u"requester_name"_s},
            {u"provider"_s, u"location/provider_type"_s},
            {u"cluster"_s, u"location/cluster_name"_s},
            {u"mount"_s, u"location/kv_mount"_s},
            {u"secret"_s, u"location/effective_ref"_s},
            {u"keys"_s, u"target_keys"_s},
            {u"justification"_s, u"justification"_s},
            {u"approvals"_s, u"approve_count"_s},
            {u"needed"_s, u"required_approvals"_s},
            {u"you may decide"_s, u"may_decide"_s},
            {u"rejected"_s, u"reject_reason"_s},
            {u"failed"_s, u"failure_reason"_s},
            {u"outcome"_s, u"outcome"_s},
            {u"check"_s, u"what_to_check"_s},
            {u"version before"_s, u"version_before"_s},
            {u"version after"_s, u"version_after"_s},
            {u"warnings"_s, u"warnings"_s},
            {u"created"_s, u"created_at"_s},
            {u"expires"_s, u"expires_at"_s},
            {u"requester e-mail"_s, u"requester_email"_s},
            {u"note"_s, u"note"_s},
            {u"reveal until"_s, u"values_expire_at"_s},
            {u"link"_s, u"url"_s},
            {u"waits for"_s, u"quorum/waits_for"_s},
            {u"removes"_s, u"removed_keys"_s},
            {u"undoes"_s, u"undoes_id"_s},
            {u"not before"_s, u"not_before"_s},
            {u"corrects"_s, u"corrects_id"_s},
            {u"corrected by"_s, u"corrected_by_id"_s},
            {u"access"_s, u"access_seconds"_s},
            {u"access until"_s, u"access_ends_at"_s},
            {u"first request"_s, u"access_request_id"_s},
            {u"emergency by"_s, u"emergency/user_email"_s},
            {u"reviewed by"_s, u"emergency/reviewer_email"_s},
            {u"whole value"_s, u"target_provider_config/wholeValue"_s},
            {u"secret id"_s, u"secret_id"_s},
            {u"new due date"_s, u"due_at"_s},
            {u"undone"_s, u"undo/at"_s},
            {u"undone by"_s, u"undo/request_id"_s},
            {u"pipeline"_s, u"pipeline_text"_s},
            {u"deletes secret"_s, u"deletes_secret"_s},
            {u"restores secret"_s, u"restores_secret"_s},
            {u"rollout"_s, u"rollout_failure"_s},
            {u"set"_s, u"set_id"_s}};
}

/// Returns the fields to show at a terminal. They omit the action and the secret's name, because
/// the summary sentence above them has both.
std::vector<Column> requestFieldsForPeople()
{
    return {{u"id"_s, u"id"_s},
            {u"status"_s, u"status_text"_s},
            {u"rollout"_s, u"rollout_failure"_s},
            {u"next"_s, u"next_text"_s},
            {u"undone"_s, u"undone_text"_s},
            {u"emergency"_s, u"emergency_text"_s},
            {u"review"_s, u"review_text"_s},
            {u"reason"_s, u"justification"_s},
            {u"requester"_s, u"asked_text"_s},
            {u"pipeline"_s, u"pipeline_text"_s},
            {u"not before"_s, u"not_before_text"_s},
            {u"access"_s, u"access_text"_s},
            {u"first request"_s, u"access_request_id"_s},
            {u"corrects"_s, u"corrects_id"_s},
            {u"corrected by"_s, u"corrected_by_id"_s},
            {u"store"_s, u"store_text"_s},
            {u"environment"_s, u"environment_text"_s},
            {u"keys"_s, u"keys_text"_s},
            {u"random values"_s, u"generated_text"_s},
            {u"undoes"_s, u"undoes_id"_s},
            {u"effect"_s, u"undo_text"_s},
            {u"new due date"_s, u"due_at"_s},
            {u"history"_s, u"history_text"_s},
            {u"you can"_s, u"actions_text"_s},
            {u"if you approve"_s, u"approval_effect"_s},
            {u"rejected"_s, u"reject_reason"_s},
            {u"failed"_s, u"failure_reason"_s},
            {u"check"_s, u"what_to_check"_s},
            {u"version before"_s, u"version_before"_s},
            {u"version after"_s, u"version_after"_s},
            {u"version read"_s, u"version_read"_s},
            {u"note"_s, u"note"_s},
            {u"reveal until"_s, u"values_expire_at"_s},
            {u"expires"_s, u"expires_at"_s}};
}

/// Returns the commands that the reader can run on the request.
QString actionsText(const AccessRequest &request)
{
    QStringList actions;
    for (const auto &[may, action] :
         {std::pair(std::optional(request.mayDecide), u"approve"_s),
          {request.mayReject, u"reject"_s},
          {request.mayCancel, u"cancel"_s},
          {request.mayCorrect, u"correct"_s},
          {request.mayComment, u"comment"_s},
          {request.mayEndAccess, u"end-access"_s},
          {!api::usersToConfirm(request).isEmpty(), u"confirm-removal"_s},
          {request.mayUndo, u"undo"_s},
          {request.mayUseEmergency, u"emergency"_s},
          {request.mayReview, u"review"_s}}) {
        if (may.value_or(false))
            actions.append(action);
    }
    return actions.join(u", "_s);
}

/// Returns the eligible approvers for display. For each person, the server names any one of the
/// roles that let them approve. If the workflow requires a single role, we show that role instead,
/// because their vote counts through it.
QJsonArray approversForPeople(const QJsonValue &explanation)
{
    const QJsonValue workflow = explanation[u"workflow"];
    const QString role = workflow[u"approver_role_name"].toString();
    const bool isOnlyRole = !role.isEmpty() && workflow[u"further_groups"].toArray().isEmpty();
    QJsonArray people;
    for (const QJsonValue each : explanation[u"eligible_approvers"].toArray()) {
        QJsonObject person = each.toObject();
        if (isOnlyRole)
            person.insert(u"via_role"_s, role);
        people.append(person);
    }
    return people;
}

/// Returns the request's title, with the keys and the secret's name each truncated to `cells`
/// columns.
QString titleWithin(const AccessRequest &unverified, int cells)
{
    // If the server's request doesn't match the kept order, describe the order, because that is
    // what a receipt confirms.
    const auto kept = keptOrderOf(unverified.id);
    AccessRequest request = unverified;
    if (kept && !lock::checkMatchesOrder(unverified, kept->order)) {
        request = lock::requestOf(kept->order);
        request.id = unverified.id;
        request.effectiveRef = request.targetSecretRef;
    }
    const QString name = cutAtStart(terminalSafe(lock::titleNameOf(request)), cells);
    if (request.deletesOrRestores())
        return u"%1: %2 %3"_s.arg(shortIdOf(request.id),
                                  request.deletesSecret ? u"DELETE"_s : u"restore"_s, name);
    if (api::createsDatabaseUser(request))
        return u"%1: get a temporary database user with the role %2"_s.arg(shortIdOf(request.id),
                                                                           name);
    if (!request.isPatch() && request.targetKeys.isEmpty() && isPlainValue(request))
        return u"%1: read the value of %2"_s.arg(shortIdOf(request.id), name);
    const QString keys = api::markedKeys(request).join(u", "_s);
    const QString change = request.undoesId ? u"undo the change to"_s : u"change"_s;
    return u"%1: %2 %3 in %4"_s.arg(
        shortIdOf(request.id), request.isPatch() ? change : u"read"_s,
        keys.isEmpty() ? u"all values"_s : cutAtEnd(terminalSafe(keys), cells), name);
}

/// Describes the request's store, for example as `vault, eu, mount kv`.
QString storeText(const AccessRequest &request)
{
    QStringList parts{request.targetProviderType, request.clusterName.value_or(QString()),
                      request.kvMount ? u"mount "_s + *request.kvMount : QString()};
    parts.removeAll(QString());
    return parts.join(u", "_s);
}

/// Describes anything unusual about the requester or the secret, for the approver.
QString historyText(const AccessRequest &request)
{
    const core::Timestamp now = core::SystemClock().now();
    return api::historyText(request, [&](core::Timestamp time) { return relativeTime(time, now); });
}

/// Returns what an undo or a restore does, unless the states of its keys already say so.
QString undoEffectText(const AccessRequest &request)
{
    return hasKeyStates(request) && !request.restoresSecret ? QString() : api::undoText(request);
}

/// Returns `shop/prod` for a `target_scope`, or only `prod` if the reader can't see the project's
/// name.
QString fullEnvironmentName(Session &session, const QJsonValue &scope)
{
    const QString name = scope[u"environment"].toString();
    const QString id = scope[u"project_id"].toString();
    const QString project = id.isEmpty() ? id : ObjectNames(session).nameOf(u"project"_s, id);
    return project.isEmpty() || name.isEmpty() ? project + name : project + u'/' + name;
}

QJsonObject requestForPeople(Session &session, const AccessRequest &request)
{
    const core::Timestamp now = core::SystemClock().now();
    QJsonObject fields = request.source;
    fields[u"status_text"] = statusText(request);
    if (request.requiredApprovals > 0)
        fields[u"status_text"] = u"%1, approvals: %2"_s.arg(
            statusText(request), ofText(request.source, u"approve_count", u"required_approvals"));
    fields[u"asked_text"] =
        u"%1, %2"_s.arg(core::personText(request.requesterName, request.requesterEmail),
                        localTime(request.createdAt));
    fields[u"history_text"] = historyText(request);
    // Only list the keys here if they don't appear with their states below the fields.
    if (!api::createsDatabaseUser(request) && !hasKeyStates(request))
        fields[u"keys_text"] = api::markedKeys(request).join(u", "_s);
    fields[u"undo_text"] = undoEffectText(request);
    fields[u"not_before_text"] = api::notBeforeText(request, now);
    fields[u"access_text"] = api::accessText(request, now);
    fields[u"store_text"] = storeText(request);
    fields[u"environment_text"] =
        QString(fullEnvironmentName(session, request.source[u"target_scope"]) +
                (request.isProduction() ? u" (production)"_s : QString()));
    fields[u"actions_text"] = actionsText(request);
    fields[u"generated_text"] = api::generatedText(request.generatedValues);
    fields[u"approval_effect"] = api::withLocalTimes(request.approvalEffect);
    if (isOpen(request))
        fields[u"next_text"] = api::withLocalTimes(request.progressText);
    else
        fields.remove(u"expires_at");
    if (request.emergency) {
        fields[u"emergency_text"] = api::emergencyText(*request.emergency);
        fields[u"review_text"] = api::reviewText(*request.emergency);
    }
    if (request.undo)
        fields[u"undone_text"] = undoneText(*request.undo);
    if (!api::factsOf(request.targetProviderType).hasReadableVersions) {
        fields.remove(u"version_before");
        fields.remove(u"version_after");
        fields.remove(u"version_read");
    }
    return fields;
}

QStringList linesOfVote(const QString &title, const QString &comment)
{
    if (!comment.contains(u'\n'))
        return {comment.isEmpty() ? title : u"%1: “%2”"_s.arg(title, comment)};
    QStringList lines{title + u':'};
    // Prefix each line, so that the comment can't imitate another vote.
    for (const QString &line : comment.split(u'\n'))
        lines.append(u"  | "_s + line);
    return lines;
}

} // namespace

bool isForPrograms(const Session &session)
{
    return session.form() == OutputForm::Json || !terminalWidth();
}

std::vector<Column> requestListColumns()
{
    return {{u"ID"_s, u"id"_s},
            {u"TYPE"_s, u"type"_s, Shown::Everywhere, deleteOrRestore},
            {u"STATUS"_s, u"status"_s},
            {u"PROVIDER"_s, u"location/provider_type"_s},
            {u"SECRET"_s, u"location/effective_ref"_s},
            {u"KEYS"_s, u"target_keys"_s},
            {u"REQUESTER"_s, u"requester_name"_s},
            {u"CREATED"_s, u"created_at"_s}};
}

QStringList keyLinesOf(const AccessRequest &request)
{
    return api::createsDatabaseUser(request) ? QStringList() : keyChangeLines(request);
}

bool hasCreatedSecret(const AccessRequest &request)
{
    return request.versionBefore.isEmpty() && !request.versionAfter.isEmpty();
}

QString statusText(const AccessRequest &request)
{
    const core::Timestamp now = core::SystemClock().now();
    if (request.undo)
        return u"undone"_s;
    if (request.status == RequestStatus::Cancelled)
        return u"withdrawn"_s;
    if (request.waitsForSet.value_or(false))
        return u"waiting for its set"_s;
    if (request.accessSeconds && api::hasRunningAccess(request, now))
        return api::accessLeftText(request, now) + u" left"_s;
    return request.isReadyToReveal() ? u"ready to reveal"_s : request.status.text();
}

QString shortIdOf(const QUuid &id)
{
    return shortenedId(core::toText(id));
}

QString requestTitle(const AccessRequest &request)
{
    return titleWithin(request, std::numeric_limits<int>::max());
}

QString shortTitle(const AccessRequest &request)
{
    constexpr int partCells = 40;
    return titleWithin(request, partCells);
}

QString stateText(const AccessRequest &request)
{
    static const QHash<QString, QString> words{{u"executed"_s, u"done"_s},
                                               {u"cancelled"_s, u"withdrawn"_s}};
    const QString word = words.value(request.status.text(), request.status.text());
    QString start = word.left(1).toUpper() + word.mid(1) + u'.';
    if (const auto execution = executionOf(request))
        return withProgress(execution->text, {.status = request.status, .note = request.note});
    if (request.correctedById)
        return u"Withdrawn and replaced by the corrected request %1."_s.arg(
            shortIdOf(*request.correctedById));
    if (isOpen(request) || request.status == RequestStatus::Executed)
        return withProgress(start, request);
    // The server's progress text already starts with the status.
    start = request.progressText.isEmpty()
                ? start + u' ' + request.rejectReason + request.failureReason
                : QString();
    // Attribute the progress text to the server, so that it can't be mistaken for the agent's
    // receipt.
    if (keptOrderOf(request.id))
        start.prepend(u"The server reports: "_s);
    return withProgress(start.trimmed(), request);
}

QString undoneText(const api::Undo &undo)
{
    QString text = u"on "_s + localTime(undo.at);
    if (!undo.requesterName.isEmpty())
        text += u" by "_s + undo.requesterName;
    return undo.requestId ? text + u", in request "_s + shortIdOf(*undo.requestId) : text;
}

void warnOfValues(const AccessRequest &request)
{
    for (const QStringView code : {u"read_before_change", u"changed_after_read"}) {
        if (const auto text = api::findWarning(request, code))
            printError(u"Warning: "_s + terminalSafe(*text));
    }
}

void warnOfRead(const AccessRequest &request)
{
    warnOfValues(request);
    if (const QString end = api::ownDatabaseUserText(request); !end.isEmpty())
        printError(terminalSafe(end));
    if (request.status == RequestStatus::Executed && !request.isPatch() && !request.note.isEmpty())
        printError(u"Warning: "_s + terminalSafe(request.note));
}

QStringList keyWarnings(const AccessRequest &request)
{
    QStringList lines = keyDoubts(request.keyChanges.value_or(api::KeyChanges()));
    // Only warn for reads. A change already showed these warnings before its values were entered.
    for (const QStringView code : {u"unseen_secret", u"deleted_secret", u"unreadable_secret"}) {
        if (const auto text = api::findWarning(request, code); text && !request.isPatch())
            lines.append(u"Warning: "_s + terminalSafe(*text));
    }
    return lines;
}

void warnOfKeys(const AccessRequest &request)
{
    std::ranges::for_each(keyWarnings(request), printError);
}

int showRequest(Session &session, const AccessRequest &request)
{
    if (isForPrograms(session)) {
        const int shown = session.showObject(request.source, requestFieldsForPrograms());
        if (session.form() == OutputForm::Table) {
            printLines(u"key changes"_s, keyChangeLines(request));
            printDatabaseUsers(request);
        }
        return shown;
    }
    printSummary(request);
    printWarnings(request);
    const int shown =
        session.showObject(requestForPeople(session, request), requestFieldsForPeople());
    printDetails(request);
    const QStringList keys = keyLinesOf(request);
    if (!keys.isEmpty())
        print(u"\nKeys"_s);
    printIndented(keys);
    return shown;
}

void showVotes(Session &session, const AccessRequest &request)
{
    const QJsonArray votes = request.source[u"approvals"].toArray();
    if (session.form() == OutputForm::Json || votes.isEmpty())
        return;
    if (!terminalWidth()) {
        (void)session.showList(votes, {{u"VOTE"_s, u"decision"_s},
                                       {u"BY"_s, u"approver_id"_s},
                                       {u"AT"_s, u"created_at"_s},
                                       {u"COMMENT"_s, u"comment"_s}});
        return;
    }
    // Use plain lines, because a table would truncate the names.
    print(u"\nVotes"_s);
    for (const QJsonValue &each : votes) {
        const auto vote = parsed<api::Approval>(each.toObject());
        const QString person = core::personText(vote.approverName, vote.approverEmail);
        const QString comment = each[u"comment"].toString();
        const bool isApproval = vote.decision == api::Decision::Approve;
        const QString title = u"  %1%2 by %3, %4"_s.arg(
            isApproval ? u"Approved"_s : u"Rejected"_s,
            isApproval && !vote.counts ? u" (no longer counts)"_s : QString(),
            person.isEmpty() ? each[u"approver_id"].toString() : person,
            relativeTime(vote.createdAt, core::SystemClock().now()));
        for (const QString &line : linesOfVote(title, comment))
            print(markedRows(terminalSafe(line), terminalWidth()).join(u'\n'));
    }
}

int reportFailure(const AccessRequest &response)
{
    if (response.status != RequestStatus::Failed)
        return exit_codes::done;
    printError(terminalSafe(
        u"Request %1 failed. %2"_s.arg(shortIdOf(response.id), response.failureReason).trimmed()));
    return exit_codes::refused;
}

int showSubmitted(Session &session, const AccessRequest &request, bool suggestsWatch)
{
    if (isForPrograms(session)) {
        warnOfKeys(request);
        (void)showRequest(session, request);
        showOrder(session, request);
        return std::max(reportFailure(request), showExecution(session, request));
    }
    print(u"Requested "_s + requestTitle(request));
    printIndented(keyLinesOf(request));
    if (request.dueAt)
        print(u"After this change, the secret will be due for rotation on %1."_s.arg(
            api::laterText(*request.dueAt)));
    // In a set, don't say that the earlier request was withdrawn. Its ID may also be the set's ID,
    // so that would read as if the whole set was.
    if (request.correctsId && request.set)
        print(u"It replaces the earlier request for this secret. The rest of the set is "
              u"unchanged."_s);
    else if (request.correctsId)
        print(u"Request %1 was withdrawn."_s.arg(shortIdOf(*request.correctsId)));
    printAccess(request);
    print(stateText(request));
    printDetails(request);
    printWarnings(request);
    // The state above includes the reason.
    if (request.status == RequestStatus::Failed)
        return exit_codes::refused;
    const bool needsLink = std::ranges::any_of(request.askedValues, [](const api::AskedValue &one) {
        return one.isByLink() && !one.enteredAt;
    });
    const QString id = shortIdOf(request.id);
    if (request.isPending() && !request.lacksValues())
        print(u"Ask an approver to run: sbctl approve "_s + id);
    if (needsLink || suggestsWatch)
        print(u"Next: sbctl %1 %2"_s.arg(needsLink ? u"value link"_s : u"request watch"_s, id));
    showOrder(session, request);
    return executionOf(request).value_or(OrderExecution()).exitCode;
}

int showDecided(Session &session, const QJsonValue &response, const QString &done)
{
    const auto request = parsed<AccessRequest>(response.toObject());
    if (isForPrograms(session))
        return showRequest(session, request);
    print(u"Request "_s + requestTitle(request));
    printIndented(keyLinesOf(request));
    printAccess(request);
    print(isOpen(request) ? withProgress(done, request) : done);
    if (request.set)
        print(u"Set: "_s + setStateText(*request.set));
    printDatabaseUsers(request);
    return exit_codes::done;
}

int showExplanation(Session &session, const QJsonValue &explanation)
{
    QJsonObject fields = explanation.toObject();
    if (!isForPrograms(session)) {
        fields.insert(
            u"access_text"_s,
            api::accessLengthText(explanation[u"workflow"][u"max_access_seconds"].toInteger()));
        fields.insert(u"environment_text"_s,
                      fullEnvironmentName(session, explanation[u"target_scope"]));
        fields.insert(u"votes_text"_s, ofText(explanation[u"votes"], u"approve", u"required"));
        const QJsonValue workflow = explanation[u"workflow"];
        fields.insert(
            u"emergency_text"_s,
            api::emergencyRoleText(workflow[u"emergency_role_name"].toString(),
                                   explanation[u"emergency_approvers"].toVariant().toStringList()));
        if (const std::chrono::seconds time(workflow[u"remind_after_seconds"].toInteger());
            time.count() > 0)
            fields.insert(u"reminder_text"_s, u"after "_s + durationText(time));
        fields.insert(u"agents_text"_s, ofText(explanation[u"agents"], u"live", u"matching"));
    }
    const int shown = session.showObject(
        fields, {{u"provider"_s, u"location/provider_type"_s},
                 {u"secret"_s, u"location/effective_ref"_s, Shown::InPipes},
                 {u"secret"_s, u"secret_name|location/effective_ref"_s, Shown::AtTerminal},
                 {u"environment"_s, u"environment_text"_s, Shown::AtTerminal},
                 {u"environment type"_s, u"target_scope/environment_type"_s, Shown::AtTerminal},
                 {u"policy"_s, u"policy/name"_s},
                 {u"workflow"_s, u"workflow/name"_s},
                 {u"approvals"_s, u"votes/approve"_s, Shown::InPipes},
                 {u"needed"_s, u"votes/required"_s, Shown::InPipes},
                 {u"agents"_s, u"agents/matching"_s, Shown::InPipes},
                 {u"agents live"_s, u"agents/live"_s, Shown::InPipes},
                 {u"warnings"_s, u"warnings"_s, Shown::InPipes},
                 {u"approvals"_s, u"votes_text"_s, Shown::AtTerminal},
                 {u"maximum access"_s, u"access_text"_s, Shown::AtTerminal},
                 {u"ticket pattern"_s, u"workflow/justification_pattern"_s, Shown::AtTerminal},
                 {u"reminder"_s, u"reminder_text"_s, Shown::AtTerminal},
                 {u"in an emergency"_s, u"emergency_text"_s, Shown::AtTerminal},
                 {u"agents online"_s, u"agents_text"_s, Shown::AtTerminal}});
    if (session.form() == OutputForm::Json)
        return shown;
    if (terminalWidth()) {
        const auto read = parsed<api::Explanation>(explanation.toObject());
        printDetails({.quorum = read.quorum});
        printWarnings({.quorum = read.quorum, .warnings = read.warnings});
    }
    print({});
    (void)session.showList(
        explanation[u"considered"],
        {{u"POLICY"_s, u"name"_s}, {u"PRIORITY"_s, u"priority"_s}, {u"OUTCOME"_s, u"outcome"_s}});
    print({});
    const QJsonValue approvers = terminalWidth() ? QJsonValue(approversForPeople(explanation))
                                                 : explanation[u"eligible_approvers"];
    if (terminalWidth() && approvers.toArray().isEmpty()) {
        print(u"No one can approve it right now."_s);
        return shown;
    }
    return session.showList(approvers,
                            {{u"MAY APPROVE"_s, u"display_name"_s}, {u"THROUGH"_s, u"via_role"_s}});
}

} // namespace sb::cli
