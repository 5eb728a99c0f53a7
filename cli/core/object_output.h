// Prints objects of the API: tables for people at a terminal, unchanged columns for programs, or
// JSON.
#pragma once

#include "cli/core/session.h"

namespace sb::cli {

/// Implement Session::showList() and Session::showObject().
void printList(Session &session, const QJsonValue &list, const std::vector<Column> &columns);
void printObject(Session &session, const QJsonValue &object, const std::vector<Column> &columns);

} // namespace sb::cli
