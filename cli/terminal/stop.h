// How a command ends early. A call that fails ends it from any depth, so its callers need no
// checks.
#pragma once

#include "cli/terminal/exit_codes.h"
#include "shared/core/result.h"

#include <type_traits>
#include <utility>

namespace sb::cli {

/// Ends the command with this exit code. Whoever throws it has told the user why.
struct Stop
{
    int exitCode = exit_codes::refused;
};

/// Prints the sentence as an error, and ends the command.
[[noreturn]] void stop(const QString &sentence, int exitCode = exit_codes::usage);

[[noreturn]] void stop(const core::Error &error, int exitCode);

/// Returns the value. Without one, prints why and ends the command.
template <typename T> T orStop(core::Result<T> result, int exitCode = exit_codes::usage)
{
    if (!result)
        stop(result.error(), exitCode);
    if constexpr (!std::is_void_v<T>)
        return std::move(*result);
}

} // namespace sb::cli
