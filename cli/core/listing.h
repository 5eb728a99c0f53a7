// Shared code of commands that list objects page by page.
#pragma once

#include "cli/core/command_table.h"
#include "cli/core/session.h"

#include <functional>

namespace sb::cli {

/// Adds the options for paging to a list's own options.
[[nodiscard]] std::vector<Option> withPaging(std::vector<Option> options);

/// Prints on standard error how to get the next page, if there is one.
void printHowToContinue(const client::JsonResponse &page);

/// Returns `filters` plus the query parameters for `--limit` and `--cursor`.
[[nodiscard]] client::Query pageQuery(const Invocation &given, client::Query filters);

/// Returns the query parameters for `--since` and `--until`.
[[nodiscard]] client::Query periodQuery(const Invocation &given);

/// Shows one page, and prints to standard error how to get the next. At a terminal, each row is
/// first passed through `forPeople`, which can add human-readable text. Returns the exit code.
[[nodiscard]] int showPage(Session &session, const client::JsonResponse &page,
                           const std::vector<Column> &columns,
                           const std::function<QJsonObject(QJsonObject)> &forPeople = {});

} // namespace sb::cli
