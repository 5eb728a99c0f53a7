#include "cli/requests/watch/request_waiter.h"

#include "cli/locks/own_orders.h"
#include "cli/terminal/interruption.h"

#include <algorithm>

#include <QTimer>

namespace sb::cli {

using namespace std::chrono_literals;
using client::ApiResult;
using contract::WaitTarget;

namespace {

/// How often we check for an interruption, because a signal handler can't wake the event loop.
constexpr auto stopCheckInterval = 20ms;
/// Limits the rate of calls if the server doesn't wait, for example because it's shutting down or a
/// proxy drops the headers.
constexpr auto minIdleInterval = 1s;
constexpr auto minOutagePause = 2s;
/// Tags don't cover everything, such as changes to rules, so we occasionally fetch it all again.
constexpr auto maxTagAge = 2min;

} // namespace

bool isOutage(const client::ApiError &error)
{
    return error.isTransient() && error.refusedCertificate.isEmpty();
}

bool RequestWaiter::mustStop() const
{
    return Interruption::hasCome() || m_end.hasExpired();
}

void RequestWaiter::forgetTags()
{
    m_tag.clear();
    m_states.clear();
    m_tagLifetime.setRemainingTime(maxTagAge);
}

template <typename T, typename Target>
ApiResult<std::optional<T>>
RequestWaiter::call(const client::Method<client::Awaited<T>, Target, client::EntityTag> &method,
                    const Target &target, client::EntityTag &tag)
{
    auto response = m_session.waitWithRetry<client::Awaited<T>>(
        [&](QObject *context, const client::ResponseCallback<client::Awaited<T>> &callback) {
            auto *stopCheck = new QTimer(context);
            stopCheck->callOnTimeout(context, [this, callback] {
                if (mustStop())
                    callback(client::apiFailure(client::ApiError::cancelled()));
            });
            stopCheck->start(stopCheckInterval);
            method(target, tag, context, callback);
        });
    if (!response)
        return client::apiFailure(response);
    if (response->value)
        tag = response->entityTag;
    return std::move(response->value);
}

ApiResult<RequestWaiter::Changes> RequestWaiter::awaitOne(const WaitTarget &target,
                                                          client::EntityTag &tag)
{
    Changes changes;
    if (target.isSet) {
        auto page = call(m_api.set, target.id, tag);
        if (!page)
            return client::apiFailure(page);
        if (*page)
            changes[target] = std::move((*page)->items);
        return changes;
    }
    auto request = call(m_api.request, target.id, tag);
    if (!request)
        return client::apiFailure(request);
    if (*request)
        changes[target].push_back(withId(std::move(**request), target.id));
    return changes;
}

/// Waits for all targets with one call, and then fetches those that have changed.
ApiResult<RequestWaiter::Changes> RequestWaiter::awaitAny(std::vector<WaitTarget> targets)
{
    targets.resize(std::min(targets.size(), contract::maxWaitTargets));
    auto states = call(m_api.states, targets, m_tag);
    if (!states)
        return client::apiFailure(states);
    Changes changes;
    if (!*states)
        return changes;
    for (const WaitTarget &target : targets) {
        // A target that is no longer visible has an empty state, and fetching it explains why.
        const QByteArray state = (**states)[target];
        if (m_states.contains(target) && m_states[target] == state)
            continue;
        client::EntityTag noTag;
        auto fetched = awaitOne(target, noTag);
        if (!fetched)
            return fetched;
        changes.merge(*fetched);
        m_states[target] = state;
    }
    return changes;
}

ApiResult<RequestWaiter::Changes> RequestWaiter::next(const std::vector<WaitTarget> &targets,
                                                      const QDeadlineTimer &end)
{
    m_end = end;
    for (;;) {
        while (!m_pause.hasExpired() && !mustStop())
            (void)client::pauseFor(stopCheckInterval, {});
        if (mustStop())
            return Changes();
        if (m_tagLifetime.hasExpired())
            forgetTags();
        const client::EntityTag seen = m_tag;
        const QDeadlineTimer idleEnd(minIdleInterval);
        auto changes = targets.size() == 1 ? awaitOne(targets.front(), m_tag) : awaitAny(targets);
        if (!changes) {
            forgetTags();
            if (changes.error().kind == client::ApiError::Kind::Cancelled)
                return Changes();
            m_pause.setRemainingTime(std::max(
                std::chrono::seconds(changes.error().error.retryAfterSeconds), minOutagePause));
            return changes;
        }
        if (m_tag == seen || m_tag.isEmpty())
            m_pause = idleEnd;
        if (!changes->empty())
            return changes;
    }
}

} // namespace sb::cli
