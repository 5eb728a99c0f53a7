// Help texts and docs/sbctl-commands.md. Both follow from the command table.
#pragma once

#include "cli/core/command_table.h"

#include <QJsonValue>

namespace sb::cli {

/// Returns `sbctl request approve <request> [options]`.
[[nodiscard]] QString usageOf(const Command &command);

/// Returns the help of a command or of a group of commands. Returns the help of sbctl for any other
/// text.
[[nodiscard]] QString helpText(const QStringList &words);

/// Returns docs/sbctl-commands.md.
[[nodiscard]] QString commandsAsMarkdown();
/// Returns the commands that helpText(words) is about, for programs.
[[nodiscard]] QJsonValue commandsAsJson(const QStringList &words);

} // namespace sb::cli
