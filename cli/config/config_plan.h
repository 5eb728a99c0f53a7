// Plans the steps from the current configuration to the desired one, in an order that the server
// accepts. These are pure functions that do no I/O.
#pragma once

#include "cli/config/config_document.h"
#include "cli/config/config_step.h"

#include <vector>

#include <QStringList>

namespace sb::cli {

struct PlanRules
{
    /// Whether to delete objects that the desired document lacks. Only applies to sections that the
    /// document has.
    bool prunes = false;
    /// Built-in objects that are never deleted, written as `role:<name>`.
    QStringList kept = {};
    /// The caller's email address. The caller's own grants are removed last, because the other
    /// steps may need them.
    QString caller = {};
    /// Grants that someone kept after leaving a group because they're the last administrator. Uses
    /// the same format as `grants`.
    QJsonArray leftoverGrants = {};
    /// Whether the caller can see full channel URLs, for all workflows and for all watches
    /// respectively.
    bool seesWorkflowUrls = true;
    bool seesWatchUrls = true;
};

/// An error in the plan, such as a change that the API doesn't support or a name that doesn't
/// exist.
struct PlanFault
{
    StepObject object = StepObject::Role;
    /// Empty if the error concerns the whole section.
    QString name = {};
    /// JSON pointer into the object.
    QString member = {};
    /// One sentence.
    QString text = {};
};

struct ConfigPlan
{
    std::vector<ConfigStep> steps = {};
    std::vector<PlanFault> faults = {};
};

/// Computes the plan. Names in `wanted` must be spelled the same way as in `current`.
[[nodiscard]] ConfigPlan planOf(const ConfigDocument &current, const ConfigDocument &wanted,
                                const PlanRules &rules);

} // namespace sb::cli
