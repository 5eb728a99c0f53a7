// A person who can approve the requests that a policy applies to.
#pragma once

#include "shared/api/value_kinds.h"

namespace sb::api {

struct PolicyApprover
{
    QUuid userId = {};
    QString displayName = {};
    /// Role that grants them secret.approve.
    QString viaRole = {};
    /// False if their grants cover only some of those requests.
    bool approvesAll = false;
    /// If the workflow has several approver groups: the roles of the groups that the person is in.
    QStringList groupRoles = {};

    bool operator==(const PolicyApprover &) const = default;

    static constexpr auto fields()
    {
        return FieldList{field("user_id", &PolicyApprover::userId).readable(),
                         field("display_name", &PolicyApprover::displayName).readable(),
                         field("via_role", &PolicyApprover::viaRole).readable(),
                         field("approves_all", &PolicyApprover::approvesAll).readable(),
                         field("group_roles", &PolicyApprover::groupRoles).readableIfSet()};
    }
};

} // namespace sb::api
