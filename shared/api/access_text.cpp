#include "shared/api/access_text.h"

#include "shared/api/provider_types.h"
#include "shared/api/request_text.h"

namespace sb::api {

using namespace Qt::StringLiterals;

QString accessLengthText(std::int64_t seconds)
{
    QStringList parts;
    for (const auto &[size, unit] : {std::pair(86'400, u"day"_s), std::pair(3'600, u"hour"_s),
                                     std::pair(60, u"minute"_s), std::pair(1, u"second"_s)}) {
        const std::int64_t count = seconds / size;
        seconds %= size;
        if (count > 0)
            parts.append(QString::number(count) + u' ' + unit + (count == 1 ? QString() : u"s"_s));
    }
    return parts.join(u' ');
}

QString accessLeftText(const AccessRequest &request, core::Timestamp now)
{
    constexpr std::int64_t minute = 60;
    const std::int64_t left = request.accessEndsAt.value_or(now).seconds() - now.seconds();
    return left < minute ? u"less than a minute"_s : accessLengthText(left - left % minute);
}

bool hasRunningAccess(const AccessRequest &request, core::Timestamp now)
{
    return request.accessIsRunning.value_or(false) && request.accessEndsAt > now;
}

bool createsDatabaseUser(const AccessRequest &request)
{
    return !request.isPatch() && factsOf(request.targetProviderType).createsDatabaseUsers;
}

QString ownDatabaseUserText(const AccessRequest &request)
{
    for (const DatabaseUser &user : request.databaseUsers) {
        if (user.requestId == request.id && user.state == DatabaseUserState::Active)
            return withLocalTimes(user.text);
    }
    return {};
}

QStringList usersToConfirm(const AccessRequest &request)
{
    QStringList names;
    for (const DatabaseUser &user : request.databaseUsers) {
        if (user.mayConfirmRemoval)
            names.append(user.username);
    }
    return names;
}

QString accessText(const AccessRequest &request, core::Timestamp now)
{
    if (!request.accessSeconds && !request.accessRequestId)
        return {};
    // This warning already states the duration.
    if (request.isPending() && request.warnings.contains("allows_repeated_reveals"_L1))
        return {};
    if (createsDatabaseUser(request))
        return withLocalTimes(request.databaseAccessText);
    const QString what = request.accessSeconds
                             ? u"Access for "_s + accessLengthText(*request.accessSeconds)
                             : u"Repeat reveal during timed access"_s;
    if (hasRunningAccess(request, now))
        return u"%1. Ends in %2."_s.arg(what, accessLeftText(request, now));
    if (request.accessEndsAt || request.accessRequestId)
        return what + u". Ended."_s;
    const bool canStart = request.isPending() || request.status == RequestStatus::Approved ||
                          request.isReadyToReveal();
    return what + (canStart ? u", starting at the first reveal."_s : u". Never started."_s);
}

} // namespace sb::api
