// The part of the screenshots with groups, emergencies, values from others, access for some hours,
// removals and undos.
#pragma once

#include "tests/console/screenshots/photographer.h"

namespace sb::test {

/// Needs the users and the project of `seed` and `seedAdministration`.
void photographApprovals(ConsoleFixture &fixture, Photographer &photographer);

} // namespace sb::test
