// People and requests as a company has them. The pictures of the manual show them.
#pragma once

#include "tests/web/web_fixture.h"

namespace sb::test {

/// Adds the people, and a morning's requests that wait for the user “approver”. Returns the ID of a
/// change of production that has a question, its answer and one of two votes.
[[nodiscard]] QString fillInbox(WebFixture &fixture);
/// Adds requests with long names until 40 wait.
void overfillInbox(WebFixture &fixture);

} // namespace sb::test
