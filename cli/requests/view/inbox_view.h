// Shows requests at a terminal, using the server's wording. The names of secrets and people are
// never truncated.
#pragma once

#include "cli/core/session.h"
#include "shared/api/access_request.h"

#include <QJsonArray>

namespace sb::cli {

/// Returns tags such as `[Production]` and `[! similar key]`. The `!` marks likely mistakes.
[[nodiscard]] QStringList bracketedTags(const api::AccessRequest &request);

/// Prints the request's summary sentence and tags, or its title if it has no summary.
void printSummary(const api::AccessRequest &request);

/// Prints requests in the inbox's format, with their status and in the given order. If a request
/// has no summary, its row lists its keys. `foldsSets` says whether the list was fetched with
/// `fold_sets`.
void printRequests(Session &session, const QJsonArray &rows, bool foldsSets);

/// Lists the deletes and restores on standard error, because piped output shows them as changes
/// without keys.
void noteDeletesAndRestores(const QJsonArray &rows);

/// Prints a few lines for each request of the page, the most urgent first. The page must
/// have been fetched with `fold_sets`. Returns the exit code.
[[nodiscard]] int showInbox(Session &session, const client::JsonResponse &page, bool isFiltered);

} // namespace sb::cli
