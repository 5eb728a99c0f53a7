// A request keeps the workflow of its submission, so a stricter rule does not reach it.
#pragma once

#include "server/policies/coverage/rule_set.h"
#include "shared/api/access_request.h"

namespace sb::domain {

/// A request that waits for votes or an agent, or whose timed access runs.
struct OpenRequest
{
    QUuid id = {};
    api::RequestType type = api::RequestType::Patch;
    bool isRunningAccess = false;
    /// As at the submission.
    ScopeTarget place = {};
};

/// Names the requests that would get stricter rules from the change if they were new. Empty if
/// there are none.
[[nodiscard]] QString keptRulesSentence(const RuleSet &before, const RuleSet &after,
                                        const std::vector<OpenRequest> &requests);

} // namespace sb::domain
