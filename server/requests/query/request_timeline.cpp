#include "server/requests/query/request_timeline.h"

#include "server/audit/change_event.h"
#include "server/platform/common/not_found.h"
#include "server/requests/decide/comment_repository.h"
#include "server/requests/query/request_event_repository.h"
#include "server/requests/query/thread_rules.h"
#include "server/requests/request_permissions.h"
#include "server/requests/request_visibility.h"

namespace sb::services {

using core::Result;
using storage::Transaction;

Result<domain::KeyPage<api::TimelineEvent>>
RequestTimeline::page(const domain::CallContext &call, const QUuid &requestId,
                      const domain::KeyPageRequest &page) const
{
    using Thread = domain::KeyPage<api::TimelineEvent>;
    return m_unitOfWork.read([&](Transaction &tx) -> Result<Thread> {
        auto found = storage::requests::findForTimeline(tx, requestId);
        if (!found || !mayRead(tx, call.actor, *found))
            return notVisible(u"request");
        domain::AccessRequest &request = *found;
        domain::hideUndo(call.actor, request);
        auto events = storage::request_events::pageOfRequest(tx, requestId, page);
        if (!domain::maySeeRollout(call.actor, request.requesterId))
            std::erase_if(events.items, domain::isAboutRollout);
        const auto comments = request.commentCount > 0
                                  ? storage::comments::listByRequest(tx, requestId)
                                  : std::vector<api::Comment>();
        Thread thread{.items = domain::threadOf(events.items, request, comments),
                      .next = events.next};
        if (!thread.next)
            domain::addUndoToThread(thread.items, request);
        return thread;
    });
}

} // namespace sb::services
