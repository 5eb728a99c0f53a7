#include "agent/config/own_identity.h"

#include "agent/providers/retry.h"
#include "shared/client/agent_api.h"
#include "shared/codec/json_reader.h"
#include "shared/codec/json_writer.h"
#include "shared/codec/plain_bytes.h"
#include "shared/core/base64_text.h"
#include "shared/core/private_file.h"
#include "shared/crypto/sha256.h"
#include "shared/process/json_log.h"

#include <utility>

namespace sb::agent {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using core::SecretBytes;

namespace {

constexpr std::size_t ownSecretBytes = 32;
constexpr qint64 daysUntilRenewal = 30;

SecretBytes makeOwnSecret(crypto::RandomSource &random)
{
    QByteArray text = core::toBase64Url(viewOf(random.bytes(ownSecretBytes)));
    return SecretBytes::takeFrom(text);
}

/// Logs a failed enrollment attempt. The health endpoints aren't up yet, so only the log shows why
/// the agent is waiting.
void noteWaiting(const client::ApiResult<QUuid> &response)
{
    if (!response && response.error().isTransient())
        process::logLine(
            process::LogLevel::Warning, u"sb.agent",
            u"The server has not enrolled this agent yet. Retrying.",
            [&](codec::JsonWriter &line) { line.field(u"error", response.error().toText()); });
}

} // namespace

QByteArray hashOfSecret(const SecretBytes &secret)
{
    return crypto::sha256(secret.span()).toHex();
}

Result<OwnIdentity> OwnIdentity::open(const QString &path)
{
    const auto content = core::readPrivateFile(path);
    if (!content)
        return failure(content);
    const SecretBytes plain = codec::plainBytes(viewOf(*content));
    const auto body = codec::JsonDocument::parseObject(viewOf(plain));
    if (!body)
        return failure(ErrorCode::InvalidValue, path + u" is not an agent identity file."_s);
    codec::ObjectReader reader(body->root(), codec::Strictness::Lenient);
    OwnIdentity identity;
    identity.m_path = path;
    identity.m_agentId = reader.uuid(u"agent_id").value_or(QUuid());
    identity.m_secret = reader.secret(u"agent_secret").value_or(SecretBytes());
    identity.m_next = reader.secret(u"next_agent_secret").value_or(SecretBytes());
    identity.m_before = reader.secret(u"previous_agent_secret").value_or(SecretBytes());
    identity.m_madeAt =
        QDateTime::fromString(reader.text(u"made_at").value_or(QString()), Qt::ISODate);
    if (!reader.finish() || identity.m_secret.isEmpty())
        return failure(ErrorCode::InvalidValue, path + u" is not an agent identity file."_s);
    return identity;
}

Result<void> OwnIdentity::store() const
{
    codec::JsonWriter json;
    json.beginObject();
    if (!m_agentId.isNull())
        json.field(u"agent_id", m_agentId);
    json.key(u"agent_secret").utf8(viewOf(m_secret));
    if (!m_next.isEmpty())
        json.key(u"next_agent_secret").utf8(viewOf(m_next));
    if (!m_before.isEmpty())
        json.key(u"previous_agent_secret").utf8(viewOf(m_before));
    json.field(u"made_at", m_madeAt.toString(Qt::ISODate)).endObject();
    QByteArray text = json.take();
    const SecretBytes content = SecretBytes::takeFrom(text);
    return core::writePrivateFile(m_path, viewOf(content));
}

bool OwnIdentity::isDue() const
{
    return isRenewable() && m_madeAt.addDays(daysUntilRenewal) < QDateTime::currentDateTimeUtc();
}

Result<SecretBytes> OwnIdentity::prepareNext(crypto::RandomSource &random)
{
    if (m_next.isEmpty()) {
        m_next = makeOwnSecret(random);
        if (const auto stored = store(); !stored) {
            m_next = {};
            return failure(stored);
        }
    }
    return m_next.clone();
}

Result<void> OwnIdentity::adoptNext()
{
    m_before = std::exchange(m_secret, std::exchange(m_next, {}));
    m_madeAt = QDateTime::currentDateTimeUtc();
    return store();
}

bool OwnIdentity::takeOther()
{
    SecretBytes &other = m_next.isEmpty() ? m_before : m_next;
    if (other.isEmpty())
        return false;
    std::swap(m_secret, other);
    m_isOther = !m_isOther;
    return true;
}

Result<void> OwnIdentity::keep()
{
    if (!std::exchange(m_isOther, false))
        return {};
    if (!m_next.isEmpty()) {
        // takeOther() swapped the two, so the next secret is in use and `m_next` holds the previous
        // one.
        m_before = std::exchange(m_next, {});
        m_madeAt = QDateTime::currentDateTimeUtc();
    }
    return store();
}

Result<void> OwnIdentity::enroll(AgentConfig &config, crypto::RandomSource &random)
{
    auto identity = open(config.identityFile);
    if (!identity && identity.error().code != ErrorCode::NotFound)
        return failure(identity);
    if (!identity) {
        identity = OwnIdentity();
        identity->m_path = config.identityFile;
        identity->m_secret = makeOwnSecret(random);
        identity->m_madeAt = QDateTime::currentDateTimeUtc();
        // Save the secret before enrolling. The token can only be used once, and is then tied to
        // this secret.
        if (const auto stored = identity->store(); !stored)
            return stored;
    }
    client::HttpClient http(config.transport);
    const auto enrolled = callWithRetry<QUuid>(
        random, {}, [&](QObject *context, client::ApiCallback<QUuid> callback) {
            client::AgentApi::enroll(
                http, config.endpoint, config.enrollmentToken, hashOfSecret(identity->m_secret),
                context, [callback = std::move(callback)](client::ApiResult<QUuid> response) {
                    noteWaiting(response);
                    callback(std::move(response));
                });
        });
    if (!enrolled && enrolled.error().status == 401)
        return failure(
            ErrorCode::AgentAuthRejected,
            u"SB_ENROLLMENT_TOKEN is unknown, has expired or has already been used. If this agent "
            u"has lost its identity, run “sbctl agent rotate NAME --identity-file FILE” and set "
            u"SB_IDENTITY_FILE to that file. For a new agent, create another token with “sbctl "
            u"agent create NAME --store STORE --token”."_s);
    if (!enrolled)
        return failure(ErrorCode::Unavailable,
                       u"Could not enroll the agent. "_s + enrolled.error().toText());
    identity->m_agentId = *enrolled;
    if (const auto stored = identity->store(); !stored)
        return stored;
    config.agentId = identity->m_agentId;
    config.agentSecret = identity->m_secret.clone();
    return {};
}

} // namespace sb::agent
