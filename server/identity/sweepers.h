#pragma once

#include "server/identity/oidc/oidc_renewal.h"
#include "server/identity/roles/grant_admin.h"
#include "server/platform/sweepers/sweeper.h"

namespace sb::sweepers {

/// Adds a sweeper that removes expired grants.
void addGrantSweepers(Sweepers &sweepers, const services::GrantAdmin &grants,
                      std::chrono::milliseconds interval);
/// Adds a sweeper that rechecks each session with the identity provider every `checkEvery`. It
/// needs its own thread, because the provider can be slow.
void addSessionChecks(Sweepers &sweepers, const services::OidcRenewal &renewal,
                      std::chrono::milliseconds checkEvery);

} // namespace sb::sweepers
