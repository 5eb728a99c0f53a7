// Creates the job that sends an approved request to an agent.
#pragma once

#include "server/requests/access_request.h"
#include "server/requests/decide/newer_values.h"
#include "shared/api/job.h"
#include "shared/api/job_payload.h"

#include <optional>
#include <vector>

#include <QUuid>

namespace sb::domain {

/// What a job needs besides its request.
struct JobInputs
{
    /// The stored values of a patch.
    std::vector<api::WrapOfKey> wraps = {};
    std::vector<NewerValue> newerValues = {};
};

struct RequestJob : api::Job
{
    /// The job only goes to an agent whose claim lists these abilities (space-separated). Any other
    /// agent would skip the part of the payload it doesn't understand.
    std::optional<QString> requiredAbility = {};
};

/// Returns a queued job. Only agents for the request's provider and cluster, if known, may claim
/// it.
RequestJob jobFor(const AccessRequest &request, const JobInputs &inputs, const QUuid &jobId);

} // namespace sb::domain
