#include "cli/requests/read/current_keys.h"

#include "cli/locks/own_orders.h"
#include "cli/locks/signed_requests.h"
#include "cli/requests/submit/set_checks.h"
#include "cli/requests/view/key_view.h"
#include "cli/terminal/local_time.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/request_warnings.h"
#include "shared/core/clock.h"
#include "shared/core/wording.h"

#include <algorithm>
#include <ranges>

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

/// Unlike the check of a set, this call says why there is no preview.
api::RequestPreview previewAlone(Session &session, const RequestTarget &target)
{
    auto response = session.tryCall(session.requests().preview,
                                    previewDraftOf(target.draft, api::RequestType::Read, {}));
    if (!response && response.error().status == 403)
        refuseAll(target,
                  u"Listing its keys needs the permission secret.list. Specify them with --key "
                  u"KEY instead."_s,
                  exit_codes::forbidden);
    return session.orStop(std::move(response));
}

std::vector<api::RequestPreview> settledPreviews(Session &session, const RequestTargets &targets)
{
    KeyPauses pauses{QDeadlineTimer(maxWaitForKeys * 5), targets.size()};
    for (;;) {
        const auto checks =
            targets.size() == 1
                ? std::vector<client::MemberCheck>(1)
                : checkWithoutReason(session, setOf(client::SetType::Read, targets));
        std::vector<api::RequestPreview> previews;
        previews.reserve(targets.size());
        for (std::size_t at = 0; at < targets.size(); ++at) {
            const auto &preview = checks[at].preview;
            previews.push_back(preview ? *preview : previewAlone(session, targets[at]));
        }
        const auto isRefreshing = [](const auto &each) { return each.keyChanges.isRefreshing; };
        if (std::ranges::none_of(previews, isRefreshing) || !pauses.pause())
            return previews;
    }
}

QStringList confirmedKeysIn(Session &session, const RequestTarget &target,
                            const api::RequestPreview &preview)
{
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
        refuse(preview.secretId ? u"No agent has reported its keys. Agents report up to 1,000."_s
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
    return keys;
}

} // namespace

std::vector<QStringList> currentKeysOf(Session &session, const RequestTargets &targets)
{
    const auto previews = settledPreviews(session, targets);
    std::vector<QStringList> keys;
    keys.reserve(targets.size());
    for (std::size_t at = 0; at < targets.size(); ++at)
        keys.push_back(confirmedKeysIn(session, targets[at], previews[at]));
    return keys;
}

void stopAtNewKeys(Session &session, const WholeSecrets &secrets)
{
    auto current =
        currentKeysOf(session, secrets | std::views::keys | std::ranges::to<std::vector>());
    for (std::size_t at = 0; at < secrets.size(); ++at) {
        QStringList &added = current[at];
        added.removeIf([&](const QString &key) { return secrets[at].second.contains(key); });
        if (!added.isEmpty())
            stop(terminalSafe(
                     u"%1 now also has %2, which the request doesn't include. The command was not "
                     u"started. Run it again to request every key."_s.arg(
                         core::quoted(secrets[at].first.name), core::enumeration(added))),
                 exit_codes::conflict);
    }
}

} // namespace sb::cli
