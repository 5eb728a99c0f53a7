// Writes to standard output and standard error, and tracks failed writes.
#pragma once

#include <optional>

#include <QByteArrayView>
#include <QString>

namespace sb::cli {

/// Print one line to standard output or standard error. At a terminal, an error that is too long
/// goes on in further rows.
void print(const QString &text);
void printError(const QString &text);
/// Prints a remark about the output on standard error. Does nothing if the reader of the output has
/// closed it, like `head`.
void printNote(const QString &text);

/// Writes raw bytes. Returns false if standard output has failed.
bool writeOutput(QByteArrayView bytes);

/// Marks all further output as available only once, so that its loss is always an error.
void printOnceOnly();

/// True if all output was written. A reader that closes early, such as `head`, is not an error
/// unless the output was marked with printOnceOnly().
[[nodiscard]] bool isOutputTaken();

/// Returns the width of the terminal that standard output is, in cells: COLUMNS, else the window's
/// width. Returns nullopt for a file or a pipe.
[[nodiscard]] std::optional<int> terminalWidth();
/// True if a command can ask questions: standard input and output are terminals.
[[nodiscard]] bool canAsk();
/// True if a command can ask beside its output: standard input and error are terminals.
[[nodiscard]] bool canAskAside();
/// Writes to standard output, or to standard error if only that is a terminal.
void writeQuestion(const QString &text);

} // namespace sb::cli
