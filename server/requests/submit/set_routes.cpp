#include "server/platform/http/error_mapping.h"
#include "server/platform/rest/routes.h"
#include "server/requests/plain/plain_change_rules.h"
#include "server/requests/request_body.h"
#include "server/requests/routes.h"
#include "server/requests/submit/set_submission.h"
#include "shared/api/request_text.h"

namespace sb::handlers {

namespace {

/// Twice the usual limit, so that a set can hold 50 values of 64 KiB in base64.
constexpr qint64 setBodyLimit = 8LL * 1024 * 1024;

Response respondWithNewSet(const QString &pagesUrl, std::vector<domain::AccessRequest> members)
{
    std::vector<api::AccessRequest> shown;
    shown.reserve(members.size());
    for (api::AccessRequest &member : members) {
        member.approvals.reset();
        member.url = api::requestUrl(pagesUrl, member.id);
        shown.push_back(std::move(member));
    }
    Response response = respondWith(shown);
    response.status = 201;
    return response;
}

Response respondWithChecks(const Request &request, const std::vector<services::MemberCheck> &checks)
{
    codec::JsonWriter json;
    json.beginObject().key(u"members").beginArray();
    for (const auto &[preview, undoPreview, refusal, plainKeys] : checks) {
        json.beginObject();
        if (preview)
            api::writeObject(json.key(u"preview"), *preview);
        if (undoPreview)
            api::writeObject(json.key(u"undo_preview"), *undoPreview);
        if (!plainKeys.isEmpty())
            json.field(u"plain_keys", plainKeys)
                .field(u"plain_text", domain::plainKeysText(plainKeys));
        if (refusal)
            json.key(u"problem").raw(http::problem(*refusal, request.call.requestId).body);
        json.endObject();
    }
    return Response::json(json.endArray().endObject().take());
}

} // namespace

void addSetRoutes(Routes &routes, const services::SetSubmission &sets, const QString &pagesUrl)
{
    routes.post(paths::requestSets,
                {.permission = permissions::secretRequest,
                 .idempotency = Idempotency::Replay,
                 .bodyLimit = setBodyLimit},
                [&](const Request &request) {
                    auto members = setMembersFrom(request, api::minSetSize);
                    return respondWithNewSet(
                        pagesUrl, orRefuse(sets.submit(request.call, std::move(members))));
                });

    routes.post(paths::requestSetsCheck,
                {.permission = permissions::secretRequest, .bodyLimit = setBodyLimit},
                [&](const Request &request) {
                    return respondWithChecks(
                        request, orRefuse(sets.check(request.call, setMembersFrom(request, 1))));
                });
}

} // namespace sb::handlers
