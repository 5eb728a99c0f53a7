// Words for the numbers of a workflow.
#pragma once

#include "console/texts/scope_text.h"
#include "shared/api/workflow.h"

namespace sb::console {

/// Returns e.g. `2 from the role “approver”`.
[[nodiscard]] QString quorumText(const api::Workflow &workflow, const NameOf &nameOf);
/// Returns `1 from “team” and 1 from “security”`, also for a workflow that is not saved.
[[nodiscard]] QString groupsText(const api::Workflow &workflow, const NameOf &nameOf);
/// Returns e.g. `14 days`, `1 hour 30 minutes` or `20 seconds`.
[[nodiscard]] QString durationText(std::int64_t seconds);
/// Returns e.g. `E-mail` for `email`.
[[nodiscard]] QString wordOfChannelKind(const QString &kind);
/// Returns a line for each notification channel, e.g. `E-mail: approvers`.
[[nodiscard]] QString channelsText(const QStringList &channels);

} // namespace sb::console
