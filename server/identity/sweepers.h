#pragma once

#include "server/identity/oidc/oidc_renewal.h"
#include "server/identity/roles/grant_admin.h"
#include "server/platform/sweepers/sweeper.h"

namespace sb::sweepers {

/// Removes the grants whose time has ended.
void addGrantSweepers(Sweepers &sweepers, const services::GrantAdmin &grants,
                      std::chrono::milliseconds interval);
/// Asks the identity provider about each session after `checkEvery`. This needs a thread of its
/// own, because the provider can be slow.
void addSessionChecks(Sweepers &sweepers, const services::OidcRenewal &renewal,
                      std::chrono::milliseconds checkEvery);

} // namespace sb::sweepers
