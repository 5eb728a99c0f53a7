#include "server/platform/rest/prefer_header.h"
#include "server/platform/rest/query_values.h"
#include "server/platform/rest/routes.h"
#include "server/requests/query/policy_simulation.h"
#include "server/requests/query/request_explanation.h"
#include "server/requests/query/request_query.h"
#include "server/requests/query/request_timeline.h"
#include "server/requests/query/secret_history.h"
#include "server/requests/query/team_changes.h"
#include "server/requests/query/waiting_routes.h"
#include "server/requests/request_body.h"
#include "server/requests/routes.h"
#include "shared/api/request_text.h"

namespace sb::handlers {

namespace {

storage::RequestFilter requestFilterFrom(const Request &request)
{
    constexpr qsizetype maxSearchLength = 200;
    const QString search = request.queryText(names::search).value_or(QString());
    if (search.size() > maxSearchLength)
        http::refuse(core::ErrorCode::InvalidQuery,
                     QStringLiteral("must be at most %1 characters").arg(maxSearchLength),
                     names::search);
    return {.ids = orRefuse(idPrefixQuery(request)),
            .requesterId = orRefuse(uuidQuery(request, names::requesterId)),
            .status = orRefuse(enumQuery<api::RequestStatus>(request, names::status)),
            .type = orRefuse(enumQuery<api::RequestType>(request, names::type)),
            .projectId = orRefuse(uuidQuery(request, names::projectId)),
            .environment = request.queryText(names::environment),
            .since = orRefuse(timeQuery(request, names::since)),
            .until = orRefuse(timeQuery(request, names::until)),
            .mayDecide = orRefuse(flagQuery(request, names::mayDecide)),
            .runningAccess = orRefuse(flagQuery(request, names::runningAccess)),
            .withReviews = orRefuse(flagQuery(request, names::withReviews)),
            .toReview = orRefuse(flagQuery(request, names::toReview)),
            .secretId = orRefuse(uuidQuery(request, names::secretId)),
            .setId = orRefuse(uuidQuery(request, names::setId)),
            .isOpen = orRefuse(flagQuery(request, names::open)),
            .decidedByMe = orRefuse(flagQuery(request, names::decidedByMe)),
            .awaitsMe = orRefuse(flagQuery(request, names::awaitsMe)),
            .mayUseEmergency = orRefuse(flagQuery(request, names::mayUseEmergency)),
            .words = search.simplified().split(u' ', Qt::SkipEmptyParts),
            .foldsSets = orRefuse(flagQuery(request, names::foldSets))};
}

storage::ChangeFilter changeFilterFrom(const Request &request)
{
    // The caller's permissions are checked for each match, so a prefix must not match too many.
    constexpr qsizetype minPrefixLength = 4;
    const storage::ChangeFilter filter{.ids = orRefuse(idPrefixQuery(request)),
                                       .setId = orRefuse(uuidQuery(request, names::setId))};
    if (filter.ids.has_value() == filter.setId.has_value())
        http::refuse(core::ErrorCode::InvalidQuery,
                     QStringLiteral("is required without set_id, and not allowed with it"),
                     names::idPrefix);
    if (filter.ids && request.queryText(names::idPrefix).value().size() < minPrefixLength)
        http::refuse(core::ErrorCode::InvalidQuery,
                     QStringLiteral("must be at least %1 characters").arg(minPrefixLength),
                     names::idPrefix);
    return filter;
}

} // namespace

void addRequestQueryRoutes(Routes &routes, const services::RequestQuery &query,
                           const services::RequestExplainer &explainer,
                           const services::RequestTimeline &timeline, services::RequestWatch &watch,
                           const QString &pagesUrl)
{
    addRequestStatesRoute(routes, watch);

    routes.get(
        paths::requests,
        {.query =
             {names::idPrefix,  names::requesterId,   names::status,      names::type,
              names::projectId, names::environment,   names::since,       names::until,
              names::mayDecide, names::runningAccess, names::withReviews, names::toReview,
              names::secretId,  names::open,          names::decidedByMe, names::mayUseEmergency,
              names::awaitsMe,  names::search,        names::withSummary, names::limit,
              names::cursor,    names::setId,         names::foldSets}},
        [&](const Request &request) {
            const auto filter = requestFilterFrom(request);
            const bool withSummary = orRefuse(flagQuery(request, names::withSummary));
            const auto list = [&](const auto &page) {
                auto found = orRefuse(query.list(request.call, filter, page, withSummary));
                for (api::AccessRequest &item : found.items)
                    item.url = api::requestUrl(pagesUrl, item.id);
                return found;
            };
            const auto respond = [&] { return respondWithPage(request, list, largeRowsPerBatch); };
            if (!filter.setId || request.queryText(names::cursor))
                return respond();
            return respondOnceChanged(request, watch, {.id = *filter.setId, .isSet = true},
                                      respond);
        });

    routes.get(paths::request, [&](const Request &request) {
        const QUuid id = idOf(request);
        const bool withApprovers = preferenceOf(request, "approvers").has_value();
        return respondOnceChanged(request, watch, {.id = id}, [&] {
            auto found = orRefuse(query.getWithValueDetails(request.call, id, withApprovers));
            found.url = api::requestUrl(pagesUrl, found.id);
            return respondWith(found);
        });
    });

    routes.get(paths::requestExplain, [&](const Request &request) {
        return respondWith(orRefuse(explainer.explain(request.call, idOf(request))));
    });

    routes.get(paths::requestTimeline, paged, [&](const Request &request) {
        const QUuid id = idOf(request);
        auto wanted = orRefuse(
            keyPageRequestOf(request, {domain::KeyKind::Integer, domain::KeyKind::Integer}));
        // Default to the largest page size, which fits almost every request's whole timeline.
        if (!request.queryText(names::limit))
            wanted.limit = maxPageSize;
        return respondWithPage(request, wanted, [&](const auto &page) {
            return orRefuse(timeline.page(request.call, id, page));
        });
    });
}

void addSecretHistoryRoutes(Routes &routes, const services::UnitOfWork &unitOfWork)
{
    routes.get(paths::secretHistory,
               {.permission = permissions::secretList,
                .query = {names::type, names::since, names::key, names::limit, names::cursor}},
               [&](const Request &request) {
                   const storage::HistoryFilter filter{
                       .secretId = idOf(request),
                       .type = orRefuse(enumQuery<api::RequestType>(request, names::type)),
                       .since = orRefuse(timeQuery(request, names::since)),
                       .key = request.queryText(names::key)};
                   const auto list = [&](const auto &page) {
                       return orRefuse(
                           services::listSecretHistory(unitOfWork, request.call, filter, page));
                   };
                   return respondWithPage(request, list, largeRowsPerBatch);
               });

    routes.get(paths::changes,
               {.permission = permissions::secretRequest, .query = {names::idPrefix, names::setId}},
               [&](const Request &request) {
                   return respondWith(orRefuse(services::listTeamChanges(
                       unitOfWork, request.call, changeFilterFrom(request))));
               });
}

void addSimulationRoutes(Routes &routes, const services::PolicySimulation &simulation)
{
    routes.post(paths::policiesSimulate, {.permission = permissions::policyEdit},
                [&](const Request &request) {
                    return respondWith(
                        orRefuse(simulation.simulate(request.call, simulationFrom(request))));
                });
}

} // namespace sb::handlers
