// Changes how a terminal passes typed characters on, and always restores it.
#pragma once

namespace sb::process {

/// Changes the modes of a terminal during its lifetime. Restores them, too, when a signal such as
/// Ctrl+C ends the program. Only one object may exist at a time.
class TerminalModes
{
public:
    enum class Input {
        /// Lines, without showing them.
        HiddenLines,
        /// Each key at once, without showing it.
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
