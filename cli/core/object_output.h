// Prints API objects as readable tables at a terminal, as stable columns for scripts, or as JSON.
#pragma once

#include "cli/core/session.h"

namespace sb::cli {

/// The implementations of Session::showList() and Session::showObject().
void printList(Session &session, const QJsonValue &list, const std::vector<Column> &columns);
void printObject(Session &session, const QJsonValue &object, const std::vector<Column> &columns);

} // namespace sb::cli
