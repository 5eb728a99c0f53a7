// Requests in the words of the server, for people at a terminal. No name of a secret or a person is
// cut.
#pragma once

#include "cli/core/session.h"
#include "shared/api/access_request.h"

#include <QJsonArray>

namespace sb::cli {

/// Returns tags such as `[Production]` and `[! similar key]`. The mark is for likely mistakes.
[[nodiscard]] QStringList bracketedTags(const api::AccessRequest &request);

/// Prints the sentence of the request and its tags. Servers up to version 0.3.0 send neither, so
/// their requests get a title.
void printSummary(const api::AccessRequest &request);

/// Prints the rows of the inbox with each request's status, in the given order. The row of a
/// request without a summary names its keys. The members of a set share a row.
void printRequests(const QJsonArray &rows);

/// Names them on standard error. The columns for programs show them as changes without keys.
void noteDeletesAndRestores(const QJsonArray &rows);

/// Prints a few lines for each request of the page, the most urgent first. Returns the exit
/// code.
[[nodiscard]] int showInbox(Session &session, const client::JsonResponse &page, bool isFiltered);

} // namespace sb::cli
