// Temporarily changes how a terminal delivers typed characters.
#pragma once

namespace sb::process {

/// Changes a terminal's modes for this object's lifetime. They are also restored if a signal such
/// as Ctrl+C ends the program. Only one object may exist at a time.
class TerminalModes
{
public:
    enum class Input {
        /// Delivers whole lines, without echo.
        HiddenLines,
        /// Delivers each key immediately, without echo.
        Keys,
    };

    TerminalModes(int terminal, Input input);
    TerminalModes(const TerminalModes &) = delete;
    TerminalModes &operator=(const TerminalModes &) = delete;
    ~TerminalModes();

    /// False if the terminal refused the change.
    [[nodiscard]] bool isSet() const { return m_isSet; }

private:
    int m_terminal;
    bool m_isSet = false;
};

} // namespace sb::process
