#include "cli/requests/copy/copy_checks.h"

#include "cli/locks/own_orders.h"
#include "cli/locks/signed_requests.h"
#include "cli/requests/view/key_view.h"
#include "cli/requests/view/request_view.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/request_warnings.h"
#include "shared/checks/reason_check.h"
#include "shared/contract/limits.h"
#include "shared/core/clock.h"
#include "shared/core/wording.h"

#include <algorithm>

namespace sb::cli {

using namespace Qt::StringLiterals;

QString originSuffix(const QString &sourceName)
{
    return u" (copy from %1)"_s.arg(sourceName);
}

QString originSuffix(const QString &sourceName, const std::optional<QUuid> &readId,
                     const std::vector<client::PatchValue> &values)
{
    const QString usual = originSuffix(sourceName);
    const bool isAllowed = std::ranges::all_of(values, [&](const client::PatchValue &each) {
        return checks::checkReason(usual, each.value).has_value();
    });
    return isAllowed || !readId ? usual : originSuffix(u"request "_s + shortIdOf(*readId));
}

void previewSide(Session &session, CopySide &side, api::RequestType type, const QStringList &keys)
{
    if (keys.size() > contract::maxKeysOfRequest)
        stop(u"Cannot copy %1 keys: a change is limited to %2. Specify the keys and copy them in "
             u"batches."_s.arg(keys.size())
                 .arg(contract::maxKeysOfRequest));
    if (keys.size() > 1 && std::ranges::any_of(keys, [&](const QString &key) {
            return api::isValueKey(side.target.draft.targetProviderType, key);
        }))
        stop(terminalSafe(u"In %1, the key “value” represents the whole secret. Copy that key by "
                          u"itself, using %2."_s.arg(core::quoted(side.target.name), copyAs)));
    auto response =
        session.tryCall(session.requests().preview, previewDraftOf(side.target.draft, type, keys));
    if (response || response.error().status != 403)
        side.preview = session.orStop(std::move(response));
    checkSide(side);
}

void checkSide(const CopySide &side)
{
    stopAtRefusedPath(side.preview);
    if (side.preview.isLocked || lockOf(side.target.draft))
        stop(terminalSafe(u"%1 is locked, and copying would expose its values to the server."_s.arg(
                 core::quoted(side.target.name))),
             exit_codes::refused);
    checkHasLock(side.preview, side.target.draft);
}

void checkDirection(const Invocation &given, const Copy &copy, bool isFromProduction)
{
    if (!isFromProduction || copy.destination.preview.isProduction || given.has(copyAnyway))
        return;
    stop(terminalSafe(
        u"%1 is a production secret, but %2. More people may be able to read the values there. If "
        u"this is intended, add %3."_s.arg(
            core::quoted(copy.source.target.name),
            (copy.destination.isHidden() ? u"sbctl cannot tell whether %1 is"_s : u"%1 is not"_s)
                .arg(core::quoted(copy.destination.target.name)),
            copyAnyway)));
}

void checkWholeValue(const Copy &copy)
{
    if (api::isWholeValue(copy.destination.target.draft.targetProviderConfig) &&
        (!copy.destination.isInAws() ||
         (!copy.foundKeys.isEmpty() && copy.newKeys() != onlyValueKey)))
        stop(u"--whole-value requires a destination in %1 and a single key named “value”. Specify "
             u"one key and add --as value."_s.arg(api::typeWithWholeValues));
}

Invocation askingAgainForReason(Invocation given)
{
    if (!given.has(withoutQuestionOption().name))
        given.options.remove(copyReason);
    return given;
}

void stopAtOutdatedRead(const api::AccessRequest &request)
{
    if (const auto text = api::findWarning(request, u"read_before_change"))
        stop(terminalSafe(*text) + u" Copy the values once that change has been written."_s,
             exit_codes::conflict);
    if (const auto text = api::findWarning(request, u"changed_after_read"))
        stop(terminalSafe(*text) + u" Request a new read to copy them."_s, exit_codes::conflict);
}

void takeFoundKeys(Session &session, Copy &copy, const QStringList &keys)
{
    copy.foundKeys = keys;
    // The agent has confirmed that the source exists, and whether it's a single value or has keys,
    // so refresh its preview.
    copy.source.target.state = api::SecretState::Present;
    previewSide(session, copy.source, api::RequestType::Read, {});
    checkWholeValue(copy);
    previewSide(session, copy.destination, api::RequestType::Patch, copy.newKeys());
}

void checkBeforeReveal(Session &session, const Invocation &given, Copy &copy,
                       const AwaitedRead &read)
{
    const api::AccessRequest &request = read.current();
    stopAtOutdatedRead(request);
    // A note means that the agent skipped keys whose names or values aren't allowed in a request.
    if (copy.keys.isEmpty() && !request.note.isEmpty())
        stop(terminalSafe(request.note) + u"\nSpecify the keys to copy."_s, exit_codes::conflict);
    QStringList keys;
    for (const api::WrapInfo &wrap : read.wraps())
        keys.append(wrap.keyName);
    if (keys.isEmpty())
        stop(u"The agent found no keys in the secret."_s, exit_codes::notFound);
    copy.keysOfRead = request.targetKeys;
    takeFoundKeys(session, copy, keys);
    checkDirection(given, copy, request.isProduction());
    stopAtPastTime(copy);
}

void stopAtPastTime(const Copy &copy)
{
    if (const auto time = copy.destination.target.draft.notBefore;
        time && *time <= core::SystemClock().now())
        stop(u"The --not-before time is in the past."_s, exit_codes::conflict);
}

void confirmNewMistakes(const Session &session, const Invocation &given, CopySide &destination)
{
    RequestTarget &target = destination.target;
    QStringList lines = likelyMistakes(destination.preview, target.draft);
    lines.removeIf([&](const QString &line) { return target.shownMistakes.contains(line); });
    target.shownMistakes += lines;
    if (!lines.isEmpty())
        lines.prepend(terminalSafe(target.name) + u':');
    confirmWarnings(session, given, lines, Concern::LikelyMistake);
}

} // namespace sb::cli
