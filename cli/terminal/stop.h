// Ends a command early. A failed call can end the command from any depth, so its callers don't need
// to check for errors.
#pragma once

#include "cli/terminal/exit_codes.h"
#include "shared/core/result.h"

#include <type_traits>
#include <utility>

namespace sb::cli {

/// Throw this to end the command with an exit code. The code that throws it must already have
/// printed the reason.
struct Stop
{
    int exitCode = exit_codes::refused;
};

/// Prints the sentence as an error, and ends the command.
[[noreturn]] void stop(const QString &sentence, int exitCode = exit_codes::usage);

[[noreturn]] void stop(const core::Error &error, int exitCode);

/// Returns the result's value. If it's an error, prints it and ends the command.
template <typename T> T orStop(core::Result<T> result, int exitCode = exit_codes::usage)
{
    if (!result)
        stop(result.error(), exitCode);
    if constexpr (!std::is_void_v<T>)
        return std::move(*result);
}

} // namespace sb::cli
