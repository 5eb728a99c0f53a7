// A clock for leases. Unlike std::chrono::steady_clock, it keeps counting while the machine is
// suspended.
#pragma once

#include <chrono>
#include <ctime>

namespace sb::agent {

struct BootClock
{
    using duration = std::chrono::nanoseconds;
    using rep = duration::rep;
    using period = duration::period;
    using time_point = std::chrono::time_point<BootClock>;
    static constexpr bool is_steady = true;

    [[nodiscard]] static time_point now() noexcept
    {
        timespec time = {};
        ::clock_gettime(CLOCK_BOOTTIME, &time);
        return time_point(std::chrono::seconds(time.tv_sec) +
                          std::chrono::nanoseconds(time.tv_nsec));
    }
};

} // namespace sb::agent
