// Lists the values of a read, or of its whole set, in one call.
#pragma once

#include "shared/api/listed_wrap.h"
#include "shared/client/broker_client.h"
#include "shared/client/typed_response.h"

namespace sb::client {

/// With `withSet`, covers the executed members of the request's set of reads.
void listWraps(const BrokerClient &broker, const QUuid &requestId, bool withSet, QObject *context,
               ResponseCallback<Page<api::ListedWrap>> callback);

} // namespace sb::client
