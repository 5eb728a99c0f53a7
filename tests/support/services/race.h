// Runs many threads against one thing at once, in rounds. SB_RACER_ROUNDS sets the number of
// rounds, SB_RACERS the number of threads.
#pragma once

#include "tests/support/long_run.h"
#include "tests/support/services/request_fixture.h"

#include <barrier>
#include <functional>
#include <thread>

#include <QElapsedTimer>

namespace sb::test {

inline int fromEnvironment(const char *name, int fallback)
{
    return qEnvironmentVariableIsSet(name) ? qEnvironmentVariableIntValue(name) : fallback;
}

inline const int rounds = fromEnvironment("SB_RACER_ROUNDS", isLongRun() ? 60 : 15);
inline const int racers = fromEnvironment("SB_RACERS", 64);

/// Runs `attempt(racer, round)` in all threads at once, for each round.
inline void race(const RequestFixture &fixture, const std::function<void(int, int)> &attempt)
{
    QElapsedTimer took;
    took.start();
    std::barrier starting(racers);
    std::vector<std::thread> threads;
    for (int racer = 0; racer < racers; ++racer) {
        threads.emplace_back([&, racer] {
            for (int round = 0; round < rounds; ++round) {
                starting.arrive_and_wait();
                attempt(racer, round);
            }
            fixture.db.database.closeThreadConnection();
        });
    }
    for (std::thread &thread : threads)
        thread.join();
    qInfo("%d racers, %d rounds: %lld ms", racers, rounds, static_cast<long long>(took.elapsed()));
}

} // namespace sb::test
