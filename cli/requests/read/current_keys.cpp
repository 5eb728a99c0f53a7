#include "cli/requests/read/current_keys.h"

#include "cli/locks/own_orders.h"
#include "cli/locks/signed_requests.h"
#include "cli/requests/view/key_view.h"
#include "cli/terminal/local_time.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/request_warnings.h"
#include "shared/contract/limits.h"
#include "shared/core/clock.h"
#include "shared/core/wording.h"

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

/// A preview asks an agent for keys that are over a minute old, so older keys mean that none has
/// responded. The extra minutes allow for a difference between the clocks.
constexpr std::int64_t maxAgeSeconds = 300;

[[noreturn]] void refuseAll(const RequestTarget &target, const QString &cause, int exitCode)
{
    stop(terminalSafe(u"--all can't be used with %1. %2"_s.arg(core::quoted(target.name), cause)),
         exitCode);
}

api::RequestPreview settledPreview(Session &session, const RequestTarget &target)
{
    KeyPauses pauses{QDeadlineTimer(maxWaitForKeys * 5)};
    const auto draft = previewDraftOf(target.draft, api::RequestType::Read, {});
    for (;;) {
        auto response = session.tryCall(session.requests().preview, draft);
        if (!response && response.error().status == 403)
            refuseAll(target,
                      u"Listing its keys needs the permission secret.list. Specify them with --key "
                      u"KEY instead."_s,
                      exit_codes::forbidden);
        api::RequestPreview preview = session.orStop(std::move(response));
        if (!preview.keyChanges.isRefreshing || !pauses.pause())
            return preview;
    }
}

} // namespace

QStringList currentKeysOf(Session &session, const RequestTarget &target)
{
    const api::RequestPreview preview = settledPreview(session, target);
    stopAtRefusedPath(preview);
    const auto refuse = [&](const QString &cause) {
        refuseAll(target, cause + u" Specify the keys with --key KEY instead."_s,
                  exit_codes::refused);
    };
    if (preview.isLocked || lockOf(target.draft))
        refuse(u"It's locked, so agents don't look up its keys."_s);
    stopAtGoneSecret(session, target, preview);
    const api::KeyChanges &known = preview.keyChanges;
    const core::Timestamp now = core::SystemClock().now();
    if (!known.knownAt)
        refuse(preview.secretId ? u"No agent has reported its keys."_s
                                : u"No agent has discovered this secret."_s);
    else if (known.isRefreshing || known.knownAt->plusSeconds(maxAgeSeconds) < now)
        refuse(u"Its keys were last seen %1, and no agent has confirmed them since."_s.arg(
            relativeTime(*known.knownAt, now)));
    if (const auto malformed = api::findWarning(preview, u"malformed_json"))
        refuseAll(target, *malformed, exit_codes::refused);
    const QStringList &keys = preview.secretKeys;
    if (keys.isEmpty())
        refuseAll(target, u"It has no keys, or doesn't exist."_s, exit_codes::notFound);
    if (known.otherKeyCount.value_or(0) > keys.size())
        refuse(u"Some of its keys have names that can't be used in a request."_s);
    if (keys.size() > contract::maxKeysOfRequest)
        refuse(u"It has %1 keys, and a request can have up to %2."_s.arg(keys.size())
                   .arg(contract::maxKeysOfRequest));
    return keys;
}

void stopAtNewKeys(Session &session, const RequestTarget &target, const QStringList &requested)
{
    QStringList added = currentKeysOf(session, target);
    added.removeIf([&](const QString &key) { return requested.contains(key); });
    if (!added.isEmpty())
        stop(terminalSafe(u"%1 now also has %2, which the request doesn't include. The command was "
                          u"not started. Run it again to request every key."_s.arg(
                              core::quoted(target.name), core::enumeration(added))),
             exit_codes::conflict);
}

} // namespace sb::cli
