// Converts a stored ArgoCD endpoint into one that can be called, with its decrypted token.
#pragma once

#include "server/gitops/argocd_endpoint_repository.h"
#include "server/gitops/read_only_transport.h"
#include "server/platform/crypto/storage_envelope.h"
#include "shared/api/argocd.h"

namespace sb::services {

/// Returns the fields that are authenticated together with the token, so that the token can't be
/// moved to another endpoint or address.
[[nodiscard]] crypto::EndpointTokenBinding tokenBindingOf(const api::ArgocdEndpoint &endpoint);

/// Decrypts the endpoint's token. Returns Unavailable if the KMS is unavailable, and Internal if
/// the row was tampered with.
[[nodiscard]] core::Result<gitops::ArgocdAccess> openAccess(crypto::Kms &kms,
                                                            const api::ArgocdEndpoint &endpoint,
                                                            const storage::SealedToken &token);

} // namespace sb::services
