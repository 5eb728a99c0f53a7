#pragma once

#include "shared/outbound/oidc/provider.h"

namespace sb::services {

/// Returns the claims of a token that the identity provider has signed. Fetches the provider's keys
/// again if the token's key is unknown. The errors are for an administrator.
[[nodiscard]] core::Result<QJsonObject> signedClaims(const oidc::Provider &provider,
                                                     const core::SecretBytes &token);

} // namespace sb::services
