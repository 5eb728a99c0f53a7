// The state of a set as clients and notifications show it. None of the texts names a secret,
// because the reader may not be allowed to see every member. The secrets are written one by one, so
// the texts must not suggest otherwise.
#pragma once

#include "server/requests/sets/stored_set.h"

namespace sb::domain {

[[nodiscard]] api::RequestSet describeSet(const StoredSet &set, core::Timestamp now);

/// Fills in the member's `set` and `waitsForSet`. `described` must be what describeSet() returned
/// for `set`.
void addSet(api::AccessRequest &member, const StoredSet &set, const api::RequestSet &described);

/// Replaces the `progressText` of a change that was rejected along with its set, so that it says
/// who rejected the set and why. Does nothing if the reader may not see that vote.
void explainRejection(api::AccessRequest &member, const StoredSet &set);

/// Returns e.g. `, starting on {time:…}`, or an empty string if the set isn't scheduled for later.
[[nodiscard]] QString startOfWrites(const std::optional<core::Timestamp> &notBefore,
                                    core::Timestamp now);
/// Returns e.g. `Nothing is written until both secrets are approved.`
[[nodiscard]] QString holdText(const api::RequestSet &set);
/// Returns e.g. `11 of 12 secrets were written`, without a trailing period.
[[nodiscard]] QString writtenText(const api::RequestSet &set);
/// Returns e.g. `1 failed. 2 were rejected.`, or an empty string if no member has ended
/// unsuccessfully. `byVoter` follows the word “rejected”.
[[nodiscard]] QString unsuccessfulText(const api::SetCounts &counts, const QString &byVoter = {});

} // namespace sb::domain
