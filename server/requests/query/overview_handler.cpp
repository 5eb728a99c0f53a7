#include "server/requests/query/overview_handler.h"

#include "server/platform/rest/object_response.h"
#include "server/platform/rest/query_values.h"
#include "shared/contract/routes.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using http::Request;
using http::Response;
namespace names = contract::query_names;

namespace {

constexpr int usualDays = 14;
/// The time of a call grows with the number of requests in these days.
constexpr int maxDays = 31;

int daysOf(const Request &request)
{
    const int days = http::orRefuse(wholeNumberQuery(request, names::days)).value_or(usualDays);
    if (days < 1 || days > maxDays)
        http::refuse(ErrorCode::InvalidQuery, u"must be a whole number from 1 to %1"_s.arg(maxDays),
                     names::days);
    return days;
}

QTimeZone zoneOf(const Request &request)
{
    const auto name = request.queryText(names::timeZone);
    QTimeZone zone = name ? QTimeZone(name->toUtf8()) : QTimeZone::utc();
    if (!zone.isValid())
        http::refuse(ErrorCode::InvalidQuery,
                     u"must be the name of a time zone, such as Europe/Berlin"_s, names::timeZone);
    return zone;
}

} // namespace

Response OverviewHandler::get(const Request &request) const
{
    const int days = daysOf(request);
    return respondWith(http::orRefuse(m_query.read(request.call, days, zoneOf(request))));
}

} // namespace sb::handlers
