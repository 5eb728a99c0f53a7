#include "server/platform/rest/query_values.h"
#include "server/platform/rest/routes.h"
#include "server/requests/query/calendar_days.h"
#include "server/requests/query/overview_query.h"
#include "server/requests/routes.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;
using core::ErrorCode;

namespace {

constexpr int usualDays = 14;
/// Limited because the call gets slower with the number of requests in the period.
constexpr int maxDays = 31;

int daysOf(const Request &request)
{
    const int days = orRefuse(wholeNumberQuery(request, names::days)).value_or(usualDays);
    if (days < 1 || days > maxDays)
        http::refuse(ErrorCode::InvalidQuery,
                     u"must be a whole number between 1 and %1"_s.arg(maxDays), names::days);
    return days;
}

QTimeZone zoneOf(const Request &request)
{
    const auto name = request.queryText(names::timeZone);
    QTimeZone zone = name ? domain::timeZoneFrom(*name) : QTimeZone::utc();
    if (!zone.isValid())
        http::refuse(ErrorCode::InvalidQuery, u"must be a time zone name, such as Europe/Berlin"_s,
                     names::timeZone);
    return zone;
}

} // namespace

void addOverviewRoutes(Routes &routes, const services::OverviewQuery &query)
{
    routes.get(paths::overview, {.query = {names::days, names::timeZone}},
               [&](const Request &request) {
                   const int days = daysOf(request);
                   return respondWith(orRefuse(query.read(request.call, days, zoneOf(request))));
               });
}

} // namespace sb::handlers
