// Takes the lock files of agents, and checks signatures against them.
#pragma once

#include "server/platform/transactions/unit_of_work.h"
#include "shared/lock/order_rules.h"

namespace sb::services {

/// Stores the lock file of the calling agent. A change is audited. Returns InvalidValue.
[[nodiscard]] core::Result<void> reportLock(const UnitOfWork &unitOfWork,
                                            const domain::CallContext &call,
                                            const QJsonObject &content);

/// The agent of an order, and the number of approvals that it wants.
struct OrderTarget
{
    QUuid agentId = {};
    int approvals = 0;
};

/// Returns NotInLock unless the caller has made the signature, and the agent will count it in this
/// role.
[[nodiscard]] core::Result<OrderTarget> checkSignature(storage::Transaction &tx,
                                                       const domain::Caller &caller,
                                                       const lock::Order &order,
                                                       const QString &signature, lock::Role role);

} // namespace sb::services
