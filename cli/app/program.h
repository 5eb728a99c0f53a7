#pragma once

#include <QProcessEnvironment>
#include <QStringList>

namespace sb::cli {

/// Runs sbctl. `words` excludes the program's name. Returns the exit code (exit_codes.h).
[[nodiscard]] int runProgram(const QStringList &words, const QProcessEnvironment &environment);

} // namespace sb::cli
