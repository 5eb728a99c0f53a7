#include "server/identity/second_factor/second_factor_check.h"

#include "server/platform/crypto/storage_envelope.h"
#include "server/platform/crypto/totp.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::failure;
using core::Result;
using storage::SealedTotpSecret;
using storage::Transaction;

core::Error wrongCode()
{
    const QString message = u"This code is incorrect or has already been used. Enter the next code "
                            u"from your authenticator app."_s;
    return {.code = core::ErrorCode::InvalidCredentials,
            .message = message,
            .details = {{u"/code"_s, message}}};
}

core::Error SecondFactorCheck::missingCode(const QUuid &userId) const
{
    const QString pointer = u"/code"_s;
    // Clients that don't support second factors show this message as is.
    core::Error error{
        .code = core::ErrorCode::SecondFactorRequired,
        .message =
            u"This account requires a second factor. Enter a code from your authenticator app, or "
            u"a recovery code. If you are not prompted for a code, update your client."_s};
    error.details.push_back({pointer, error.message});
    if (m_securityKeyPage.isEmpty())
        return error;
    const auto factor = m_unitOfWork.readOnce([&](Transaction &tx) -> Result<api::SecondFactor> {
        return storage::second_factors::find(tx, userId);
    });
    if (factor->securityKeys > 0)
        error.details.push_back(
            {pointer, u"Your security key gives you a code at %1"_s.arg(m_securityKeyPage)});
    return error;
}

Result<std::optional<std::int64_t>> SecondFactorCheck::stepOf(const SealedTotpSecret &sealed,
                                                              const core::SecretBytes &code) const
{
    const auto secret =
        crypto::openFromStorage(m_kms, crypto::TotpSecretBinding{.userId = sealed.userId},
                                {.ciphertext = sealed.ciphertext,
                                 .nonce = sealed.nonce,
                                 .wrappedKey = sealed.wrappedKey,
                                 .kmsKeyId = sealed.kmsKeyId});
    if (!secret)
        return failure(secret);
    return crypto::findTotpStep(*secret, code, m_clock.now());
}

Result<RightCode> SecondFactorCheck::check(const QUuid &userId,
                                           const domain::SecondFactorCode &code) const
{
    if (code.isRecovery)
        return checkRecoveryCode(userId, code.text);
    const auto sealed =
        m_unitOfWork
            .readOnce([&](Transaction &tx) -> Result<std::optional<SealedTotpSecret>> {
                return storage::second_factors::findSecret(tx, userId);
            })
            .value();
    if (!sealed || !sealed->isConfirmed)
        return failure(wrongCode());
    const auto step = stepOf(*sealed, code.text);
    if (!step)
        return failure(step);
    if (!*step)
        return failure(wrongCode());
    return RightCode{.kind = u"app"_s, .use = [id = sealed->id, step = **step](Transaction &tx) {
                         return storage::second_factors::useStep(tx, id, step);
                     }};
}

Result<RightCode> SecondFactorCheck::checkRecoveryCode(const QUuid &userId,
                                                       const core::SecretBytes &code) const
{
    const QByteArray hash = m_fingerprints.ofRecoveryCode(userId, code);
    const auto source =
        m_unitOfWork
            .readOnce([&](Transaction &tx) -> Result<std::optional<storage::CodeSource>> {
                return storage::second_factors::findRecoveryCode(tx, userId, hash);
            })
            .value();
    if (!source)
        return failure(wrongCode());
    const bool isOfKey = *source == storage::CodeSource::SecurityKey;
    return RightCode{.kind = isOfKey ? u"security key"_s : u"recovery code"_s,
                     .use = [userId, hash](Transaction &tx) {
                         return storage::second_factors::useRecoveryCode(tx, userId, hash);
                     }};
}

} // namespace sb::services
