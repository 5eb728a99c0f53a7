#include "server/app/kms_factory.h"

#include "server/kms/aws_kms.h"
#include "server/kms/pkcs11_kms.h"
#include "server/kms/previous_key_kms.h"
#include "server/kms/vault_transit_kms.h"
#include "server/maintenance/stored_key_repository.h"
#include "server/platform/crypto/local_kms.h"

namespace sb::app {

using namespace Qt::StringLiterals;
using config::KmsBackend;
using core::ErrorCode;
using core::failure;
using core::Result;
using MadeKms = std::unique_ptr<crypto::Kms>;

namespace {

/// One try gets 3/5 of the timeout, which leaves time for a second try.
kms::CallTimes timesOf(const config::KmsSettings &settings)
{
    return {.oneTry = settings.timeout * 3 / 5, .deadline = settings.timeout};
}

/// Checks the PIN at startup, because in later calls a wrong PIN would look like an unavailable key
/// service.
Result<MadeKms> makePkcs11Kms(const config::KmsSettings &settings, crypto::RandomSource &random)
{
    auto token =
        std::make_unique<kms::Pkcs11Kms>(settings.pkcs11.clone(), random, timesOf(settings));
    const auto taken = token->checkPin();
    // Pass on errors other than a rejected PIN. After a timeout, the HSM may still be checking the
    // PIN, and a restart submits it again.
    if (!taken && taken.error().code != ErrorCode::Forbidden)
        return failure(taken.error().code, u"SB_KMS_PKCS11_MODULE: "_s + taken.error().message);
    if (!taken)
        return failure(ErrorCode::Forbidden, u"The token rejected SB_KMS_PKCS11_PIN and will lock "
                                             u"after several incorrect attempts ("_s +
                                                 taken.error().message + u")."_s);
    return MadeKms(std::move(token));
}

Result<MadeKms> makeCurrentKms(const config::ServerConfig &config, crypto::RandomSource &random)
{
    switch (config.kms.backend) {
    case KmsBackend::VaultTransit:
        return MadeKms(
            std::make_unique<kms::VaultTransitKms>(config.kms.vault.clone(), timesOf(config.kms)));
    case KmsBackend::AwsKms:
        return MadeKms(std::make_unique<kms::AwsKms>(config.kms.aws.clone(), timesOf(config.kms)));
    case KmsBackend::Pkcs11:
        return makePkcs11Kms(config.kms, random);
    case KmsBackend::Local:
        break;
    }
    auto local = crypto::LocalKms::make(config.wrapMasterKey.clone(), random);
    if (!local)
        return failure(local);
    return MadeKms(std::move(*local));
}

const QString lostKeyAdvice =
    u"Run “sb-server recover --new-key” only if that key is permanently lost."_s;

} // namespace

Result<MadeKms> makeKms(const config::ServerConfig &config, crypto::RandomSource &random)
{
    auto current = makeCurrentKms(config, random);
    if (!current || config.wrapMasterKeyPrevious.isEmpty())
        return current;
    auto previous = crypto::LocalKms::make(config.wrapMasterKeyPrevious.clone(), random);
    if (!previous)
        return failure(previous);
    return MadeKms(
        std::make_unique<kms::PreviousKeyKms>(std::move(*current), std::move(*previous)));
}

QString anotherKeyFault(const config::ServerConfig &config)
{
    QString key = u"The key configured in SB_KMS_*"_s;
    if (config.kms.backend == KmsBackend::Local)
        key = config.hasMasterKeyFile ? u"The key in SB_WRAP_MASTER_KEY_FILE"_s
                                      : u"SB_WRAP_MASTER_KEY"_s;
    return u"%1 does not match this database. Switch back to the key that the database was using. "
           u"If you replaced a key file, set SB_WRAP_MASTER_KEY_PREVIOUS_FILE to the old file. %2"_s
               .arg(key, lostKeyAdvice);
}

QString missingKeyFault(const config::ServerConfig &config, const storage::Database &database)
{
    storage::Transaction tx(database.connection(), storage::Access::ReadOnly);
    QStringList missing = storage::stored_keys::listLocalKeyIds(tx);
    tx.commit();
    crypto::SystemRandom random;
    const auto strike = [&](const core::SecretBytes &key) {
        if (!key.isEmpty())
            missing.removeAll(crypto::LocalKms::make(key.clone(), random).value()->currentKeyId());
    };
    if (config.kms.backend == KmsBackend::Local)
        strike(config.wrapMasterKey);
    strike(config.wrapMasterKeyPrevious);
    if (missing.isEmpty())
        return {};
    return u"Some stored values or second factors require a key that is not configured (%1). Keep "
           u"SB_WRAP_MASTER_KEY_PREVIOUS_FILE set to that key's file until “sbctl kms rewrap” "
           u"succeeds. %2"_s.arg(missing.join(u", "_s), lostKeyAdvice);
}

} // namespace sb::app
