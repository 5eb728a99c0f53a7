// Output of one secret: its place, its keys, its requests and its history. Never a value.
#pragma once

#include "cli/core/session.h"
#include "shared/api/request_summary.h"

namespace sb::cli {

/// Returns such as `310 days overdue, change waits`.
[[nodiscard]] QString tagsText(const std::vector<api::RequestTag> &tags);

/// Asks for the keys anew, and waits a moment for the agent's answer. Returns the exit code.
[[nodiscard]] int showSecret(Session &session, const QString &id);

/// Shows a page of the history. Returns the exit code.
[[nodiscard]] int showHistory(Session &session, const QJsonValue &entries);

} // namespace sb::cli
