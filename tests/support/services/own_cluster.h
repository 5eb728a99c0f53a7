// For tests that stop or crash PostgreSQL, change its roles, or expect exact events from a new
// event stream.
#pragma once

namespace sb::test {

/// From now on, databases of this program come from a cluster that no other program uses. Call this
/// before the test creates its database.
void useOwnCluster();

} // namespace sb::test
