// Which requests a secret's team sees, and how much of their reasons (invariant S20).
#pragma once

#include "server/requests/access_request.h"

namespace sb::domain {

/// Whether the request is a change that an agent has executed, or may have executed.
[[nodiscard]] bool isFinishedChange(const api::AccessRequest &request);

/// Returns `sharesReason` for a new request. A reason is only shared if the server has checked that
/// it contains none of the new hidden values. Checking it against a value that the requester
/// doesn't know would let them test guesses, so the result never depends on a value.
[[nodiscard]] bool mayShareReason(const api::AccessRequest &request);
/// Like mayShareReason(), for a correction whose `keptKeys` are known.
[[nodiscard]] bool mayShareReason(const AccessRequest &correction, const AccessRequest &corrected);

/// Removes the note that `sbctl copy` appends. It would tell anyone who can read the source what
/// the destination's value is.
[[nodiscard]] QString withoutCopySource(const QString &reason);

} // namespace sb::domain
