#include "shared/client/request_wait_api.h"

#include "shared/client/typed_method.h"
#include "shared/core/uuid_text.h"

#include <QJsonArray>

namespace sb::client {

using namespace Qt::StringLiterals;

namespace {

ApiCall waitingCall(const QString &path, const EntityTag &seen)
{
    // Leaves a busy server 10 seconds to respond before the call times out.
    ApiCall call{.path = path, .headers = {{"Prefer"_ba, "wait=20"_ba}}};
    if (!seen.isEmpty())
        call.headers.emplace_back("If-None-Match"_ba, seen);
    return call;
}

ApiCall requestWaitCall(const QUuid &id, const EntityTag &seen)
{
    return waitingCall(contract::pathOf(contract::routes::request, id), seen);
}

ApiCall setWaitCall(const QUuid &id, const EntityTag &seen)
{
    const Query query{{contract::query_names::setId, core::toText(id)},
                      {contract::query_names::withSummary, u"true"_s}};
    return waitingCall(
        pageOf(contract::pathOf(contract::routes::requests), {.limit = api::maxSetSize}, query)
            .path,
        seen);
}

ApiCall statesCall(const std::vector<contract::WaitTarget> &targets, const EntityTag &seen)
{
    QStringList requests;
    QStringList sets;
    for (const contract::WaitTarget &target : targets)
        (target.isSet ? sets : requests).append(core::toText(target.id));
    const Query query = filters({{contract::query_names::requestIds, requests.join(u',')},
                                 {contract::query_names::setIds, sets.join(u',')}});
    return waitingCall(contract::pathOf(contract::routes::requestStates) + queryText(query), seen);
}

core::Result<StateTags> stateTagsFrom(const codec::JsonNode &node)
{
    const QJsonValue states = node.toQJson()[u"states"];
    if (!states.isArray())
        return core::failure(core::ErrorCode::InvalidValue, u"must be an array"_s, u"/states"_s);
    StateTags tags;
    for (const QJsonValue state : states.toArray())
        tags[{.id = QUuid::fromString(state[u"id"].toString()),
              .isSet = state[u"is_set"].toBool()}] = state[u"tag"].toString().toLatin1();
    return tags;
}

} // namespace

template <> struct Conversion<StateTags>
{
    static ApiResult<StateTags> of(const ApiResult<DocumentResponse> &response)
    {
        return objectIn<StateTags>(response, stateTagsFrom);
    }
};

template <typename T> struct Conversion<Awaited<T>>
{
    static ApiResult<Awaited<T>> of(const ApiResult<DocumentResponse> &response)
    {
        if (response && response->status == 304)
            return Awaited<T>();
        auto value = Conversion<T>::of(response);
        if (!value)
            return apiFailure(value);
        return Awaited<T>{.value = std::move(*value), .entityTag = response->entityTag};
    }
};

RequestWaitApi::RequestWaitApi(const BrokerClient &broker)
    : request(broker, requestWaitCall), set(broker, setWaitCall), states(broker, statesCall)
{}

} // namespace sb::client
