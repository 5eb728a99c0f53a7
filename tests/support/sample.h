// Lets CI run a different part of a generated sweep each time. harness/samples.py does the same for
// Python.
#pragma once

#include "tests/support/long_run.h"

#include <algorithm>
#include <iterator>
#include <vector>

#include <QRandomGenerator>

namespace sb::test {

/// Returns a quarter of the cases in their order, chosen by SB_TEST_SEED. Returns all of them
/// without a seed, or in a long run.
template <typename Case> std::vector<Case> sampleOf(const std::vector<Case> &cases)
{
    if (isLongRun() || !qEnvironmentVariableIsSet("SB_TEST_SEED"))
        return cases;
    std::vector<Case> chosen;
    std::ranges::sample(cases, std::back_inserter(chosen), (std::ssize(cases) + 3) / 4,
                        QRandomGenerator(qEnvironmentVariable("SB_TEST_SEED").toUInt()));
    return chosen;
}

} // namespace sb::test
