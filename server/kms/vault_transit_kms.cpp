#include "server/kms/vault_transit_kms.h"

#include "shared/codec/json_reader.h"
#include "shared/codec/json_writer.h"
#include "shared/outbound/vault/refusal.h"

#include <QRegularExpression>

namespace sb::kms {

using namespace Qt::StringLiterals;
using core::failure;
using core::Result;
using core::SecretBytes;
using crypto::DataKey;
using outbound::HttpsResponse;

namespace {

const QString transitIdPrefix = u"vault-transit:"_s;
const QByteArray wrappedPrefix = "vault:"_ba;
constexpr qsizetype minWrappedLength = 9;
constexpr qint64 maxTransitResponseSize = 256 * 1024;

struct TransitKey
{
    QString mount = {};
    QString key = {};
};

/// Key ids come from the database or from agents. The check is strict because the id becomes part
/// of a URL path.
std::optional<TransitKey> transitKeyOf(const QString &keyId)
{
    static const QRegularExpression form(
        u"\\Avault-transit:((?:[A-Za-z0-9_-][A-Za-z0-9_.-]*/)+)([A-Za-z0-9_-][A-Za-z0-9_.-]*)\\z"_s);
    const auto match = form.match(keyId);
    if (!match.hasMatch() || keyId.size() > 512)
        return std::nullopt;
    return TransitKey{.mount = match.captured(1).chopped(1), .key = match.captured(2)};
}

QString vaultFaultOf(const HttpsResponse &response)
{
    return vault::wordsFor(vault::refusalOf(response.status, response.body), response.status);
}

core::Failure unusableKey(const HttpsResponse &response, const TransitKey &place)
{
    return unavailable(u"%1 Check that the transit engine at %2/ has the key %3."_s.arg(
        vaultFaultOf(response), place.mount, place.key));
}

/// Passes the member `data` of Vault's response to `take` and returns the result.
template <typename Take>
auto dataOf(HttpsResponse &response, Take &&take)
    -> decltype(take(std::declval<codec::ObjectReader &>()))
{
    const auto body = codec::JsonDocument::parseObject(response.body);
    core::wipe(response.body);
    const auto data = body ? body->root().member(u"data") : std::nullopt;
    if (!data)
        return unavailable(u"Vault returned an invalid response"_s);
    codec::ObjectReader reader(*data, codec::Strictness::Lenient);
    return take(reader);
}

} // namespace

VaultTransitKms::VaultTransitKms(config::VaultTransitSettings settings, CallTimes times)
    : m_settings(std::move(settings)),
      m_client(outbound::everyNetwork(), outbound::Connections::Kept),
      m_channel(times, vaultFaultOf), m_oneTry(times.oneTry),
      m_session(m_settings.login.clone(), m_settings.nameSpace, [this] { return sender(); })
{}

std::optional<core::Timestamp> VaultTransitKms::accessEnd() const
{
    return m_session.lastDay();
}

bool VaultTransitKms::hasRootToken() const
{
    if (!m_settings.login.isGivenToken())
        return false;
    const auto response =
        sender()({.path = u"auth/token/lookup-self"_s}, m_settings.login.token, {});
    if (!response)
        return false;
    const auto body = codec::JsonDocument::parseObject(viewOf(response->body));
    const auto data = body ? body->root().member(u"data") : std::nullopt;
    if (!data)
        return false;
    codec::ObjectReader reader(*data, codec::Strictness::Lenient);
    return reader.textList(u"policies").value_or(QStringList()).contains(u"root"_s);
}

QString VaultTransitKms::trySecretId()
{
    const auto token = m_session.token(sender(), {});
    return !token && m_session.isSecretIdRefused() ? token.error().message : QString();
}

QString VaultTransitKms::currentKeyId() const
{
    return transitIdPrefix + m_settings.mount + u'/' + m_settings.key;
}

QByteArray VaultTransitKms::generationMark(const QByteArray &wrapped) const
{
    return wrapped.first(wrapped.indexOf(':', wrappedPrefix.size()) + 1);
}

outbound::HttpsRequest VaultTransitKms::requestFor(const QString &path,
                                                   const SecretBytes &token) const
{
    outbound::HttpsRequest request;
    request.url = m_settings.address;
    request.url.setPath(m_settings.address.path() + u"/v1/"_s + path);
    request.caPem = m_settings.caPem;
    request.caSetting = u"SB_KMS_VAULT_CA_FILE"_s;
    request.maxResponseSize = maxTransitResponseSize;
    request.mayBePlain = true;
    request.headers = {{"X-Vault-Request", "true"}};
    if (!token.isEmpty())
        request.headers.emplace_back("X-Vault-Token",
                                     QByteArray(token.view().data(), qsizetype(token.size())));
    if (!m_settings.nameSpace.isEmpty())
        request.headers.emplace_back("X-Vault-Namespace", m_settings.nameSpace.toUtf8());
    return request;
}

vault::Send VaultTransitKms::sender() const
{
    return [this](const vault::Call &call, const SecretBytes &token,
                  const std::stop_token &stop) -> Result<vault::Response> {
        auto request = requestFor(call.path, token);
        request.timeout = m_oneTry;
        request.stop = stop;
        auto response =
            call.method == "GET" ? m_client.get(request) : m_client.post(request, call.body);
        if (!response)
            return failure(response);
        return vault::Response{.status = response->status,
                               .body = SecretBytes::takeFrom(response->body)};
    };
}

Result<HttpsResponse> VaultTransitKms::put(const QString &path, const QByteArray &body)
{
    const vault::Send send = sender();
    const auto once = [&](const SecretBytes &token) {
        return m_channel.call([&](std::chrono::milliseconds timeout) {
            auto request = requestFor(path, token);
            request.timeout = timeout;
            return m_client.put(request, body);
        });
    };
    const auto token = m_session.token(send, {});
    if (!token)
        return unavailable(token.error().message);
    auto response = once(*token);
    if (!response || response->status != 403)
        return response;
    const auto another = m_session.tokenAfter(*token, send, {});
    if (!another)
        return unavailable(another.error().message);
    if (!another->equals(*token)) {
        response = once(*another);
        if (!response || response->status != 403)
            return response;
    }
    const auto lives = m_session.check(*another, {}, send, {});
    return unavailable(
        lives ? u"The Vault policy does not allow the server to use %1 (403). It needs the update "
                u"capability on that path.%2"_s.arg(path, m_session.namespaceHint())
              : lives.error().message);
}

Result<DataKey> VaultTransitKms::generateDataKey()
{
    auto response =
        put(m_settings.mount + u"/datakey/plaintext/"_s + m_settings.key, R"({"bits":256})");
    if (!response)
        return failure(response);
    if (response->status != 200)
        return unusableKey(*response, {.mount = m_settings.mount, .key = m_settings.key});
    return dataOf(*response, [&](codec::ObjectReader &data) -> Result<DataKey> {
        auto plaintext = data.base64(u"plaintext");
        const QByteArray wrapped = data.text(u"ciphertext").value_or(QString()).toLatin1();
        if (!plaintext || plaintext->size() != crypto::dataKeyBytes ||
            !wrapped.startsWith(wrappedPrefix) || wrapped.size() < minWrappedLength)
            return unavailable(u"Vault returned an invalid data key"_s);
        return DataKey{
            .plaintext = std::move(*plaintext), .wrapped = wrapped, .keyId = currentKeyId()};
    });
}

Result<SecretBytes> VaultTransitKms::decryptDataKey(const QByteArray &wrapped, const QString &keyId)
{
    const auto place = transitKeyOf(keyId);
    if (!place || !wrapped.startsWith(wrappedPrefix) || wrapped.size() < minWrappedLength)
        return notOurs();
    codec::JsonWriter body;
    body.beginObject().field(u"ciphertext", QString::fromLatin1(wrapped)).endObject();
    auto response = put(place->mount + u"/decrypt/"_s + place->key, body.take());
    if (!response)
        return failure(response);
    // The key exists, but its settings prevent decryption.
    if (response->status == 400 && response->body.contains("too old"))
        return unavailable(
            u"The Vault key %1 can no longer decrypt this version. Lower its "
            u"min_decryption_version, run “sbctl kms rewrap”, then raise it again"_s.arg(
                place->key));
    if (response->status == 400 && response->body.contains("soft-deleted"))
        return unavailable(u"The Vault key %1 is soft-deleted. Restore it"_s.arg(place->key));
    // The bytes were not wrapped by this key.
    if (response->status == 400)
        return notOurs();
    if (response->status != 200)
        return unusableKey(*response, *place);
    return dataOf(*response, [&](codec::ObjectReader &data) -> Result<SecretBytes> {
        auto plaintext = data.base64(u"plaintext");
        if (!plaintext || plaintext->size() != crypto::dataKeyBytes)
            return unavailable(u"Vault returned an invalid data key"_s);
        return std::move(*plaintext);
    });
}

} // namespace sb::kms
