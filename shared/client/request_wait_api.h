// Typed client for the calls that wait for requests and sets to change.
#pragma once

#include "shared/api/access_request.h"
#include "shared/client/typed_response.h"
#include "shared/contract/request_states.h"

#include <map>

namespace sb::client {

/// The result of a wait. It has no value if nothing changed in time.
template <typename T> struct Awaited
{
    std::optional<T> value = {};
    EntityTag entityTag = {};
};

/// A value for each target that changes whenever the target does.
using StateTags = std::map<contract::WaitTarget, QByteArray>;

/// Each method takes the tag from its previous result. With an empty tag, it doesn't wait.
class RequestWaitApi
{
public:
    /// `broker` must outlive this object.
    explicit RequestWaitApi(const BrokerClient &broker);

    const Method<Awaited<api::AccessRequest>, QUuid, EntityTag> request;
    /// Returns the current members with their summaries, newest first.
    const Method<Awaited<Page<api::AccessRequest>>, QUuid, EntityTag> set;
    /// Waits for any of the targets, and omits those that the caller may not see.
    const Method<Awaited<StateTags>, std::vector<contract::WaitTarget>, EntityTag> states;
};

} // namespace sb::client
