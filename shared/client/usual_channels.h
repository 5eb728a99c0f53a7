// For the form of a new workflow.
#pragma once

#include "shared/client/people_api.h"

#include <QStringList>

namespace sb::client {

/// Asks in a dry run which channels the server gives a new workflow that names none.
void askForUsualChannels(const PeopleApi &people, QObject *context,
                         const PeopleCallback<QStringList> &callback);

} // namespace sb::client
