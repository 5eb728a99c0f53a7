// Rules for which values a reveal of many covers, and how many of them fit into one response.
#pragma once

#include "server/requests/access_request.h"
#include "server/requests/values/secret_wrap.h"
#include "shared/api/reveal_selection.h"
#include "shared/core/result.h"

#include <span>
#include <vector>

namespace sb::domain {

/// The most values that the requests of one reveal may have in total.
inline constexpr int maxValuesOfReveal = 10'000;
inline constexpr qsizetype maxBytesOfRevealPage = qsizetype{4} * 1024 * 1024;
/// Each data key costs a call to the key service while the values are locked.
inline constexpr qsizetype maxDataKeysOfRevealPage = 100;

/// Returns those of the request's `wraps` that have one of `keys`. Without `keys`, returns all of
/// them. Fails with NotFound if there are none, or if a selected key has no value.
[[nodiscard]] core::Result<std::vector<SecretWrap>>
selectWraps(const AccessRequest &request, std::vector<SecretWrap> wraps, const QStringList &keys);

/// Returns how many of the first wraps fit into a response that also lists the keys of the others.
/// That's at least one.
[[nodiscard]] std::size_t revealPageSize(std::span<const SecretWrap> wraps);

/// Returns the part of `selections` that covers `wraps`.
[[nodiscard]] std::vector<api::RevealSelection>
selectionsOf(std::span<const SecretWrap> wraps, std::span<const api::RevealSelection> selections);

} // namespace sb::domain
