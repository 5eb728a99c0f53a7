#include "cli/requests/submit/request_targets.h"

#include "cli/core/near_secrets.h"
#include "cli/locks/own_orders.h"
#include "cli/locks/signed_requests.h"
#include "cli/requests/submit/typed_keys.h"
#include "cli/requests/view/key_view.h"
#include "cli/requests/view/request_series.h"
#include "cli/requests/view/request_view.h"
#include "cli/requests/view/secret_notes.h"
#include "cli/requests/watch/request_watch.h"
#include "cli/terminal/questions.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/provider_types.h"
#include "shared/api/request_text.h"
#include "shared/api/request_warnings.h"
#include "shared/api/store_rules.h"
#include "shared/checks/plain_settings.h"
#include "shared/checks/reason_check.h"
#include "shared/client/inventory_api.h"
#include "shared/core/wording.h"

#include <algorithm>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

/// Returns whether to prompt for a reason. If output is redirected, a script may be running, so we
/// only prompt if the request would fail without one.
bool canAskForReason(const Invocation &given, bool isRequired)
{
    return !given.has(u"--reason"_s) &&
           (canAsk() || (isRequired && canAskAside() && !given.has(withoutQuestionOption().name)));
}

bool asksForReason(const Invocation &given, const RequestTarget &target, bool isRequired = true)
{
    return target.state && canAskForReason(given, isRequired);
}

QString typedReason(const QString &hint)
{
    if (!hint.isEmpty())
        (canAsk() ? print : printError)(terminalSafe(hint));
    const auto reason = askLine(u"Reason (your team may see it):"_s);
    if (!reason)
        stop(u"Nothing was requested."_s, exit_codes::refused);
    return *reason;
}

/// Returns a change's warnings about its secret. If it's unclear whether the secret exists, adds a
/// note to `remarks` instead. For one of several secrets, the texts omit the name, so that they can
/// be shared.
QStringList changeWarnings(const Invocation &given, const RequestTarget &target,
                           const api::RequestPreview &preview, const QStringList &keys,
                           bool isOneOfSeveral, SecretNotes &remarks)
{
    const bool removesKeys =
        target.ownKeys.isEmpty() ? given.has(u"--remove"_s) : target.removesOwnKeys;
    QStringList warnings = secretWarnings(preview);
    if (const QString json = newJsonWarning(target, preview, keys + target.ownKeys);
        !json.isEmpty() && !removesKeys && !warnings.contains(json))
        warnings.append(json);
    if (target.state == api::SecretState::Present)
        return warnings;
    const QString name = terminalSafe(u"“%1”"_s.arg(target.name));
    if (preview.warnings.contains("unseen_secret"_L1) || target.state == api::SecretState::Missing)
        warnings.append(
            (removesKeys ? u"Warning: Removing a key will fail unless %1 exists."_s
                         : u"Warning: This change will create %1."_s)
                .arg(isOneOfSeveral ? u"the secret"_s : QString(u"the secret "_s + name)));
    else if (!removesKeys &&
             (target.state || (canAsk() && !preview.secretName.isEmpty() && !preview.secretId)))
        remarks.add(target.name,
                    QStringList{u"If %1 does not exist yet, this change will create it."_s.arg(
                        isOneOfSeveral ? u"the secret"_s : name)});
    return warnings;
}

/// Sends the request, and drops the warning about a new secret if the user just accepted it.
client::ApiResult<api::AccessRequest> sendTarget(const SendDraft &send, const RequestTarget &target)
{
    auto made = send(target.draft);
    if (made && target.isAcceptedAsNew) {
        api::removeWarning(*made, u"unseen_secret");
        labelIfNew(target, *made);
    }
    return made;
}

bool showsAsPlain(Session &session, const RequestTarget &target, const client::PatchValue &value)
{
    if (!checks::plainValueOf(value.value.view(), api::ValueType::String))
        return false;
    const api::RequestPreview preview =
        target.preview ? *target.preview
                       : fetchPreview(session,
                                      previewDraftOf(target.draft, api::RequestType::Patch,
                                                     QStringList{value.keyName}, {}),
                                      QDeadlineTimer());
    return preview.plainKeys.contains(value.keyName);
}

client::ApiResult<void> checkReasonOf(Session &session, const RequestTargets &targets,
                                      const std::vector<client::PatchValue> &values,
                                      const std::vector<std::size_t> &owners)
{
    for (std::size_t at = 0; at < values.size(); ++at) {
        const auto checked =
            checks::checkReason(targets.front().draft.justification, values[at].value);
        const auto isPlain = [&](const RequestTarget &target) {
            return showsAsPlain(session, target, values[at]);
        };
        if (!checked && !(owners.empty() ? std::ranges::all_of(targets, isPlain)
                                         : isPlain(targets.at(owners.at(at)))))
            return refusedHere(checked.error());
    }
    return {};
}

} // namespace

QStringList secretWarnings(const api::RequestPreview &preview)
{
    const QStringList texts =
        api::warningLines({.warnings = preview.warnings, .warningTexts = preview.warningTexts});
    // keyDoubts(), checkHasLock() and stopAtRefusedPath() report these in more detail.
    static const QStringList reportedElsewhere{u"similar_key"_s, u"absent_key"_s, u"not_in_lock"_s,
                                               u"invalid_target"_s};
    QStringList lines;
    for (qsizetype at = 0; at < preview.warnings.size(); ++at) {
        if (!reportedElsewhere.contains(preview.warnings[at]))
            lines.append(u"Warning: "_s + terminalSafe(texts.value(at)));
    }
    return lines;
}

QStringList likelyMistakes(const api::RequestPreview &preview, const client::RequestDraft &draft)
{
    QStringList lines;
    if (preview.warnings.contains("similar_key"_L1))
        lines = keyDoubts(preview.keyChanges);
    QStringList codes{u"creates_json"_s, u"malformed_json"_s};
    if (!api::isWholeValue(draft.targetProviderConfig))
        codes.append(u"replaces_whole_secret"_s);
    for (const QString &code : std::as_const(codes)) {
        if (const auto text = api::findWarning(preview, code))
            lines.append(u"Warning: "_s + terminalSafe(*text));
    }
    return lines;
}

QStringList plainKeyLines(const api::RequestPreview &preview)
{
    return preview.plainText.isEmpty() ? QStringList()
                                       : QStringList{terminalSafe(preview.plainText)};
}

QStringList exposureLines(const api::UndoPreview &preview)
{
    return preview.exposureText.isEmpty()
               ? QStringList()
               : QStringList{terminalSafe(u"Warning: "_s + preview.exposureText)};
}

QStringList outdatedImportLines(Session &session, const RequestTarget &target,
                                api::RequestPreview preview)
{
    QStringList keys = preview.outdatedKeys;
    const bool hasOthers =
        keys.removeIf([&](const QString &key) { return !target.importedKeys.contains(key); }) > 0;
    if (keys.isEmpty())
        return {};
    // The server's sentence covers every key in the draft, so get one for just those from the file.
    if (hasOthers)
        preview = session.call(session.requests().preview,
                               previewDraftOf(target.draft, api::RequestType::Patch, keys));
    return {u"Warning: "_s + terminalSafe(api::withLocalTimes(preview.outdatedText)),
            u"To keep the newer values, remove those keys from the file."_s};
}

bool meansPlainValue(const client::RequestDraft &draft, const api::RequestPreview &preview)
{
    return api::factsOf(draft.targetProviderType).impliesValueKey &&
           preview.secretForm != "keys"_L1 && !preview.warnings.contains("malformed_json"_L1);
}

QString newJsonWarning(const RequestTarget &target, const api::RequestPreview &preview,
                       const QStringList &keys)
{
    if (const auto text = api::findWarning(preview, u"creates_json"))
        return u"Warning: "_s + terminalSafe(*text);
    const bool exists = target.state == api::SecretState::Present || !preview.secretForm.isEmpty();
    if (exists || keys.isEmpty() || keys.contains(api::valueKey) ||
        !api::factsOf(target.draft.targetProviderType).impliesValueKey)
        return {};
    return terminalSafe(u"Warning: If %1 does not exist yet, this creates a JSON object. For a "
                        u"single value, use the key “value”."_s.arg(core::quoted(target.name)));
}

void stopAtInvalidName(Session &session, const client::RequestDraft &draft)
{
    const QString &type = draft.targetProviderType;
    const bool isFolder = api::factsOf(type).hasFolders && draft.targetSecretRef.endsWith(u'/');
    if (!isFolder && api::intendedName(type, draft.targetSecretRef).isEmpty())
        return;
    // Let the server word the error. It rejects such a name before it checks anything else.
    const auto checked = session.tryCall(session.requests().checkPatch, draft,
                                         QStringList{api::valueKey.toString()});
    if (!checked && checked.error().error.code == core::ErrorCode::InvalidTarget)
        throw Stop{session.reportError(checked.error())};
}

void stopAtRefusedPath(const api::RequestPreview &preview)
{
    if (const auto text = api::findWarning(preview, u"invalid_target"))
        stop(terminalSafe(*text) + u" (invalid_target)"_s, exit_codes::refused);
}

namespace {

/// Returns whether a misspelled key could stop the command.
bool checksKeys(const Session &session, const Invocation &given, api::RequestType type)
{
    return asksAboutWarnings(session, given) ||
           (type == api::RequestType::Patch && !given.has(confirmOption));
}

/// In a script with --also, an invalid name doesn't stop the command here, so that the other
/// secrets are still requested.
void stopAtInvalidNames(Session &session, const RequestTargets &targets, bool isForPerson)
{
    if (!isForPerson && targets.size() > 1)
        return;
    for (const RequestTarget &target : targets)
        stopAtInvalidName(session, target.draft);
}

} // namespace

bool needsReadPreview(const Invocation &given, const RequestTarget &target)
{
    return canAsk() || asksForReason(given, target);
}

QDeadlineTimer deadlineForKeys(const Session &session, const Invocation &given,
                               api::RequestType type)
{
    return checksKeys(session, given, type) ? QDeadlineTimer(maxWaitForKeys) : QDeadlineTimer();
}

void confirmTargets(Session &session, const Invocation &given, RequestTargets &targets,
                    api::RequestType type, const QStringList &keys,
                    const std::function<void()> &enterValues)
{
    checkTypedKeys(session, given, targets.front(), keys);
    const bool isPatch = type == api::RequestType::Patch;
    const bool isForPerson = canAsk() && !isForPrograms(session);
    const QDeadlineTimer end =
        keys.isEmpty() ? QDeadlineTimer() : deadlineForKeys(session, given, type);
    stopAtInvalidNames(session, targets, isForPerson);
    SecretNotes remarks(targets.size());
    SecretNotes warnings(targets.size());
    SecretNotes mistakes(targets.size());
    QString hint;
    bool needsReason = false;
    for (RequestTarget &target : targets) {
        if (!isPatch && !needsReadPreview(given, target))
            break;
        const api::RequestPreview preview =
            target.preview ? *target.preview
                           : fetchPreview(session,
                                          previewDraftOf(target.draft, type, keys,
                                                         given.options.value(u"--remove"_s)),
                                          end, !target.importedKeys.isEmpty());
        // Check this even with --yes, because the user would still be prompted for the reason and
        // values.
        if (isForPerson)
            stopAtRefusedPath(preview);
        QStringList own =
            isPatch ? changeWarnings(given, target, preview, keys, targets.size() > 1, remarks)
                    : secretWarnings(preview);
        if (asksAboutWarnings(session, given)) {
            checkHasLock(preview, target.draft);
            own += keyDoubts(preview.keyChanges);
            target.isAcceptedAsNew = preview.warnings.contains("unseen_secret"_L1);
        }
        if (isPatch)
            target.shownMistakes = likelyMistakes(preview, target.draft);
        const QStringList found =
            (checksKeys(session, given, type) ? target.shownMistakes : QStringList()) +
            outdatedImportLines(session, target, preview);
        own.removeIf([&](const QString &line) { return found.contains(line); });
        if (enterValues)
            remarks.add(target.name, plainKeyLines(preview));
        warnings.add(target.name, own);
        mistakes.add(target.name, found);
        if (hint.isEmpty())
            hint = preview.justificationHint;
        needsReason |= preview.requireJustification;
    }
    std::ranges::for_each(remarks.lines(), printError);
    // The likely mistakes come last, right above the question.
    confirmWarnings(session, given, warnings.lines() + mistakes.lines(),
                    mistakes.all().empty() ? Concern::Routine : Concern::LikelyMistake);
    if (enterValues)
        enterValues();
    askForReason(given, targets, hint, needsReason);
}

void labelIfNew(const RequestTarget &target, api::AccessRequest &request)
{
    if (target.state == api::SecretState::Missing && request.isPatch() && isPlainValue(request) &&
        request.keyChanges && !request.keyChanges->knownAt)
        request.keyChanges = api::KeyChanges{
            .keys = {{.keyName = api::valueKey.toString(), .state = api::KeyState::New}}};
}

QString goneSecretText(Session &session, const RequestTarget &target,
                       const api::RequestPreview &preview)
{
    if (target.state != api::SecretState::Missing || !preview.secretId)
        return {};
    const auto secret =
        session.call(client::InventoryApi(session.api()).details, *preview.secretId);
    if (secret.state != api::SecretState::Missing)
        return {};
    const QString name = core::quoted(target.name);
    return secret.deletedText.isEmpty()
               ? u"Could not find secret %1.%2"_s.arg(name, nearSecretsText(session, target.name))
               : u"%1: %2"_s.arg(name, api::withLocalTimes(secret.keysText));
}

void stopAtGoneSecret(Session &session, const RequestTarget &target,
                      const api::RequestPreview &preview)
{
    if (const QString text = goneSecretText(session, target, preview); !text.isEmpty())
        stop(terminalSafe(text), exit_codes::notFound);
}

bool asksAboutWarnings(const Session &session, const Invocation &given)
{
    return !isForPrograms(session) && asksAbout(given, Concern::Routine);
}

void confirmWarnings(const Session &session, const Invocation &given, const QStringList &lines,
                     Concern concern)
{
    const bool isOnlyPrinted = concern == Concern::Routine && isForPrograms(session);
    if (!lines.isEmpty())
        confirm(given, {.concern = isOnlyPrinted ? Concern::None : concern,
                        .lines = lines,
                        .question = u"Submit the request anyway?"_s,
                        .outcome = u"Nothing was requested."_s});
}

void askForReason(const Invocation &given, RequestTargets &targets, const QString &hint,
                  bool isRequired)
{
    if (!asksForReason(given, targets.front(), isRequired))
        return;
    const QString reason = typedReason(hint);
    for (RequestTarget &target : targets)
        target.draft.justification = reason;
}

bool isAboutReason(const client::ApiError &error)
{
    return std::ranges::contains(error.error.details, u"/justification"_s,
                                 &core::ErrorDetail::pointer);
}

bool asksForOtherReason(Session &session, const Invocation &given, const client::ApiError &refusal,
                        client::RequestDraft &draft)
{
    if (!isAboutReason(refusal) || !canAskForReason(given, true))
        return false;
    (void)session.reportError(refusal);
    draft.justification = typedReason({});
    return true;
}

void keepValuesOutOfReason(Session &session, const Invocation &given, RequestTargets &targets,
                           const std::vector<client::PatchValue> &values,
                           const std::vector<std::size_t> &owners)
{
    client::RequestDraft &first = targets.front().draft;
    for (;;) {
        auto checked = checkReasonOf(session, targets, values, owners);
        if (checked || !asksForOtherReason(session, given, checked.error(), first))
            return session.orStop(std::move(checked));
        for (RequestTarget &target : targets)
            target.draft.justification = first.justification;
    }
}

int submitEach(Session &session, const Invocation &given, RequestTargets targets,
               const SendDraft &send)
{
    if (given.has(u"--also"_s)) {
        RequestSeries series(session, u"requested"_s);
        for (const RequestTarget &target : targets)
            series.send(target.name, [&] { return sendTarget(send, target); });
        return series.end();
    }
    RequestTarget &only = targets.front();
    auto made = sendTarget(send, only);
    // If only the reason was rejected, ask for another, so that the user doesn't have to retype all
    // the values.
    while (!made && only.state && asksForOtherReason(session, given, made.error(), only.draft))
        made = sendTarget(send, only);
    api::AccessRequest request = session.orStop(std::move(made));
    // Only a GET returns values. The request exists either way, so a failure is only a warning.
    if (only.printsValues && request.isPending()) {
        if (const auto current = fetchRequest(session, request.id))
            takePlainValues(request, *current);
        else
            warnOfOmittedValues(u"request"_s, current.error());
    }
    return finishSubmission(session, given, request);
}

int finishSubmission(Session &session, const Invocation &given, const api::AccessRequest &request)
{
    if (!given.has(waitOption().name))
        return showSubmitted(session, request);
    // JSON output must be a single document, so it only contains the final result.
    if (session.form() == OutputForm::Json) {
        printError(u"Requested "_s + requestTitle(request));
        warnOfKeys(request);
    } else if (const int code = showSubmitted(session, request, false); code != exit_codes::done) {
        return code;
    }
    return watchSubmitted({request.id}, request.setId.has_value(),
                          [&] { return watchRequest(session, request.id); });
}

Option waitOption()
{
    return {u"--wait"_s, {}, u"Wait for the result, like “sbctl request watch”"_s};
}

} // namespace sb::cli
