#pragma once

#include <QProcessEnvironment>
#include <QStringList>

namespace sb::cli {

/// Runs sbctl. `words` excludes the program's name. Returns the exit code (exit_codes.h).
[[nodiscard]] int runProgram(const QStringList &words, const QProcessEnvironment &environment);

/// Returns `usual`, unless the command leaves the usual exit codes to a program that it starts.
[[nodiscard]] int exitCodeOfFailure(const QStringList &words, int usual);

} // namespace sb::cli
