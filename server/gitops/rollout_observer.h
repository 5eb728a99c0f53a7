// Reads the state of an application and its resources from ArgoCD.
#pragma once

#include "server/gitops/argocd_client.h"

#include <QJsonObject>

namespace sb::gitops {

/// Fails with Forbidden if the application isn't in the ArgoCD project that `ref` names. Errors
/// from the client are passed on.
[[nodiscard]] core::Result<domain::RolloutState> observeRollout(const ArgocdClient &client,
                                                                const domain::ApplicationRef &ref,
                                                                const std::stop_token &stop);

/// Returns the state as shown to users: at most 200 resources, unhealthy ones first, and the total
/// number.
[[nodiscard]] QJsonObject observedStateJson(const domain::RolloutState &state);

} // namespace sb::gitops
