#include "server/requests/query/request_watch.h"

#include "server/requests/request_visibility.h"

#include <algorithm>
#include <ranges>
#include <set>

namespace sb::services {

using contract::WaitTarget;
using storage::StateTags;

StateTags RequestWatch::tagsOf(const domain::Caller &caller,
                               const std::vector<WaitTarget> &targets) const
{
    const auto visible = m_unitOfWork.readOnce([&](storage::Transaction &tx) {
        return storage::state_tags::visibleAmong(tx, targets, viewerOf(caller));
    });
    if (visible.empty())
        return {};
    return m_unitOfWork.readOnce(
        [&](storage::Transaction &tx) { return storage::state_tags::find(tx, visible); });
}

std::shared_ptr<const RequestWatch::Watcher> RequestWatch::add(const domain::Caller &caller,
                                                               StateTags seen)
{
    // Take the connection under a new ID, so that it doesn't count as one of the caller's event
    // streams.
    auto watcher = std::make_shared<Watcher>(std::move(seen), m_limit.take(caller.id),
                                             m_connections.take(QUuid::createUuid()));
    if (!watcher->ownSlot || !watcher->connectionSlot)
        return nullptr;
    const std::lock_guard lock(m_mutex);
    std::erase_if(m_watchers, [](const std::weak_ptr<Watcher> &each) { return each.expired(); });
    m_watchers.push_back(watcher);
    return watcher;
}

std::vector<std::shared_ptr<RequestWatch::Watcher>> RequestWatch::currentWatchers()
{
    const std::lock_guard lock(m_mutex);
    std::vector<std::shared_ptr<Watcher>> watchers;
    for (const std::weak_ptr<Watcher> &each : m_watchers) {
        if (auto watcher = each.lock())
            watchers.push_back(std::move(watcher));
    }
    return watchers;
}

void RequestWatch::check()
{
    // Keeps each statement short, even if every target is a full set.
    constexpr int batchSize = 200;
    // List the watchers first, so that the tags we read are at least as new as the ones they saw.
    const auto watchers = currentWatchers();
    std::set<WaitTarget> targets;
    for (const auto &watcher : watchers)
        targets.insert_range(std::views::keys(watcher->seen));
    StateTags tags;
    for (const auto batch : targets | std::views::chunk(batchSize))
        tags.merge(m_unitOfWork.readOnce([&](storage::Transaction &tx) {
            return storage::state_tags::find(tx, std::ranges::to<std::vector>(batch));
        }));
    for (const auto &watcher : watchers)
        watcher->hasChanged = std::ranges::any_of(
            watcher->seen, [&](const auto &seen) { return tags[seen.first] != seen.second; });
}

} // namespace sb::services
