// Rules for mappings from secrets to the ArgoCD application that uses them.
#pragma once

#include "server/platform/common/scope_match.h"
#include "shared/api/gitops.h"
#include "shared/core/result.h"

#include <QString>

namespace sb::domain {

/// An application of one ArgoCD server.
struct ApplicationRef
{
    QString name = {};
    /// If empty, ArgoCD's own namespace is used.
    QString applicationNamespace = {};
    /// The ArgoCD project that the application must belong to. If empty, any project is accepted.
    QString projectName = {};

    bool operator==(const ApplicationRef &) const = default;
};

/// Returns whether Kubernetes accepts the name for an object (RFC 1123).
bool isKubernetesName(const QString &name, qsizetype longest = 253);

/// Returns whether the place matches every rule that the mapping sets. A mapping that is disabled
/// or has no rules matches nothing.
bool mappingMatches(const api::GitopsAppMapping &mapping, const ScopeTarget &place);

/// Fails with 422 invalid_value and one detail per error: no rule at all, a rule that can never
/// match, or an invalid Kubernetes name.
core::Result<void> checkMapping(const api::GitopsAppMapping &mapping);

} // namespace sb::domain
