// Routes that compare two secrets or two folders.
#include "server/platform/rest/prefer_header.h"
#include "server/platform/rest/query_values.h"
#include "server/platform/rest/routes.h"
#include "server/requests/compare/comparisons.h"
#include "server/requests/query/request_watch.h"
#include "server/requests/routes.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;

namespace {

Response respondWithComparison(const Request &request, const services::Comparisons &comparisons,
                               services::RequestWatch &watch)
{
    for (const QString &name : {names::left, names::right, names::since}) {
        if (request.queryText(name).value_or(QString()).isEmpty())
            http::refuse(core::ErrorCode::InvalidQuery, u"is required"_s, name);
    }
    const core::Timestamp since = orRefuse(timeQuery(request, names::since)).value();
    const auto [comparison, awaited] =
        orRefuse(comparisons.get(request.call,
                                 {.left = request.queryText(names::left).value(),
                                  .right = request.queryText(names::right).value()},
                                 since));
    Response response = respondWith(comparison);
    const auto timeout = waitPreferenceOf(request);
    if (awaited.isEmpty() || timeout.count() == 0)
        return response;
    // A watcher without targets counts toward the limits for waiting calls. It also makes the
    // handler run again when the time is up, so the progress is current.
    if (const auto watcher = watch.add(request.call.actor, {}))
        response.wait = {.timeout = timeout,
                         .mayHaveResult = [&comparisons, watcher, ids = awaited,
                                           since] { return !comparisons.isAnyAwaited(ids, since); },
                         .prepareChecks = [&watch] { watch.check(); }};
    else
        response.pause = services::RequestWatch::pauseWithoutRoom;
    return response;
}

} // namespace

void addComparisonRoutes(Routes &routes, const services::Comparisons &comparisons,
                         services::RequestWatch &watch)
{
    routes.post(paths::comparisons,
                {.permission = permissions::secretList, .bodyLimit = smallBodyLimit},
                [&](const Request &request) {
                    return respondWith(orRefuse(comparisons.start(
                        request.call, newObjectFrom<api::ComparisonInput>(request))));
                });

    routes.get(
        paths::comparisons,
        {.permission = permissions::secretList, .query = {names::left, names::right, names::since}},
        [&](const Request &request) { return respondWithComparison(request, comparisons, watch); });
}

} // namespace sb::handlers
