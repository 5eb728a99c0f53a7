// Display texts for sets: requests for several secrets that are decided together.
#pragma once

#include "console/requests/text/request_words.h"

namespace sb::console {

/// The members of a set that the user can see, in the order in which a confirmation lists them.
using SetMembers = std::vector<api::AccessRequest>;

/// True if the request belongs to a set, unless a correction has replaced it.
[[nodiscard]] bool isInSet(const api::AccessRequest &request);
/// True if the request is a change in a set, which can only be written or closed together with the
/// other members.
[[nodiscard]] bool isInSetOfChanges(const api::AccessRequest &request);
/// True if the request is in a set of changes that isn't fully written, in which case nothing about
/// it may be shown in green.
[[nodiscard]] bool isPartOfUnwrittenSet(const api::AccessRequest &request);

/// The status of a whole set of changes. It is green only if every member was written.
[[nodiscard]] ShownStatus statusOfSet(const api::RequestSet &set);
/// Returns the server's sentence about the whole set.
[[nodiscard]] QString progressOfSet(const api::RequestSet &set);
/// Returns a line for each member whose write or rollout failed or may have failed, and for any
/// member that was rejected.
[[nodiscard]] QStringList failureLines(const SetMembers &members);
/// Returns lines about what the set's progress text omits: open reviews and undone members.
[[nodiscard]] QStringList followUpLines(const SetMembers &members);
/// Returns a line for each distinct emergency approval, with who gave it and why.
[[nodiscard]] QStringList emergencyLines(const SetMembers &members);
/// Returns the members on which the user can vote.
[[nodiscard]] SetMembers decidableIn(const SetMembers &members);
/// True if the member is pending and still lacks approvals of its own.
[[nodiscard]] bool needsApproval(const api::AccessRequest &member);

/// States what approving the `selected` members does. `listed` is the number of members that the
/// confirmation offers, and `decidable` the number on which the user can vote now.
[[nodiscard]] QString effectOfSetVotes(const api::RequestSet &set, const SetMembers &selected,
                                       int listed, int decidable);
/// Says what a pending set waits for, and what the user's approval would do.
[[nodiscard]] QString nextStepOfSet(const api::RequestSet &set, const SetMembers &members);

} // namespace sb::console
