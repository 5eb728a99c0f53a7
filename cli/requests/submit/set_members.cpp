#include "cli/requests/submit/set_members.h"

#include "cli/core/confirmation.h"
#include "cli/core/value_text.h"
#include "cli/locks/own_orders.h"
#include "cli/locks/signed_requests.h"
#include "cli/requests/submit/folder.h"
#include "cli/requests/submit/set_submission.h"
#include "cli/requests/submit/value_options.h"
#include "cli/requests/view/key_view.h"
#include "cli/terminal/questions.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/provider_types.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"

#include <algorithm>

namespace sb::cli {

using namespace Qt::StringLiterals;
using api::AccessRequest;

namespace {

struct UndoableMember
{
    QUuid id = {};
    QString name = {};
    api::UndoPreview preview = {};
};

struct SkippedMembers
{
    QStringList lines = {};
    /// Whether any of these members may have changed its secret.
    bool mayLeaveChanges = false;
};

VisibleSet finishedChangesOf(Session &session, const QUuid &id)
{
    const AccessRequest request = session.orStop(fetchRequest(session, id));
    if (!request.set)
        stop(u"This request is not part of a set, so omit --set."_s);
    if (!request.isPatch())
        stop(u"This is a set of reads, so there is nothing to undo."_s, exit_codes::conflict);
    VisibleSet set = session.orStop(fetchSet(session, request));
    // The set must be finished, or its remaining members would be written after the undo.
    if (set.state.counts.open() > 0)
        stop(u"This set hasn't finished yet. Withdraw it, or wait for it with “sbctl request "
             u"watch %1”."_s.arg(shortenedId(core::toText(id))),
             exit_codes::conflict);
    return set;
}

bool mayHaveChanged(const AccessRequest &member)
{
    if (member.status != api::RequestStatus::Executed)
        return !member.outcome.isEmpty();
    return member.versionAfter.isEmpty() || member.versionBefore != member.versionAfter;
}

/// Returns the members that can be undone, and adds a line to `skipped` for each of the others.
std::vector<UndoableMember> undoableMembersOf(Session &session, const VisibleSet &set,
                                              bool repeatsUndos, SkippedMembers &skipped)
{
    std::vector<UndoableMember> members;
    const auto skip = [&](const AccessRequest &member, const QString &why) {
        skipped.lines.append(terminalSafe(u"Can't undo %1: %2"_s.arg(member.shownName(), why)));
        skipped.mayLeaveChanges = skipped.mayLeaveChanges || mayHaveChanged(member);
    };
    for (const AccessRequest &member : set.members) {
        if (member.status != api::RequestStatus::Executed) {
            skip(member, member.outcome.isEmpty()
                             ? u"It was not written."_s
                             : u"It may have been written. Check it in the store."_s);
            continue;
        }
        if (member.undo && !repeatsUndos) {
            skipped.lines.append(terminalSafe(
                u"Can't undo %1: It has already been undone."_s.arg(member.shownName())));
            continue;
        }
        auto preview = session.tryCall(session.requests().previewUndo, member.id);
        if (!preview && (preview.error().error.code == core::ErrorCode::WrongState ||
                         preview.error().error.code == core::ErrorCode::MissingPermission))
            skip(member, core::textOf(preview.error().error));
        else
            members.push_back({member.id, member.shownName(), session.orStop(std::move(preview))});
    }
    if (const auto hidden = set.state.counts.total() - std::ssize(set.members); hidden > 0) {
        skipped.lines.append(
            u"Can't undo %1 more that you don't have permission to see."_s.arg(hidden));
        skipped.mayLeaveChanges = true;
    }
    return members;
}

/// Confirms an undo that skips some members, so that nobody mistakes it for a complete one.
void confirmPartialUndo(Session &session, const Invocation &given,
                        const std::vector<UndoableMember> &members, const SkippedMembers &skipped)
{
    if (skipped.lines.isEmpty())
        return;
    QStringList names;
    for (const UndoableMember &member : members)
        names.append(member.name);
    QStringList lines = skipped.lines;
    lines.append(terminalSafe(u"This only undoes %1."_s.arg(core::enumeration(names))));
    confirmWarnings(session, given, lines,
                    skipped.mayLeaveChanges ? Concern::LikelyMistake : Concern::Routine);
}

void stopAtNewerValues(const std::vector<UndoableMember> &members)
{
    QStringList names;
    for (const UndoableMember &member : members) {
        if (member.preview.warnings.contains("changed_since"_L1))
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
    // For a plain value, any other key is the secret's own name, or stopAtKeysOfFolder() refuses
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
    std::vector<QStringList> rows;
    rows.reserve(set.members.size());
    for (const AccessRequest &member : set.members)
        rows.push_back({shortenedId(core::toText(member.id)), member.shownName()});
    QStringList lines{u"This is the ID of a set, and each of its secrets has its own request:"_s};
    for (const QString &line : alignedLines(rows))
        lines.append(u"  "_s + line);
    return lines;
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
    const auto formOf = [](const AccessRequest &one) {
        return upperCaseForm(one.targetSecretRef.section(u'/', -1));
    };
    const QString form = formOf(member);
    // Only do this if the name is unique in the set, because it could otherwise refer to another
    // member.
    if (std::ranges::count(session.orStop(fetchSet(session, member)).members, form, formOf) != 1)
        return given;
    for (const QString &option : {keyOption, valueFile, valueStdin, generateOption}) {
        if (!given.has(option))
            continue;
        for (QString &text : given.options[option]) {
            const QString key = option == valueFile ? text.section(u'=', 0, 0) : text;
            if (upperCaseForm(key) == form)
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
            others.append(shortenedId(core::toText(other.id)));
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
    std::vector<QStringList> rows;
    for (const AccessRequest &member : session.orStop(fetchSet(session, draft)).members)
        rows.push_back({shortenedId(core::toText(member.id)), member.shownName()});
    printError(u"Each secret in this set has its own request:"_s);
    for (const QString &line : alignedLines(rows))
        printError(u"  "_s + line);
    stop(
        u"To correct one, use its ID and the key “value”, as in “sbctl request correct ID --key value” or “--value-file value=PATH”."_s);
}

bool isUndoneWithSet(Session &session, const QUuid &id)
{
    // Ignore a 404: someone who undoes a delete may not be allowed to see the delete request, and
    // deletes are never in a set.
    auto response = fetchRequest(session, id);
    if (keptOrderOf(id) || (!response && response.error().status == 404))
        return false;
    const AccessRequest request = session.orStop(std::move(response));
    // The user wants to retry this undo. Undoing its set would bring the other changes back.
    if (request.undoesId && request.status == api::RequestStatus::Failed) {
        printError(
            u"This request is an undo that failed. To try again, use the ID of the original "
            u"change: sbctl request undo %1%2"_s.arg(shortenedId(core::toText(*request.undoesId)),
                                                     request.set ? u" --only"_s : QString()));
        return false;
    }
    return request.set && request.isPatch();
}

int undoSet(Session &session, const Invocation &given, const QUuid &id,
            const client::RequestDraft &draft)
{
    const bool overwrites = given.has(u"--anyway"_s);
    // Without --set, the user probably wants to retry one member, not to undo the others again.
    const bool repeatsUndos = overwrites && given.has(u"--set"_s);
    SkippedMembers skipped;
    const std::vector<UndoableMember> members =
        undoableMembersOf(session, finishedChangesOf(session, id), repeatsUndos, skipped);
    if (members.empty()) {
        std::ranges::for_each(skipped.lines, printError);
        stop(u"Nothing in this set can be undone."_s, exit_codes::conflict);
    }
    if (!overwrites)
        stopAtNewerValues(members);
    confirmPartialUndo(session, given, members, skipped);
    RequestTargets targets;
    for (const UndoableMember &member : members)
        targets.push_back({.draft = draft, .name = member.name});
    QString reason = draft.justification;
    return submitChangesTogether(
        session, given, targets, [&](std::size_t at, client::RequestDraft own) {
            own.justification = reason;
            const auto send = [&] {
                return sendUndo(session, given, members[at].id, members[at].preview, own);
            };
            auto made = send();
            while (!made && canAsk() && asksForOtherReason(session, given, made.error(), own))
                made = send();
            reason = own.justification;
            return made;
        });
}

} // namespace sb::cli
