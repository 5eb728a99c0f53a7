#include "server/identity/second_factor/security_keys.h"

#include "server/identity/second_factor/security_key_repository.h"
#include "server/identity/second_factor/security_key_rules.h"
#include "shared/core/base64_text.h"
#include "shared/crypto/constant_time.h"

#include <QUrl>
#include <QtEndian>

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using core::SecretBytes;
using storage::Transaction;

namespace {

// A challenge consists of these parts followed by their keyed fingerprint, so no server has to
// store it.
constexpr qsizetype secretIdSize = 16;
constexpr qsizetype expirySize = 8;
constexpr qsizetype nonceSize = 16;
constexpr qsizetype challengeSize = secretIdSize + expirySize + nonceSize;

const QString useAction = u"second_factor.use_key"_s;

constexpr std::int64_t challengeSeconds = 600;
/// The clocks of two servers may differ by this much.
constexpr std::int64_t clockTolerance = 60;
constexpr int keyCodeSeconds = 300;

core::Failure expiredLink()
{
    return failure(
        ErrorCode::WrongState,
        u"This link has expired or was already used. Go back to the app and start again."_s);
}

core::Failure noSecondFactor()
{
    return failure(ErrorCode::WrongState, u"Enable your second factor first. A security key can "
                                          u"only be added alongside an authenticator app."_s);
}

core::Failure unknownSignature()
{
    return failure(ErrorCode::InvalidCredentials,
                   u"This security key is not registered to any account, or the page has expired. "
                   u"Reload the page and try again."_s);
}

} // namespace

SecurityKeys::SecurityKeys(const SecurityKeyParts &parts, const QString &page)
    : m_parts(parts), m_page(page)
{
    const QUrl url(page);
    if (url.host().isEmpty())
        return;
    m_origin = domain::originOf(url);
    m_host = url.host(QUrl::FullyEncoded).toLatin1();
}

QByteArray SecurityKeys::challenge() const
{
    return core::toBase64Url(challengeFor({}));
}

QByteArray SecurityKeys::challengeFor(const QUuid &totpSecretId) const
{
    QByteArray challenge = totpSecretId.toRfc4122();
    const std::int64_t expiresAt = m_parts.clock.now().seconds() + challengeSeconds;
    challenge.resize(secretIdSize + expirySize);
    qToBigEndian(expiresAt, challenge.data() + secretIdSize);
    challenge += core::viewOf(m_parts.random.bytes(nonceSize));
    return challenge + m_parts.fingerprints.ofSecurityKeyChallenge(challenge);
}

std::optional<QUuid> SecurityKeys::secretIn(const QByteArray &challenge) const
{
    const QByteArray signedPart = challenge.first(std::min(challenge.size(), challengeSize));
    if (!crypto::equalInConstantTime(challenge.sliced(signedPart.size()),
                                     m_parts.fingerprints.ofSecurityKeyChallenge(signedPart)) ||
        signedPart.size() != challengeSize)
        return std::nullopt;
    const auto expiresAt = qFromBigEndian<std::int64_t>(signedPart.constData() + secretIdSize);
    const std::int64_t left = expiresAt - m_parts.clock.now().seconds();
    // Also reject a challenge with more time left than its whole lifetime, which means that the
    // clock has jumped back.
    if (left < 0 || left > challengeSeconds + clockTolerance)
        return std::nullopt;
    return QUuid::fromRfc4122(signedPart.first(secretIdSize));
}

Result<SecretBytes> SecurityKeys::begin(const domain::CallContext &call,
                                        const SecretBytes &password, const SecretBytes &code) const
{
    if (!isOn())
        return failure(ErrorCode::WrongState, u"Security keys are not available on this server. An "
                                              u"administrator must set SB_PUBLIC_URL."_s);
    const auto factor =
        m_parts.unitOfWork.readOnce([&](Transaction &tx) -> Result<api::SecondFactor> {
            return storage::second_factors::find(tx, call.actor.id);
        });
    if (!factor->enabled)
        return noSecondFactor();
    const auto owner = m_parts.passwords.proveAgain(call, password, code);
    if (!owner)
        return failure(owner);
    const auto begun =
        m_parts.unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<QUuid>> {
            const auto now = storage::users::findForUpdate(tx, owner->id);
            if (!now || !owner->confirm(tx, *now))
                return failure(wrongCode());
            const auto secret = storage::second_factors::findSecret(tx, owner->id);
            if (!secret || !secret->isConfirmed)
                return noSecondFactor();
            return Audited<QUuid>(secret->id,
                                  AuditEvent{.action = u"second_factor.begin"_s,
                                             .resource = call.actor.actor(),
                                             .metadata = {{u"kind"_s, u"security key"_s}}});
        });
    if (!begun)
        return failure(begun);
    // Put the challenge in the URL fragment. Browsers don't send it to servers or proxies, so it
    // can't end up in a log.
    QByteArray address = QUrl(m_page).toEncoded() + '#' + core::toBase64Url(challengeFor(*begun)) +
                         '/' + QUrl::toPercentEncoding(call.actor.email);
    return SecretBytes::takeFrom(address);
}

Result<void> SecurityKeys::add(const domain::CallContext &call, const QByteArray &clientData,
                               const QByteArray &authenticatorData) const
{
    const auto challenge =
        domain::challengeIn(clientData, domain::KeyUse::Create, m_origin).value_or(QByteArray());
    const auto secretId = secretIn(challenge);
    if (!secretId || secretId->isNull())
        return expiredLink();
    if (const auto admitted = m_parts.throttle.admit(call); !admitted)
        return failure(admitted);
    const auto key = crypto::newSecurityKeyFrom(authenticatorData, m_host);
    if (!key)
        return failure(ErrorCode::InvalidValue,
                       u"This security key is not supported. The server requires ES256 or RS256."_s,
                       u"/authenticator_data"_s);
    const auto added =
        m_parts.unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<bool>> {
            const auto userId =
                storage::security_keys::insert(tx, *secretId, key->id, key->publicKey, challenge);
            if (!userId)
                return expiredLink();
            const QString user = userResource(*userId);
            return Audited<bool>(
                true,
                AuditEvent{.action = u"second_factor.add_key"_s, .resource = user, .actor = user});
        });
    return added ? Result<void>() : Result<void>(failure(added));
}

core::Failure SecurityKeys::refuse(const domain::CallContext &call,
                                   const std::optional<QUuid> &owner) const
{
    const QString resource = owner ? userResource(*owner) : u"auth:security_key"_s;
    m_parts.failedAttempts.record(call, resource, {.action = useAction, .resource = resource});
    return unknownSignature();
}

Result<SecretBytes> SecurityKeys::codeFor(const domain::CallContext &call, const QByteArray &keyId,
                                          const crypto::KeySignature &signature) const
{
    const auto challenge =
        domain::challengeIn(signature.clientData, domain::KeyUse::LogIn, m_origin)
            .value_or(QByteArray());
    if (const auto secretId = secretIn(challenge); !secretId || !secretId->isNull())
        return unknownSignature();
    if (const auto admitted = m_parts.throttle.admit(call); !admitted)
        return failure(admitted);
    const auto key =
        m_parts.unitOfWork
            .readOnce([&](Transaction &tx) -> Result<std::optional<storage::StoredSecurityKey>> {
                return storage::security_keys::find(tx, keyId);
            })
            .value();
    if (!key)
        return refuse(call, std::nullopt);
    const auto count = crypto::signatureCountOf(key->publicKey, signature, m_host);
    if (!count)
        return refuse(call, key->userId);
    SecretBytes code =
        domain::recoveryCodeOf(m_parts.random.bytes(domain::recoveryCodeBytes).span());
    const QByteArray hash = m_parts.fingerprints.ofRecoveryCode(
        key->userId, domain::secondFactorCodeFrom(code).value().text);
    const auto stored =
        m_parts.unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<bool>> {
            if (!storage::security_keys::useChallenge(tx, keyId, challenge, *count))
                return unknownSignature();
            storage::second_factors::insertKeyCode(tx, key->userId, hash, keyCodeSeconds);
            const QString user = userResource(key->userId);
            return Audited<bool>(true,
                                 AuditEvent{.action = useAction, .resource = user, .actor = user});
        });
    if (!stored)
        return refuse(call, key->userId);
    return code;
}

} // namespace sb::services
