#include "server/policies/policy_handler.h"

#include "server/platform/rest/object_response.h"

namespace sb::handlers {

using api::WrittenPolicy;
using http::orRefuse;
using http::Request;
using http::Response;

namespace {

const std::vector<domain::KeyKind> policySortKeys{domain::KeyKind::Integer,
                                                  domain::KeyKind::Integer, domain::KeyKind::Uuid};

} // namespace

Response PolicyHandler::create(const Request &request) const
{
    const auto policy = newObjectFrom<WrittenPolicy>(request);
    return respondWith(orRefuse(m_policies.create(request.call, policy)), 201);
}

Response PolicyHandler::list(const Request &request) const
{
    const auto page = orRefuse(keyPageRequestOf(request, policySortKeys));
    return respondWithPage(request, orRefuse(m_policies.list(request.call, page)));
}

Response PolicyHandler::get(const Request &request) const
{
    return respondWith(orRefuse(m_policies.get(request.call, idOf(request))));
}

Response PolicyHandler::replace(const Request &request) const
{
    const QUuid id = idOf(request);
    const auto match = orRefuse(ifMatchOf(request));
    const auto policy = replacementFrom<WrittenPolicy>(request);
    return respondReplaced(request, orRefuse(m_policies.update(request.call, id, policy, match)));
}

Response PolicyHandler::remove(const Request &request) const
{
    return removeFrom(m_policies, request);
}

Response PolicyHandler::lint(const Request &) const
{
    return respondWith(orRefuse(m_policies.lint()));
}

Response PolicyHandler::approvers(const Request &request) const
{
    return respondWith(orRefuse(m_policies.approvers(idOf(request))));
}

} // namespace sb::handlers
