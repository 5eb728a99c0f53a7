// Reads from terminals and other descriptors in the same way on Linux and on Windows: text is
// UTF-8, a line ends with \n, and special keys are escape sequences.
#pragma once

#include <optional>
#include <span>

#include <QByteArrayView>

namespace sb::process {

inline constexpr int standardInput = 0;
inline constexpr int standardOutput = 1;
inline constexpr int errorOutput = 2;

struct TerminalSize
{
    /// Both are 0 if the terminal doesn't report its size.
    int columns = 0;
    int rows = 0;
};

[[nodiscard]] bool isTerminal(int descriptor);
[[nodiscard]] TerminalSize terminalSize(int terminal = standardOutput);

/// Opens the program's terminal, even if its input and output are redirected. Returns -1 if the
/// program has no terminal.
[[nodiscard]] int openTerminal();
[[nodiscard]] bool writeToTerminal(int terminal, QByteArrayView text);

/// Waits for input and reads once. Returns 0 at the end of the input. On error, returns nullopt and
/// sets errno.
[[nodiscard]] std::optional<std::size_t> readSome(int descriptor, std::span<unsigned char> room);

/// Returns false at the end of the input, and after an error.
[[nodiscard]] inline bool readByte(int descriptor, char &byte)
{
    return readSome(descriptor, {reinterpret_cast<unsigned char *>(&byte), 1}).value_or(0) == 1;
}

/// Waits up to `milliseconds` for a key press. On Linux, this waits for a whole line unless the
/// terminal is set to pass on single keys (see TerminalModes).
[[nodiscard]] bool isKeyWaiting(int terminal, int milliseconds);
/// True if more input follows the line that was read, for example after a paste. This may change
/// the terminal's modes, so a TerminalModes object must exist to restore them.
[[nodiscard]] bool hasMoreLines(int terminal);
/// Drops what was typed and not read yet.
void discardInput(int terminal);

} // namespace sb::process
