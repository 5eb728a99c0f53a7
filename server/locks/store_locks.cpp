#include "server/locks/store_locks.h"

#include "server/platform/common/enum_names.h"
#include "server/platform/common/first_few.h"
#include "shared/core/wording.h"
#include "shared/lock/order_rules.h"

#include <algorithm>

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

/// Lists the first ten names and counts the rest, as in `“a”, “b” and 3 more`.
QString someOfNames(const QStringList &names)
{
    constexpr qsizetype mostShown = 10;
    return core::enumeration(domain::firstFew(names, mostShown));
}

QString lockedPlaceText(const api::Location &where)
{
    const QString path =
        where.kvMount ? QString(*where.kvMount + u'/' + where.effectiveRef) : where.effectiveRef;
    return path.isEmpty() ? u"all secrets"_s : core::quoted(path);
}

/// Returns whether the two locations overlap. Case is ignored, as it is within a single lock file.
bool shareNames(const api::Location &one, const api::Location &other)
{
    return one.kvMount == other.kvMount &&
           (one.effectiveRef.startsWith(other.effectiveRef, Qt::CaseInsensitive) ||
            other.effectiveRef.startsWith(one.effectiveRef, Qt::CaseInsensitive));
}

/// Returns whether `agent` accepts jobs without an order for a secret that `locking` has locked.
bool bypassesLock(const StoreLock &agent, const StoreLock &locking)
{
    if (agent.agentId == locking.agentId)
        return false;
    return std::ranges::any_of(locking.places, [&](const lock::Place &locked) {
        const auto opensIt = [&](const lock::Place &own) {
            return !own.isLocked() && shareNames(own.where, locked.where);
        };
        return locked.isLocked() && (!agent.hasLock || std::ranges::any_of(agent.places, opensIt));
    });
}

} // namespace

std::optional<QUuid> lockingAgentOf(const StoreLocks &locks)
{
    const auto found = std::ranges::find_if(locks, [](const StoreLock &one) {
        return std::ranges::any_of(one.places, &lock::Place::isLocked);
    });
    return found == locks.end() ? std::nullopt : std::optional(found->agentId);
}

core::Result<void> checkIsInLocks(const StoreLocks &locks, const api::Location &secret,
                                  api::RequestType type)
{
    const auto mayTakeIt = [&](const StoreLock &one) {
        return !one.isReported || std::ranges::any_of(one.places, [&](const lock::Place &place) {
            return place.isLocked() || place.unsignedJobs.contains(toName(type));
        });
    };
    if (locks.empty() || std::ranges::any_of(locks, mayTakeIt))
        return {};
    // Lock files have no name for the store `default`, so don't suggest one to the operator.
    api::Location inFile = secret;
    if (api::isDefaultStore(inFile.clusterName.value_or(QString())))
        inFile.clusterName.reset();
    return lock::notInLock(
        u"The agent's lock file does not allow you to %1 %2. Check the name, or ask the agent's "
        u"operator to allow it in the lock file."_s.arg(
            type == api::RequestType::Read ? u"read"_s : u"change"_s, lock::placeText(inFile)));
}

QString lockText(const StoreLocks &locks)
{
    QStringList sentences;
    for (const StoreLock &one : locks) {
        QStringList locked;
        for (const lock::Place &place : one.places) {
            if (place.isLocked())
                locked.append(lockedPlaceText(place.where));
        }
        if (!locked.isEmpty())
            sentences.append(
                u"Agent %1 locks %2."_s.arg(core::quoted(one.agentName), someOfNames(locked)));
    }
    return sentences.join(u' ');
}

QString lockNote(const StoreLocks &locks)
{
    QStringList names;
    for (const StoreLock &agent : locks) {
        if (std::ranges::any_of(
                locks, [&](const StoreLock &locking) { return bypassesLock(agent, locking); }))
            names.append(core::quoted(agent.agentName));
    }
    if (names.isEmpty())
        return {};
    return u"The server can bypass the lock because %1 would serve the locked secrets without a "
           u"signed order. Stop and revoke %2, or remove %3 access to these secrets."_s.arg(
               someOfNames(names), names.size() == 1 ? u"that agent"_s : u"these agents"_s,
               names.size() == 1 ? u"its"_s : u"their"_s);
}

} // namespace sb::domain
