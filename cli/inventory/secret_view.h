// Shows one secret with its location, keys, requests and history. Never shows a value.
#pragma once

#include "cli/core/session.h"
#include "shared/api/request_summary.h"

namespace sb::cli {

/// Returns a string such as `310 days overdue, change waits`.
[[nodiscard]] QString tagsText(const std::vector<api::RequestTag> &tags);

/// Shows a secret, after asking an agent to refresh its keys and briefly waiting for the result.
/// Returns the exit code.
[[nodiscard]] int showSecret(Session &session, const QString &id);

/// Shows a page of the history. Returns the exit code.
[[nodiscard]] int showHistory(Session &session, const QJsonValue &entries);

} // namespace sb::cli
