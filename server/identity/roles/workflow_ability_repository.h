// What workflows allow a role to do. Even a role with no permissions can approve in an emergency,
// so this is included wherever a role or a grant is shown.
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

/// Returns the abilities by role ID. Omits roles that no enabled workflow refers to.
[[nodiscard]] QHash<QUuid, WorkflowAbilities> workflowAbilitiesOf(Transaction &tx,
                                                                  const QSet<QUuid> &roleIds);

/// Sets `workflowText` and `isEmergencyRole` on each object. `roleId` points to the member that
/// contains the object's role ID.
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
