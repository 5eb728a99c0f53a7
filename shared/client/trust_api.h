// Typed client for the trusts of a service account.
#pragma once

#include "shared/api/trust.h"
#include "shared/client/typed_response.h"

namespace sb::client {

class TrustApi
{
public:
    /// `broker` must outlive this object and its calls.
    explicit TrustApi(const BrokerClient &broker);

    /// The first argument of each method is the account.
    const Method<Page<api::Trust>, QUuid, PageRequest> list;
    const Method<api::Trust, QUuid, api::Trust, KeyText> create;
    const Method<void, QUuid, QUuid> remove;
};

} // namespace sb::client
