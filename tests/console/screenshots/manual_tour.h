// The pictures of the manual, from a company that has nothing unusual in its names.
#pragma once

#include "tests/console/screenshots/photographer.h"

namespace sb::test {

/// `fixture` must be new.
void photographManual(ConsoleFixture &fixture, Photographer &photographer);

} // namespace sb::test
