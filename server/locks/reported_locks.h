// Stores the lock files that agents report, and checks signatures against them.
#pragma once

#include "server/platform/transactions/unit_of_work.h"
#include "shared/lock/order_rules.h"

namespace sb::services {

/// Stores the calling agent's lock file, and audits it if it changed. Returns InvalidValue for an
/// invalid file.
[[nodiscard]] core::Result<void> reportLock(const UnitOfWork &unitOfWork,
                                            const domain::CallContext &call,
                                            const QJsonObject &content);

/// The agent that an order is for, and the number of approvals that its lock file requires.
struct OrderTarget
{
    QUuid agentId = {};
    int approvals = 0;
};

/// Returns NotInLock unless the signature is the caller's own and the agent will accept it for this
/// role.
[[nodiscard]] core::Result<OrderTarget> checkSignature(storage::Transaction &tx,
                                                       const domain::Caller &caller,
                                                       const lock::Order &order,
                                                       const QString &signature, lock::Role role);

} // namespace sb::services
