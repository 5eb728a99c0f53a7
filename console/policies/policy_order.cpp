#include "console/policies/policy_order.h"

#include <algorithm>
#include <optional>

namespace sb::console {

namespace {

/// Largest priority that the server accepts, positive or negative.
constexpr int priorityBound = 1'000'000;
/// The gap to leave when moving a policy to either end of the list, so that others can be inserted
/// later.
constexpr int room = 10;

/// Gives `moved` the `priority`, and shifts any neighbours that are in the way, starting at
/// `nearest`. `step` is 1 to shift them up and -1 to shift them down. The moved policy comes first
/// in the result. Returns std::nullopt if a priority would go out of range.
template <typename Iterator>
std::optional<std::vector<PriorityChange>> pushed(const QUuid &moved, int priority,
                                                  Iterator nearest, const Iterator &end, int step)
{
    std::vector<PriorityChange> changes{{moved, priority}};
    for (; nearest != end && (nearest->priority - priority) * step <= 0; ++nearest) {
        priority += step;
        changes.push_back({nearest->id, priority});
    }
    if (std::abs(priority) > priorityBound)
        return std::nullopt;
    return changes;
}

} // namespace

std::vector<PriorityChange> movedPolicy(const std::vector<api::Policy> &policies, std::size_t from,
                                        std::size_t before)
{
    if (before == from || before == from + 1)
        return {};
    std::vector<api::Policy> others = policies;
    others.erase(others.begin() + static_cast<std::ptrdiff_t>(from));
    const QUuid moved = policies[from].id;
    const auto gap =
        others.begin() + static_cast<std::ptrdiff_t>(before > from ? before - 1 : before);
    const bool isFirst = gap == others.begin();
    const bool isLast = gap == others.end();
    if (isFirst && gap->priority <= priorityBound - room)
        return {{moved, gap->priority + room}};
    if (isLast && std::prev(gap)->priority >= room - priorityBound)
        return {{moved, std::prev(gap)->priority - room}};
    if (!isFirst && !isLast && std::prev(gap)->priority - gap->priority >= 2)
        return {{moved, gap->priority + (std::prev(gap)->priority - gap->priority) / 2}};
    const int above = isFirst ? priorityBound + 1 : std::prev(gap)->priority;
    const int below = isLast ? -priorityBound - 1 : gap->priority;
    const auto up = pushed(moved, below + 1, std::make_reverse_iterator(gap), others.rend(), 1);
    const auto down = pushed(moved, above - 1, gap, others.end(), -1);
    // There are fewer policies than priorities, so at least one direction has room.
    std::vector<PriorityChange> changes =
        up && (!down || up->size() <= down->size()) ? *up : down.value();
    // Move the farthest policy first, so that no shifted policy overtakes another.
    std::reverse(changes.begin(), changes.end());
    return changes;
}

} // namespace sb::console
