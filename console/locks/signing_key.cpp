#include "console/locks/signing_key.h"

#include "console/session/credential_store.h"
#include "console/style/tr.h"
#include "shared/core/private_file.h"
#include "shared/crypto/random_source.h"
#include "shared/lock/own_locks.h"

#include <QDir>

namespace sb::console {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

const QString publicKeyFolder = u"console"_s;

/// A locked keychain can respond as if the entry didn't exist, so we use this file to tell whether
/// there is a key.
QString publicKeyPath()
{
    return u"%1/%2/key.pub"_s.arg(lock::ownFolder(), publicKeyFolder);
}

/// Returns the name of the key's keychain entry. Each key has its own entry, so that one can't
/// overwrite another.
QString entryOf(const lock::SshKey &key)
{
    return u"signing-key-"_s + QString::fromLatin1(key.point.toHex());
}

core::Failure keychainFailure(const KeychainResponse &response)
{
    const QString text =
        response.state == KeychainState::Missing
            ? tr("The console needs a keychain to store its signing key, but none is running. "
                 "Start one, such as GNOME Keyring or KWallet, or use sbctl.")
            : tr("The console cannot use the keychain for its signing key. Start or unlock the "
                 "keychain, or use sbctl. %1")
                  .arg(response.problem);
    return failure(ErrorCode::Unavailable, text.trimmed());
}

} // namespace

Result<std::optional<lock::SshKey>> findOwnKey()
{
    const auto line = core::readPrivateFile(publicKeyPath());
    if (!line && line.error().code == ErrorCode::NotFound)
        return std::optional<lock::SshKey>();
    if (!line)
        return failure(line);
    const auto key = lock::sshKeyFrom(core::toText(*line).trimmed());
    if (!key)
        return failure(ErrorCode::InvalidValue,
                       tr("The key in %1 is corrupted.").arg(publicKeyPath()));
    return std::optional(*key);
}

Result<lock::SshKey> ownKey()
{
    const auto found = findOwnKey();
    if (!found)
        return failure(found);
    if (const auto &key = *found)
        return *key;
    return failure(
        ErrorCode::NotInLock,
        tr("This console has no signing key yet. Choose “Copy my key” under “Locks…” in the menu "
           "(F10), then send the key to the operator who manages the lock file."));
}

void readSigningKey(QObject *context, const SigningKeyCallback &done)
{
    const auto key = ownKey();
    if (!key)
        return done(failure(key));
    CredentialStore().read(entryOf(*key), context, [key = *key, done](KeychainResponse response) {
        if (response.state != KeychainState::Available)
            return done(keychainFailure(response));
        if (response.secret && response.secret->size() == lock::signingKeyBytes &&
            lock::publicKeyOf(*response.secret) == key)
            return done(std::move(*response.secret));
        done(failure(ErrorCode::Unavailable,
                     tr("Could not get your signing key from the keychain. Unlock the keychain. If "
                        "the key is lost, delete %1 and choose “Copy my key” to create a new one.")
                         .arg(QDir::toNativeSeparators(publicKeyPath()))));
    });
}

void readOrMakeSigningKey(QObject *context, const SigningKeyCallback &done)
{
    if (const auto known = findOwnKey(); !known || *known)
        return readSigningKey(context, done);
    if (const auto folder = lock::makeOwnFolder(publicKeyFolder); !folder)
        return done(failure(folder));
    const core::SecretBytes made = crypto::SystemRandom().bytes(lock::signingKeyBytes);
    const lock::SshKey key = lock::publicKeyOf(made);
    CredentialStore().write(
        entryOf(key), made, context, [key, context, done](const KeychainResponse &response) {
            if (response.state != KeychainState::Available)
                return done(keychainFailure(response));
            const QByteArray line = lock::toText(key).toLatin1() + '\n';
            if (const auto noted = core::writePrivateFile(publicKeyPath(), line); !noted)
                return done(failure(noted));
            // Read the key back, so that the user never shares a key that the keychain can't
            // return.
            readSigningKey(context, done);
        });
}

} // namespace sb::console
