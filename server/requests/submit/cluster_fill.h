// Fills in the store of a request that names none, at its submission. Later discoveries and agents
// do not change it.
#pragma once

#include "shared/core/result.h"

#include <optional>

#include <QString>
#include <QStringList>

namespace sb::domain {

/// Names of stores of one type, each once.
struct StoreCandidates
{
    /// Where an agent has found the secret.
    QStringList holding = {};
    /// All that agents have reported. The empty name is the store without a name.
    QStringList known = {};
};

/// Returns the stores that the request may mean: those that hold the secret, else the one without
/// a name, else all. Empty if the request stays without a name.
QStringList storesMeant(const StoreCandidates &stores);

/// Returns the only one of `storesMeant`, or nullopt for none. Fails with 422 cluster_ambiguous
/// for several.
core::Result<std::optional<QString>> fillCluster(const StoreCandidates &stores);

} // namespace sb::domain
