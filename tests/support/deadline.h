// The one deadline for all waits of the tests. It only ends a hang, and says nothing about speed.
#pragma once

#include <chrono>

#include <QtCore/qglobal.h>
#include <QtCore/qtestsupport_core.h>

namespace sb::test {

inline constexpr int deadlineMs = 120'000;
/// For timeouts of the product that are not under test.
inline constexpr std::chrono::milliseconds deadlineTime{deadlineMs};

/// The deadline for QTRY_ macros and `waitUntil`. SB_TEST_WAIT_SECONDS shortens it while you are
/// fixing tests.
[[nodiscard]] inline int waitLimitMs()
{
    const int seconds = qEnvironmentVariableIntValue("SB_TEST_WAIT_SECONDS");
    return seconds > 0 ? seconds * 1000 : deadlineMs;
}

/// Runs the event loop until the condition holds. Returns false at the deadline. Unlike
/// QTRY_VERIFY, it does not ask again after a success.
template <typename Condition> [[nodiscard]] bool waitUntil(const Condition &condition)
{
    return QTest::qWaitFor(condition, waitLimitMs());
}

} // namespace sb::test
