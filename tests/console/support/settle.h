// Waits until the console has nothing left to do. Use it before a check that something has not
// happened.
#pragma once

#include "console/session/session.h"

namespace sb::test {

/// Runs posted events and timers without a delay, such as those of layouts.
void settle();
/// Also waits for the responses to all calls of the session, and for the calls that these cause.
void settle(const console::Session &session);

} // namespace sb::test
