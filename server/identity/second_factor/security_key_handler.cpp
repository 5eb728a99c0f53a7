#include "server/identity/second_factor/security_key_handler.h"

#include "server/identity/login/login_page.h"
#include "server/identity/login/password_proof.h"
#include "server/identity/second_factor/security_key_page.h"
#include "server/platform/http/refusal.h"
#include "shared/codec/json_reader.h"
#include "shared/codec/json_writer.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;
using http::orRefuse;
using http::Request;
using http::Response;

namespace {

QByteArray keyBytes(const std::optional<core::SecretBytes> &read)
{
    return read ? core::viewOf(*read).toByteArray() : QByteArray();
}

/// For an answer with a secret text.
Response secretTextAnswer(QStringView name, const core::SecretBytes &text)
{
    codec::JsonWriter json;
    json.beginObject().key(name).utf8(text.view()).endObject();
    Response response = Response::json(json.take());
    response.secretBody = true;
    return response;
}

} // namespace

Response SecurityKeyHandler::page(const Request &) const
{
    if (!m_keys.isOn())
        return loginPage({.title = u"This server has no security keys"_s,
                          .text = u"An administrator must set SB_PUBLIC_URL first."_s});
    return securityKeyPage(m_keys.challenge());
}

Response SecurityKeyHandler::begin(const Request &request) const
{
    const PasswordProof proof = passwordProofFrom(request, CodeIs::Optional);
    return secretTextAnswer(u"url",
                            orRefuse(m_keys.begin(request.call, proof.password, proof.code)));
}

Response SecurityKeyHandler::add(const Request &request) const
{
    const auto body = orRefuse(request.jsonObject());
    codec::ObjectReader reader(body.root());
    const auto clientData = reader.base64(u"client_data");
    const auto authenticatorData = reader.base64(u"authenticator_data");
    for (const QStringView name : {u"client_data", u"authenticator_data"})
        reader.require(name);
    orRefuse(reader.finish());
    orRefuse(m_keys.add(request.call, keyBytes(clientData), keyBytes(authenticatorData)));
    return Response::noContent();
}

Response SecurityKeyHandler::challenge(const Request &) const
{
    codec::JsonWriter json;
    json.beginObject().field(u"challenge", QString::fromLatin1(m_keys.challenge())).endObject();
    return Response::json(json.take());
}

Response SecurityKeyHandler::logIn(const Request &request) const
{
    const auto body = orRefuse(request.jsonObject());
    codec::ObjectReader reader(body.root());
    const auto keyId = reader.base64(u"key_id");
    const auto clientData = reader.base64(u"client_data");
    const auto authenticatorData = reader.base64(u"authenticator_data");
    const auto signature = reader.base64(u"signature");
    for (const QStringView name : {u"key_id", u"client_data", u"authenticator_data", u"signature"})
        reader.require(name);
    orRefuse(reader.finish());
    return secretTextAnswer(
        u"code", orRefuse(m_keys.codeFor(request.call, keyBytes(keyId),
                                         {.clientData = keyBytes(clientData),
                                          .authenticatorData = keyBytes(authenticatorData),
                                          .signature = keyBytes(signature)})));
}

} // namespace sb::handlers
