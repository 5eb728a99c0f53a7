// Upper time limits, which a busy machine would break.
#pragma once

#include <QtGlobal>

namespace sb::test {

/// Returns whether `elapsedMs` is below the limit. Beside other tests, it always returns true.
///
/// Call it directly in a test function. The build finds these functions, and adds the test
/// NAME_alone, which runs them again while no other test runs (cmake/sb_targets.cmake).
[[nodiscard]] inline bool isInTime(qint64 elapsedMs, qint64 limitMs)
{
    if (elapsedMs < limitMs || !qEnvironmentVariableIsSet("SB_TEST_ALONE"))
        return true;
    qWarning("it took %lld ms, and the limit is %lld ms", elapsedMs, limitMs);
    return false;
}

} // namespace sb::test
