// Exit codes of sbctl (docs/reference/sbctl.md).
#pragma once

#include "shared/client/api_error.h"

namespace sb::cli::exit_codes {

inline constexpr int done = 0;
/// The server rejected the call, or a watched request ended without being executed.
inline constexpr int refused = 1;
inline constexpr int usage = 2;
/// There is no login, or it has expired.
inline constexpr int notLoggedIn = 3;
inline constexpr int forbidden = 4;
inline constexpr int notFound = 5;
/// Wrong state or no longer available: 409, 410, 412. Also a likely mistake that nobody confirmed.
inline constexpr int conflict = 6;
/// A retry may help: network error, 429, 5xx.
inline constexpr int unavailable = 7;
/// Configuration files weaken a rule, or the server can't determine whether they do.
inline constexpr int weaker = 8;
/// Any failure of `sbctl run` itself. `env` and `timeout` use the same code. All other codes come
/// from the command that it runs.
inline constexpr int notStarted = 125;

[[nodiscard]] int of(const client::ApiError &error);

} // namespace sb::cli::exit_codes
