// Table of applications and their progress with a changed secret.
#pragma once

#include "console/tables/row_table_model.h"
#include "shared/api/gitops.h"

namespace sb::console {

[[nodiscard]] std::vector<Column<api::GitopsObservation>> rolloutColumns();
/// Text for `queued`, `active`, `applied`, `failed` and `applied_unverified`.
[[nodiscard]] QString labelOfRollout(const api::OpenEnum<api::PollingState> &state);
/// Text for the evidence that a change is applied, e.g. `operation_finished`.
[[nodiscard]] QString labelOfEvidence(const api::OpenEnum<api::RolloutEvidence> &evidence);

} // namespace sb::console
