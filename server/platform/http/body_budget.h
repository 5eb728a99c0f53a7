// The part of the memory budget that large request bodies can use. Users, agents and agent
// reports each have their own share, so that no group can block another's work in flight. A single
// identity may use only part of a share, no matter how many connections it opens or how slowly it
// sends. A body that doesn't fit waits in a queue.
#pragma once

#include "server/platform/http/limits.h"

#include <array>
#include <functional>
#include <vector>

#include <QString>

namespace sb::http {

struct Route;

class BodyBudget
{
public:
    /// Called when there is room.
    using Granted = std::function<void()>;

    explicit BodyBudget(const Limits &limits);

    /// Reserves `bytes` for `identity`. Calls `granted` immediately if there is room. Otherwise the
    /// reservation is queued behind earlier ones, and `granted` is called when its turn comes.
    void ask(const void *who, const QString &identity, const Route &route, qint64 bytes,
             Granted granted);
    /// Reduces the reservation of `who` to `bytes`. 0 releases it.
    void keep(const void *who, qint64 bytes);

    /// Releases the reservation of `who`, or removes it from the queue.
    void leave(const void *who) { keep(who, 0); }

    [[nodiscard]] qint64 taken() const;

    /// Returns whether agents call the route for a running job, and not to post a large report.
    [[nodiscard]] bool isForJob(const Route &route) const;

private:
    struct Claim
    {
        const void *who = nullptr;
        std::size_t share = 0;
        QString identity = {};
        qint64 bytes = 0;
        /// Empty once the claim has been granted.
        Granted granted = {};
    };

    [[nodiscard]] std::size_t shareOf(const Route &route, qint64 bytes) const;
    void serve(std::size_t share);

    /// Limits for users, agents, reports and large reports, in this order.
    std::array<qint64, 4> m_limits;
    /// In order of arrival.
    std::vector<Claim> m_claims;
};

} // namespace sb::http
