// Typed client for the roles that groups of the identity provider have.
#pragma once

#include "shared/api/group_role.h"
#include "shared/client/typed_response.h"

namespace sb::client {

class GroupRoleApi
{
public:
    /// `broker` must outlive this object.
    explicit GroupRoleApi(const BrokerClient &broker);

    const Method<Page<api::GroupRole>, PageRequest> list;
    /// Sends the group, role and scope.
    const Method<api::GroupRole, api::GroupRole, KeyText> create;
    const Method<void, QUuid> remove;
};

} // namespace sb::client
