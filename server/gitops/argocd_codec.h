// Parses the ArgoCD responses that the server needs. Unused members are ignored.
#pragma once

#include "server/gitops/rollout_verdict.h"
#include "shared/api/argocd.h"
#include "shared/core/result.h"

#include <vector>

#include <QByteArray>

namespace sb::gitops {

struct ArgocdApplication : api::ArgocdApplication
{
    /// Only partly filled for applications from a list. Never contains resources, which need a
    /// separate call.
    domain::RolloutState state = {};
};

/// Fails with InvalidJson unless the text is a JSON object with a name. Members of an unexpected
/// type count as absent.
[[nodiscard]] core::Result<ArgocdApplication> applicationFromJson(const QByteArray &json);
/// Returns an empty list if `items` is null or absent.
[[nodiscard]] core::Result<std::vector<ArgocdApplication>>
applicationsFromJson(const QByteArray &json);
/// Returns the nodes of a resource tree.
[[nodiscard]] core::Result<std::vector<domain::RolloutResource>>
resourcesFromJson(const QByteArray &json);

} // namespace sb::gitops
