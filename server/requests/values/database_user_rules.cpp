#include "server/requests/values/database_user_rules.h"

#include "server/platform/common/sentence_text.h"
#include "shared/core/person_text.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"
#include "shared/model/permission.h"

#include <algorithm>

#include <QRegularExpression>

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

using UserState = api::DatabaseUserState;

core::Result<void> checkCanBeConfirmed(const DatabaseUser &user)
{
    const auto refuse = [&](const QString &why) {
        return core::failure(core::ErrorCode::WrongState, why.arg(core::quoted(user.username)));
    };
    if (user.removedAt)
        return refuse(u"%1 has already been removed."_s);
    if (!user.hasEnded)
        return refuse(u"%1 is still active. To remove it, end the access."_s);
    // If the store has been forgotten, allow confirming without a prior removal attempt, because no
    // agent will ever make one.
    if (!user.hasFailedRemoval && user.removalError.isEmpty() && !user.isExpiredUnconfirmed &&
        !user.isStoreForgotten)
        return refuse(
            u"No agent has tried to remove %1 yet. Check that the store has an agent online."_s);
    return {};
}

QString removedUserText(const DatabaseUser &user, const QString &name)
{
    const QString time = timePlaceholder(user.removedAt.value());
    if (user.confirmedBy.isEmpty())
        return u"%1 was removed on %2."_s.arg(name, time);
    const QString text = u"%1 confirmed the removal of %2 on %3."_s.arg(
        withDoubledBraces(core::personText(user.confirmerName, user.confirmedBy)), name, time);
    return user.awaitsRevocation && !user.isStoreForgotten
               ? text + u" The server will keep trying to revoke its lease."_s
               : text;
}

QString unremovedUserText(const DatabaseUser &user, const QString &name)
{
    const QString end = timePlaceholder(user.endsAt);
    if (user.isExpiredUnconfirmed)
        return u"The lease of %1 expired on %2, but its removal wasn't confirmed. Vault normally drops a user when its lease expires."_s
            .arg(name, end);
    const QString risk =
        user.isPastEnd
            ? u"%1 expired on %2, but may still work because its removal is not confirmed."_s.arg(
                  name, end)
            : u"%1 may still work, because its removal is not confirmed."_s.arg(name);
    QStringList sentences{risk};
    if (!user.removalError.isEmpty())
        sentences.append(withDoubledBraces(user.removalError));
    if (user.isStoreForgotten)
        sentences.append(u"The server has stopped trying to remove it."_s);
    else if (user.removalError.isEmpty())
        sentences.append(u"Waiting for an agent to remove it."_s);
    return sentences.join(u' ');
}

api::DatabaseUser describeDatabaseUser(const DatabaseUser &user)
{
    api::DatabaseUser shown = static_cast<const api::DatabaseUser &>(user);
    const QString name = withDoubledBraces(core::quoted(user.username));
    if (user.removedAt) {
        shown.state = UserState::Removed;
        shown.text = removedUserText(user, name);
    } else if (user.hasEnded) {
        shown.state = UserState::NotRemoved;
        shown.text = unremovedUserText(user, name);
    } else {
        shown.state = UserState::Active;
        shown.text = u"%1 works until %2."_s.arg(name, timePlaceholder(user.worksUntil.value()));
    }
    return shown;
}

/// Folds all but a few users into a summary. The users that stay visible are, in order of priority,
/// the request's own, those whose removal is outstanding, and the newest.
void foldDatabaseUsers(api::AccessRequest &request)
{
    constexpr std::size_t maxListed = 3;
    // Folding a single user isn't worth it, because the summary would take just as much room.
    if (request.databaseUsers.size() <= maxListed + 1)
        return;
    std::vector<api::DatabaseUser *> ranked;
    for (api::DatabaseUser &user : request.databaseUsers)
        ranked.insert(ranked.begin(), &user);
    std::ranges::stable_sort(ranked, {}, [&](const api::DatabaseUser *user) {
        return std::pair(user->requestId != request.id, user->state != UserState::NotRemoved);
    });
    ranked.erase(ranked.begin(), ranked.begin() + maxListed);
    for (api::DatabaseUser *user : ranked)
        user->isFolded = true;
    QStringList counts;
    for (const auto &[state, words] : {std::pair(UserState::NotRemoved, u"not removed"_s),
                                       {UserState::Active, u"active"_s},
                                       {UserState::Removed, u"removed"_s}}) {
        const auto count =
            std::ranges::count_if(ranked, [wanted = state](const api::DatabaseUser *user) {
                return user->state == wanted;
            });
        if (count > 0)
            counts.append(QString::number(count) + u' ' + words);
    }
    request.foldedUsersText =
        u"%1 more users: %2."_s.arg(QString::number(ranked.size()), core::enumeration(counts));
}

} // namespace

core::Result<void> checkDatabaseUserRead(const api::AccessRequest &request)
{
    if (!createsDatabaseUser(request))
        return {};
    if (request.isSigned())
        return core::failure(core::ErrorCode::InvalidValue,
                             u"Signed orders can't create temporary database users."_s);
    // Both keys must be read together, because separate reads would return the name and password of
    // different users.
    if (request.targetKeys.isEmpty() ||
        std::ranges::is_permutation(request.targetKeys, api::databaseUserKeys()))
        return {};
    return core::failure(core::ErrorCode::InvalidValue,
                         u"Each read creates a new database user, so request the keys “username” "
                         "and “password” together, and no others."_s,
                         u"/target_keys"_s);
}

core::Result<void> checkRoomForDatabaseUser(int count)
{
    if (count < maxDatabaseUsers)
        return {};
    return core::failure(
        core::ErrorCode::WrongState,
        u"This access has reached its limit of %1 temporary database users. To get another, end the access and request a new one."_s
            .arg(maxDatabaseUsers));
}

QString databaseUserLabel(const QString &email, const QUuid &accessId)
{
    // PostgreSQL limits user names to 63 bytes, and Vault's template adds a random part to this
    // label.
    constexpr qsizetype maxEmailLength = 32;
    static const QRegularExpression separators(u"[^a-z0-9]+"_s);
    QStringList parts = email.toLower().split(separators, Qt::SkipEmptyParts);
    parts = parts.join(u'-').left(maxEmailLength).split(u'-', Qt::SkipEmptyParts);
    parts.append(core::toText(accessId).first(8));
    return parts.join(u'-');
}

qint64 leaseSecondsWithin(qint64 accessSecondsLeft)
{
    // This covers the time that calls take, rounding, and the 5 seconds that Vault adds to the
    // expiry in the database.
    constexpr qint64 margin = 10;
    constexpr qint64 shortestLease = 20;
    const qint64 seconds = accessSecondsLeft - margin;
    return seconds < shortestLease ? 0 : seconds;
}

bool isTooLateForDatabaseUser(const api::AccessRequest &first, core::Timestamp now)
{
    // Allow time for an agent to claim the job.
    constexpr qint64 claimSeconds = 2;
    return createsDatabaseUser(first) && first.accessEndsAt &&
           leaseSecondsWithin(first.accessEndsAt->seconds() - now.seconds() - claimSeconds) == 0;
}

qint64 removalLeadSeconds(qint64 leaseSeconds, int otherUsers)
{
    // The base lead time allows for the sweeper running only every 5 seconds, and for the end of
    // the lease being rounded up.
    constexpr int leadOfFirstUser = 15;
    constexpr int removalsPerSecond = 2;
    return std::min<qint64>(leadOfFirstUser + otherUsers / removalsPerSecond, leaseSeconds / 2);
}

RemovalVerdict verdictOnRemoval(const RemovalEvidence &evidence)
{
    if (evidence.isLeaseFound)
        return RemovalVerdict::Removed;
    return evidence.mayHaveExpired && !evidence.wasLeaseEverFound ? RemovalVerdict::Expired
                                                                  : RemovalVerdict::LeaseLost;
}

int removalRetrySeconds(int failures, bool isConfirmed)
{
    return std::min(5 << std::clamp(failures - 1, 0, 10), isConfirmed ? 3600 : 300);
}

core::Result<std::vector<DatabaseUser>> selectUsersToConfirm(const std::vector<DatabaseUser> &users,
                                                             const QStringList &usernames)
{
    for (const QString &name : usernames) {
        if (!std::ranges::contains(users, name, &DatabaseUser::username))
            return core::failure(core::ErrorCode::InvalidValue,
                                 u"This request has no database user %1."_s.arg(core::quoted(name)),
                                 u"/usernames"_s);
    }
    std::vector<DatabaseUser> selected;
    for (const DatabaseUser &user : users) {
        const bool isNamed = usernames.contains(user.username);
        const auto allowed = checkCanBeConfirmed(user);
        if (isNamed && !allowed)
            return core::failure(allowed);
        if (allowed && (isNamed || usernames.isEmpty()))
            selected.push_back(user);
    }
    if (!selected.empty())
        return selected;
    const auto unremoved =
        std::ranges::find_if(users, [](const DatabaseUser &user) { return !user.removedAt; });
    if (unremoved != users.end())
        return core::failure(checkCanBeConfirmed(*unremoved));
    return core::failure(
        core::ErrorCode::WrongState,
        users.empty() ? u"This request has no database users."_s
                      : u"All of this request's database users have already been removed."_s);
}

void describeDatabaseUsers(api::AccessRequest &request, const std::vector<DatabaseUser> &users,
                           const Caller &reader)
{
    const bool managesStores = reader.holdsGlobally(model::permissions::agentMint);
    for (const DatabaseUser &user : users) {
        request.databaseUsers.push_back(describeDatabaseUser(user));
        request.databaseUsers.back().mayConfirmRemoval = managesStores && checkCanBeConfirmed(user);
    }
    foldDatabaseUsers(request);
}

QString databaseAccessText(const api::AccessRequest &request)
{
    if (!createsDatabaseUser(request))
        return {};
    const QString length = api::accessLengthText(request.accessSeconds.value_or(0));
    const QString what = request.accessRequestId
                             ? u"An additional database user during timed access."_s
                             : u"A database user for %1, starting at approval."_s.arg(length);
    if (request.accessEndsAt && request.accessIsRunning.value_or(false))
        return what + u" More users are available without approval until %1."_s.arg(
                          timePlaceholder(*request.accessEndsAt));
    if (request.accessEndsAt || request.accessRequestId)
        return what + u" Access has ended."_s;
    if (request.isPending() || request.status == api::RequestStatus::Approved ||
        request.isReadyToReveal())
        return what +
               u" Once it's revealed, more users are available without approval for %1."_s.arg(
                   length);
    return request.status == api::RequestStatus::Executed ? what + u" It was never revealed."_s
                                                          : what;
}

} // namespace sb::domain
