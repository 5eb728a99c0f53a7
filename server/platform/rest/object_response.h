// Responses that contain an API object.
#pragma once

#include "server/platform/http/refusal.h"
#include "server/platform/rest/entity_tag.h"
#include "server/platform/rest/paging.h"
#include "server/platform/rest/prefer_header.h"
#include "shared/api/effect.h"
#include "shared/api/object_json.h"
#include "shared/core/uuid_text.h"

namespace sb::handlers {

/// Returns the object as JSON. If it has a revision, that becomes the ETag.
template <api::HasFields Object> http::Response respondWith(const Object &object, int status = 200)
{
    codec::JsonWriter json;
    api::writeObject(json, object);
    http::Response response = http::Response::json(json.take(), status);
    if constexpr (requires { object.id; }) {
        if (status == 201)
            response.resourceId = core::toText(object.id);
    }
    if constexpr (requires { object.revision; })
        addEntityTag(response, object.revision);
    return response;
}

/// Returns a whole list.
template <api::HasFields Object> http::Response respondWith(const std::vector<Object> &objects)
{
    codec::JsonWriter json;
    api::writeValue(json, objects, {});
    return http::Response::json(json.take());
}

/// Returns 201 with the new object, plus its secret if that is not empty. No other response
/// includes the secret.
template <api::HasFields Object>
http::Response respondWithSecret(const Object &object, const core::SecretBytes &secret)
{
    codec::JsonWriter json;
    json.beginObject();
    api::writeFields(json, object);
    if (!secret.isEmpty())
        json.key(Object::secretMember).utf8(secret.view());
    json.endObject();
    http::Response response = http::Response::json(json.take(), 201);
    response.resourceId = core::toText(object.id);
    response.secretBody = true;
    return response;
}

/// Returns 204 with the changed object's new revision as the ETag.
inline http::Response changedTo(std::int64_t revision)
{
    http::Response response = http::Response::noContent();
    addEntityTag(response, revision);
    return response;
}

/// Responds to a call that replaced the object: 204, or 200 with the object if the caller prefers
/// `return=representation`.
template <api::HasFields Object>
http::Response respondReplaced(const http::Request &request, const Object &object)
{
    if (!wantsRepresentation(request))
        return changedTo(object.revision);
    http::Response response = respondWith(object);
    response.headers.emplace_back("Preference-Applied", "return=representation");
    return response;
}

/// Returns 204, or 200 with the effect if there is one and the caller prefers
/// `return=representation`.
inline http::Response respondWithEffect(const http::Request &request,
                                        const api::EffectResponse &body)
{
    if (!body.effect || !wantsRepresentation(request))
        return http::Response::noContent();
    http::Response response = respondWith(body);
    response.headers.emplace_back("Preference-Applied", "return=representation");
    return response;
}

/// Returns the id in the path, or ends the call.
inline QUuid idOf(const http::Request &request)
{
    return http::orRefuse(request.pathUuid(u"id"));
}

/// Deletes the object that the path names, if `If-Match` allows its revision.
template <typename Admin>
http::Response removeFrom(const Admin &objects, const http::Request &request)
{
    const QUuid id = idOf(request);
    auto removed = objects.remove(request.call, id, http::orRefuse(ifMatchOf(request)));
    if constexpr (std::is_same_v<decltype(removed), core::Result<api::EffectResponse>>) {
        return respondWithEffect(request, http::orRefuse(std::move(removed)));
    } else {
        http::orRefuse(std::move(removed));
        return http::Response::noContent();
    }
}

// Each of these reads a body (shared/api/object_json.h), or ends the call.

template <api::HasFields Object> Object newObjectFrom(const http::Request &request)
{
    const auto body = http::orRefuse(request.jsonObject());
    return http::orRefuse(api::newObjectFrom<Object>(body.root()));
}

template <api::HasFields Object> Object changeFrom(const http::Request &request)
{
    const auto body = http::orRefuse(request.jsonObject());
    return http::orRefuse(api::changeFrom<Object>(body.root()));
}

template <api::HasFields Object> Object replacementFrom(const http::Request &request)
{
    const auto body = http::orRefuse(request.jsonObject());
    return http::orRefuse(api::replacementFrom<Object>(body.root()));
}

/// Calls `read` with a reader for the request body. Does nothing if there is no body. Ends the call
/// if a member is invalid.
template <typename Read>
void readOptionalBody(const http::Request &request, codec::Strictness strictness, const Read &read)
{
    if (request.body.isEmpty())
        return;
    const auto body = http::orRefuse(request.jsonObject());
    codec::ObjectReader reader(body.root(), strictness);
    read(reader);
    http::orRefuse(reader.finish());
}

} // namespace sb::handlers
