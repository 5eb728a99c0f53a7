// What sbctl shows and asks before it decides a set.
#pragma once

#include "cli/requests/view/set_view.h"

namespace sb::cli {

/// Returns `both`, `all 12` or `3 of the 12`.
[[nodiscard]] QString shareOfSetText(std::size_t count, const api::RequestSet &set);

/// Returns the terminal-safe lines that describe `listed`, which are members of `set`: the
/// requester, comments and warnings, and then one line per secret. Anything that several members
/// share appears once.
[[nodiscard]] QStringList setConfirmationLines(Session &session, const VisibleSet &set,
                                               const std::vector<api::AccessRequest> &listed);

/// Returns a phrase such as ` despite the comment and the warning`, or an empty string.
[[nodiscard]] QString despiteText(const std::vector<api::AccessRequest> &members);

/// Asks which of the listed members to approve, and returns them in their original order. Members
/// that start out unselected get a separate question, and those with the same concerns share one. A
/// final question confirms the whole selection.
[[nodiscard]] std::vector<api::AccessRequest>
askWhichMembers(const api::RequestSet &set, const std::vector<api::AccessRequest> &listed,
                bool isEmergency);

} // namespace sb::cli
