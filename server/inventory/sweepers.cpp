#include "server/inventory/sweepers.h"

#include "server/inventory/secret_repository.h"

namespace sb::sweepers {

using namespace Qt::StringLiterals;
using services::MaybeAudited;

namespace {

constexpr int secretsAtOnce = 5000;

Swept markMissingSecrets(const services::UnitOfWork &unitOfWork, std::chrono::seconds staleAfter)
{
    const auto missing = unitOfWork.write(
        systemCall(), [&](storage::Transaction &tx) -> core::Result<MaybeAudited<int>> {
            MaybeAudited<int> outcome;
            // One audit event per cluster and provider: thousands of secrets can go missing at
            // once.
            for (const auto &gone :
                 storage::secrets::markMissing(tx, staleAfter.count(), secretsAtOnce)) {
                outcome.events.push_back({.action = u"discovery.missing"_s,
                                          .resource = u"cluster:"_s + gone.clusterName,
                                          .metadata = {{u"provider_type"_s, gone.providerType},
                                                       {u"count"_s, gone.count}}});
                outcome.value += gone.count;
            }
            return outcome;
        });
    const int changed = missing.value_or(0);
    return {.changed = changed, .more = changed == secretsAtOnce};
}

} // namespace

void addInventorySweepers(Sweepers &sweepers, const services::UnitOfWork &unitOfWork,
                          std::chrono::seconds staleAfter, std::chrono::milliseconds interval)
{
    sweepers.add(u"secrets-stale"_s, interval,
                 [&unitOfWork, staleAfter] { return markMissingSecrets(unitOfWork, staleAfter); });
}

} // namespace sb::sweepers
