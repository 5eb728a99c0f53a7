#include "server/maintenance/kms_handler.h"

#include "server/platform/rest/object_response.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;
using http::orRefuse;
using http::Request;
using http::Response;

namespace {

constexpr std::int64_t usualBatch = 50;
constexpr std::int64_t largestBatch = 200;

} // namespace

Response KmsHandler::status(const Request &) const
{
    return respondWith(orRefuse(m_rewrap.status()));
}

Response KmsHandler::rewrap(const Request &request) const
{
    QUuid after;
    std::int64_t limit = usualBatch;
    readOptionalBody(request, codec::Strictness::Strict, [&](codec::ObjectReader &body) {
        after = body.uuid(u"after").value_or(QUuid());
        limit = body.integer(u"limit").value_or(usualBatch);
        if (limit < 1 || limit > largestBatch)
            body.fault(body.pointerTo(u"limit"),
                       u"must be a whole number from 1 to %1"_s.arg(largestBatch));
    });
    return respondWith(orRefuse(m_rewrap.rewrap(request.call, after, static_cast<int>(limit))));
}

} // namespace sb::handlers
