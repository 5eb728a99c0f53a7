#include "server/requests/values/timed_access_handler.h"

#include "server/platform/rest/object_response.h"
#include "shared/api/request_text.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;

http::Response TimedAccessHandler::answer(api::AccessRequest request, int status) const
{
    request.approvals.reset();
    request.url = api::requestUrl(m_pagesUrl, request.id);
    return respondWith(request, status);
}

http::Response TimedAccessHandler::revealAgain(const http::Request &request) const
{
    const QUuid id = idOf(request);
    QStringList keys;
    readOptionalBody(request, codec::Strictness::Strict, [&](codec::ObjectReader &reader) {
        api::readValue(reader, u"target_keys"_s, keys);
    });
    return answer(http::orRefuse(m_access.revealAgain(request.call, id, keys)), 201);
}

http::Response TimedAccessHandler::end(const http::Request &request) const
{
    return answer(http::orRefuse(m_access.end(request.call, idOf(request))), 200);
}

} // namespace sb::handlers
