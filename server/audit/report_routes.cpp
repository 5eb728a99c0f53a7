#include "server/audit/report_export.h"
#include "server/audit/routes.h"
#include "server/platform/common/email_rules.h"
#include "server/platform/rest/query_values.h"
#include "server/platform/rest/routes.h"
#include "shared/api/location.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;

namespace {

storage::ReportFilter reportFilterFrom(const Request &request)
{
    storage::ReportFilter filter{.projectId = orRefuse(uuidQuery(request, names::projectId)),
                                 .environmentType = orRefuse(enumQuery<api::EnvironmentType>(
                                     request, names::environmentType)),
                                 .since = orRefuse(timeQuery(request, names::since)),
                                 .until = orRefuse(timeQuery(request, names::until))};
    // Reject an empty range, because the empty report would look like a period in which nothing
    // happened.
    if (filter.since && filter.until && *filter.until <= *filter.since)
        http::refuse(core::ErrorCode::InvalidQuery, u"must be later than “since”"_s, names::until);
    return filter;
}

storage::ExposedUserFilter exposedUserFilterFrom(const Request &request)
{
    storage::ExposedUserFilter filter{.userId = orRefuse(uuidQuery(request, names::userId))};
    if (const auto email = request.queryText(names::email))
        filter.email = domain::normalisedEmail(*email);
    if (filter.userId && filter.email)
        http::refuse(core::ErrorCode::InvalidQuery, u"cannot be combined with “user_id”"_s,
                     names::email);
    return filter;
}

template <typename Wanted, typename Load>
Response respondWithReport(const Request &request, const Wanted &wanted, const Load &load,
                           int batchSize = maxPageSize)
{
    const auto list = [&](const Wanted &page) {
        auto found = orRefuse(load(page));
        auto rows = std::exchange(found.report.items, {});
        return WrappedPage{std::move(rows), found.next, respondWith(found.report).body};
    };
    return respondWithPage(request, wanted, list, batchSize);
}

} // namespace

void addReportRoutes(Routes &routes, const services::ReportExport &reports)
{
    routes.get(paths::accessReport,
               {.permission = permissions::auditRead,
                .query = {names::projectId, api::onlyWarningsQuery, names::limit, names::cursor}},
               [reports](const Request &request) {
                   const auto project = orRefuse(uuidQuery(request, names::projectId));
                   const auto wanted = orRefuse(
                       keyPageRequestOf(request, {domain::KeyKind::Text, domain::KeyKind::Uuid}));
                   if (orRefuse(flagQuery(request, api::onlyWarningsQuery)))
                       return respondWith(reports.accessWarnings());
                   return respondWithReport(request, wanted, [&](const auto &page) {
                       return reports.access(request.call, project, page);
                   });
               });

    routes.get(paths::requestsReport,
               {.permission = permissions::requestReadAll,
                .query = {names::projectId, names::environmentType, names::since, names::until,
                          names::limit, names::cursor}},
               [reports](const Request &request) {
                   const auto filter = reportFilterFrom(request);
                   const auto wanted = orRefuse(pageRequestOf(request));
                   const auto load = [&](const auto &page) {
                       return reports.requests(request.call, filter, page);
                   };
                   return respondWithReport(request, wanted, load, largeRowsPerBatch);
               });

    routes.get(paths::knownValuesReport,
               {.permission = permissions::auditRead,
                .query = {names::email, names::userId, names::limit, names::cursor}},
               [reports](const Request &request) {
                   using domain::KeyKind;
                   const auto filter = exposedUserFilterFrom(request);
                   const auto wanted = orRefuse(keyPageRequestOf(
                       request, {KeyKind::Text, KeyKind::Uuid, KeyKind::Text, KeyKind::Text}));
                   return respondWithReport(request, wanted, [&](const auto &page) {
                       return reports.knownValues(request.call, filter, page);
                   });
               });
}

} // namespace sb::handlers
