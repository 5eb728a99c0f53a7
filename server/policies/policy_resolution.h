// Finds the workflow for a request. The same function makes the decision and produces its
// explanation.
#pragma once

#include "server/platform/common/scope_match.h"
#include "server/policies/snapshot.h"
#include "shared/api/explanation.h"
#include "shared/api/workflow.h"
#include "shared/core/result.h"

#include <optional>
#include <vector>

#include <QString>
#include <QStringList>
#include <QUuid>

namespace sb::domain {

using api::ConsideredPolicy;
using api::PolicyOutcome;
using api::SelectorMismatch;

struct Resolution
{
    /// Unset if no policy matched, in which case the default workflow applies.
    std::optional<api::Policy> policy = {};
    /// Unset if no policy matched and no default workflow is enabled, in which case the request is
    /// refused.
    std::optional<api::Workflow> workflow = {};
    /// All policies, ordered by rank.
    std::vector<ConsideredPolicy> considered = {};
};

/// Returns the scope keys and `type`.
const QStringList &selectorKeys();

/// Checks a submitted selector, and returns it normalized in the same way as by checkScope. Fails
/// with 422 invalid_value and one detail for each unknown key and invalid value. `pointer` refers
/// to the selector.
core::Result<api::Selector> checkSelector(const api::Selector &selector, const QString &pointer);

/// The order of evaluation: highest priority first, then the oldest, then the lowest id.
bool ranksBefore(const api::Policy &left, const api::Policy &right);

bool selectorMatches(const api::Selector &selector, const ScopeTarget &place,
                     api::RequestType type);

/// Points into the arguments of choosePolicy. A null pointer means the same as nullopt in a
/// Resolution.
struct PolicyChoice
{
    const api::Policy *policy = nullptr;
    const api::Workflow *workflow = nullptr;
};

/// Chooses the policy and workflow without building an explanation. `ranked` must be sorted by
/// ranksBefore.
PolicyChoice choosePolicy(const std::vector<const api::Policy *> &ranked,
                          const std::vector<api::Workflow> &workflows, const ScopeTarget &place,
                          api::RequestType type);

/// Chooses the policy and workflow, and explains the choice. `policies` may be in any order.
Resolution resolvePolicy(std::vector<api::Policy> policies,
                         const std::vector<api::Workflow> &workflows, const ScopeTarget &place,
                         api::RequestType type);

/// Returns the plain keys of a secret that isn't locked. `readWorkflow` is the workflow for reads
/// at the secret's own place, or null if none applies.
[[nodiscard]] QStringList plainKeysUnder(const api::Workflow *readWorkflow,
                                         const api::Location &secret);
/// The same, but chooses the workflow first. `policies` may be in any order.
[[nodiscard]] QStringList plainKeysUnder(const std::vector<api::Policy> &policies,
                                         const std::vector<api::Workflow> &workflows,
                                         const ScopeTarget &place);

/// Returns the part of the resolution that the request stores. Fails with 422 no_workflow if there
/// is no workflow.
core::Result<Snapshot> snapshotOf(const Resolution &resolution);

} // namespace sb::domain
