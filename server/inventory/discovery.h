// Payload and targets of discover jobs, which list the secrets of a store.
#pragma once

#include "shared/core/result.h"

#include <chrono>
#include <optional>
#include <vector>

#include <QJsonArray>
#include <QJsonObject>
#include <QString>

namespace sb::domain {

/// Checks the payload of a discover job. The allowed members are `target_provider_type` (a
/// supported type), `target_provider_config`, `cluster_name`, `scope` (a string) and
/// `label_selector` (a map of strings). Anything else would make the agent fail the job. Fails with
/// InvalidValue and a JSON pointer under `/payload`.
[[nodiscard]] core::Result<void> checkDiscoveryPayload(const QJsonObject &payload);

/// A store that is discovered at a regular interval.
struct DiscoverTarget
{
    /// Unique. Each job stores the name of its target.
    QString name = {};
    QString cluster = {};
    QString providerType = {};
    QJsonObject providerConfig = {};
    /// Limits discovery to refs with this prefix.
    std::optional<QString> scope = {};

    bool operator==(const DiscoverTarget &) const = default;
};

[[nodiscard]] QJsonObject payloadOf(const DiscoverTarget &target);
[[nodiscard]] QJsonObject agentScopeOf(const DiscoverTarget &target);

/// Reads entries with `name`, `cluster`, `provider_type` and the optional `provider_config` and
/// `scope`. Fails with InvalidValue for an unknown member, a missing or repeated name, and whatever
/// checkDiscoveryPayload rejects, except for sizes. The message names the first error's position.
[[nodiscard]] core::Result<std::vector<DiscoverTarget>>
discoverTargetsFrom(const QJsonArray &entries);

/// Returns the interval between a store's automatic discoveries. The store's own interval takes
/// precedence, followed by the server's `setting`. The default grows with `found`, the number of
/// secrets in the last discovery.
std::chrono::milliseconds discoveryInterval(std::optional<int> ownSeconds,
                                            std::optional<std::chrono::milliseconds> setting,
                                            int found);

} // namespace sb::domain
