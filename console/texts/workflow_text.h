// Display texts for a workflow's settings.
#pragma once

#include "console/texts/scope_text.h"
#include "shared/api/workflow.h"

namespace sb::console {

/// Describes an unsaved workflow as the server would, e.g. `2 approvals from leads`.
[[nodiscard]] QString needsOf(const api::Workflow &workflow, const NameOf &nameOf);
/// Returns e.g. `14 days`, `1 hour 30 minutes` or `20 seconds`.
[[nodiscard]] QString durationText(std::int64_t seconds);
/// Returns e.g. `Email` for `email`.
[[nodiscard]] QString labelOfChannelKind(const QString &kind);
/// Returns e.g. `Email: approvers; Email: requester`.
[[nodiscard]] QString channelsText(const QStringList &channels);
/// Returns e.g. `2 keys shown without approval`.
[[nodiscard]] QString plainKeysText(const api::Workflow &workflow);

} // namespace sb::console
