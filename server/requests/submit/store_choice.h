// Chooses the store of a request that names none, at its submission. Later discoveries and agents
// do not change it.
#pragma once

#include <QStringList>

namespace sb::domain {

/// Names of stores of one type, each once. The empty name is the store without a name.
struct StoreCandidates
{
    /// Where a discovery has found the secret.
    QStringList holding = {};
    /// All that agents have reported.
    QStringList known = {};
};

/// Returns the stores that the request may mean: those that hold the secret, else the one without
/// a name, else all. With more than one, the request must name its store.
QStringList storesMeant(const StoreCandidates &stores);

} // namespace sb::domain
