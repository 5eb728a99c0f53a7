// Parses the command line.
#pragma once

#include "cli/core/command_table.h"
#include "shared/core/result.h"

#include <optional>

namespace sb::cli {

/// Command line, split into options with their values and all other words.
struct SplitWords
{
    QStringList plain = {};
    QList<std::pair<QString, std::optional<QString>>> options = {};
    /// How many of the plain words come after `--`.
    qsizetype afterDashes = 0;
};

/// Splits a command line. Accepts `--name value`, `--name=value`, `-nvalue`, and `--` to end the
/// options.
[[nodiscard]] SplitWords splitWords(const QStringList &words);

struct Parsed
{
    /// nullptr if `--help` or `--version` is given, or if there is only a group name without a
    /// subcommand.
    const Command *command = nullptr;
    Invocation invocation = {};
};

/// Returns the form of the command that these arguments use: namedForm() if the command accepts a
/// secret's name and the first argument isn't a store type.
[[nodiscard]] Command formFor(const Command &command, const QStringList &arguments);

/// Returns the error message for a command line that doesn't start with a known command, including
/// a suggestion.
[[nodiscard]] QString unknownCommand(const QStringList &plain);

/// Parses a command line. `--help` takes precedence wherever it appears. Returns InvalidValue with
/// a complete message if the command line is invalid. The message never contains values, which
/// could be secrets typed by mistake.
[[nodiscard]] core::Result<Parsed> parseArguments(const QStringList &words);

} // namespace sb::cli
