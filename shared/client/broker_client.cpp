#include "shared/client/broker_client.h"

#include "shared/api/object_json.h"
#include "shared/client/effect_listener.h"
#include "shared/client/expected_response.h"
#include "shared/client/page_parts.h"
#include "shared/codec/json_reader.h"
#include "shared/codec/json_writer.h"
#include "shared/contract/routes.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"

#include <algorithm>

#include <QHash>
#include <QPointer>
#include <QTimer>
#include <QUrl>

namespace sb::client {

using namespace Qt::StringLiterals;
using codec::JsonDocument;
using codec::JsonWriter;
using codec::ObjectReader;
using codec::Strictness;
namespace routes = contract::routes;

namespace {

/// The server hashes only two passwords at a time, so a login may have to wait.
constexpr std::chrono::seconds passwordTimeout(60);

std::unexpected<ApiError> malformed(const HttpResponse &response, const core::Error &why)
{
    return apiFailure(ApiError::malformed(
        u"The server's response is not valid: "_s + core::textOf(why), response.status));
}

ApiResult<JsonResponse> jsonResponse(const HttpResponse &response)
{
    JsonResponse parsed{.nextCursor = nextCursorOf(response),
                        .isReplayed = response.header("idempotency-replayed") == "true"_ba};
    if (response.status == 204)
        return parsed;
    const auto body = JsonDocument::parse(response.text(), maxValuesIn(response));
    if (!body)
        return malformed(response, body.error());
    parsed.value = body->root().toQJson();
    return parsed;
}

ApiResult<DocumentResponse> documentResponse(const HttpResponse &response)
{
    DocumentResponse parsed{.status = response.status,
                            .nextCursor = nextCursorOf(response),
                            .entityTag = response.header("etag").value_or(QByteArray())};
    if (response.status == 204 || response.status == 304)
        return parsed;
    auto body = JsonDocument::parse(response.text(), maxValuesIn(response));
    if (!body)
        return malformed(response, body.error());
    parsed.document = std::move(*body);
    return parsed;
}

ApiResult<LoginSession> loginSession(const HttpResponse &response)
{
    const auto body = JsonDocument::parseObject(response.text());
    if (!body)
        return malformed(response, body.error());
    ObjectReader reader(body->root(), Strictness::Lenient);
    LoginSession session;
    auto token = reader.secret(u"token");
    const auto expiresAt = reader.time(u"expires_at");
    const auto user = reader.object(u"user");
    if (!token || !expiresAt || !user)
        reader.fault(u"/token"_s, u"must be accompanied by expires_at and user"_s);
    if (const auto read = reader.finish(); !read)
        return malformed(response, read.error());
    ObjectReader userReader(*user, Strictness::Lenient);
    session.userId = userReader.requiredUuid(u"id");
    session.email = userReader.requiredText(u"email");
    if (const auto read = userReader.finish(); !read)
        return malformed(response, read.error());
    session.token = std::move(*token);
    session.expiresAt = *expiresAt;
    return session;
}

core::Result<RevealedValue> revealedValue(const codec::JsonNode &node)
{
    if (!node.isObject())
        return core::failure(core::ErrorCode::InvalidField, u"A value is not an object."_s);
    ObjectReader reader(node, Strictness::Lenient);
    reader.require(u"value");
    RevealedValue revealed{
        .wrapId = reader.requiredUuid(u"wrap_id"),
        .requestId = reader.requiredUuid(u"request_id"),
        .keyName = reader.text(u"key_name").value_or(QString()),
        .value = reader.base64(u"value").value_or(core::SecretBytes()),
        .type = api::fromName<api::ValueType>(reader.text(u"type").value_or(QString()))};
    if (const auto read = reader.finish(); !read)
        return core::failure(read);
    return revealed;
}

ApiResult<RevealedPage> revealedPage(const HttpResponse &response)
{
    const auto body = JsonDocument::parseObject(response.text(), maxValuesIn(response));
    if (!body)
        return malformed(response, body.error());
    ObjectReader reader(body->root(), Strictness::Lenient);
    RevealedPage page{.remaining = api::readSelections(reader, u"remaining")};
    const auto values = reader.array(u"values");
    for (const codec::JsonNode &node :
         values ? values->elements() : std::vector<codec::JsonNode>()) {
        auto value = revealedValue(node);
        if (!value)
            return malformed(response, value.error());
        page.values.push_back(std::move(*value));
    }
    if (page.values.empty())
        reader.fault(u"/values"_s, u"must not be empty"_s);
    if (const auto read = reader.finish(); !read)
        return malformed(response, read.error());
    return page;
}

/// Returns whether the page accounts for each selected key exactly once, and has no other key.
/// Callers rely on this, even if they don't trust the server.
bool matchesSelections(const RevealedPage &page,
                       const std::vector<api::RevealSelection> &selections)
{
    QHash<QUuid, QStringList> keysByRequest;
    for (const RevealedValue &value : page.values)
        keysByRequest[value.requestId].append(value.keyName);
    for (const api::RevealSelection &rest : page.remaining) {
        if (rest.keys.isEmpty())
            return false;
        keysByRequest[rest.requestId] += rest.keys;
    }
    for (const api::RevealSelection &selection : selections) {
        QStringList keys = keysByRequest.take(selection.requestId);
        if (keys.isEmpty() || keys.removeDuplicates() > 0 ||
            (!selection.keys.isEmpty() && !std::ranges::is_permutation(keys, selection.keys)))
            return false;
    }
    return keysByRequest.isEmpty();
}

/// A call that may be sent again. Its body may hold secret values, so the last owner wipes it.
struct KeptCall
{
    explicit KeptCall(ApiCall kept) : call(std::move(kept)) {}

    ~KeptCall()
    {
        if (call.body.isDetached())
            core::wipe(call.body);
    }
    Q_DISABLE_COPY_MOVE(KeptCall)

    ApiCall call;
};

} // namespace

void writeDraft(JsonWriter &json, const RequestDraft &draft)
{
    api::writeNewFields(json, draft);
    json.fieldIfPresent(u"project_id", draft.project);
}

QString makeIdempotencyKey()
{
    return core::toText(QUuid::createUuid());
}

QString queryText(const Query &query)
{
    QString text;
    QChar separator = u'?';
    for (const auto &[name, value] : query) {
        text += separator + name + u'=' + QString::fromLatin1(QUrl::toPercentEncoding(value));
        separator = u'&';
    }
    return text;
}

void BrokerClient::callWithProof(const ApiCall &call, QObject *context, HttpCallback callback) const
{
    callback = joiningPageParts(m_channel, call, context, std::move(callback));
    if (!m_proofRequest)
        return m_channel.call(call, context, std::move(callback));
    m_channel.call(call, context,
                   [kept = std::make_shared<const KeptCall>(call), channel = m_channel,
                    caller = QPointer<QObject>(context), request = m_proofRequest,
                    callback = std::move(callback)](ApiResult<HttpResponse> response) {
                       if (response ||
                           response.error().error.code != core::ErrorCode::FreshLoginRequired)
                           return callback(std::move(response));
                       (*request)(response.error(), [kept, channel, caller, callback,
                                                     refusal = response.error()](bool isProven) {
                           if (caller && isProven)
                               channel.call(kept->call, caller, callback);
                           else if (caller)
                               callback(apiFailure(refusal));
                       });
                   });
}

template <typename T, typename Read>
void BrokerClient::send(ApiCall call, QObject *context, ResponseCallback<T> callback,
                        Read read) const
{
    if (!m_token.isEmpty())
        call.headers.emplace_back("Authorization"_ba, "Bearer " + viewOf(m_token).toByteArray());
    callWithProof(call, context,
                  [callback = std::move(callback), read,
                   observer = m_observer](ApiResult<HttpResponse> response) {
                      ApiResult<T> outcome = response ? read(*response) : apiFailure(response);
                      if (*observer)
                          (*observer)(
                              {.error = outcome ? nullptr : &outcome.error(),
                               .serverTime = response ? response->serverTime() : std::nullopt});
                      callback(std::move(outcome));
                  });
    // `call.body` may hold secret values. It is shared with the transport, which wipes it after
    // sending.
}

bool needsCode(const ApiError &error)
{
    const core::Error &cause = error.error;
    return cause.code == core::ErrorCode::SecondFactorRequired ||
           (cause.code == core::ErrorCode::InvalidCredentials && !cause.details.empty() &&
            cause.details.front().pointer == "/code"_L1);
}

void BrokerClient::login(const QString &email, const core::SecretBytes &password,
                         const core::SecretBytes &code, QObject *context,
                         ResponseCallback<LoginSession> callback) const
{
    JsonWriter json;
    json.beginObject().field(u"email", email).key(u"password").utf8(viewOf(password));
    if (!code.isEmpty())
        json.key(u"code").utf8(viewOf(code));
    json.endObject();
    send<LoginSession>({.method = "POST"_ba,
                        .path = contract::pathOf(routes::login),
                        .body = json.take(),
                        .timeout = passwordTimeout},
                       context, std::move(callback), loginSession);
}

void BrokerClient::loginWithCode(const QString &code, const QByteArray &verifier,
                                 const core::SecretBytes &password, QObject *context,
                                 ResponseCallback<LoginSession> callback) const
{
    JsonWriter json;
    json.beginObject().field(u"code", code).key(u"verifier").utf8(verifier);
    if (!password.isEmpty())
        json.key(u"password").utf8(viewOf(password));
    json.endObject();
    send<LoginSession>({.method = "POST"_ba,
                        .path = contract::pathOf(routes::oidcToken),
                        .body = json.take(),
                        .timeout = passwordTimeout},
                       context, std::move(callback), loginSession);
}

void BrokerClient::prove(const core::SecretBytes &password, const core::SecretBytes &code,
                         QObject *context, ResponseCallback<void> callback) const
{
    JsonWriter json;
    json.beginObject().key(u"password").utf8(viewOf(password));
    if (!code.isEmpty())
        json.key(u"code").utf8(viewOf(code));
    json.endObject();
    send<void>({.method = "POST"_ba,
                .path = contract::pathOf(routes::freshLogin),
                .body = json.take(),
                .timeout = passwordTimeout},
               context, std::move(callback), noContent);
}

void BrokerClient::logout(QObject *context, ResponseCallback<void> callback) const
{
    send<void>({.method = "POST"_ba, .path = contract::pathOf(routes::logout)}, context,
               std::move(callback), noContent);
}

void BrokerClient::changePassword(const core::SecretBytes &current, const core::SecretBytes &wanted,
                                  QObject *context, ResponseCallback<void> callback) const
{
    JsonWriter json;
    json.beginObject()
        .key(u"current_password")
        .utf8(viewOf(current))
        .key(u"new_password")
        .utf8(viewOf(wanted))
        .endObject();
    send<void>({.method = "POST"_ba,
                .path = contract::pathOf(routes::password),
                .body = json.take(),
                .timeout = passwordTimeout},
               context, std::move(callback), noContent);
}

void BrokerClient::get(const QString &path, const Query &query, QObject *context,
                       ResponseCallback<JsonResponse> callback) const
{
    send<JsonResponse>({.path = path + queryText(query)}, context, std::move(callback),
                       jsonResponse);
}

void BrokerClient::post(const QString &path, const QByteArray &body, const QString &idempotencyKey,
                        QObject *context, ResponseCallback<JsonResponse> callback) const
{
    ApiCall call{.method = "POST"_ba, .path = path, .body = body};
    if (!idempotencyKey.isEmpty())
        call.headers.emplace_back("Idempotency-Key"_ba, idempotencyKey.toLatin1());
    send<JsonResponse>(std::move(call), context, std::move(callback), jsonResponse);
}

void BrokerClient::exchange(ApiCall call, QObject *context,
                            ResponseCallback<DocumentResponse> callback) const
{
    EffectListener::attach(context, call, callback);
    send<DocumentResponse>(std::move(call), context, std::move(callback), documentResponse);
}

void BrokerClient::reveal(const std::vector<api::RevealSelection> &selections,
                          const QString &idempotencyKey, QObject *context,
                          ResponseCallback<RevealedPage> callback) const
{
    using namespace std::chrono_literals;
    JsonWriter json;
    json.beginObject();
    api::writeSelections(json, u"requests", selections);
    json.endObject();
    // Close the connection afterward, because it would keep the last decrypted data in its buffers.
    ApiCall call{
        .method = "POST"_ba, .path = contract::pathOf(routes::reveals), .body = json.take()};
    call.headers = {{"Connection"_ba, "close"_ba},
                    {"Idempotency-Key"_ba, idempotencyKey.toLatin1()}};
    revealUntil(QDeadlineTimer(revealTimeout), 250ms, call, context,
                [selections, callback = std::move(callback)](ApiResult<RevealedPage> page) {
                    if (!page || matchesSelections(*page, selections))
                        return callback(std::move(page));
                    callback(apiFailure(ApiError::malformed(
                        u"The server's response does not have the requested keys."_s, 200)));
                });
}

void BrokerClient::revealUntil(const QDeadlineTimer &end, std::chrono::milliseconds pause,
                               const ApiCall &call, QObject *context,
                               ResponseCallback<RevealedPage> callback) const
{
    auto take = [=, this, callback = std::move(callback)](ApiResult<RevealedPage> response) {
        constexpr std::chrono::milliseconds maxPause(4'000);
        if (response || !response.error().isTransient() ||
            !response.error().refusedCertificate.isEmpty())
            return callback(std::move(response));
        const auto wait = std::max<std::chrono::milliseconds>(
            pause, std::chrono::seconds(response.error().error.retryAfterSeconds));
        if (end.remainingTime() < wait.count())
            return callback(std::move(response));
        // This attempt may have consumed the values, so a later failure must stay in doubt too.
        const auto finish =
            [callback, wasInDoubt = response.error().isInDoubt](ApiResult<RevealedPage> last) {
                if (!last && wasInDoubt)
                    last.error().isInDoubt = true;
                callback(std::move(last));
            };
        QTimer::singleShot(wait, context, [=, this] {
            revealUntil(end, std::min(pause * 2, maxPause), call, context, finish);
        });
    };
    send<RevealedPage>(call, context, std::move(take), revealedPage);
}

} // namespace sb::client
