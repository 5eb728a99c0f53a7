// Data of a server after some weeks of use, for the screenshots: many requests, agents and secrets,
// with long names and letters of several languages.
#pragma once

#include "tests/support/broker/broker_fixture.h"

namespace sb::test {

/// Call it after `seed` and `seedAdministration`, whose users get full names. Adds the approver
/// ida, who has nothing to decide.
void seedWeeksOfUse(BrokerFixture &broker);

} // namespace sb::test
