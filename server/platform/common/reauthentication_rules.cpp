#include "server/platform/common/reauthentication_rules.h"

#include <limits>

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

/// Allows for clock skew between the servers and the database.
constexpr std::int64_t futureLeewaySeconds = 60;

} // namespace

core::Result<void> checkFreshLogin(const CallContext &call, std::int64_t seconds)
{
    if (seconds == 0)
        return {};
    const auto &proven = call.actor.provenAt;
    const std::int64_t age = proven ? call.startedAt.seconds() - proven->seconds()
                                    : std::numeric_limits<std::int64_t>::max();
    // A login time further in the future means that a clock has jumped, so we don't trust it.
    if (age <= seconds && age >= -futureLeewaySeconds)
        return {};
    const QString message =
        call.actor.sessionId
            ? u"This action requires a recent login. Verify your identity or log in again."_s
            : u"This action requires a recent interactive login and cannot be performed with an "
              u"API token."_s;
    return core::failure(core::Error{.code = core::ErrorCode::FreshLoginRequired,
                                     .message = message,
                                     .maxAgeSeconds = static_cast<int>(seconds)});
}

} // namespace sb::domain
