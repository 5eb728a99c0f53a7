// Reveals the values of one or more reads, with one call per page.
#pragma once

#include "cli/locks/value_opener.h"
#include "cli/requests/read/awaited_read.h"

#include <vector>

namespace sb::cli {

struct KeysToReveal
{
    /// For a repeat reveal, this isn't the request that `opener` was created for.
    QUuid requestId = {};
    ValueOpener *opener = nullptr;
    /// Empty for all of the request's keys.
    QStringList keys = {};
};

struct RevealOutcome
{
    /// After a failure, these are the values that arrived before it.
    std::vector<client::RevealedValue> values = {};
    int exitCode = exit_codes::done;
    /// Whether a value has, or may have, been consumed.
    bool hasUsedUp = false;
};

/// Reveals pages until one fails, and prints its error. Never ends the command, because that would
/// lose the values so far.
[[nodiscard]] RevealOutcome revealKeys(const Session &session,
                                       const std::vector<KeysToReveal> &wanted);

/// Returns the values of each read, at the read's index. Unless all of them arrive, withdraws the
/// reads that are no longer needed and ends the command.
[[nodiscard]] std::vector<std::vector<client::RevealedValue>> revealReads(AwaitedReads &reads);

} // namespace sb::cli
