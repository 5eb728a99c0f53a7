// Splits the secrets of one command into as few sets as the server allows.
#pragma once

#include "cli/requests/submit/request_targets.h"

namespace sb::cli {

/// Ten sets. Each takes a confirmation, and nobody can review more than that with care.
inline constexpr qsizetype maxSecretsOfCommand = 500;

/// Consecutive elements of a list.
struct Batch
{
    std::size_t first = 0;
    std::size_t size = 0;
    /// Tells approvers that the set is only a part of the change. Empty if there is only one batch.
    QString reasonSuffix = {};

    template <typename List> [[nodiscard]] List of(const List &all) const
    {
        const auto begin = all.begin() + static_cast<std::ptrdiff_t>(first);
        return {begin, begin + static_cast<std::ptrdiff_t>(size)};
    }

    /// Moves the batch's members out of `all`, because their values can't be copied. Appends
    /// `reasonSuffix`, so that the same reason is checked and submitted.
    [[nodiscard]] client::SetDraft takeFrom(client::SetDraft &all) const;
};

/// Returns batches that each fit in a set. They're equally large, so that none is left with a
/// single secret, which can't be a set.
[[nodiscard]] std::vector<Batch> batchesOf(std::size_t count);

/// Ends the command if it can't request that many secrets.
void checkSecretCount(qsizetype count);

/// Asks before changes are split into several sets, because approvers could then approve only some
/// of them. Call this before reading any value.
void confirmSeveralSets(const Session &session, const Invocation &given,
                        const RequestTargets &targets);

} // namespace sb::cli
