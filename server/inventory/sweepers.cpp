#include "server/inventory/sweepers.h"

#include "server/agents/store_reports.h"
#include "server/inventory/automatic_discovery.h"
#include "server/inventory/plain_settings.h"
#include "server/inventory/secret_identity_repository.h"
#include "server/inventory/secret_state_repository.h"

#include <algorithm>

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
            // Log one audit event per store, because thousands of secrets can go missing at once.
            for (const auto &gone :
                 storage::secret_states::markStale(tx, staleAfter.count(), secretsAtOnce)) {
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

/// Checks the next batch of secrets after the ID `last`, and advances it.
Swept sweepPlainValues(const services::UnitOfWork &unitOfWork,
                       const services::PlainSettings &plainSettings, QUuid &last)
{
    // A secret can have about 100 KB of values.
    constexpr int batchSize = 100;
    const QList<QUuid> ids = unitOfWork.readOnce([&](storage::Transaction &tx) {
        return storage::plain_values::listIds(tx, last, batchSize);
    });
    const bool isFull = ids.size() == batchSize;
    last = isFull ? ids.back() : QUuid();
    if (ids.isEmpty())
        return {};
    const auto cleaned = unitOfWork.write(
        systemCall(), [&](storage::Transaction &tx) -> core::Result<MaybeAudited<int>> {
            const int count = plainSettings.removeUnlisted(tx, QSet<QUuid>(ids.begin(), ids.end()));
            if (count == 0)
                return MaybeAudited<int>{};
            return MaybeAudited<int>{.value = count,
                                     .events = {{.action = u"secret.forget_values"_s,
                                                 .resource = u"secret:*"_s,
                                                 .metadata = {{u"count"_s, count}}}}};
        });
    return {.changed = cleaned.value_or(0), .more = isFull};
}

Swept sweepStores(const services::UnitOfWork &unitOfWork,
                  std::optional<std::chrono::milliseconds> interval)
{
    const auto swept = unitOfWork.write(
        systemCall(), [&](storage::Transaction &tx) -> core::Result<MaybeAudited<Swept>> {
            auto events = services::acceptFirstMounts(tx);
            const int placed =
                storage::secret_identity::completePlaces(tx, std::nullopt, secretsAtOnce);
            // Don't queue discoveries until all provisional rows have their mount, so that a
            // discovery reuses the rows that requests created.
            if (placed > 0) {
                events.push_back({.action = u"secret.place"_s,
                                  .resource = u"secret:*"_s,
                                  .metadata = {{u"count"_s, placed}}});
            } else {
                for (auto &event : services::discoverDueStores(tx, interval))
                    events.push_back(std::move(event));
            }
            const Swept result{.changed = static_cast<int>(events.size()), .more = placed > 0};
            return MaybeAudited<Swept>{.value = result, .events = std::move(events)};
        });
    return swept.value_or(Swept());
}

} // namespace

void addInventorySweepers(Sweepers &sweepers, const services::UnitOfWork &unitOfWork,
                          std::chrono::seconds staleAfter, std::chrono::milliseconds interval)
{
    sweepers.add(u"secrets-stale"_s, interval,
                 [&unitOfWork, staleAfter] { return markMissingSecrets(unitOfWork, staleAfter); });
}

void addPlainValueSweeper(Sweepers &sweepers, const services::UnitOfWork &unitOfWork,
                          const services::PlainSettings &plainSettings,
                          std::chrono::milliseconds interval)
{
    sweepers.add(u"plain-values"_s, interval,
                 [&unitOfWork, &plainSettings, last = QUuid()]() mutable {
                     return sweepPlainValues(unitOfWork, plainSettings, last);
                 });
}

void addStoreSweeper(Sweepers &sweepers, const services::UnitOfWork &unitOfWork,
                     std::optional<std::chrono::milliseconds> discoverInterval)
{
    // The longest time until a new store is discovered.
    constexpr std::chrono::milliseconds interval{5000};
    sweepers.add(
        u"stores"_s, std::min(interval, discoverInterval.value_or(interval)),
        [&unitOfWork, discoverInterval] { return sweepStores(unitOfWork, discoverInterval); });
}

} // namespace sb::sweepers
