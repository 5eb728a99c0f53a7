#include "server/requests/query/request_timeline.h"

#include "server/audit/change_event.h"
#include "server/platform/common/not_found.h"
#include "server/requests/query/request_event_repository.h"
#include "server/requests/request_permissions.h"
#include "server/requests/request_visibility.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::failure;
using core::Result;
using storage::Transaction;

Result<domain::KeyPage<api::AuditEvent>>
RequestTimeline::page(const domain::CallContext &call, const QUuid &requestId,
                      const domain::KeyPageRequest &page) const
{
    return m_unitOfWork.read([&](Transaction &tx) -> Result<domain::KeyPage<api::AuditEvent>> {
        const auto request = ifVisible(storage::requests::find(tx, requestId), call.actor);
        if (!request)
            return failure(request);
        auto events = storage::request_events::pageOfRequest(tx, requestId, page);
        if (!domain::maySeeRollout(call.actor, request->requesterId))
            std::erase_if(events.items, domain::isAboutRollout);
        return events;
    });
}

} // namespace sb::services
