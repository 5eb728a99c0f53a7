// Writes to standard output and standard error, and tracks failed writes.
#pragma once

#include <optional>

#include <QByteArrayView>
#include <QString>

namespace sb::cli {

/// These print one line to standard output or standard error. At a terminal, long errors are
/// wrapped.
void print(const QString &text);
void printError(const QString &text);
/// Prints a note about the output to standard error. Does nothing if the output's reader has closed
/// it, as `head` does.
void printNote(const QString &text);

/// Writes raw bytes. Returns false if standard output has failed.
bool writeOutput(QByteArrayView bytes);

/// Marks all further output as irreplaceable, so that failing to write it is always an error.
void printOnceOnly();

/// True if all output was written. A reader that closes early, such as `head`, is not an error
/// unless the output was marked with printOnceOnly().
[[nodiscard]] bool isOutputTaken();

/// Returns the width of standard output's terminal in cells, from COLUMNS or else the window's
/// size. Returns std::nullopt for a file or a pipe.
[[nodiscard]] std::optional<int> terminalWidth();
/// Returns whether a command can prompt, meaning that standard input and output are both terminals.
[[nodiscard]] bool canAsk();
/// Returns whether a command can prompt even if its output is redirected, meaning that standard
/// input and error are both terminals.
[[nodiscard]] bool canAskAside();
/// Writes a prompt to standard output if canAsk() returns true, and to standard error otherwise.
void writeQuestion(const QString &text);

} // namespace sb::cli
