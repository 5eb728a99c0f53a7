// Comments on requests.
#pragma once

#include "cli/core/session.h"

namespace sb::cli {

/// Prints them in full, for people. Returns false if there are none.
bool printComments(Session &session, const QString &requestId);

} // namespace sb::cli
