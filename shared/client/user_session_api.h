// Typed client for the sessions in which a user is signed in.
#pragma once

#include "shared/api/user_session.h"
#include "shared/client/typed_response.h"

namespace sb::client {

class UserSessionApi
{
public:
    /// `broker` must outlive this object.
    explicit UserSessionApi(const BrokerClient &broker);

    /// The first argument of each method is the user.
    const Method<Page<api::UserSession>, QUuid, PageRequest> list;
    const Method<void, QUuid, QUuid> end;
    /// Ends all sessions of the user, except the caller's own one.
    const Method<void, QUuid> endOthers;
};

} // namespace sb::client
