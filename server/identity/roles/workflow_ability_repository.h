// What workflows let a role do. A role without any permission can still approve in an emergency,
// so everything that shows a role or a grant includes this.
#pragma once

#include "server/platform/database/transaction.h"

#include <ranges>

#include <QHash>
#include <QSet>

namespace sb::storage {

struct WorkflowAbilities
{
    QString text = {};
    bool isEmergencyRole = false;

    template <typename Object> void copyTo(Object &object) const
    {
        object.workflowText = text;
        object.isEmergencyRole = isEmergencyRole;
    }
};

/// Leaves out the roles that no enabled workflow names.
[[nodiscard]] QHash<QUuid, WorkflowAbilities> workflowAbilitiesOf(Transaction &tx,
                                                                  const QSet<QUuid> &roleIds);

/// Sets `workflowText` and `isEmergencyRole` of each object. `roleId` is its member for the role.
template <std::ranges::range Objects, typename Member>
void addWorkflowAbilities(Transaction &tx, Objects &objects, Member roleId)
{
    QSet<QUuid> ids;
    for (const auto &object : objects)
        ids.insert(object.*roleId);
    const auto abilities = workflowAbilitiesOf(tx, ids);
    for (auto &object : objects)
        abilities.value(object.*roleId).copyTo(object);
}

} // namespace sb::storage
