// Fetches the default notification channels for the new workflow form.
#pragma once

#include "shared/client/broker_client.h"

#include <QStringList>

namespace sb::client {

/// Uses a dry run to find out which channels the server assigns to a new workflow that doesn't
/// specify any.
void askForUsualChannels(const BrokerClient &broker, QObject *context,
                         const ResponseCallback<QStringList> &callback);

} // namespace sb::client
