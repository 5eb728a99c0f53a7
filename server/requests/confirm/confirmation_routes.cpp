// The right to decide depends on the requests, so the routes don't require a permission.
#include "server/platform/rest/routes.h"
#include "server/requests/confirm/decision_service.h"
#include "server/requests/routes.h"
#include "shared/api/request_text.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;

namespace {

api::DecisionInput decisionFrom(const Request &request)
{
    const auto body = orRefuse(request.jsonObject());
    auto input = orRefuse(api::newObjectFrom<api::DecisionInput>(body.root()));
    // A program that has lost its token must not skip the check unnoticed.
    if (input.seen.isEmpty() && body.root().member(u"seen"))
        http::refuse(core::ErrorCode::InvalidValue, u"must not be empty"_s, u"/seen"_s);
    return input;
}

} // namespace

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
        orRefuse(decisions.checkVisible(request.call, decisionFrom(request).requestIds));
        return Response::noContent();
    };
    routes.post(paths::decisions, {.idempotency = Idempotency::Replay, .replayCheck = checkReplay},
                [&](const Request &request) {
                    auto decided = orRefuse(decisions.decide(request.call, decisionFrom(request)));
                    for (api::AccessRequest &one : decided) {
                        one.approvals.reset();
                        one.url = api::requestUrl(pagesUrl, one.id);
                    }
                    return respondWith(decided);
                });
}

} // namespace sb::handlers
