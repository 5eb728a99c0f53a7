#include "server/inventory/stale_secrets.h"

#include "server/inventory/secret_repository.h"

namespace sb::sweepers {

using namespace Qt::StringLiterals;
using services::MaybeAudited;

namespace {
constexpr int secretsAtOnce = 5000;
} // namespace

Swept StaleSecrets::sweep()
{
    const auto missing = m_unitOfWork.write(
        systemCall(), [&](storage::Transaction &tx) -> core::Result<MaybeAudited<int>> {
            MaybeAudited<int> outcome;
            // One audit event per cluster and provider: thousands of secrets can go missing at
            // once.
            for (const auto &gone :
                 storage::secrets::markMissing(tx, m_staleAfter.count(), secretsAtOnce)) {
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

} // namespace sb::sweepers
