// Generates the help texts and docs/sbctl-commands.md from the command table.
#pragma once

#include "cli/core/command_table.h"

#include <QJsonValue>

namespace sb::cli {

/// Returns a usage line such as `sbctl request approve <request> [options]`.
[[nodiscard]] QString usageOf(const Command &command);

/// Returns the help for a command or a group. For any other words, returns the introductory help,
/// which lists the common commands.
[[nodiscard]] QString helpText(const QStringList &words);
/// Returns the help that lists all command groups, the global options and the exit codes.
[[nodiscard]] QString fullHelpText();

/// Returns docs/sbctl-commands.md.
[[nodiscard]] QString commandsAsMarkdown();
/// Returns the commands that helpText(words) covers, as JSON.
[[nodiscard]] QJsonValue commandsAsJson(const QStringList &words);

} // namespace sb::cli
