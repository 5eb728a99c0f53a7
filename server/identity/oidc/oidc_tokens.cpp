#include "server/identity/oidc/oidc_tokens.h"

#include "server/platform/crypto/signed_text.h"

namespace sb::services {

using core::failure;
using core::Result;

Result<QJsonObject> signedClaims(const oidc::Provider &provider, const core::SecretBytes &token)
{
    const auto keys = provider.keys();
    if (!keys)
        return failure(keys);
    auto claims = crypto::verifySigned(core::viewOf(token), *keys);
    if (claims || claims.error().code != core::ErrorCode::NotFound)
        return claims;
    const auto newer = provider.newKeys();
    if (!newer)
        return failure(newer);
    return crypto::verifySigned(core::viewOf(token), *newer);
}

} // namespace sb::services
