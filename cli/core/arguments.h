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
    /// Number of the last plain words that follow after `--`.
    qsizetype afterDashes = 0;
};

/// Accepts `--name value`, `--name=value`, `-nvalue`, and `--` as the end of the options. Replaces
/// the former name of a command.
[[nodiscard]] SplitWords splitWords(const QStringList &words);

struct Parsed
{
    /// nullptr if `--help` or `--version` is given, and for the first word of a group alone.
    const Command *command = nullptr;
    Invocation invocation = {};
};

/// Returns the form of the command that these arguments use: namedForm() if the command accepts a
/// secret's name and the first argument isn't a store type.
[[nodiscard]] Command formFor(const Command &command, const QStringList &arguments);

/// Replaces the former name of a command at the beginning. `parts.plain` may go on with arguments.
[[nodiscard]] SplitWords withCurrentCommand(SplitWords parts);

/// Returns a message for the first words of a command line that no command begins with. It suggests
/// a command.
[[nodiscard]] QString unknownCommand(const QStringList &plain);

/// `--help` takes precedence anywhere. Returns InvalidValue with a complete message for a wrong
/// command line. The message never contains values, which could be secrets typed by mistake.
[[nodiscard]] core::Result<Parsed> parseArguments(const QStringList &words);

} // namespace sb::cli
