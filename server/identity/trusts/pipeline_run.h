// Describes to approvers the pipeline that made a request.
#pragma once

#include "shared/api/trust.h"

namespace sb::domain {

/// Returns `trust` and `issuer`, plus whichever of `subject`, `repository`, `ref`, `commit`,
/// `workflow`, `event`, `run` and `started_by` the token provides.
[[nodiscard]] QJsonObject pipelineRunOf(const api::Trust &trust, const QJsonObject &token);

/// Returns a sentence that describes the run, or an empty string if there is no run.
[[nodiscard]] QString pipelineText(const QJsonObject &run);

} // namespace sb::domain
