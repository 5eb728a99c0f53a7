#include "server/requests/query/waiting_routes.h"

#include "server/platform/http/not_modified.h"
#include "server/requests/query/request_watch.h"

#include <QCryptographicHash>

namespace sb::handlers {

using namespace Qt::StringLiterals;
using contract::WaitTarget;

namespace {

QByteArray quotedTagOf(const storage::StateTags &tags)
{
    constexpr qsizetype bytes = 16;
    QCryptographicHash hash(QCryptographicHash::Sha256);
    for (const auto &[target, tag] : tags)
        hash.addData(tag);
    return '"' + hash.result().first(bytes).toHex() + '"';
}

Response notModified(const Request &request, services::RequestWatch &watch,
                     const storage::StateTags &tags)
{
    Response response{.status = 304, .contentType = {}};
    const auto timeout = waitPreferenceOf(request);
    if (timeout.count() == 0)
        return response;
    if (const auto watcher = watch.add(request.call.actor, tags))
        response.wait = {.timeout = timeout,
                         .mayHaveResult = [watcher] { return watcher->hasChanged.load(); },
                         .prepareChecks = [&watch] { watch.check(); }};
    else
        response.pause = services::RequestWatch::pauseWithoutRoom;
    return response;
}

/// `tags` must be read before `respond` runs. A change in between then only costs the client an
/// extra response, instead of being missed.
Response respondUnlessSeen(const Request &request, services::RequestWatch &watch,
                           const storage::StateTags &tags, const std::function<Response()> &respond)
{
    if (tags.empty())
        return respond();
    const QByteArray tag = quotedTagOf(tags);
    Response response = http::isKnown(tag, request) ? notModified(request, watch, tags) : respond();
    // The tag is weak, because it ignores minor changes to the response.
    response.headers.emplace_back("ETag", "W/" + tag);
    return response;
}

std::vector<WaitTarget> waitTargetsFrom(const Request &request)
{
    std::vector<WaitTarget> targets;
    for (const QString &name : {names::requestIds, names::setIds}) {
        const QString list = request.queryText(name).value_or(QString());
        for (const QString &text : list.split(u',', Qt::SkipEmptyParts)) {
            const auto id = core::uuidFromText(text);
            if (!id)
                http::refuse(core::ErrorCode::InvalidQuery,
                             u"must be a comma-separated list of UUIDs"_s, name);
            targets.push_back({.id = *id, .isSet = name == names::setIds});
        }
    }
    if (targets.size() > contract::maxWaitTargets)
        http::refuse(
            core::ErrorCode::InvalidQuery,
            u"and set_ids can contain at most %1 IDs in total"_s.arg(contract::maxWaitTargets),
            names::requestIds);
    return targets;
}

QByteArray statesJson(const storage::StateTags &tags)
{
    codec::JsonWriter json;
    json.beginObject().key(u"states").beginArray();
    for (const auto &[target, tag] : tags)
        json.beginObject()
            .field(u"id", target.id)
            .field(u"is_set", target.isSet)
            .field(u"tag", QString::fromLatin1(tag))
            .endObject();
    json.endArray().endObject();
    return json.take();
}

} // namespace

Response respondOnceChanged(const Request &request, services::RequestWatch &watch,
                            const WaitTarget &target, const std::function<Response()> &respond)
{
    if (!preferenceOf(request, "wait"))
        return respond();
    return respondUnlessSeen(request, watch, watch.tagsOf(request.call.actor, {target}), respond);
}

void addRequestStatesRoute(Routes &routes, services::RequestWatch &watch)
{
    routes.get(paths::requestStates, {.query = {names::requestIds, names::setIds}},
               [&](const Request &request) {
                   const auto tags = watch.tagsOf(request.call.actor, waitTargetsFrom(request));
                   return respondUnlessSeen(request, watch, tags,
                                            [&] { return Response::json(statesJson(tags)); });
               });
}

} // namespace sb::handlers
