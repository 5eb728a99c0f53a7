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

/// Shows one page of `path`. Prints on standard error how to get the next one. Returns the exit
/// code.
/// `forPeople` adds texts to each row at a terminal.
[[nodiscard]] int showPage(Session &session, const Invocation &given, const QString &path,
                           const client::Query &filters, const std::vector<Column> &columns,
                           const std::function<QJsonObject(QJsonObject)> &forPeople = {});

} // namespace sb::cli
