#include "cli/requests/submit/set_members.h"

#include "cli/core/confirmation.h"
#include "cli/locks/own_orders.h"
#include "cli/locks/signed_requests.h"
#include "cli/requests/submit/folder.h"
#include "cli/requests/submit/set_checks.h"
#include "cli/requests/submit/set_submission.h"
#include "cli/requests/submit/value_options.h"
#include "cli/requests/view/key_view.h"
#include "cli/requests/view/request_view.h"
#include "cli/requests/view/secret_notes.h"
#include "cli/terminal/questions.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/key_forms.h"
#include "shared/api/provider_types.h"
#include "shared/core/wording.h"
#include "shared/lock/distrust.h"

#include <algorithm>

namespace sb::cli {

using namespace Qt::StringLiterals;
using api::AccessRequest;

namespace {

struct SkippedMembers
{
    SecretNotes notes;
    /// How many members the user can't see. For a teammate, that includes any that weren't written.
    qsizetype hidden = 0;
    /// Whether any of these members may have changed its secret.
    bool mayLeaveChanges = hidden > 0;

    void add(const AccessRequest &member, const QString &why, bool mayLeaveChange)
    {
        notes.add(member.shownName(), QStringList{u"Can't be undone. "_s + terminalSafe(why)});
        mayLeaveChanges = mayLeaveChanges || mayLeaveChange;
    }

    [[nodiscard]] QStringList lines() const
    {
        QStringList all = notes.lines();
        if (hidden > 0)
            all.append(
                u"Can't undo %1 more that may not have been written, or that you don't have permission to see."_s
                    .arg(hidden));
        return all;
    }
};

/// Adds the members that the user only sees as a teammate.
void addTeamChanges(Session &session, VisibleSet &set)
{
    if (std::ssize(set.members) >= set.state.size)
        return;
    const auto changes =
        session.orStop(session.tryCall(session.requests().changesOfSet, set.state.id));
    for (const api::FinishedChange &change : changes.items) {
        if (!std::ranges::contains(set.members, change.id, &AccessRequest::id))
            set.members.push_back(change.asRequest());
    }
}

VisibleSet finishedChangesOf(Session &session, const QUuid &id)
{
    const AccessRequest request = session.orStop(fetchChange(session, id, true));
    if (!request.set)
        stop(u"This request is not part of a set, so omit --set."_s);
    if (!request.isPatch())
        stop(u"This is a set of reads, so there is nothing to undo."_s, exit_codes::conflict);
    VisibleSet set = session.orStop(fetchSet(session, request));
    // The set must be finished, or its remaining members would be written after the undo.
    if (set.state.counts.open() > 0)
        stop(set.members.empty()
                 ? u"This set hasn't finished yet. Try again once it has."_s
                 : u"This set hasn't finished yet. Withdraw it, or wait for it with “sbctl request "
                   u"watch %1”."_s.arg(shortIdOf(id)),
             exit_codes::conflict);
    addTeamChanges(session, set);
    return set;
}

bool mayHaveChanged(const AccessRequest &member)
{
    if (member.status != api::RequestStatus::Executed)
        return !member.outcome.isEmpty();
    return member.versionAfter.isEmpty() || member.versionBefore != member.versionAfter;
}

/// Returns an undo for each member that was written, and adds the others to `skipped`.
RequestTargets undosOf(const VisibleSet &set, const client::RequestDraft &draft, bool repeatsUndos,
                       SkippedMembers &skipped)
{
    RequestTargets undos;
    for (const AccessRequest &member : set.members) {
        if (member.status != api::RequestStatus::Executed) {
            skipped.add(member,
                        member.outcome.isEmpty()
                            ? u"It was not written."_s
                            : u"It may have been written. Check it in the store."_s,
                        mayHaveChanged(member));
        } else if (member.undo && !repeatsUndos) {
            skipped.add(member, u"It has already been undone."_s, false);
        } else {
            undos.push_back({.draft = draft, .name = member.shownName()});
            undos.back().draft.undoesId = member.id;
        }
    }
    return undos;
}

/// Returns the undos that are possible, and adds the others to `skipped`. Sets
/// `overwriteNewer` to what the preview asks for, which is true if the secret was changed again.
/// Adds the undos that would make a hidden value visible to `exposures`.
RequestTargets possibleUndos(Session &session, const VisibleSet &set, const RequestTargets &undos,
                             SkippedMembers &skipped, SecretNotes &exposures)
{
    if (undos.empty())
        return {};
    const auto checks = checkWithoutReason(session, setOf(client::SetType::Undo, undos));
    RequestTargets possible;
    for (std::size_t at = 0; at < undos.size(); ++at) {
        const auto &undoPreview = checks[at].undoPreview;
        const auto &refusal = checks[at].refusal;
        const AccessRequest &member =
            *std::ranges::find(set.members, undos[at].draft.undoesId, &AccessRequest::id);
        if (refusal && !undoPreview) {
            if (refusal->error.code != core::ErrorCode::WrongState &&
                refusal->error.code != core::ErrorCode::MissingPermission)
                stopAtRefusedMember(session, undos[at], *refusal);
            skipped.add(member, core::textOf(refusal->error), mayHaveChanged(member));
            continue;
        }
        // An order is never part of a set, whatever the server claims.
        if (orRefuse(lock::orderToUndo(ownLocks(), keptOrderOf(member.id), member)))
            stop(terminalSafe(
                     u"%1 is locked, so it can't be undone with a set. Undo it with --only."_s.arg(
                         core::quoted(member.shownName()))),
                 exit_codes::refused);
        possible.push_back(undos[at]);
        const api::UndoPreview found = undoPreview.value_or(api::UndoPreview());
        possible.back().draft.overwriteNewer = found.overwriteNewer;
        exposures.add(undos[at].name, exposureLines(found));
    }
    return possible;
}

/// Confirms an undo that skips some members, so that nobody mistakes it for a complete one.
void confirmPartialUndo(Session &session, const Invocation &given, const RequestTargets &members,
                        const SkippedMembers &skipped)
{
    QStringList lines = skipped.lines();
    if (lines.isEmpty())
        return;
    QStringList names;
    for (const RequestTarget &member : members)
        names.append(member.name);
    lines.append(terminalSafe(u"This only undoes %1."_s.arg(core::enumeration(names))));
    confirmWarnings(session, given, lines,
                    skipped.mayLeaveChanges ? Concern::LikelyMistake : Concern::Routine);
}

void stopAtNewerValues(const RequestTargets &members)
{
    QStringList names;
    for (const RequestTarget &member : members) {
        if (member.draft.overwriteNewer.value_or(false))
            names.append(core::quoted(member.name));
    }
    if (!names.isEmpty())
        stop(terminalSafe(
            u"Someone has changed %1 since then, so the undo may overwrite newer "
            u"values. If this is intended, add --anyway."_s.arg(core::enumeration(names))));
}

/// Returns whether the keys in a correction could be meant for a member other than `first`.
bool mayMeanOtherMember(const Invocation &given, const AccessRequest &first, const VisibleSet &set)
{
    // The file may be a pipe, which we can't read twice to find its keys.
    if (given.has(envFile))
        return true;
    QStringList keys = allKeys({}, given);
    for (const QString &option : {generateOption, removeKeyOption, u"--without"_s})
        keys += given.options.value(option);
    // For a single value, any other key is the secret's own name, or stopAtKeysOfFolder() refuses
    // it.
    if (isPlainValue(first))
        return keys.contains(api::valueKey);
    return std::ranges::any_of(keys, [&](const QString &key) {
        return !first.targetKeys.contains(key) ||
               std::ranges::any_of(set.members, [&](const AccessRequest &other) {
                   return other.id != first.id && other.targetKeys.contains(key);
               });
    });
}

QStringList memberIdLines(const VisibleSet &set)
{
    return QStringList{u"This is the ID of a set, and each of its secrets has its own request:"_s} +
           idAndNameLines(set.members);
}

/// Returns the ID of the member with this name or, if there is none, this path. Ends the command
/// unless exactly one matches. Members in different mounts can have the same path.
QUuid idOfMemberNamed(const Invocation &given, const VisibleSet &set, const QString &secret)
{
    const QString mountOption = u"--kv-mount"_s;
    const bool isName = std::ranges::contains(set.members, secret, &AccessRequest::shownName);
    QList<QUuid> ids;
    for (const AccessRequest &member : set.members) {
        const bool isInMount =
            !given.has(mountOption) || member.kvMount == given.value(mountOption);
        if (isInMount && (isName ? member.shownName() : member.targetSecretRef) == secret)
            ids.append(member.id);
    }
    if (ids.size() == 1)
        return ids.first();
    printConfirmation(memberIdLines(set), false);
    stop((ids.isEmpty() ? u"This set has no secret “%1”."_s
                        : u"“%1” matches more than one secret in this set. Add --kv-mount."_s)
             .arg(terminalSafe(secret)));
}

void confirmFirstMember(Session &session, const Invocation &given, const AccessRequest &first,
                        const VisibleSet &set)
{
    const bool asks = asksAboutWarnings(session, given);
    printConfirmation(memberIdLines(set), asks);
    const QString name = terminalSafe(first.shownName());
    if (!asks)
        stop(
            u"Nothing was corrected. To correct %1, add --secret %2. For another secret, use its ID."_s
                .arg(name, ownLocks().empty() ? name : terminalSafe(first.targetSecretRef)));
    if (!askYesNo(u"Correct %1?"_s.arg(name), Usual::No))
        stop(u"Nothing was corrected. To correct another secret, use its ID."_s,
             exit_codes::refused);
}

} // namespace

AccessRequest memberToCorrect(Session &session, const Invocation &given, AccessRequest request)
{
    if (!request.set || request.set->id != request.id || keptOrderOf(request.id))
        return request;
    const VisibleSet set = session.orStop(fetchSet(session, request));
    const QString secretOption = u"--secret"_s;
    if (given.has(secretOption))
        return session.orStop(
            fetchRequest(session, idOfMemberNamed(given, set, given.value(secretOption))));
    const auto current =
        std::ranges::find(set.members, request.shownName(), &AccessRequest::shownName);
    if (current != set.members.end() && current->id != request.id)
        request = session.orStop(fetchRequest(session, current->id));
    if (request.isPatch() && !request.undoesId && request.mayCorrect.value_or(false) &&
        mayMeanOtherMember(given, request, set))
        confirmFirstMember(session, given, request, set);
    return request;
}

Invocation withOwnNameAsValueKey(Session &session, Invocation given, const AccessRequest &member)
{
    if (!member.set || !isPlainValue(member) || given.has(u"--without"_s))
        return given;
    // The folder isn't recorded, so the key can be any trailing part of the path.
    const auto formsOf = [](const AccessRequest &one) {
        QStringList forms;
        for (QString path = one.targetSecretRef; !path.isEmpty(); path = path.section(u'/', 1))
            forms.append(api::upperCaseForm(path));
        return forms;
    };
    // Only accept names that are unique in the set, because they could otherwise refer to another
    // member.
    QStringList formsInSet;
    for (const AccessRequest &one : session.orStop(fetchSet(session, member)).members)
        formsInSet += formsOf(one);
    QStringList forms = formsOf(member);
    forms.removeIf([&](const QString &form) { return formsInSet.count(form) != 1; });
    for (const QString &option : {keyOption, valueFile, valueStdin, generateOption}) {
        if (!given.has(option))
            continue;
        for (QString &text : given.options[option]) {
            const QString key = option == valueFile ? text.section(u'=', 0, 0) : text;
            if (forms.contains(api::upperCaseForm(key)))
                text.replace(0, key.size(), api::valueKey.toString());
        }
    }
    return given;
}

void confirmReasonOfMember(Session &session, const Invocation &given, const AccessRequest &member,
                           const QString &reason)
{
    if (!member.set || reason == member.justification)
        return;
    const VisibleSet set = session.orStop(fetchSet(session, member));
    QStringList others;
    for (const AccessRequest &other : set.members) {
        if (other.id != member.id && other.justification != reason)
            others.append(shortIdOf(other.id));
    }
    if (!others.isEmpty())
        confirmWarnings(session, given,
                        QStringList{terminalSafe(
                            u"Warning: This only changes the reason for %1. To change it for the "
                            u"whole set, also correct %2."_s.arg(core::quoted(member.shownName()),
                                                                 core::enumeration(others)))},
                        Concern::Routine);
}

void stopAtKeysOfFolder(Session &session, const client::RequestDraft &draft,
                        const QStringList &keys)
{
    if (!draft.set || keys.size() < 2 || !keys.contains(api::valueKey) ||
        !api::isValueKey(draft.targetProviderType, api::valueKey))
        return;
    const VisibleSet set = session.orStop(fetchSet(session, draft));
    printError(u"Each secret in this set has its own request:"_s);
    std::ranges::for_each(idAndNameLines(set.members), printError);
    stop(
        u"To correct one, use its ID and the key “value”, as in “sbctl request correct ID --key value” or “--value-file value=PATH”."_s);
}

bool isUndoneWithSet(Session &session, const QUuid &id)
{
    if (keptOrderOf(id))
        return false;
    const AccessRequest request = session.orStop(fetchChange(session, id, true));
    // The user wants to retry this undo. Undoing its set would bring the other changes back.
    if (request.undoesId && request.status == api::RequestStatus::Failed) {
        printError(u"This request is an undo that failed. To try again, use the ID of the original "
                   u"change: sbctl request undo %1%2"_s.arg(
                       shortIdOf(*request.undoesId), request.set ? u" --only"_s : QString()));
        return false;
    }
    return request.set && request.isPatch();
}

int submitAcceptedUndo(Session &session, const Invocation &given, const QUuid &undone,
                       const api::UndoPreview &accepted, client::RequestDraft draft)
{
    auto made = sendUndo(session, given, undone, accepted, draft);
    while (!made && canAsk() && asksForOtherReason(session, given, made.error(), draft))
        made = sendUndo(session, given, undone, accepted, draft);
    return finishSubmission(session, given, session.orStop(std::move(made)));
}

int undoSet(Session &session, const Invocation &given, const QUuid &id,
            const client::RequestDraft &draft)
{
    const bool overwrites = given.has(u"--anyway"_s);
    // Without --set, the user probably wants to retry one member, not to undo the others again.
    const bool repeatsUndos = overwrites && given.has(u"--set"_s);
    const VisibleSet set = finishedChangesOf(session, id);
    SkippedMembers skipped{.notes = SecretNotes(static_cast<std::size_t>(set.state.size)),
                           .hidden = set.state.size - std::ssize(set.members)};
    SecretNotes exposures(static_cast<std::size_t>(set.state.size));
    RequestTargets members =
        possibleUndos(session, set, undosOf(set, draft, repeatsUndos, skipped), skipped, exposures);
    if (members.empty()) {
        std::ranges::for_each(skipped.lines(), printError);
        stop(u"Nothing in this set can be undone."_s, exit_codes::conflict);
    }
    if (!overwrites)
        stopAtNewerValues(members);
    confirmWarnings(session, given, exposures.lines(), Concern::LikelyMistake);
    if (const auto open = set.state.openUndoId)
        confirmWarnings(session, given, QStringList{u"Warning: "_s + openUndoText(*open)},
                        Concern::Routine);
    confirmPartialUndo(session, given, members, skipped);
    if (members.size() > 1) {
        refuseOrderOption(given);
        return submitChangesTogether(session, given, members,
                                     [&] { return setOf(client::SetType::Undo, members); });
    }
    const client::RequestDraft &only = members.front().draft;
    return submitAcceptedUndo(session, given, only.undoesId.value(),
                              {.overwriteNewer = only.overwriteNewer}, draft);
}

} // namespace sb::cli
