#include "server/platform/rest/routes.h"
#include "server/requests/decide/request_comments.h"
#include "server/requests/routes.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;

void addCommentRoutes(Routes &routes, const services::RequestComments &comments)
{
    const http::Handler list = [&](const Request &request) {
        return respondWith(orRefuse(comments.list(request.call, idOf(request))));
    };
    routes.get(paths::requestComments, list);

    routes.post(paths::requestComments, {.idempotency = Idempotency::Replay, .replayCheck = list},
                [&](const Request &request) {
                    const QUuid id = idOf(request);
                    const auto comment = newObjectFrom<api::Comment>(request);
                    return respondWith(orRefuse(comments.add(request.call, id, comment.text)), 201);
                });

    routes.post(
        paths::requestRedact,
        {.permission = permissions::userEdit, .idempotency = Idempotency::Replay},
        [&](const Request &request) {
            const QUuid id = idOf(request);
            std::optional<QUuid> commentId;
            auto part = domain::TextPart::Justification;
            readOptionalBody(request, codec::Strictness::Strict, [&](codec::ObjectReader &reader) {
                commentId = reader.uuid(u"comment_id");
                if (commentId)
                    part = domain::TextPart::Comment;
                const auto partName = reader.text(u"part");
                if (!partName)
                    return;
                const auto named = domain::fromName<domain::TextPart>(*partName);
                if (commentId)
                    reader.fault(reader.pointerTo(u"part"),
                                 u"cannot be combined with comment_id"_s);
                else if (!named || named == domain::TextPart::Comment)
                    reader.fault(reader.pointerTo(u"part"),
                                 u"must be justification, notes, rejection, emergency or review"_s);
                else
                    part = *named;
            });
            orRefuse(comments.redact(request.call, id, part, commentId));
            return Response::noContent();
        });
}

} // namespace sb::handlers
