// Lets a command clean up after Ctrl+C, or when a pipeline is cancelled.
#pragma once

#include <vector>

namespace sb::cli {

/// While this object exists, the first SIGINT, SIGTERM or SIGHUP is only recorded. A repeat of the
/// same signal ends the program.
class Interruption
{
public:
    Interruption();
    Interruption(const Interruption &) = delete;
    Interruption &operator=(const Interruption &) = delete;
    /// Raises the recorded signal, if any, so that the calling shell also ends its loop or script.
    ~Interruption();

    [[nodiscard]] static bool hasCome();

private:
    std::vector<int> m_signals;
};

} // namespace sb::cli
