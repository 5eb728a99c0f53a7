// Creates the job that sends an approved request to an agent.
#pragma once

#include "server/requests/access_request.h"
#include "server/requests/values/secret_wrap.h"
#include "shared/api/job.h"

#include <vector>

#include <QUuid>

namespace sb::domain {

/// Returns a queued job. Only agents for the request's provider and cluster, if known, may claim
/// it. `wraps` are the values of a patch. A read has none.
api::Job jobFor(const AccessRequest &request, const std::vector<SecretWrap> &wraps,
                const QUuid &jobId);

} // namespace sb::domain
