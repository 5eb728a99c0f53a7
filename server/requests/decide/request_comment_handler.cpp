#include "server/requests/decide/request_comment_handler.h"

#include "server/platform/rest/object_response.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;

http::Response RequestCommentHandler::add(const http::Request &request) const
{
    const QUuid id = idOf(request);
    const auto comment = newObjectFrom<api::Comment>(request);
    return respondWith(http::orRefuse(m_comments.add(request.call, id, comment.text)), 201);
}

http::Response RequestCommentHandler::list(const http::Request &request) const
{
    return respondWith(http::orRefuse(m_comments.list(request.call, idOf(request))));
}

http::Response RequestCommentHandler::redact(const http::Request &request) const
{
    const QUuid id = idOf(request);
    std::optional<QUuid> commentId;
    auto part = domain::TextPart::Justification;
    readOptionalBody(request, codec::Strictness::Strict, [&](codec::ObjectReader &reader) {
        commentId = reader.uuid(u"comment_id");
        if (commentId)
            part = domain::TextPart::Comment;
        const auto word = reader.text(u"part");
        if (!word)
            return;
        const auto named = domain::fromWord<domain::TextPart>(*word);
        if (commentId)
            reader.fault(reader.pointerTo(u"part"), u"cannot be given together with comment_id"_s);
        else if (!named || named == domain::TextPart::Comment)
            reader.fault(reader.pointerTo(u"part"),
                         u"must be justification, notes, rejection, emergency or review"_s);
        else
            part = *named;
    });
    http::orRefuse(m_comments.redact(request.call, id, part, commentId));
    return http::Response::noContent();
}

} // namespace sb::handlers
