// Decides whether a command goes ahead despite its concerns. Every command that has --yes uses
// this, so that silence never means yes.
#pragma once

#include "cli/core/command_table.h"
#include "cli/terminal/exit_codes.h"

namespace sb::cli {

inline const QString confirmOption = QStringLiteral("--yes");

/// Returns `--yes`, for a command that only needs the usual help text.
[[nodiscard]] Option withoutQuestionOption();

/// Ordered from least to most serious.
enum class Concern {
    /// The lines are only printed.
    None,
    /// Ordinary work that deserves a second look, such as creating a secret. sbctl only asks if
    /// standard input and output are both terminals. Scripts go ahead.
    Routine,
    /// sbctl asks whenever it can reach a terminal. Scripts stop.
    LikelyMistake,
};

struct Confirmation
{
    Concern concern = Concern::LikelyMistake;
    /// Terminal-safe lines to print first.
    QStringList lines = {};
    /// Terminal-safe, and without `[y/N]`.
    QString question = {};
    /// What to tell the user if the command doesn't go ahead.
    QString outcome = QStringLiteral("Nothing was changed.");
    /// How a script's author can go ahead. Empty means by adding --yes.
    QString advice = {};
    /// The exit code if there is a likely mistake and nobody to ask.
    int exitCode = exit_codes::conflict;
};

/// Applies markedRows() to each line.
[[nodiscard]] QStringList markedLines(QStringList lines);
/// Prints a confirmation's terminal-safe lines. Unless `asks` is true, they go to standard error.
void printConfirmation(const QStringList &lines, bool asks);

/// Returns whether confirm() will prompt for such a concern.
[[nodiscard]] bool asksAbout(const Invocation &given, Concern concern);

/// Prints the lines, and returns if the command may go ahead, as it always may with --yes. Ends the
/// command with `refused` if the user declines, and with `exitCode` if there is a likely mistake
/// and nobody to ask.
void confirm(const Invocation &given, const Confirmation &confirmation);

/// Like confirm(), but returns false if the user declines, for commands that have more to do.
[[nodiscard]] bool isAccepted(const Invocation &given, const Confirmation &confirmation);

} // namespace sb::cli
