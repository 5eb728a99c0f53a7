// People and requests as a company has them. The pictures of the manual show them.
#pragma once

#include "tests/web/web_fixture.h"

namespace sb::test {

/// Adds the people, and a morning's requests that wait for the user “approver”. They include a
/// set, and an expired certificate for shop/prod/gateway. Returns the ID of a production change
/// that has a question, its answer and one of two votes.
[[nodiscard]] QString fillInbox(WebFixture &fixture);
/// Adds the people, and an approved read of shop/staging/mail for the user “li”.
void addApprovedRead(WebFixture &fixture);
/// Adds requests with long names until 40 wait.
void overfillInbox(WebFixture &fixture);

} // namespace sb::test
