#include "cli/requests/submit/submit_commands.h"

#include "cli/core/command_groups.h"
#include "cli/core/member_options.h"
#include "cli/core/named_objects.h"
#include "cli/locks/own_orders.h"
#include "cli/locks/signed_requests.h"
#include "cli/requests/submit/folder.h"
#include "cli/requests/submit/named_secret_commands.h"
#include "cli/requests/submit/request_prompt.h"
#include "cli/requests/submit/secret_choice.h"
#include "cli/requests/submit/set_members.h"
#include "cli/requests/submit/typed_keys.h"
#include "cli/requests/submit/value_options.h"
#include "cli/requests/submit/value_warnings.h"
#include "cli/requests/view/key_view.h"
#include "cli/requests/view/request_view.h"
#include "cli/terminal/terminal_text.h"
#include "cli/terminal/time_input.h"
#include "shared/api/later_text.h"
#include "shared/api/provider_types.h"
#include "shared/api/store_rules.h"
#include "shared/core/clock.h"
#include "shared/core/wording.h"
#include "shared/lock/distrust.h"
#include "shared/model/request_warning.h"

namespace sb::cli {

using namespace Qt::StringLiterals;
using api::AccessRequest;
using client::ApiResult;
using client::RequestDraft;

namespace {

const QString justification = u"--reason"_s;
const QString wholeValueFlag = u"--whole-value"_s;
const QString anywayOption = u"--anyway"_s;
const QString wholeSetOption = u"--set"_s;
const QString onlyOption = u"--only"_s;
const QString projectOption = u"--project"_s;
/// Additional secrets are given with an option, because an extra argument could be a key, or a
/// value that was typed by mistake.
const QString alsoOption = u"--also"_s;
const QString notBeforeOption = u"--not-before"_s;
const QString atOnceOption = u"--at-once"_s;
const QString withoutOption = u"--without"_s;
const QString secretOption = u"--secret"_s;
const QString forOption = u"--for"_s;
const QString dueOption = u"--due"_s;

std::vector<Option> targetOptions()
{
    std::vector<Option> options{
        {justification, u"TEXT"_s, u"Reason, shown to approvers and, for a change, to your team"_s},
        {alsoOption, u"SECRET"_s, u"Also submit a separate, identical request for this secret"_s,
         true},
        {projectOption, u"PROJECT"_s,
         u"The secret's project (default: the project it belongs to)"_s},
        {u"--environment"_s, u"ENVIRONMENT"_s,
         u"The secret's environment (default: the environment it belongs to)"_s},
        {u"--store"_s, u"STORE"_s, u"Store name (default: the only store that has the secret)"_s}};
    for (Option &option : optionsOf(providerMemberOptions()))
        options.push_back(std::move(option));
    return options;
}

/// Applies the options for the store, the mount and the prefix to `draft`.
void applyPlaceOptions(const Invocation &given, RequestDraft &draft)
{
    if (given.has(u"--store"_s))
        draft.clusterName = given.value(u"--store"_s);
    for (const MemberOption &option : providerMemberOptions()) {
        if (given.has(option.option))
            draft.targetProviderConfig.insert(option.member, given.value(option.option));
    }
}

std::vector<Option> askOptions()
{
    return {{askOption, u"KEY=EMAIL"_s,
             u"Key to change, and the colleague who will enter its value"_s, true},
            {askLinkOption, u"KEY"_s,
             u"Key to change; someone without an account enters its value through a link"_s, true},
            {askNoteOption, u"TEXT"_s, u"Instructions for the people who will enter the values"_s}};
}

void noteSharedValues(const Invocation &given, const RequestTargets &targets)
{
    const qsizetype entered = allKeys({}, given).size();
    if (targets.size() < 2 || (entered == 0 && !given.has(envFile)))
        return;
    printError(u"The same %1 will be written to %2 secrets."_s.arg(
        entered == 1 && !given.has(envFile) ? u"value"_s : u"values"_s,
        targets.size() == 2 ? u"both"_s : u"all %1"_s.arg(targets.size())));
}

/// Suggests a folder if the user seems to have omitted its trailing slash. Without the slash, the
/// change would create a single JSON parameter.
void suggestFolder(Session &session, const RequestTarget &target)
{
    if (const QString folder = intendedFolder(session, target); !folder.isEmpty())
        printError(terminalSafe(
            u"Did you mean the folder “%1”? A folder's name must end in a slash."_s.arg(folder)));
}

int submitPatch(Session &session, const Invocation &given)
{
    if (given.positionals.contains(u"name"_s))
        return changeByName(session, given);
    const RequestTargets targets = literalTargets(session, given);
    return submitChanges(session, withImpliedKey(session, given, targets), targets);
}

int submitRead(Session &session, const Invocation &given)
{
    if (given.positionals.contains(u"name"_s))
        return submitReadByName(session, given);
    return submitReads(session, given, literalTargets(session, given));
}

/// Returns the secret that the user specified in a correction's options, if any. Its provider is
/// left empty, because no option sets it.
lock::Secrets typedInCorrection(const Invocation &given, const QString &providerType)
{
    if (!given.has(secretOption))
        return {};
    RequestDraft named{
        {.targetProviderType = providerType, .targetSecretRef = given.value(secretOption)}};
    applyPlaceOptions(given, named);
    api::Location typed = lock::typedLocationOf(named);
    typed.providerType.clear();
    return {typed};
}

/// Returns a draft with the contents of `earlier` and the options applied.
RequestDraft correctionOf(Session &session, const Invocation &given, const AccessRequest &earlier)
{
    RequestDraft draft{earlier, {}};
    draft.correctsId = earlier.id;
    // Targets may have moved the secret to another project or environment in the meantime.
    draft.environment.reset();
    if (given.has(atOnceOption) && given.has(notBeforeOption))
        stop(u"Use either %1 or %2."_s.arg(atOnceOption, notBeforeOption));
    if (given.has(atOnceOption))
        draft.notBefore.reset();
    if (draft.notBefore && !earlier.setId && !given.has(notBeforeOption) &&
        !api::waitsUntil(draft, core::SystemClock().now()))
        stop(u"This request's scheduled time has passed. Add %1 TIME or %2."_s.arg(notBeforeOption,
                                                                                   atOnceOption));
    if (given.has(secretOption)) {
        const QString secret = given.value(secretOption);
        const bool isFullName =
            earlier.setId && secret == earlier.shownName() && secret != earlier.targetSecretRef;
        // Only the server knows which path a full name stands for, so the name can't confirm where
        // a value goes.
        if (isFullName && !ownLocks().empty())
            stop(u"With a lock file, --secret needs the secret's path instead of its full name."_s);
        if (!isFullName)
            draft.targetSecretRef = secret;
        applyPlaceOptions(given, draft);
        // With a lock file, a script may pass --secret with the same secret, just to confirm where
        // the value goes. In a set, it selects the member. Neither counts as switching secrets.
        if ((ownLocks().empty() && !earlier.setId) ||
            lock::typedLocationOf(draft) != lock::typedLocationOf(earlier)) {
            // Clear these, because they were resolved for the previous secret.
            draft.clusterName.reset();
            draft.unnamedStore.reset();
        }
    }
    applyRequestOptions(session, given, draft);
    return draft;
}

QStringList keysThatStay(const Invocation &given, const AccessRequest &earlier)
{
    QStringList keys = earlier.targetKeys;
    refuseValuesInKeys(given.options.value(withoutOption), keys);
    for (const QString &key : given.options.value(withoutOption)) {
        if (keys.removeAll(key) == 0)
            stop(terminalSafe(u"The request has no key “%1”."_s.arg(key)));
    }
    return keys;
}

void addStaying(PatchValues &values, const RequestDraft &draft, const QStringList &staying)
{
    for (const QString &key : staying) {
        const QJsonValue random = draft.generatedValues.value(key);
        if (values.has(key))
            continue;
        if (draft.removedKeys.contains(key))
            orStop(values.remove(key));
        else if (random.isObject())
            orStop(
                values.add(key, api::GeneratedValue{.length = random[u"length"].toInt(),
                                                    .alphabet = random[u"alphabet"].toString()}));
        else
            values.keep(key);
    }
}

/// Prompts for the values and checks them. For a member of a set, the prompt includes the secret's
/// name, because the member's ID may also be the set's.
void enterValues(Session &session, const Invocation &given, const RequestTarget &target,
                 PatchValues &values)
{
    const api::ProviderType &type = api::factsOf(target.draft.targetProviderType);
    QString prompt = type.impliesValueKey ? u"New value"_s : QString();
    if (target.draft.set && type.hasValueKey)
        prompt = u"New value for "_s + terminalSafe(target.name);
    addEntered(values, given, {target.draft.targetProviderType}, prompt,
               target.draft.set ? terminalSafe(target.name) : QString());
    confirmValues(session, given, target.draft.targetProviderType, values,
                  [&](const QString &key) { return nameOfValue(target, key); });
}

/// Confirms the keys of a correction that adds or imports some, or switches to another secret.
void confirmCorrectedKeys(Session &session, const Invocation &given, const RequestTarget &target,
                          const QStringList &keys)
{
    const RequestDraft &draft = target.draft;
    const auto isEarlier = [&](const QString &key) { return draft.targetKeys.contains(key); };
    if (!given.has(secretOption) && !given.has(envFile) && std::ranges::all_of(keys, isEarlier))
        return;
    const api::RequestPreview preview =
        fetchPreview(session,
                     previewDraftOf(draft, api::RequestType::Patch, keys,
                                    draft.removedKeys + given.options.value(removeKeyOption)),
                     given.has(confirmOption) ? QDeadlineTimer() : QDeadlineTimer(maxWaitForKeys));
    std::ranges::for_each(plainKeyLines(preview), printError);
    if (const QStringList mistakes =
            likelyMistakes(preview, draft) + outdatedImportLines(session, target, preview);
        !mistakes.isEmpty())
        return confirmWarnings(session, given, mistakes, Concern::LikelyMistake);
    const QString json = newJsonWarning(target, preview, keys);
    if (!json.isEmpty() && (given.has(secretOption) || isEarlier(api::valueKey.toString())))
        confirmWarnings(session, given, QStringList{json}, Concern::Routine);
}

ApiResult<AccessRequest> correctPatch(Session &session, const Invocation &given,
                                      const RequestDraft &draft)
{
    if (given.has(forOption))
        stop(forOption + u" only applies to reads, and this is a change request."_s);
    const QStringList staying = keysThatStay(given, draft);
    PatchValues values = valuesFrom(given, {draft.targetProviderType});
    checkTypedKeys(session, given, {.draft = draft}, allKeys(values, given));
    PatchValues outline = values.outline(allKeys(values, given));
    addStaying(outline, draft, staying);
    stopAtKeysOfFolder(session, draft, outline.keys());
    const RequestTarget target{.draft = draft,
                               .name = given.has(secretOption) || !ownLocks().empty()
                                           ? draft.targetSecretRef
                                           : draft.shownName(),
                               .typed = typedInCorrection(given, draft.targetProviderType),
                               .importedKeys = importedKeys(values)};
    RequestTargets targets{target};
    const lock::Secrets intended = prepareForValues(session, targets, outline);
    confirmCorrectedKeys(session, given, target, outline.keys());
    enterValues(session, given, target, values);
    keepValuesOutOfReason(session, given, targets, values.all());
    addStaying(values, draft, staying);
    return sendRequest(session, targets.front().draft, {.values = &values.all()}, intended);
}

ApiResult<AccessRequest> correctRead(Session &session, const Invocation &given,
                                     const RequestDraft &draft)
{
    for (const QString &option : {valueFile, valueStdin, envFile, wholeValueFlag, generateOption,
                                  removeKeyOption, askOption, askLinkOption, askNoteOption,
                                  lengthOption, alphabetOption, notBeforeOption, dueOption}) {
        if (given.has(option))
            stop(option + u" only applies to changes, and this is a read request."_s);
    }
    checkTypedKeys(session, given, {.draft = draft}, given.options.value(keyOption));
    QStringList keys = keysThatStay(given, draft) + given.options.value(keyOption);
    keys.removeDuplicates();
    // An empty list would request all keys.
    if (keys.isEmpty() && !draft.targetKeys.isEmpty())
        stop(u"No keys would be left. Add one with %1, or withdraw the request."_s.arg(keyOption));
    return sendRequest(session, draft, {.keys = keys}, {});
}

/// Submits an undo of the request `undone`. `draft` provides the justification, the earliest time
/// and the request being corrected.
int submitUndo(Session &session, const Invocation &given, const QUuid &undone,
               const RequestDraft &draft)
{
    // Check the preview first, because a workflow without approvers would write before anyone could
    // read the warning.
    const api::UndoPreview preview = session.call(session.requests().previewUndo, undone);
    if (preview.warnings.contains("changed_since"_L1) && !given.has(anywayOption))
        stop(model::warningText(u"changed_since"_s) +
             u" If this is intended, add %1."_s.arg(anywayOption));
    confirmWarnings(session, given, exposureLines(preview), Concern::LikelyMistake);
    return submitAcceptedUndo(session, given, undone, preview, draft);
}

int requestUndo(Session &session, const Invocation &given)
{
    if (given.has(wholeSetOption) && given.has(onlyOption))
        stop(u"Use either %1 or %2."_s.arg(wholeSetOption, onlyOption));
    session.requireLogin();
    const QUuid id = findRequest(session, given.argument(u"request"_s), undoableRoutes);
    RequestDraft draft;
    applyRequestOptions(session, given, draft);
    if (given.has(wholeSetOption) || (!given.has(onlyOption) && isUndoneWithSet(session, id)))
        return undoSet(session, given, id, draft);
    return submitUndo(session, given, id, draft);
}

Command undoCommand(std::vector<Option> options)
{
    std::erase_if(options, [](const Option &option) {
        return !QStringList{justification, notBeforeOption, waitOption().name,
                            withoutQuestionOption().name}
                    .contains(option.name);
    });
    options.push_back({onlyOption, {}, u"Undo only this request, and not the rest of its set"_s});
    options.push_back({wholeSetOption, {}, u"Undo the request's whole set (the default)"_s});
    options.push_back({anywayOption, {}, u"Continue even if the secret has been changed again"_s});
    options.push_back(orderOption());
    return {
        .words = {u"request"_s, u"undo"_s},
        .positionals = {u"request"_s},
        .options = std::move(options),
        .help =
            u"Request to undo an executed change\n\nOnce the request is approved, an agent "
            u"restores the previous values and removes any added keys. No one sees the "
            u"values, except those of plain keys. "
            u"Undo is supported for Vault, AWS, Azure and Google. Undoing a "
            u"deletion restores the secret. If the request is in a set, the whole set is undone. You can also undo a teammate's change: “sbctl secret history” shows its ID."_s,
        .examples = {u"sbctl request undo d68d11b5 --reason \"the shop cannot log in\""_s,
                     u"sbctl request undo 1f0c9a77 --only --reason \"wrong log level\""_s},
        .run = requestUndo};
}

/// Ends the command if an option doesn't apply to correcting an undo, whose secret and keys come
/// from the change that it undoes.
void checkCorrectsUndo(const Invocation &given, const std::vector<Option> &options)
{
    for (const Option &option : options) {
        if (given.has(option.name) &&
            !QStringList{justification, notBeforeOption, atOnceOption, anywayOption,
                         waitOption().name, withoutQuestionOption().name}
                 .contains(option.name))
            stop(u"%1 cannot be used with an undo. You can only correct its reason and scheduled "
                 u"time."_s.arg(option.name));
    }
}

/// Warns that a correction ends the links for values that haven't been entered yet.
void confirmEndOfLinks(const Session &session, const Invocation &given,
                       const AccessRequest &earlier)
{
    QStringList keys;
    for (const api::AskedValue &asked : earlier.askedValues) {
        if (asked.isByLink() && !asked.enteredAt)
            keys.append(core::quoted(asked.keyName));
    }
    if (!keys.isEmpty())
        confirmWarnings(
            session, given,
            QStringList{terminalSafe(
                u"Warning: Any links that you sent for %1 will stop working. To create new ones, run “sbctl value link” for the corrected request."_s
                    .arg(core::enumeration(keys)))},
            Concern::Routine);
}

int correct(Session &session, const Invocation &given, const std::vector<Option> &options)
{
    session.requireLogin();
    const AccessRequest unverified = memberToCorrect(
        session, given,
        session.orStop(fetchRequest(session, findRequest(session, given.argument(u"request"_s)))));
    // Check these first, so that the user doesn't type values in vain.
    if (unverified.deletesOrRestores())
        stop(u"A request to delete or restore a secret cannot be corrected. Withdraw it and create "
             u"a new one."_s,
             exit_codes::refused);
    if (!unverified.mayCorrect.value_or(false))
        stop(u"You cannot correct this request. Only the requester can correct it, and only while "
             u"it is open and no agent has picked it up. Its status is “%1”."_s.arg(
                 terminalSafe(statusText(unverified))),
             exit_codes::refused);
    const AccessRequest earlier =
        orRefuse(lock::requestAsOrdered(ownLocks(), keptOrderOf(unverified.id), unverified));
    if (earlier.undoesId)
        checkCorrectsUndo(given, options);
    else if (given.has(anywayOption))
        stop(anywayOption + u" only applies to an undo."_s);
    const RequestDraft draft = correctionOf(session, given, earlier);
    confirmReasonOfMember(session, given, earlier, draft.justification);
    confirmEndOfLinks(session, given, earlier);
    if (earlier.undoesId)
        return submitUndo(session, given, *earlier.undoesId, draft);
    // Without a kept order, the keys, time and justification would come from the server, and would
    // be signed without anyone seeing them.
    if (!keptOrderOf(earlier.id) && lockOf(draft))
        stop(noOrderToCorrectText.toString(), exit_codes::refused);
    const auto made = session.orStop(
        earlier.isPatch()
            ? correctPatch(session, withOwnNameAsValueKey(session, given, earlier), draft)
            : correctRead(session, given, draft));
    return finishSubmission(session, given, made);
}

Command correctCommand(std::vector<Option> options)
{
    std::erase_if(options, [](const Option &option) { return option.name == alsoOption; });
    for (Option &option : options) {
        if (option.name == keyOption)
            option.help = u"Key to add or change (prompts for the value). For a read: key to add"_s;
        if (option.name == dueOption)
            option.help += u", or none"_s;
        if (option.name == wholeValueFlag)
            option.help += u". To turn it off, withdraw the request and create a new one"_s;
    }
    options.push_back(
        {atOnceOption, {}, u"Write immediately after approval instead of at a scheduled time"_s});
    options.push_back(
        {forOption, u"DURATION"_s, u"For a read: access duration, or 0 for a single reveal"_s});
    options.push_back(
        {anywayOption, {}, u"For an undo: continue even if the secret has been changed again"_s});
    options.push_back({withoutOption, u"KEY"_s, u"Key to leave out"_s, true});
    options.push_back(
        {secretOption, u"PATH"_s,
         u"Switch to a different secret and re-enter all values. If you have a lock file, this "
         u"option is required in scripts that send a value, even if the secret stays the same. With a set's ID, it selects the secret to correct"_s});
    return {.words = {u"request"_s, u"correct"_s},
            .positionals = {u"request"_s},
            .options = options,
            .help =
                u"Replace your request with a corrected one\n\nAnything you don't specify "
                u"stays the same, including the values. The original request is withdrawn, and "
                u"its approvals do not carry over. In a set, only that one request is replaced, "
                u"and the others keep their approvals."_s,
            .examples = {u"sbctl request correct d68d11b5 --key PASSWORD"_s,
                         u"sbctl request correct d68d11b5 --not-before \"sat 22:00\""_s},
            .run = [options](Session &session, const Invocation &given) {
                return correct(session, given, options);
            }};
}

} // namespace

QStringList withFurtherSecrets(const Invocation &given, const QString &first)
{
    if (given.options.value(alsoOption).size() >= api::maxDecidedTogether)
        stop(u"You can request up to %1 secrets at a time."_s.arg(api::maxDecidedTogether));
    QStringList secrets = QStringList{first} + given.options.value(alsoOption);
    secrets.removeDuplicates();
    return secrets;
}

RequestTargets literalTargets(Session &session, const Invocation &given)
{
    const QStringList paths = withFurtherSecrets(given, given.argument(u"secret"_s));
    session.requireLogin();
    RequestDraft draft{{.targetProviderType = given.argument(u"provider"_s)}, {}};
    applyRequestOptions(session, given, draft);
    RequestTargets targets;
    for (const QString &path : paths) {
        draft.targetSecretRef = path;
        targets.push_back({.draft = draft, .name = path, .typed = {lock::typedLocationOf(draft)}});
    }
    return targets;
}

void applyRequestOptions(Session &session, const Invocation &given, RequestDraft &draft)
{
    if (given.has(justification))
        draft.justification = given.value(justification);
    applyPlaceOptions(given, draft);
    if (given.has(u"--store"_s))
        setStoreName(draft, given.value(u"--store"_s));
    if (given.has(u"--environment"_s))
        draft.environment = given.value(u"--environment"_s);
    if (const QString project = given.value(projectOption); !project.isEmpty())
        draft.project = lookUpId(session, projectRoutes, project);
    if (given.has(wholeValueFlag))
        draft.targetProviderConfig.insert(api::wholeValueOption, true);
    if (given.has(forOption)) {
        const auto length = durationFromInput(given.value(forOption));
        if (!length)
            stop(forOption + u" must be a duration such as 4h or 30m."_s);
        draft.accessSeconds =
            length->count() > 0 ? std::optional<std::int64_t>(length->count()) : std::nullopt;
    }
    if (given.value(dueOption) == "none"_L1)
        draft.dueAt.reset();
    else if (given.has(dueOption))
        draft.dueAt = timeOfOption(given.value(dueOption), Tense::Future);
    if (!given.has(notBeforeOption))
        return;
    const auto time =
        api::laterFromText(given.value(notBeforeOption), QDateTime::currentDateTime());
    if (!time)
        stop(u"%1: %2"_s.arg(notBeforeOption, time.error().message));
    draft.notBefore = *time;
}

Invocation withImpliedKey(Session &session, Invocation given, const RequestTargets &targets)
{
    const auto isPlain = [&](const RequestTarget &target) {
        return api::factsOf(target.draft.targetProviderType).impliesValueKey &&
               meansPlainValue(target.draft, previewWithKeys(session, target, {}));
    };
    if (canAsk() && !namesKeys(given) && std::ranges::all_of(targets, isPlain))
        given.options.insert(keyOption, QStringList{api::valueKey.toString()});
    return given;
}

int submitChanges(Session &session, const Invocation &given, RequestTargets targets)
{
    if (given.has(alsoOption) && given.has(waitOption().name))
        stop(u"--wait can't be used with --also, because the requests are independent. Use “sbctl "
             u"request watch” for each one."_s);
    if (given.has(keyOption))
        session.confirmLogin();
    PatchValues values = valuesFrom(given, {targets.front().draft.targetProviderType});
    const QStringList keys = allKeys(values, given);
    checkKeyCount(given, keys);
    if (keys.isEmpty())
        stop(u"Specify the key to change with --key, --value-file, --value-stdin, --env-file, "
             u"--generate, --ask, --ask-link or --remove."_s +
             (api::factsOf(targets.front().draft.targetProviderType).impliesValueKey
                  ? u" For a single value, use the key “value”, as in --value-stdin value."_s
                  : QString()));
    const lock::Secrets intended = prepareForValues(session, targets, values.outline(keys));
    checkMayRequest(session);
    if (targets.size() > 1 && given.has(generateOption))
        printError(u"Each secret will get a different random value. To use the same value in all "
                   u"of them, use %1 or %2."_s.arg(keyOption, valueFile));
    if (!keys.contains(api::valueKey))
        suggestFolder(session, targets.front());
    for (RequestTarget &target : targets)
        target.importedKeys = importedKeys(values);
    confirmTargets(session, given, targets, api::RequestType::Patch, keys, [&] {
        noteSharedValues(given, targets);
        enterValues(session, given, targets.front(), values);
    });
    if (targets.size() > 1)
        keepValuesOutOfReason(session, given, targets, values.all());
    return submitEach(session, given, targets, [&](const RequestDraft &each) {
        return sendRequest(session, each, {.values = &values.all()}, intended);
    });
}

int submitReads(Session &session, const Invocation &given, RequestTargets targets)
{
    const QStringList keys = given.options.value(keyOption);
    confirmTargets(session, given, targets, api::RequestType::Read, keys);
    return submitEach(session, given, targets, [&](const RequestDraft &each) {
        return sendRequest(session, each, {.keys = keys}, {});
    });
}

std::vector<Option> readTargetOptions()
{
    std::vector<Option> options = targetOptions();
    options.push_back(
        {forOption, u"DURATION"_s,
         u"Request access for this long after the first reveal, such as 4h. A database user's time starts at approval"_s});
    return options;
}

std::vector<Command> submitCommands()
{
    std::vector<Option> patchOptions = targetOptions();
    patchOptions.push_back({keyOption, u"KEY"_s, u"Key to change (prompts for the value)"_s, true});
    patchOptions.push_back({valueFile, u"KEY=PATH"_s,
                            u"Key to change, using the exact contents of a file as its value"_s,
                            true});
    patchOptions.push_back(
        {valueStdin, u"KEY"_s, u"Key to change, reading its value from standard input"_s});
    patchOptions.push_back(
        {envFile, u"PATH"_s, u"File of KEY=value lines with the keys to change"_s});
    patchOptions.push_back({wholeValueFlag,
                            {},
                            u"Replace the whole secret with the value of the key “value”, such as "
                            u"a key file, and remove all other keys (aws-sm only)"_s});
    patchOptions.push_back({allowEmpty, {}, u"Allow empty values"_s});
    patchOptions.push_back(
        {generateOption, u"KEY"_s,
         u"Key to set to a random value (generated by the agent and not shown to anyone)"_s, true});
    patchOptions.push_back({removeKeyOption, u"KEY"_s, u"Key to remove from the secret"_s, true});
    patchOptions.push_back({lengthOption, u"NUMBER"_s,
                            u"Length of the random values, from 8 to 1,024 (default: 32)"_s});
    patchOptions.push_back({alphabetOption, u"CHARACTERS"_s,
                            u"Characters to use in random values (default: letters and digits)"_s});
    for (Option &option : askOptions())
        patchOptions.push_back(std::move(option));
    patchOptions.push_back(
        {notBeforeOption, u"TIME"_s,
         u"Don't write before this local time, such as 22:00, \"sat 6am\" or \"in 2h\""_s});
    patchOptions.push_back(
        {dueOption, u"DATE"_s,
         u"The secret's due date after this change, such as 2027-11-30 or 90d from now"_s});
    patchOptions.push_back(waitOption());
    const Option withoutDoubts{
        withoutQuestionOption().name, {}, u"Continue even if this looks like a mistake"_s};
    patchOptions.push_back(withoutDoubts);
    const Command correction = correctCommand(patchOptions);
    for (Option &option : patchOptions) {
        if (option.name == alsoOption || option.name == generateOption)
            option.help += u". Each secret gets a different random value"_s;
    }
    std::vector<Option> readOptions = readTargetOptions();
    readOptions.push_back({keyOption, u"KEY"_s, u"Key to read (default: all)"_s, true});
    readOptions.push_back(withoutDoubts);
    return {
        {.words = {u"request"_s, u"patch"_s},
         .positionals = {u"provider"_s, u"secret"_s},
         .acceptsName = true,
         .options = patchOptions,
         .help = u"Request new values for a secret\n\nOnce the request is approved, an agent "
                 u"writes the values. Values cannot be passed as arguments, because other users on "
                 u"the machine could see them."_s,
         .examples = {u"sbctl request patch shop/db PASSWORD --reason \"rotation\""_s,
                      u"sbctl request patch vault shop/db --generate PASSWORD --length 40"_s,
                      u"sbctl request patch vault shop/db --remove OLD_PASSWORD"_s,
                      u"sbctl request patch vault shop/pay --ask API_KEY=ana@example.org"_s},
         .run = submitPatch},
        {.words = {u"request"_s, u"read"_s},
         .positionals = {u"provider"_s, u"secret"_s},
         .acceptsName = true,
         .options = std::move(readOptions),
         .help = u"Request to read a secret's values\n\nOnce the request is approved, run “sbctl "
                 u"reveal” to see them. While you have timed access to the values, no new approval "
                 u"is needed."_s,
         .examples = {u"sbctl request read shop/db PASSWORD --reason \"incident 4711\""_s,
                      u"sbctl request read vault shop/db --for 4h --reason \"migration\""_s,
                      u"sbctl request read vault shop/db --also shop/mail --also shop/search"_s},
         .run = submitRead},
        correction,
        undoCommand(patchOptions)};
}

} // namespace sb::cli
