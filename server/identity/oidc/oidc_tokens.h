#pragma once

#include "shared/outbound/oidc/provider.h"

namespace sb::services {

/// Verifies that the identity provider signed the token, and returns its claims. Refetches the
/// provider's keys if the token's key is unknown. The error messages are meant for an
/// administrator.
[[nodiscard]] core::Result<QJsonObject> signedClaims(const oidc::Provider &provider,
                                                     const core::SecretBytes &token);

} // namespace sb::services
