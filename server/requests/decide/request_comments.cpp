#include "server/requests/decide/request_comments.h"

#include "server/platform/common/not_found.h"
#include "server/requests/decide/comment_repository.h"
#include "server/requests/decide/comment_rules.h"
#include "server/requests/key_rules.h"
#include "server/requests/outbox.h"
#include "server/requests/request_audit.h"
#include "server/requests/request_permissions.h"
#include "server/requests/request_visibility.h"
#include "server/requests/sets/set_state.h"
#include "server/requests/values/asked_value_rules.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::failure;
using core::Result;
using storage::Transaction;

namespace {

Result<domain::AccessRequest> ifVisibleOrSupplied(std::optional<domain::AccessRequest> request,
                                                  const domain::Caller &caller)
{
    if (request && domain::actsAsSupplier(*request, caller))
        return std::move(*request);
    return ifVisible(std::move(request), caller);
}

} // namespace

Result<api::Comment> RequestComments::add(const domain::CallContext &call, const QUuid &requestId,
                                          const QString &text) const
{
    static const QString action = u"request.comment"_s;
    if (const auto readable = domain::checkJustification(text, true, u"/text"_s); !readable)
        return failure(readable);
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<api::Comment>> {
        const domain::Caller &author = call.actor;
        const auto request =
            ifVisibleOrSupplied(storage::requests::findForUpdate(tx, requestId), author);
        if (!request)
            return failure(request);
        if (const auto may = domain::checkMayComment(*request, author); !may)
            return auditedRefusal(may.error(), action, requestResource(requestId), requestId);
        if (storage::comments::countOf(tx, requestId, author.id) >= domain::maxCommentsEach)
            return failure(core::ErrorCode::WrongState,
                           u"You have reached the limit of %1 comments on this request."_s.arg(
                               domain::maxCommentsEach));
        api::Comment comment{.id = QUuid::createUuid(),
                             .requestId = requestId,
                             .authorId = author.id,
                             .authorName = author.name.isEmpty() ? author.email : author.name,
                             .authorEmail = author.email,
                             .text = text};
        comment.createdAt = storage::comments::insert(tx, comment);
        const QStringList channels = storage::comments::channelsToNotify(tx, comment);
        storage::outbox::add(tx, requestId, domain::NotificationEvent::Commented, channels,
                             author.id);
        // Like the email that asked the suppliers for values, this reply is sent regardless of the
        // workflow's channels.
        const bool isReplyToSuppliers =
            author.id == request->requesterId && !request->askedValues.empty();
        const QStringList suppliers = isReplyToSuppliers && m_hasMailServer
                                          ? storage::comments::askingSuppliers(tx, requestId)
                                          : QStringList();
        storage::outbox::add(tx, requestId, domain::NotificationEvent::Answered, suppliers,
                             author.id);
        if (channels.isEmpty() && suppliers.isEmpty())
            comment.nobodyIsTold = true;
        // The audit trail is exported and can't be changed, so free text stays out of it.
        AuditEvent event =
            requestEvent(action, requestId, {{u"comment_id"_s, core::toText(comment.id)}});
        return Audited<api::Comment>(std::move(comment), std::move(event));
    });
}

Result<std::vector<api::Comment>> RequestComments::list(const domain::CallContext &call,
                                                        const QUuid &requestId) const
{
    return m_unitOfWork.read([&](Transaction &tx) -> Result<std::vector<api::Comment>> {
        const auto request = storage::requests::find(tx, requestId);
        const bool isReader = request && mayRead(tx, call.actor, *request);
        if (!request || (!isReader && !domain::actsAsSupplier(*request, call.actor)))
            return notVisible(u"request");
        auto comments = storage::comments::listByRequest(tx, requestId);
        if (isReader)
            return comments;
        return domain::commentsForSupplier(std::move(comments), *request, call.actor.id);
    });
}

Result<void> RequestComments::redact(const domain::CallContext &call, const QUuid &requestId,
                                     domain::TextPart part,
                                     const std::optional<QUuid> &commentId) const
{
    static const QString action = u"request.redact"_s;
    const auto done = m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<bool>> {
        auto request = ifVisible(storage::requests::findForUpdate(tx, requestId), call.actor);
        if (!request)
            return failure(request);
        // Every member of a set of changes shows the rejection, but only one stores it.
        const storage::RequestViewer viewer = viewerOf(call.actor);
        const auto set = part == domain::TextPart::Rejection && domain::isInSetOfChanges(*request)
                             ? addSetState(tx, *request, &viewer)
                             : std::nullopt;
        const QUuid holderId = set && set->rejection ? set->rejection->memberId : requestId;
        const auto author = storage::comments::overwrite(tx, holderId, part, commentId,
                                                         u"[Removed by an administrator]"_s);
        if (!author)
            return commentId ? notFound(u"comment")
                             : failure(core::ErrorCode::NotFound,
                                       u"That text was not found in this request."_s);
        // The author is only known after the overwrite. If this check fails, the overwrite is
        // rolled back.
        if (const auto may = domain::checkMayRedact(*request, *author, call.actor); !may)
            return auditedRefusal(may.error(), action, requestResource(requestId), requestId);
        QJsonObject metadata{{u"text"_s, domain::toName(part)}};
        if (commentId)
            metadata.insert(u"comment_id"_s, core::toText(*commentId));
        return Audited<bool>(true, requestEvent(action, holderId, metadata));
    });
    return done ? Result<void>() : Result<void>(failure(done));
}

} // namespace sb::services
