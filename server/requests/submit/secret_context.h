// What the database knows about the secret of a submission: its stores, and who may own it.
#pragma once

#include "server/platform/database/transaction.h"
#include "server/projects/environment_match.h"
#include "server/requests/submit/cluster_fill.h"
#include "shared/api/project.h"

#include <optional>
#include <vector>

#include <QHash>
#include <QMap>
#include <QUuid>

namespace sb::storage {

struct EnvironmentFacts
{
    api::Word<api::EnvironmentType> type = api::EnvironmentType::Prod;
    /// The environment claims any location.
    bool hasTargets = false;
};

struct ProjectFacts
{
    std::optional<api::Project> project = {};
    /// By name.
    QMap<QString, EnvironmentFacts> environments = {};
};

struct SecretContext
{
    /// Empty if the location names its store.
    domain::StoreCandidates stores = {};
    /// The targets of the provider whose prefix matches the reference. environment_match.h checks
    /// the other conditions.
    std::vector<domain::EnvironmentClaim> claims = {};
    /// The projects of the claims, and the named one if it exists.
    QHash<QUuid, ProjectFacts> projects = {};
};

/// The stores of all agents take long to list, and rarely matter if a store holds the secret.
enum class KnownStores { IfNoneHolds, Always };

[[nodiscard]] SecretContext findSecretContext(Transaction &tx, const domain::Location &location,
                                              const std::optional<QUuid> &namedProject,
                                              KnownStores known);

} // namespace sb::storage
