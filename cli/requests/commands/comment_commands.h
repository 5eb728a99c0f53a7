// Comments on requests.
#pragma once

#include "cli/core/session.h"

namespace sb::cli {

void printComment(const api::Comment &comment);
/// Prints a request's comments in full, in human-readable form. Returns false if there are none.
bool printComments(Session &session, const QString &requestId);

} // namespace sb::cli
