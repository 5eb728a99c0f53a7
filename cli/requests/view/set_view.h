// Fetches and prints a set: requests for several secrets that are decided together.
#pragma once

#include "cli/core/session.h"
#include "shared/api/access_request.h"

#include <vector>

namespace sb::cli {

/// A set as the caller sees it.
struct VisibleSet
{
    api::RequestSet state = {};
    /// The current members that the caller can see, oldest first. There may be none.
    std::vector<api::AccessRequest> members = {};
};

/// Fetches the set that `member` belongs to, in one call. `member` must have a `set`, and may have
/// been corrected.
[[nodiscard]] client::ApiResult<VisibleSet> fetchSet(const Session &session,
                                                     const api::AccessRequest &member);

[[nodiscard]] bool stillNeedsApproval(const api::AccessRequest &member);

// All of the following functions return terminal-safe text.

/// Returns a title such as `1f0c9a77: change 2 secrets in /shop/prod/`. The folder is only included
/// if every member is visible and in that folder. The ID is normally the set's. If the caller might
/// not be able to see the set's first request, a visible member's ID is used instead.
[[nodiscard]] QString setTitle(const VisibleSet &set);
/// Returns the server's sentence about the whole set.
[[nodiscard]] QString setStateText(const api::RequestSet &set);

/// Returns one aligned line per member, with its secret, what happens to its keys, and the results
/// of the value checks.
[[nodiscard]] QStringList memberLines(const std::vector<api::AccessRequest> &members);
/// Takes one line per member, and adds indented keys below the members that have plain values.
/// memberLines() only includes the value of a secret that has no keys.
[[nodiscard]] QStringList withKeyLines(const QStringList &lines,
                                       const std::vector<api::AccessRequest> &members);
/// Returns one indented line per member, with its ID and its secret.
[[nodiscard]] QStringList idAndNameLines(const std::vector<api::AccessRequest> &members);
/// Describes the members that were rejected, have a note, need attention, have an unknown outcome
/// or failed, in that order, so that the worst one ends up next to the prompt. Each text appears
/// once.
[[nodiscard]] QStringList memberFailureLines(const VisibleSet &set);

[[nodiscard]] QString openUndoText(const QUuid &undoId);
/// Prints the set's title and state, and each member with its ID and status.
void printSet(const VisibleSet &set);

} // namespace sb::cli
