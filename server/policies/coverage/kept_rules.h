// A request keeps the workflow that it had when it was submitted, so a stricter rule doesn't apply
// to approved requests, and pending ones have to be corrected.
#pragma once

#include "server/policies/coverage/rule_set.h"
#include "shared/api/access_request.h"

namespace sb::domain {

/// A request that is waiting for votes or an agent, or whose timed access is active.
struct OpenRequest
{
    QUuid id = {};
    api::RequestType type = api::RequestType::Patch;
    bool isPending = false;
    bool isRunningAccess = false;
    /// The request's place at the time it was submitted.
    ScopeTarget place = {};
};

/// Returns a sentence that names the open requests which would get stricter rules if they were
/// submitted after the change. Empty if there are no such requests.
[[nodiscard]] QString keptRulesSentence(const RuleSet &before, const RuleSet &after,
                                        const std::vector<OpenRequest> &requests);

} // namespace sb::domain
