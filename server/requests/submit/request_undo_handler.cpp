#include "server/requests/submit/request_undo_handler.h"

#include "server/platform/rest/claimed_identity.h"
#include "server/platform/rest/object_response.h"
#include "shared/api/request_text.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;

http::Response RequestUndoHandler::preview(const http::Request &request) const
{
    return respondWith(http::orRefuse(m_undo.preview(request.call, idOf(request))));
}

http::Response RequestUndoHandler::submit(const http::Request &request) const
{
    const QUuid id = idOf(request);
    const auto body = http::orRefuse(request.jsonObject());
    codec::ObjectReader reader(body.root());
    const auto requester = reader.text(u"requester_id");
    api::AccessRequest wanted;
    api::readValue(reader, u"justification"_s, wanted.justification);
    api::readValue(reader, u"not_before"_s, wanted.notBefore);
    api::readValue(reader, u"corrects_id"_s, wanted.correctsId);
    http::orRefuse(reader.finish());
    http::orRefuse(checkClaimedIdentity(request.call.actor, requester, u"/requester_id"_s));
    auto made = http::orRefuse(m_undo.submit(request.call, id, wanted));
    made.approvals.reset();
    made.url = api::requestUrl(m_pagesUrl, made.id);
    return respondWith(made, 201);
}

} // namespace sb::handlers
