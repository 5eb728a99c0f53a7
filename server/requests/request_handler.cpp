#include "server/requests/request_handler.h"

#include "server/platform/rest/claimed_identity.h"
#include "server/platform/rest/object_response.h"
#include "server/platform/rest/query_values.h"
#include "server/requests/decide/comment_rules.h"
#include "server/requests/key_rules.h"
#include "server/requests/notification_event.h"
#include "server/requests/request_body.h"
#include "shared/api/request_text.h"
#include "shared/contract/routes.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;
using codec::ObjectReader;
using http::orRefuse;
using http::Request;
using http::Response;
namespace names = contract::query_names;

namespace {

storage::RequestFilter requestFilterFrom(const Request &request)
{
    return {.ids = orRefuse(idPrefixQuery(request)),
            .requesterId = orRefuse(uuidQuery(request, names::requesterId)),
            .status = orRefuse(wordQuery<api::RequestStatus>(request, names::status)),
            .type = orRefuse(wordQuery<api::RequestType>(request, names::type)),
            .projectId = orRefuse(uuidQuery(request, names::projectId)),
            .environment = request.queryText(names::environment),
            .since = orRefuse(timeQuery(request, names::since)),
            .until = orRefuse(timeQuery(request, names::until)),
            .mayDecide = orRefuse(flagQuery(request, names::mayDecide)),
            .runningAccess = orRefuse(flagQuery(request, names::runningAccess)),
            .withReviews = orRefuse(flagQuery(request, names::withReviews)),
            .toReview = orRefuse(flagQuery(request, names::toReview))};
}

struct VoteBody
{
    /// The comment of an approval, or the reason of a rejection.
    QString text = {};
    /// Only approvals have it.
    std::optional<std::int64_t> seenApprovals = {};
};

VoteBody voteFrom(const Request &request, domain::Decision decision)
{
    const bool isApproval = decision == domain::Decision::Approve;
    const QString member = isApproval ? u"comment"_s : u"reason"_s;
    const bool isAbsent = request.body.isEmpty() && isApproval;
    const auto body =
        orRefuse(isAbsent ? codec::JsonDocument::parseObject("{}") : request.jsonObject());
    ObjectReader reader(body.root());
    const auto approver = reader.text(u"approver_id");
    VoteBody vote;
    if (isApproval) {
        vote.text = reader.text(member).value_or(u""_s);
        vote.seenApprovals = reader.integer(u"approve_count");
    } else {
        vote.text = reader.requiredText(member);
    }
    orRefuse(reader.finish());
    orRefuse(checkClaimedIdentity(request.call.actor, approver, u"/approver_id"_s));
    orRefuse(domain::checkJustification(vote.text, !isApproval, u'/' + member));
    return vote;
}

void writeEvent(codec::JsonWriter &json, const api::AuditEvent &event)
{
    api::writeObject(json, api::TimelineEvent{.id = event.id,
                                              .type = event.action,
                                              .at = event.occurredAt,
                                              .actor = event.actor,
                                              .actorDisplay = event.actorDisplay,
                                              .resource = event.resource,
                                              .status = domain::toWord(event.status),
                                              .data = event.metadata});
}

} // namespace

Response RequestHandler::answerWithoutApprovals(domain::AccessRequest request, int status) const
{
    request.approvals.reset();
    request.url = api::requestUrl(m_pagesUrl, request.id);
    return respondWith(request, status);
}

Response RequestHandler::submit(const Request &request, domain::RequestType type) const
{
    const auto submission = submissionFrom(request, type);
    auto made = orRefuse(m_services.submission.submit(request.call, submission));
    // Only the values of this call. For stored ones, the warning would confirm a guess.
    if (std::ranges::any_of(submission.values, [&](const services::SubmittedValue &one) {
            return domain::showsValue(submission.justification, one.value);
        }))
        made.warnings.append(u"value_in_justification"_s);
    return answerWithoutApprovals(std::move(made), 201);
}

Response RequestHandler::submitPatch(const Request &request) const
{
    return submit(request, domain::RequestType::Patch);
}

Response RequestHandler::submitRead(const Request &request) const
{
    return submit(request, domain::RequestType::Read);
}

Response RequestHandler::list(const Request &request) const
{
    const auto filter = requestFilterFrom(request);
    const auto page = orRefuse(pageRequestOf(request));
    auto found = orRefuse(m_services.query.list(request.call, filter, page));
    for (api::AccessRequest &item : found.items)
        item.url = api::requestUrl(m_pagesUrl, item.id);
    return respondWithPage(request, found);
}

Response RequestHandler::get(const Request &request) const
{
    auto found = orRefuse(m_services.query.get(request.call, idOf(request)));
    found.url = api::requestUrl(m_pagesUrl, found.id);
    return respondWith(found);
}

Response RequestHandler::approve(const Request &request) const
{
    const QUuid id = idOf(request);
    const VoteBody vote = voteFrom(request, domain::Decision::Approve);
    return answerWithoutApprovals(
        orRefuse(m_services.decision.approve(request.call, id, vote.text, vote.seenApprovals)));
}

Response RequestHandler::reject(const Request &request) const
{
    const QUuid id = idOf(request);
    const VoteBody vote = voteFrom(request, domain::Decision::Reject);
    return answerWithoutApprovals(
        orRefuse(m_services.decision.reject(request.call, id, vote.text)));
}

Response RequestHandler::decline(const Request &request) const
{
    const QUuid id = idOf(request);
    const auto body = orRefuse(request.jsonObject());
    ObjectReader reader(body.root());
    const QString reason = reader.requiredText(u"reason");
    orRefuse(reader.finish());
    orRefuse(domain::checkJustification(reason, true, u"/reason"_s));
    orRefuse(m_services.decision.decline(request.call, id, reason));
    return Response::noContent();
}

Response RequestHandler::cancel(const Request &request) const
{
    const QUuid id = idOf(request);
    std::optional<QString> actor;
    readOptionalBody(request, codec::Strictness::Strict,
                     [&](ObjectReader &reader) { actor = reader.text(u"actor_id"); });
    orRefuse(checkClaimedIdentity(request.call.actor, actor, u"/actor_id"_s));
    return answerWithoutApprovals(orRefuse(m_services.decision.cancel(request.call, id)));
}

Response RequestHandler::explain(const Request &request) const
{
    return respondWith(orRefuse(m_services.explainer.explain(request.call, idOf(request))));
}

Response RequestHandler::timeline(const Request &request) const
{
    const QUuid id = idOf(request);
    auto page =
        orRefuse(keyPageRequestOf(request, {domain::KeyKind::Integer, domain::KeyKind::Integer}));
    // Almost every request's timeline fits one page of the largest size.
    if (!request.queryText(names::limit))
        page.limit = maxPageSize;
    return pageResponse(request, orRefuse(m_services.timeline.page(request.call, id, page)),
                        writeEvent);
}

} // namespace sb::handlers
