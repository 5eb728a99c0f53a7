// Helpers that build the methods of typed clients. Include this header only in the clients' .cpp
// files, because it compiles the conversion code for every response.
#pragma once

#include "shared/api/object_json.h"
#include "shared/client/typed_response.h"
#include "shared/contract/routes.h"
#include "shared/core/timestamp_text.h"
#include "shared/core/wording.h"

namespace sb::client {

[[nodiscard]] inline ApiError brokenContract(const core::Error &why, int status)
{
    return ApiError::malformed(
        QStringLiteral("The server's response is not valid: ") + core::textOf(why), status);
}

template <typename T> using ReadObject = core::Result<T> (*)(const codec::JsonNode &);

/// Converts the JSON object in a response.
template <typename T>
ApiResult<T> objectIn(const ApiResult<DocumentResponse> &response, ReadObject<T> read)
{
    if (!response)
        return apiFailure(response);
    if (!response->document || !response->document->root().isObject())
        return apiFailure(ApiError::malformed(
            QStringLiteral("The server's response must be a JSON object."), response->status));
    auto value = read(response->document->root());
    if (!value)
        return apiFailure(brokenContract(value.error(), response->status));
    return std::move(*value);
}

/// Converts a response to the value that a method returns.
template <typename T> struct Conversion
{
    static ApiResult<T> of(const ApiResult<DocumentResponse> &response)
    {
        return objectIn<T>(response, api::objectFrom<T>);
    }
};

template <> struct Conversion<void>
{
    static ApiResult<void> of(const ApiResult<DocumentResponse> &response)
    {
        return response ? ApiResult<void>() : apiFailure(response);
    }
};

template <typename T> struct Conversion<Versioned<T>>
{
    static ApiResult<Versioned<T>> of(const ApiResult<DocumentResponse> &response)
    {
        auto value = Conversion<T>::of(response);
        if (!value)
            return apiFailure(value);
        return Versioned<T>{.value = std::move(*value), .entityTag = response->entityTag};
    }
};

template <typename T> struct Conversion<Page<T>>
{
    static ApiResult<Page<T>> of(const ApiResult<DocumentResponse> &response)
    {
        if (!response)
            return apiFailure(response);
        if (!response->document || !response->document->root().isArray())
            return apiFailure(ApiError::malformed(
                QStringLiteral("The server's response must be a JSON array."), response->status));
        Page<T> page{.nextCursor = response->nextCursor};
        for (const codec::JsonNode &element : response->document->root().elements()) {
            auto value = api::objectFrom<T>(element);
            if (!value)
                return apiFailure(brokenContract(value.error(), response->status));
            page.items.push_back(std::move(*value));
        }
        return page;
    }
};

/// These two return a callback that converts the response and passes it to `callback`.
template <typename T> ResponseCallback<DocumentResponse> converted(ResponseCallback<T> callback)
{
    return [callback = std::move(callback)](const ApiResult<DocumentResponse> &response) {
        callback(Conversion<T>::of(response));
    };
}

template <typename T>
ResponseCallback<DocumentResponse> converted(ResponseCallback<T> callback, ReadObject<T> read)
{
    return [callback = std::move(callback), read](const ApiResult<DocumentResponse> &response) {
        callback(objectIn<T>(response, read));
    };
}

template <typename Response, typename... Given>
template <typename CallOf, typename... Read>
Method<Response, Given...>::Method(const BrokerClient &broker, CallOf callOf, Read... read)
    : m_send([&broker, callOf = std::move(callOf), read...](const Given &...given, QObject *context,
                                                            ResponseCallback<Response> callback) {
          broker.exchange(callOf(given...), context,
                          converted<Response>(std::move(callback), read...));
      })
{}

/// Returns a builder for calls without a body. The builder's arguments are the IDs in the path.
inline auto callAt(const char *route, const QByteArray &method = "GET")
{
    return [=](const auto &...ids) {
        return ApiCall{.method = method, .path = contract::pathOf(route, ids...)};
    };
}

inline auto deletionAt(const char *route)
{
    return callAt(route, "DELETE");
}

/// Removes the parameters with empty values, so that they don't filter.
[[nodiscard]] inline Query filters(Query query)
{
    std::erase_if(query, [](const auto &each) { return each.second.isEmpty(); });
    return query;
}

[[nodiscard]] inline QString textOf(const std::optional<core::Timestamp> &time)
{
    return time ? QString::fromLatin1(core::toTextTn(*time)) : QString();
}

[[nodiscard]] inline ApiCall pageOf(const QString &path, const PageRequest &page, Query query = {})
{
    query.emplace_back(QStringLiteral("limit"), QString::number(page.limit));
    if (!page.cursor.isEmpty())
        query.emplace_back(QStringLiteral("cursor"), page.cursor);
    return {.path = path + queryText(query)};
}

/// Builds the call for one page of a list. The arguments are the IDs in the path, followed by the
/// page.
struct PagesAt
{
    const char *route = nullptr;

    ApiCall operator()(const PageRequest &page) const
    {
        return pageOf(contract::pathOf(route), page);
    }

    ApiCall operator()(const QUuid &id, const PageRequest &page) const
    {
        return pageOf(contract::pathOf(route, id), page);
    }
};

[[nodiscard]] inline ApiCall creation(const QString &path, const KeyText &key,
                                      const QByteArray &body)
{
    return {.method = "POST",
            .path = path,
            .headers = {{"Idempotency-Key", key.toLatin1()}},
            .body = body};
}

/// Returns a builder for calls that create an object. The builder's arguments are the object and
/// the idempotency key.
inline auto creationAt(const char *route)
{
    return [=](const auto &object, const KeyText &key) {
        return creation(contract::pathOf(route), key, api::creationBody(object));
    };
}

[[nodiscard]] inline ApiCall change(const QString &path, const QByteArray &body,
                                    const EntityTag &tag = {})
{
    ApiCall call{.method = "PUT", .path = path, .body = body};
    if (!tag.isEmpty())
        call.headers.emplace_back("If-Match", tag);
    return call;
}

/// Returns a builder for calls that send `{"enabled": …}`. The builder's arguments are the ID and
/// the value.
inline auto switchAt(const char *route)
{
    return [=](const QUuid &id, bool isEnabled) {
        codec::JsonWriter json;
        json.beginObject().field(u"enabled", isEnabled).endObject();
        return change(contract::pathOf(route, id), json.take());
    };
}

} // namespace sb::client
