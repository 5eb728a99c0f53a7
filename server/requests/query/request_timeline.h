// History of a request, based on its audit events.
#pragma once

#include "server/platform/common/key_page.h"
#include "server/platform/transactions/unit_of_work.h"
#include "shared/api/access_request.h"

namespace sb::services {

class RequestTimeline
{
public:
    explicit RequestTimeline(const UnitOfWork &unitOfWork) : m_unitOfWork(unitOfWork) {}

    /// Lists events, oldest first, without rejected calls. Only the requester sees events about
    /// rollouts, so pages for other users can be shorter. Returns NotFound if the request doesn't
    /// exist or the caller may not see it.
    [[nodiscard]] core::Result<domain::KeyPage<api::TimelineEvent>>
    page(const domain::CallContext &call, const QUuid &requestId,
         const domain::KeyPageRequest &page) const;

private:
    const UnitOfWork &m_unitOfWork;
};

} // namespace sb::services
