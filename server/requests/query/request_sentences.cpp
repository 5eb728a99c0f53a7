#include "server/requests/query/request_sentences.h"

#include "server/platform/common/sentence_text.h"
#include "server/requests/query/key_change_rules.h"
#include "server/requests/query/patch_outcome.h"
#include "server/requests/query/summary_rules.h"
#include "server/requests/sets/set_sentences.h"
#include "server/requests/values/database_user_rules.h"
#include "shared/api/access_text.h"
#include "shared/api/change_text.h"
#include "shared/api/later_text.h"
#include "shared/api/provider_types.h"
#include "shared/api/request_warnings.h"
#include "shared/api/typed_input.h"
#include "shared/core/person_text.h"
#include "shared/core/quoted_list.h"
#include "shared/core/wording.h"
#include "shared/model/request_warning.h"

#include <algorithm>
#include <array>

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

struct SentenceReader
{
    bool isRequester = false;
    core::Timestamp now = {};
    JobDelay delay = {};
};

QString requesterText(const api::AccessRequest &request)
{
    return withDoubledBraces(core::personText(request.requesterName, request.requesterEmail));
}

QString valueCountText(const api::AccessRequest &request)
{
    const qsizetype count = request.targetKeys.size();
    if (count == 0)
        return u"all values"_s;
    return QString::number(count) + (count == 1 ? u" value"_s : u" values"_s);
}

QString participleOf(const api::AccessRequest &request)
{
    if (createsDatabaseUser(request))
        return u"created"_s;
    if (request.deletesOrRestores())
        return request.deletesSecret ? u"deleted"_s : u"restored"_s;
    return request.isPatch() ? u"written"_s : u"read"_s;
}

enum class WorkTime { Future, Now };

/// Returns e.g. `2 values will be written` or `2 values are being written`.
QString workText(const api::AccessRequest &request, SentenceReader reader, WorkTime time)
{
    const auto clause = [time](const QString &subject, qsizetype count,
                               const QString &participle) -> QString {
        if (time == WorkTime::Future)
            return subject + u" will be "_s + participle;
        return subject + (count == 1 ? u" is being "_s : u" are being "_s) + participle;
    };
    if (createsDatabaseUser(request))
        return clause(u"a temporary database user"_s, 1, participleOf(request));
    const qsizetype all = request.targetKeys.size();
    if (!request.isPatch())
        return clause(valueCountText(request), all, u"read"_s) + u" for "_s +
               (reader.isRequester ? u"you"_s : requesterText(request));
    if (request.deletesOrRestores())
        return clause(u"the secret"_s, 1, participleOf(request));
    const qsizetype removed = request.removedKeys.size();
    const qsizetype written = all - removed;
    if (request.undoesId)
        return clause(u"a change to "_s + countText(written, u"key"_s), 1, u"undone"_s);
    if (api::isOfWholeSecret(request))
        return clause(u"the secret's entire content"_s, 1, u"replaced"_s);
    if (removed == 0)
        return clause(valueCountText(request), all, u"written"_s);
    const QString removal = clause(countText(removed, u"key"_s), removed, u"removed"_s);
    if (written == 0)
        return removal;
    return clause(countText(written, u"value"_s), written, u"written"_s) + u" and "_s + removal;
}

QString withCapitalStart(QString text)
{
    text[0] = text[0].toUpper();
    return text;
}

QString missingApprovalsText(const api::AccessRequest &request)
{
    const int missing = request.requiredApprovals - request.approveCount;
    if (missing <= 0)
        return u"All required approvals have been received."_s;
    return QString::number(missing) + (request.approveCount > 0 ? u" more"_s : QString()) +
           (missing == 1 ? u" approval is needed"_s : u" approvals are needed"_s) +
           withDoubledBraces(api::fromOpenGroups(request.quorum)) + u'.';
}

/// True if the change includes a value that someone has entered, which a correction could keep.
bool hasEnteredValues(const api::AccessRequest &request)
{
    const auto isEntered = [&](const QString &key) {
        const auto awaitsIt = [&](const api::AskedValue &one) {
            return one.keyName == key && !one.enteredAt;
        };
        return !request.removedKeys.contains(key) && !request.generatedValues.contains(key) &&
               std::ranges::none_of(request.askedValues, awaitsIt);
    };
    return request.isPatch() && !request.undoesId &&
           std::ranges::any_of(request.targetKeys, isEntered);
}

/// Returns advice for the case that no agent serves the request's store. The result is empty or
/// starts with a space.
QString wrongStoreAdvice(const api::AccessRequest &request, SentenceReader reader)
{
    if (!request.clusterName)
        return {};
    const QString doubt =
        u"If the name %1 is wrong"_s.arg(withDoubledBraces(core::quoted(*request.clusterName)));
    // A correction won't help in these cases: an undo and a repeat reveal stay in the store of the
    // original request, and a delete can't be corrected.
    const QString step = request.undoesId || request.accessRequestId || request.deletesSecret
                             ? u"create a new request"_s
                             : u"correct the request"_s;
    // A correction can't keep values when it moves to another secret, so they must be entered
    // again.
    const QString details =
        hasEnteredValues(request)
            ? u", specify the store, and enter the values again (--key KEY in sbctl)"_s
            : u" and specify the store"_s;
    return u" %1, %2%3%4."_s.arg(
        doubt, reader.isRequester ? QString() : requesterText(request) + u" must "_s, step,
        details);
}

QString pendingText(const api::AccessRequest &request, SentenceReader reader)
{
    if (request.lacksValues())
        return u"Waiting for a value from %1."_s.arg(
            withDoubledBraces(api::missingSuppliers(request.askedValues)));
    QString text = missingApprovalsText(request);
    if (request.waitsForSet.value_or(false))
        text = request.requiredApprovals == 0 ? u"This request needs no approval."_s
                                              : u"This request has all its approvals."_s;
    if (request.set && request.isPatch())
        text += u" It's part of a set. "_s + holdText(*request.set);
    else if (request.mayDecide || request.mayUseEmergency.value_or(false))
        text += u" After that, "_s + workText(request, reader, WorkTime::Future) + u'.';
    if (const auto time = api::waitsUntil(request, reader.now))
        text += u" Nothing will be written before "_s + timePlaceholder(*time) + u'.';
    if (request.warnings.contains("no_agent_for_store"_L1))
        text += wrongStoreAdvice(request, reader);
    return text;
}

bool lacksCapableAgent(const api::AccessRequest &request)
{
    return std::ranges::any_of(
        std::array{"no_generating_agent"_L1, "no_removing_agent"_L1, "no_undoing_agent"_L1,
                   "no_deleting_agent"_L1, "no_agent_for_name"_L1, "no_agent_for_types"_L1},
        [&](QLatin1StringView code) { return request.warnings.contains(code); });
}

/// Describes what an agent will do now that the request is approved, or why no agent can.
QString executionText(const api::AccessRequest &request, SentenceReader reader)
{
    const auto warns = [&](QLatin1StringView code) { return request.warnings.contains(code); };
    const QString work = withCapitalStart(workText(request, reader, WorkTime::Future));
    if (warns("requester_disabled"_L1))
        return u"This request is on hold until the requester's account is re-enabled."_s;
    if (warns("no_agent_for_store"_L1))
        return u"This request is on hold until an agent serves its store."_s +
               wrongStoreAdvice(request, reader);
    if (const auto time = api::waitsUntil(request, reader.now))
        return u"%1 on %2."_s.arg(work, timePlaceholder(*time));
    if (warns("earlier_change_waits"_L1))
        return u"%1 once the earlier change has finished."_s.arg(work);
    if (lacksCapableAgent(request))
        return u"No online agent can handle this yet. %1 once an agent that supports this request "
               u"comes online."_s.arg(work);
    if (warns("no_live_agent"_L1))
        return u"No agent is online. %1 once an agent connects."_s.arg(work);
    // On an approved request, the note describes a problem with the store.
    if (!request.note.isEmpty())
        return u"%1 once the secret store is working again."_s.arg(work);
    if (reader.delay.isUntaken)
        return u"No agent has picked this up yet. The store's agents are busy or have stopped."_s;
    if (reader.delay.isAbandoned)
        return u"The agent that picked this up has stopped responding. Waiting for the next "
               u"available agent."_s;
    return withCapitalStart(workText(request, reader, WorkTime::Now)) + u'.';
}

QString undoneText(const api::AccessRequest &request)
{
    if (!request.undo)
        return {};
    const QString &name = request.undo->requesterName;
    return u" Undone on "_s + timePlaceholder(request.undo->at) +
           (name.isEmpty() ? QString() : u" by "_s + withDoubledBraces(name)) + u'.';
}

/// Returns a sentence to append about revealing the database user, or an empty string if that's no
/// longer possible.
QString revealOfUserText(const api::AccessRequest &request, SentenceReader reader)
{
    if (!request.valuesExpireAt)
        return {};
    return u" %1 can reveal its name and password once, until %2."_s.arg(
        reader.isRequester ? u"You"_s : requesterText(request),
        timePlaceholder(*request.valuesExpireAt));
}

/// Returns e.g. `An agent read 2 of 3 values from version 7. The key “C” does not exist.`
QString valuesReadText(const api::AccessRequest &request)
{
    QStringList absent;
    if (request.keyChanges && request.keyChanges->isResult) {
        for (const api::KeyChange &key : request.keyChanges->keys) {
            if (key.state == api::KeyState::Absent)
                absent.append(key.keyName);
        }
    }
    const bool hasVersion = !request.versionRead.isEmpty() &&
                            api::factsOf(request.targetProviderType).hasReadableVersions;
    const QString version =
        hasVersion ? QString(u" from version "_s + withDoubledBraces(request.versionRead))
                   : QString();
    if (absent.isEmpty() || request.targetKeys.isEmpty())
        return u"An agent read %1%2."_s.arg(valueCountText(request), version);
    return u"An agent read %1 of %2%3. "_s.arg(
               QString::number(request.targetKeys.size() - absent.size()), valueCountText(request),
               version) +
           (absent.size() == 1 ? u"The key %1 does not exist."_s : u"The keys %1 do not exist."_s)
               .arg(withDoubledBraces(core::quotedList(absent)));
}

/// Describes how the values of an executed read can still be revealed.
QString revealText(const api::AccessRequest &request, SentenceReader reader)
{
    const bool isRunning = request.accessIsRunning.value_or(false);
    if (!request.valuesExpireAt)
        return isRunning
                   ? u"Until access ends, the values can be revealed again without another approval."_s
                   : u"There are no values left to reveal."_s;
    const QString who = reader.isRequester ? u"You"_s : requesterText(request);
    const QString until = timePlaceholder(*request.valuesExpireAt);
    if (isRunning)
        return u"%1 can reveal the values until %2, and read them again as long as access lasts."_s
            .arg(who, until);
    if (request.accessSeconds && !request.accessEndsAt)
        return u"%1 can reveal the values until %2. The first reveal starts access for %3."_s.arg(
            who, until, api::accessLengthText(*request.accessSeconds));
    return u"%1 can reveal each value once, until %2."_s.arg(who, until);
}

QString executedText(const api::AccessRequest &request, SentenceReader reader)
{
    if (request.isPatch()) {
        const QString change = api::changeText(request, api::Tense::Perfect);
        return u"An agent %1."_s.arg(change.isEmpty() ? u"wrote "_s + valueCountText(request)
                                                      : change) +
               undoneText(request);
    }
    if (createsDatabaseUser(request))
        return u"A temporary database user was created."_s + revealOfUserText(request, reader);
    return valuesReadText(request) + u' ' + revealText(request, reader);
}

QString rejectedText(const api::AccessRequest &request)
{
    QString text = u"Rejected"_s;
    // A request can be rejected without a vote, e.g. when its requester is disabled.
    for (const api::Approval &vote : request.approvals.value_or(std::vector<api::Approval>())) {
        if (vote.decision == api::Decision::Reject)
            text = u"Rejected by "_s + core::personText(vote.approverName, vote.approverEmail);
    }
    text += request.rejectReason.isEmpty() ? u"."_s : u". Reason: "_s + request.rejectReason;
    return withDoubledBraces(text);
}

QString expiredText(const api::AccessRequest &request)
{
    if (!request.failureReason.isEmpty())
        return u"Expired. "_s + withDoubledBraces(request.failureReason);
    if (request.lacksValues())
        return u"Expired while waiting for a value from %1."_s.arg(
            withDoubledBraces(api::missingSuppliers(request.askedValues)));
    // A request gets a job as soon as it is approved, so one without a job was never approved.
    if (!request.jobId)
        return u"Expired before a decision was made."_s;
    if (request.outcome == unknownOutcome && request.deletesOrRestores())
        return u"Expired without a result. "_s + unknownOutcomeText(request);
    if (request.outcome == unknownOutcome)
        return u"Expired. An agent fetched the values but did not report a result."_s;
    return u"Expired. The request was approved, but no agent ran it in time."_s;
}

QString progressText(const api::AccessRequest &request, SentenceReader reader)
{
    using Status = api::RequestStatus;
    if (request.isPending())
        return pendingText(request, reader);
    if (request.status == Status::Approved)
        return executionText(request, reader);
    if (request.status == Status::Executed)
        return executedText(request, reader);
    if (request.status == Status::Rejected)
        return rejectedText(request);
    if (request.status == Status::Expired)
        return expiredText(request);
    if (request.status == Status::Cancelled)
        return request.correctedById
                   ? u"%1 replaced this request with a corrected one."_s.arg(requesterText(request))
                   : u"Withdrawn by %1."_s.arg(requesterText(request));
    return (request.outcome == unknownOutcome
                ? u"Failed. The agent could not confirm the %1: "_s.arg(
                      request.deletesSecret ? u"deletion"_s : nounOfPatch(request))
                : u"Failed: "_s) +
           withDoubledBraces(request.failureReason);
}

QString finalApprovalEffect(const api::AccessRequest &request, SentenceReader reader)
{
    QString effect = u"If you approve, "_s + workText(request, reader, WorkTime::Future);
    if (request.set && request.isPatch()) {
        if (request.set->needsApproval > 1 || request.set->counts.pending < request.set->size)
            return u"If you approve, this request will wait for the rest of its set. "_s +
                   holdText(*request.set);
        effect = u"If you approve, the writes for the set's %1 secrets will start"_s.arg(
            request.set->size);
    }
    if (request.warnings.contains("requester_disabled"_L1))
        return effect + u", but not until the requester's account is re-enabled."_s;
    if (request.warnings.contains("no_agent_for_store"_L1))
        return effect + u", but not until an agent serves this store."_s +
               wrongStoreAdvice(request, reader);
    if (const auto time = api::waitsUntil(request, reader.now))
        return effect + u" on "_s + timePlaceholder(*time) + u'.';
    if (lacksCapableAgent(request))
        return effect + u" as soon as an agent that supports this request comes online."_s;
    if (request.warnings.contains("no_live_agent"_L1))
        return effect + u" as soon as an agent comes online."_s;
    return effect + u" immediately."_s;
}

QString approvalEffect(const api::AccessRequest &request, SentenceReader reader)
{
    if (!api::needsCaller(request.quorum))
        return u"Your role has enough approvals. "_s + missingApprovalsText(request);
    const int number = request.approveCount + 1;
    const int remaining = request.requiredApprovals - number;
    if (remaining <= 0)
        return finalApprovalEffect(request, reader);
    return u"%1 needed after yours (%2 of %3). %4"_s.arg(
        remaining == 1 ? u"One more approval is"_s : u"%1 more approvals are"_s.arg(remaining),
        QString::number(number), QString::number(request.requiredApprovals),
        request.set && request.isPatch()
            ? u"This request is part of a set. "_s + holdText(*request.set)
            : u"Nothing will be %1 until then."_s.arg(participleOf(request)));
}

/// Suggests the intended path if this one shows a common typing mistake. Returns an empty string
/// otherwise.
QString adviceForPath(const api::AccessRequest &request)
{
    const auto guesses = api::readTypedPath({.path = request.effectiveRef}).guesses;
    const QString &plain = guesses.front().path;
    QString advice =
        plain == request.effectiveRef || plain.isEmpty()
            ? QString()
            : u"No agent has reported this secret. Did you mean %1?"_s.arg(core::quoted(plain));
    for (const api::NameParts &guess : guesses) {
        // Vault's API paths have “data/” after the mount.
        if (guess.mount == u"data"_s && api::hasMounts(request.targetProviderType))
            advice = u"No agent has reported this secret, and its name starts with “data/”. Did "
                     u"you mean %1?"_s.arg(core::quoted(guess.path));
        if (guess.mount && guess.mount == request.kvMount)
            advice = u"No agent has reported this secret, and its name starts with the mount name. "
                     u"Did you mean %1 in mount %2?"_s.arg(core::quoted(guess.path),
                                                           core::quoted(*guess.mount));
    }
    return advice;
}

void addWarningText(api::AccessRequest &request, const QString &code, const QString &text)
{
    api::addWarning(
        request,
        {.code = code, .level = model::warningLevel(code), .text = withDoubledBraces(text)});
}

void warnAboutMalformedJson(api::AccessRequest &request, const QString &jsonError)
{
    const QString code = u"malformed_json"_s;
    if (!targetsOnlyValue(request))
        addWarningText(request, code,
                       model::warningText(code) + u" JSON error: %1."_s.arg(jsonError));
    else if (request.isPatch())
        addWarning(request, u"replaces_whole_secret"_s);
}

void warnOfUnseenSecret(api::AccessRequest &request)
{
    // Don't warn after an approval, since the approvers have accepted the name.
    if ((!request.isPending() && request.requiredApprovals > 0) || request.deletesOrRestores())
        return;
    const QString advice = adviceForPath(request);
    const QString code = u"unseen_secret"_s;
    if (request.isPatch() || !advice.isEmpty())
        addWarningText(request, code, advice.isEmpty() ? model::warningText(code) : advice);
}

/// Warns about a key name that seems to contain a value. Forms show this warning from the preview
/// before they submit the request.
void warnOfValueInKey(api::AccessRequest &request, const QStringList &known)
{
    for (const QString &key : std::as_const(request.targetKeys)) {
        if (const QString fault = api::validateTypedKey(key, known); !fault.isEmpty()) {
            api::addWarning(request,
                            {.code = u"value_in_key"_s, .level = u"danger"_s, .text = fault});
            return;
        }
    }
}

} // namespace

QString warningTextFor(const api::AccessRequest &request, const QString &code,
                       const QString &aboutGroups)
{
    if (code == "changed_since"_L1 && !request.undoesId)
        return u"The secret has been changed several times since this request was submitted. Open the request to see whether it would overwrite a newer value."_s;
    const api::ProviderType &store = api::factsOf(request.targetProviderType);
    if (code == "allows_repeated_reveals"_L1 && createsDatabaseUser(request))
        return databaseAccessText(request);
    if (code == "asked_twice"_L1 && createsDatabaseUser(request))
        return u"The requester has another request for a database user with this role."_s;
    if (code == "allows_repeated_reveals"_L1)
        return u"Access for %1, starting at the first reveal. %2"_s.arg(
            api::accessLengthText(request.accessSeconds.value()), model::warningText(code));
    if (code == "deletes_secret"_L1)
        return model::warningText(code) + u' ' + store.afterDelete.toString();
    if (code == "other_version_deleted"_L1)
        return model::warningText(code) +
               u" An undo will restore version %1."_s.arg(request.versionBefore);
    if (code == "ends_undo"_L1 && store.deletesAllVersions)
        return u"This secret was deleted by an earlier request. This change will fail as long as "
               u"the store retains the deleted secret. Undo the deletion first."_s;
    if (request.deletesSecret && code == "other_request_waits"_L1)
        return u"Another open request also changes this secret. Whichever runs second will fail."_s;
    if (request.deletesSecret && code == "newer_change"_L1)
        return u"Another request has since changed the secret. This deletion will fail unless the "
               u"secret is still at the same version."_s;
    if (request.restoresSecret && code == "other_request_waits"_L1)
        return u"Another open request also changes this secret. If that request runs first and "
               u"creates the secret, this restore will fail. If it runs later, it will overwrite "
               u"the restored values."_s;
    if (request.restoresSecret && code == "newer_change"_L1)
        return u"Another request has since created or restored the secret. A restore never "
               u"replaces an existing secret, so this one will fail."_s;
    return model::warningText(code, aboutGroups);
}

void addWarning(api::AccessRequest &request, const QString &code)
{
    addWarningText(
        request, code,
        warningTextFor(request, code, request.quorum ? request.quorum->warning : QString()));
}

void warnOfManyOpenChanges(api::AccessRequest &request, int moreThan)
{
    addWarningText(
        request, u"other_request_waits"_s,
        u"More than %1 other open requests change this secret, and some of them may change the same keys."_s
            .arg(moreThan));
}

void addSecretWarnings(api::AccessRequest &request, const SecretFacts &facts,
                       const std::optional<api::KeyChanges> &changes)
{
    const bool isMalformed = changes && !changes->isResult && !facts.jsonError.isEmpty();
    for (const QString &code : changes && !isMalformed ? keyWarnings(*changes) : QStringList())
        addWarning(request, code);
    // Only warn if `changes` is set. Otherwise, the reader isn't allowed to know the secret's key
    // names, which this warning depends on.
    if (changes && !changes->isResult)
        warnOfValueInKey(request, facts.keys);
    if (isMalformed)
        warnAboutMalformedJson(request, facts.jsonError);
    // Don't warn on an undo, or on a change that was requested before the delete, because both will
    // fail anyway.
    if (facts.isDeleted && request.isPatch() && !request.undoesId &&
        request.targetKeys.size() > request.removedKeys.size() && facts.goneAt <= request.createdAt)
        addWarning(request, u"ends_undo"_s);
    if (facts.isDeleted && !request.isPatch() && facts.goneAt <= request.createdAt)
        addWarning(request, u"deleted_secret"_s);
    if (facts.isUnreadable && !request.isPatch())
        addWarning(request, u"unreadable_secret"_s);
    if (facts.isUnseen && !facts.isDeleted)
        warnOfUnseenSecret(request);
    if ((facts.isUnseen || (changes && facts.isAbsent)) && wouldCreateJson(request))
        addWarning(request, u"creates_json"_s);
    if (facts.isChangedOutside)
        addWarning(request, u"changed_outside"_s);
}

void addSentences(api::AccessRequest &request, const QUuid &readerId, core::Timestamp now,
                  JobDelay delay)
{
    const SentenceReader reader{
        .isRequester = request.requesterId == readerId, .now = now, .delay = delay};
    request.progressText = progressText(request, reader);
    request.databaseAccessText = databaseAccessText(request);
    request.approvalEffect = request.mayDecide ? approvalEffect(request, reader) : QString();
}

bool wouldCreateJson(const api::AccessRequest &request)
{
    const bool isAccepted = !request.isPending() && request.requiredApprovals > 0;
    return request.isPatch() && !isAccepted && !request.undoesId &&
           api::factsOf(request.targetProviderType).impliesValueKey &&
           request.targetKeys.size() > request.removedKeys.size() &&
           request.targetKeys != QStringList{api::valueKey.toString()};
}

} // namespace sb::domain
