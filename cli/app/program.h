#pragma once

#include <QProcessEnvironment>
#include <QStringList>

namespace sb::cli {

/// Runs sbctl. `words` excludes the program's name. Returns the exit code (exit_codes.h).
[[nodiscard]] int runProgram(const QStringList &words, const QProcessEnvironment &environment);

/// Returns the exit code for a failure of sbctl itself. This is `usual`, unless the command starts
/// another program and reserves the usual codes for it.
[[nodiscard]] int exitCodeOfFailure(const QStringList &words, int usual);

} // namespace sb::cli
