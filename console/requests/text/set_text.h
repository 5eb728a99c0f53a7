// Display texts for sets: requests for several secrets that are decided together.
#pragma once

#include "console/requests/text/request_words.h"

namespace sb::console {

/// The members of a set that the user can see.
using SetMembers = std::vector<api::AccessRequest>;

/// True if the request belongs to a set, unless a correction has replaced it.
[[nodiscard]] bool isInSet(const api::AccessRequest &request);
/// True if the request is a change in a set, which can only be written or closed together with the
/// other members.
[[nodiscard]] bool isInSetOfChanges(const api::AccessRequest &request);
/// True if the request is in a set of changes that isn't fully written, in which case nothing about
/// it may be shown in green.
[[nodiscard]] bool isPartOfUnwrittenSet(const api::AccessRequest &request);

/// The status of a whole set. It is green only if every member was executed.
[[nodiscard]] ShownStatus statusOfSet(const api::RequestSet &set);
/// Returns the server's sentence about the whole set.
[[nodiscard]] QString progressOfSet(const api::RequestSet &set);
/// Returns a line for each distinct reason why a member failed, may have failed or was
/// rejected, unless the set's progress gives it. Each line names its secrets.
[[nodiscard]] QStringList failureLines(const SetMembers &members);
/// Returns lines about what the set's progress text omits: open reviews and undos.
[[nodiscard]] QStringList followUpLines(const SetMembers &members);
/// Returns a line for each distinct emergency approval, with who gave it and why.
[[nodiscard]] QStringList emergencyLines(const SetMembers &members);
/// True if the member is pending and still lacks approvals of its own.
[[nodiscard]] bool needsApproval(const api::AccessRequest &member);

} // namespace sb::console
