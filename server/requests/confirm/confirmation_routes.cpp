// The right to decide depends on the requests, so the routes don't require a permission.
#include "server/platform/rest/routes.h"
#include "server/requests/confirm/decision_service.h"
#include "server/requests/routes.h"
#include "shared/api/request_text.h"

namespace sb::handlers {

void addConfirmationRoutes(Routes &routes, const services::DecisionService &decisions,
                           const QString &pagesUrl)
{
    routes.post(paths::decisionsPreview, {}, [&](const Request &request) {
        auto preview = orRefuse(
            decisions.preview(request.call, newObjectFrom<api::DecisionPreviewInput>(request)));
        for (api::DecisionItem &item : preview.items)
            item.request.url = api::requestUrl(pagesUrl, item.request.id);
        return respondWith(preview);
    });

    const auto checkReplay = [&](const Request &request) {
        orRefuse(decisions.checkVisible(request.call,
                                        newObjectFrom<api::DecisionInput>(request).requestIds));
        return Response::noContent();
    };
    routes.post(paths::decisions, {.idempotency = Idempotency::Replay, .replayCheck = checkReplay},
                [&](const Request &request) {
                    auto decided = orRefuse(
                        decisions.decide(request.call, newObjectFrom<api::DecisionInput>(request)));
                    for (api::AccessRequest &one : decided) {
                        one.approvals.reset();
                        one.url = api::requestUrl(pagesUrl, one.id);
                    }
                    return respondWith(decided);
                });
}

} // namespace sb::handlers
