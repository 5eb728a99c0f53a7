// How the page of stores describes agents and jobs, and what it offers for an agent.
#pragma once

#include "console/pages/record.h"
#include "shared/api/agent.h"
#include "shared/api/job.h"

namespace sb::console {

/// Returns e.g. `Vault, Files in eu-1`, or `all providers` without a scope.
[[nodiscard]] QString agentScopeText(const api::Agent &agent);
/// Returns a line for each store that the agent serves, with its trouble, e.g.
/// `Vault · eu-1 is in trouble: Vault is sealed.`
[[nodiscard]] QString storesText(const api::Agent &agent);
/// Returns `online`, `never connected`, `revoked` or e.g. `offline for 3 h`. Tells whether stores
/// of an online agent are in trouble.
[[nodiscard]] QString agentStatusText(const api::Agent &agent);
[[nodiscard]] Chip chipOfAgent(const api::Agent &agent);
/// Returns e.g. `Last seen 4 min ago · version 0.6.0`.
[[nodiscard]] QString lastSeenText(const api::Agent &agent);
[[nodiscard]] std::vector<Fact> agentFacts(const api::Agent &agent);
/// Returns what the user may do with an agent that is not revoked. `soleStores` names the stores
/// that have no other agent.
[[nodiscard]] std::vector<RecordAction<api::Agent>> agentActions(Session &session,
                                                                 const QStringList &soleStores);

/// `open` shows the job.
[[nodiscard]] CardLine lineOfJob(const api::Job &job, const Callback &open);

} // namespace sb::console
