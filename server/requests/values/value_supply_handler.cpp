#include "server/requests/values/value_supply_handler.h"

#include "server/platform/rest/object_response.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;
using codec::ObjectReader;
using http::orRefuse;
using http::Request;
using http::Response;

namespace {

core::SecretBytes linkTokenFrom(ObjectReader &reader)
{
    auto token = reader.secret(u"token");
    if (!token)
        reader.fault(u"/token"_s, u"is required"_s);
    return token ? std::move(*token) : core::SecretBytes();
}

/// Reads the last members of a body, and ends the call if any member is invalid.
core::SecretBytes enteredValueFrom(ObjectReader &reader)
{
    auto text = reader.secret(u"value");
    auto bytes = reader.base64(u"value_b64");
    orRefuse(reader.finish());
    if (text.has_value() == bytes.has_value())
        http::refuse(core::ErrorCode::InvalidValue, u"Send either “value” or “value_b64”."_s,
                     u"/value"_s);
    return std::move(text ? text.value() : bytes.value());
}

} // namespace

Response ValueSupplyHandler::listWanted(const Request &request) const
{
    return respondWith(orRefuse(m_supply.listWanted(request.call)));
}

Response ValueSupplyHandler::enter(const Request &request) const
{
    const QUuid id = idOf(request);
    const auto body = orRefuse(request.jsonObject());
    ObjectReader reader(body.root());
    const QString keyName = reader.requiredText(u"key_name");
    orRefuse(m_supply.enter(request.call, id, keyName, enteredValueFrom(reader)));
    return Response::noContent();
}

Response ValueSupplyHandler::createLink(const Request &request) const
{
    const QUuid id = idOf(request);
    const auto wanted = newObjectFrom<api::ValueLink>(request);
    const auto made = orRefuse(m_supply.createLink(request.call, id, wanted.keyName));
    return answerWithSecret(made.link, made.url);
}

Response ValueSupplyHandler::openLink(const Request &request) const
{
    const auto body = orRefuse(request.jsonObject());
    ObjectReader reader(body.root());
    const auto token = linkTokenFrom(reader);
    orRefuse(reader.finish());
    return respondWith(orRefuse(m_supply.openLink(request.call, token)));
}

Response ValueSupplyHandler::enterByLink(const Request &request) const
{
    const auto body = orRefuse(request.jsonObject());
    ObjectReader reader(body.root());
    const auto token = linkTokenFrom(reader);
    orRefuse(m_supply.enterByLink(request.call, token, enteredValueFrom(reader)));
    return Response::noContent();
}

} // namespace sb::handlers
