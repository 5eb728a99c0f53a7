// Plans the steps from the current configuration to the wanted one, in an order that the server
// accepts. Pure functions without input or output.
#pragma once

#include "cli/config/config_document.h"
#include "cli/config/config_step.h"

#include <vector>

#include <QStringList>

namespace sb::cli {

struct PlanRules
{
    /// Deletes objects that the wanted document lacks, but only in its sections.
    bool prunes = false;
    /// System rows that are never deleted, written as `role:<name>`.
    QStringList kept = {};
    /// E-mail address of the caller. The caller's own grants are removed last, because the other
    /// steps may need them.
    QString caller = {};
    /// What a last administrator has kept from a former group, in the form of `grants`.
    QJsonArray leftoverGrants = {};
    /// Whether the server shows the caller every full channel URL of workflows, and of watches.
    bool seesWorkflowUrls = true;
    bool seesWatchUrls = true;
};

/// A change that no route supports, or a name that does not exist.
struct PlanFault
{
    StepObject object = StepObject::Role;
    /// Empty if the whole section is at fault.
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

/// Names in `wanted` must be spelled as in `current`.
[[nodiscard]] ConfigPlan planOf(const ConfigDocument &current, const ConfigDocument &wanted,
                                const PlanRules &rules);

} // namespace sb::cli
