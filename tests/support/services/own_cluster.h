// For tests that stop or crash PostgreSQL, or change its roles.
#pragma once

namespace sb::test {

/// From now on, databases of this program come from a cluster that no other program uses. Call this
/// before the test creates its database.
void useOwnCluster();

} // namespace sb::test
