// What people see of a request before they approve it, with a vote or in an emergency.
#pragma once

#include "console/requests/request_columns.h"
#include "console/widgets/fact_list.h"

namespace sb::console {

[[nodiscard]] Fact warningsFact(const api::AccessRequest &request);
/// Returns the keys with what the request does or has done to them, as far as that is known.
[[nodiscard]] std::vector<Fact> keyFacts(const api::AccessRequest &request);
/// Returns the due date that a change gives its secret.
[[nodiscard]] Fact dueFact(const api::AccessRequest &request);

/// Without `projectName`, a project is shown by its ID.
[[nodiscard]] std::vector<Fact> factsToDecide(const api::AccessRequest &request,
                                              const NameOf &projectName);

} // namespace sb::console
