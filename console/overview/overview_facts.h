// The server data behind the overview. Each member is empty until its call has succeeded.
#pragma once

#include "shared/api/coverage.h"
#include "shared/api/discovered_secret.h"
#include "shared/api/invitation.h"
#include "shared/api/overview.h"
#include "shared/api/policy.h"
#include "shared/api/store.h"
#include "shared/api/user.h"
#include "shared/api/workflow.h"
#include "shared/client/typed_response.h"

namespace sb::console {

struct OverviewFacts
{
    template <typename T> using List = std::optional<client::Page<T>>;

    std::optional<api::Overview> figures = {};
    List<api::AccessRequest> latest = {};
    /// Requests that the user may decide.
    List<api::AccessRequest> waiting = {};
    List<api::AccessRequest> reviews = {};
    List<api::Store> stores = {};
    std::optional<api::SecretsSummary> secrets = {};
    List<api::DiscoveredSecret> mostOverdue = {};
    std::optional<api::Coverage> coverage = {};
    List<api::LintFinding> findings = {};
    List<api::Policy> policies = {};
    List<api::Workflow> workflows = {};
    List<api::Invitation> invitations = {};
    /// Only the first few users.
    List<api::User> users = {};
};

} // namespace sb::console
