// The part of the screenshots with sets, problem values and objections.
#pragma once

#include "tests/console/screenshots/photographer.h"

namespace sb::test {

/// Needs a server without sample data.
void photographSets(ConsoleFixture &fixture, Photographer &photographer);

} // namespace sb::test
