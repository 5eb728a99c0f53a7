// Lets a command clean up after Ctrl+C, or when a pipeline is cancelled.
#pragma once

#include <vector>

namespace sb::cli {

/// While it exists, the first SIGINT, SIGTERM or SIGHUP is only noted. If the same signal comes
/// again, it ends the program.
class Interruption
{
public:
    Interruption();
    Interruption(const Interruption &) = delete;
    Interruption &operator=(const Interruption &) = delete;
    /// Ends the program with the noted signal, so that a shell also ends its loop or script.
    ~Interruption();

    [[nodiscard]] static bool hasCome();

private:
    std::vector<int> m_signals;
};

} // namespace sb::cli
