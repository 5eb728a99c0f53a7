// Notifications that the requester sends about their pending request. Rejected calls are audited.
#pragma once

#include "server/requests/notification_event.h"
#include "server/requests/query/request_query.h"

namespace sb::services {

/// Queues the notifications for `event`, which is Reminded or EmergencyCalled. Returns NotFound,
/// Forbidden, MissingPermission, NotPending or WrongState.
[[nodiscard]] core::Result<domain::AccessRequest>
remindOfRequest(const UnitOfWork &unitOfWork, const RequestQuery &query,
                const domain::CallContext &call, const QUuid &id, domain::NotificationEvent event);

} // namespace sb::services
