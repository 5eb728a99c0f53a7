// The part of the screenshots with keys, the page of a secret, stores and watches.
#pragma once

#include "tests/console/screenshots/photographer.h"

namespace sb::test {

/// Needs the users and the project of `seed` and `seedAdministration`.
void photographSecrets(ConsoleFixture &fixture, Photographer &photographer);

} // namespace sb::test
