// For the form of a new workflow.
#pragma once

#include "shared/client/broker_client.h"

#include <QStringList>

namespace sb::client {

/// Asks in a dry run which channels the server gives a new workflow that names none.
void askForUsualChannels(const BrokerClient &broker, QObject *context,
                         const ResponseCallback<QStringList> &callback);

} // namespace sb::client
