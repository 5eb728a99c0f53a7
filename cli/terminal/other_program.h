// Starts the program of `sbctl run`, without a shell.
#pragma once

#include "shared/core/result.h"
#include "shared/core/secret_bytes.h"

#include <utility>
#include <vector>

#include <QStringList>

namespace sb::cli {

/// Saves the arguments, environment and signal settings that sbctl started with, to pass them on to
/// the other program. Call this before anything changes them.
void rememberStart(int argc, char *argv[]);

/// Inspects the start of the executable at `path`, and returns why it won't run, or an empty string
/// if no problem is found. The text continues a sentence that starts with the file's name.
[[nodiscard]] QString validateStart(const QString &path);

struct OtherProgram
{
    QString path = {};
    /// The program's name and arguments, which are the last words of sbctl's own command line.
    QStringList words = {};
    /// Environment variables that the program must not inherit.
    QStringList without = {};
    /// Environment variables to set. The values must not contain NUL.
    std::vector<std::pair<QString, core::SecretBytes>> variables = {};
};

/// Replaces this process with the program, so it only returns on error. Windows can't do that, so
/// there it starts a child, waits for it and returns its exit code.
[[nodiscard]] core::Result<int> runInstead(const OtherProgram &program);

} // namespace sb::cli
