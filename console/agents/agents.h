// The texts and actions that the stores page uses for agents and jobs.
#pragma once

#include "console/pages/record.h"
#include "shared/api/agent.h"
#include "shared/api/job.h"

namespace sb::console {

/// Returns e.g. `Vault, Files in eu-1`, or `all providers` without a scope.
[[nodiscard]] QString agentScopeText(const api::Agent &agent);
/// Returns one line for each store that the agent serves, including any problem, e.g.
/// `Vault · eu-1 has a problem: Vault is sealed.`
[[nodiscard]] QString storesText(const api::Agent &agent);
/// Returns `online`, `never connected`, `revoked` or e.g. `offline for 3 h`. For an online agent,
/// the text also says how many of its stores have problems.
[[nodiscard]] QString agentStatusText(const api::Agent &agent);
[[nodiscard]] Chip chipOfAgent(const api::Agent &agent);
/// Returns e.g. `Last seen 4 min ago · version 0.6.0`.
[[nodiscard]] QString lastSeenText(const api::Agent &agent);
[[nodiscard]] std::vector<Fact> agentFacts(const api::Agent &agent);
/// Returns the actions that the user may take on an agent that hasn't been revoked. `soleStores`
/// names the stores that have no other agent.
[[nodiscard]] std::vector<RecordAction<api::Agent>> agentActions(Session &session,
                                                                 const QStringList &soleStores);

/// Returns the card line for a job. Its title is a link that calls `open` to show the job.
[[nodiscard]] CardLine lineOfJob(const api::Job &job, const Callback &open);

} // namespace sb::console
