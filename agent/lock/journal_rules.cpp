#include "agent/lock/journal_rules.h"

#include "agent/providers/provider.h"
#include "shared/api/provider_types.h"
#include "shared/core/timestamp_text.h"

#include <algorithm>
#include <utility>

namespace sb::agent {

using namespace Qt::StringLiterals;
using core::Result;
using lock::notInLock;

namespace {

QString secondsText(core::Timestamp time)
{
    return QString::fromLatin1(core::toTextTs(time));
}

bool touchSameKeys(const QString &providerType, const QStringList &left, const QStringList &right)
{
    const auto isWhole = [&](const QString &key) { return api::isValueKey(providerType, key); };
    return std::ranges::any_of(left + right, isWhole) ||
           std::ranges::any_of(left, [&](const QString &key) { return right.contains(key); });
}

} // namespace

Result<void> checkInTime(const lock::Order &order, core::Timestamp journalCreatedAt,
                         core::Timestamp now)
{
    if (order.made <= journalCreatedAt)
        return notInLock(u"The order is older than the agent's journal (%1), so it may already "
                         u"have run. Create a new request."_s.arg(secondsText(journalCreatedAt)));
    if (now >= order.until)
        return notInLock(u"The order expired at %1."_s.arg(secondsText(order.until)));
    if (now < order.from)
        return placeTrouble(
            u"The order is not valid until %1, and the agent's clock shows %2."_s.arg(
                secondsText(order.from), secondsText(now)));
    return {};
}

Result<void> checkNoLaterPatch(const lock::Order &order, const QStringList &keys,
                               const std::vector<JournalEntry> &entries)
{
    for (const JournalEntry &other : entries) {
        // A correction may keep the `from` time of the original order, so break ties by `made`.
        const bool isLater =
            std::pair(other.order.from, other.order.made) > std::pair(order.from, order.made);
        if (isLater && other.mayHaveWritten() &&
            touchSameKeys(order.secret.providerType, keys, other.keys))
            return notInLock(
                u"A later order (%1) has changed or may have changed one of these keys. Request "
                u"the change again."_s.arg(secondsText(other.order.from)));
    }
    return {};
}

Result<void> checkMayReadAgain(const JournalEntry &entry, core::Timestamp now)
{
    constexpr std::int64_t servedSeconds = 15 * 60;
    if (entry.firstValueAt && now >= entry.firstValueAt->plusSeconds(servedSeconds))
        return notInLock(u"This order's values were already read at %1. Request them again."_s.arg(
            secondsText(*entry.firstValueAt)));
    return {};
}

Result<Ending> checkMayUndo(const lock::Order &undo, const std::optional<JournalEntry> &undone)
{
    if (!undone || !undone->ending || !undone->ending->isExecuted())
        return notInLock(
            u"The change being undone is not recorded as executed in the agent's journal."_s);
    if (undone->order.secret != undo.secret)
        return notInLock(u"The order being undone is for a different secret."_s);
    const Ending &ending = *undone->ending;
    if (ending.versionAfter.isEmpty() || ending.versionAfter == ending.versionBefore)
        return notInLock(u"The agent has no record that the original order created a version."_s);
    return ending;
}

} // namespace sb::agent
