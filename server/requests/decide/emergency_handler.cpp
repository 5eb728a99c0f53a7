#include "server/requests/decide/emergency_handler.h"

#include "server/platform/rest/object_response.h"
#include "shared/api/request_text.h"

namespace sb::handlers {

namespace {

QString onlyTextOf(const http::Request &request, QStringView member)
{
    const auto body = http::orRefuse(request.jsonObject());
    codec::ObjectReader reader(body.root());
    QString text = reader.requiredText(member);
    http::orRefuse(reader.finish());
    return text;
}

} // namespace

http::Response EmergencyHandler::answer(api::AccessRequest request) const
{
    request.approvals.reset();
    request.url = api::requestUrl(m_pagesUrl, request.id);
    return respondWith(request);
}

http::Response EmergencyHandler::approve(const http::Request &request) const
{
    const QUuid id = idOf(request);
    return answer(
        http::orRefuse(m_emergency.approve(request.call, id, onlyTextOf(request, u"reason"))));
}

http::Response EmergencyHandler::closeReview(const http::Request &request) const
{
    const QUuid id = idOf(request);
    return answer(
        http::orRefuse(m_emergency.closeReview(request.call, id, onlyTextOf(request, u"comment"))));
}

} // namespace sb::handlers
