// Roles and their assignments through the API.
#pragma once

#include "shared/api/role.h"
#include "shared/client/typed_response.h"

namespace sb::client {

class RoleApi
{
public:
    /// `broker` must outlive this object.
    explicit RoleApi(const BrokerClient &broker);

    const Method<Page<api::Role>, PageRequest> list;
    const Method<Versioned<api::Role>, QUuid> get;
    /// Sends the name, description and permissions of the role.
    const Method<api::Role, api::Role, KeyText> create;
    /// Sends the role's permissions and description.
    const Method<void, api::Role, EntityTag> replace;
    const Method<void, QUuid> remove;

    const Method<Page<api::UserRole>, PageRequest> grants;
    /// Returns the grants of one user.
    const Method<Page<api::UserRole>, QUuid, PageRequest> grantsOf;
    /// Returns the grants of one role.
    const Method<Page<api::UserRole>, QUuid, PageRequest> grantsOfRole;
    /// Sends the user, role and scope of the grant.
    const Method<api::UserRole, api::UserRole, KeyText> grant;
    const Method<void, QUuid> revoke;
};

} // namespace sb::client
