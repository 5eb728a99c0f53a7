#pragma once

#include "server/platform/sweepers/sweeper.h"
#include "server/requests/decide/request_decision.h"
#include "server/requests/request_expiry.h"

namespace sb::sweepers {

/// Expires requests and values, sends reminders about expiring values, and approves requests that
/// reach their quorum without a new vote.
void addRequestSweepers(Sweepers &sweepers, const services::RequestExpiry &expiry,
                        const services::RequestDecision &decision,
                        std::chrono::milliseconds requestInterval,
                        std::chrono::milliseconds wrapInterval);

/// Queues removal jobs for temporary database users that have ended, and requeues failed ones.
void addDatabaseUserSweeper(Sweepers &sweepers, const services::UnitOfWork &unitOfWork,
                            std::chrono::milliseconds jobInterval);

} // namespace sb::sweepers
