#include "server/identity/sweepers.h"

#include <algorithm>

namespace sb::sweepers {

using namespace Qt::StringLiterals;

void addGrantSweepers(Sweepers &sweepers, const services::GrantAdmin &grants,
                      std::chrono::milliseconds interval)
{
    sweepers.addBatches(u"grants-ended"_s, interval, [&](const auto &system, int max) {
        return grants.removeEnded(system, max);
    });
}

void addSessionChecks(Sweepers &sweepers, const services::OidcRenewal &renewal,
                      std::chrono::milliseconds checkEvery)
{
    const auto interval = std::min<std::chrono::milliseconds>(checkEvery, std::chrono::minutes(1));
    sweepers.addBatches(u"provider-sessions"_s, interval,
                        [&](const auto &system, int max) { return renewal.renewDue(system, max); });
}

} // namespace sb::sweepers
