#include "server/requests/decide/similar_requests.h"

namespace sb::domain {

using namespace Qt::StringLiterals;

QString whyNotSimilar(const api::AccessRequest &first, const api::AccessRequest &request)
{
    if (first.setId || request.setId) {
        return first.setId == request.setId
                   ? QString()
                   : u"Requests in a set can only be reviewed with the rest of that set."_s;
    }
    if (request.isSigned())
        return u"Requests for locked secrets must be reviewed individually."_s;
    if (request.deletesSecret)
        return u"Delete requests must be reviewed individually."_s;
    if (request.isProduction())
        return u"Production requests must be reviewed individually."_s;
    if (request.projectId.value_or(QUuid()).isNull() ||
        request.environment.value_or(QString()).isEmpty())
        return u"Requests without an environment must be reviewed individually."_s;
    if (!request.environmentType)
        return u"Requests created before server version 0.3.0 must be reviewed individually "
               u"because they may be for production."_s;
    if (request.requesterId != first.requesterId)
        return u"Only requests from the same requester can be reviewed together."_s;
    if (request.projectId != first.projectId || request.environment != first.environment)
        return u"Only requests for the same environment can be reviewed together."_s;
    return {};
}

QString similarityKeyOf(const api::AccessRequest &request)
{
    if (request.setId || !whyNotSimilar(request, request).isEmpty())
        return {};
    return u"%1/%2/%3"_s.arg(request.requesterId.toString(QUuid::WithoutBraces),
                             request.projectId.value_or(QUuid()).toString(QUuid::WithoutBraces),
                             request.environment.value_or(QString()));
}

} // namespace sb::domain
