#include "cli/locks/signing_key.h"

#include "cli/terminal/interruption.h"
#include "cli/terminal/output.h"
#include "cli/terminal/questions.h"
#include "shared/core/private_file.h"
#include "shared/core/system.h"
#include "shared/lock/own_locks.h"
#include "shared/process/terminal.h"

#include <QFile>
#include <QFileInfo>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>

namespace sb::cli {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

const QString keysFolder = u"keys"_s;
const QString publicSuffix = u".pub"_s;

QString namedSigningKey()
{
    return qEnvironmentVariable("SB_SIGNING_KEY");
}

/// Returns the public key's path. The signing key's path may already be a public key, in which case
/// ssh-keygen signs through an SSH agent.
QString publicKeyPath()
{
    const QString path = signingKeyPath();
    return path.endsWith(publicSuffix) ? path : path + publicSuffix;
}

Result<QString> findSshKeygen()
{
    QString path = QStandardPaths::findExecutable(u"ssh-keygen"_s);
    if (path.isEmpty())
        return failure(ErrorCode::NotFound,
                       u"Locked secrets require ssh-keygen, which was not found. Install %1."_s.arg(
                           core::isWindows
                               ? u"the optional feature “OpenSSH Client”"_s
                               : u"an OpenSSH client package, such as openssh-client"_s));
    return path;
}

/// Runs ssh-keygen, which prints its own errors. On failure, the returned message includes `lost`,
/// which describes the consequence.
Result<void> runSshKeygen(const QStringList &arguments, const QString &lost)
{
    const auto program = findSshKeygen();
    if (!program)
        return failure(program);
    QProcess keygen;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    // Disable askpass unless the user configured it. When standard input carries a value,
    // ssh-keygen would otherwise look for a dialog program that may not be installed.
    if (!environment.contains(u"SSH_ASKPASS"_s) && !environment.contains(u"SSH_ASKPASS_REQUIRE"_s))
        environment.insert(u"SSH_ASKPASS_REQUIRE"_s, u"never"_s);
    keygen.setProcessEnvironment(environment);
    keygen.setProcessChannelMode(QProcess::ForwardedErrorChannel);
    // Only forward standard input if it's a terminal. Any other input is meant for the command that
    // `sbctl run` starts.
    if (process::isTerminal(process::standardInput))
        keygen.setInputChannelMode(QProcess::ForwardedInputChannel);
    else
        keygen.setStandardInputFile(QProcess::nullDevice());
    keygen.start(*program, QStringList{u"-q"_s} + arguments);
    if (!keygen.waitForFinished(-1) || keygen.exitStatus() != QProcess::NormalExit ||
        keygen.exitCode() != 0)
        return failure(ErrorCode::Unavailable, u"ssh-keygen failed. "_s + lost);
    return {};
}

Result<QString> readKeygenFile(const QString &path)
{
    constexpr qint64 maxBytes = 16 * 1024;
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly | QIODevice::Text))
        return failure(ErrorCode::Unavailable,
                       u"Cannot read %1: %2."_s.arg(path, file.errorString()));
    return QString::fromUtf8(file.read(maxBytes));
}

} // namespace

QString signingKeyPath()
{
    const QString named = namedSigningKey();
    return named.isEmpty() ? u"%1/%2/sbctl"_s.arg(lock::ownFolder(), keysFolder) : named;
}

Result<void> createSigningKey(bool isHardware)
{
    const QString path = signingKeyPath();
    if (QFileInfo::exists(path) || QFileInfo::exists(publicKeyPath()))
        return failure(ErrorCode::Conflict,
                       u"You already have a key at %1. Run “sbctl key show” to print it. To create "
                       u"a new one, first move this key and its .pub file elsewhere."_s.arg(path));
    if (namedSigningKey().isEmpty()) {
        if (const auto folder = lock::makeOwnFolder(keysFolder); !folder)
            return failure(folder);
    }
    QStringList arguments{u"-t"_s, isHardware ? u"ed25519-sk"_s : u"ed25519"_s,
                          u"-C"_s, u"secret-broker"_s,
                          u"-f"_s, path};
    const bool hasTerminal = process::isTerminal(process::standardInput);
    if (!hasTerminal)
        arguments << u"-N"_s << QString();
    if (isHardware)
        printError(u"Touch your security key when it blinks."_s);
    auto made = runSshKeygen(arguments, u"No key was created."_s);
    if (made && !hasTerminal)
        printError(u"The key has no passphrase because there was no terminal to prompt for one."_s);
    return made;
}

Result<lock::SshKey> ownSigningKey()
{
    if (const auto program = findSshKeygen(); !program)
        return failure(program);
    const QString path = publicKeyPath();
    if (!QFileInfo::exists(path))
        return failure(ErrorCode::NotFound,
                       u"You don't have a key for signing orders (%1 does not exist). To create "
                       u"one, run: sbctl key create"_s.arg(path));
    const auto line = readKeygenFile(path);
    if (!line)
        return failure(line);
    auto key = lock::sshKeyFrom(line->trimmed());
    if (!key)
        return failure(key.error().code, u"%1 %2."_s.arg(path, key.error().message));
    return key;
}

Result<QString> signOrder(const lock::Order &order, lock::Role role)
{
    const auto key = ownSigningKey();
    if (!key)
        return failure(key);
    // Pass the order in a file, because on standard input it would be read as the passphrase.
    const QTemporaryDir folder;
    if (!folder.isValid())
        return failure(ErrorCode::Unavailable,
                       u"Cannot create a temporary folder: %1."_s.arg(folder.errorString()));
    const QString path = folder.filePath(u"order"_s);
    const QByteArray text = lock::toText(order);
    if (const auto written = core::writePrivateFile(path, text); !written)
        return failure(written);
    const QString nameSpace = lock::nameSpaceOf(role);
    const QStringList arguments{u"-Y"_s, u"sign"_s,        u"-n"_s, nameSpace,
                                u"-f"_s, signingKeyPath(), path};
    for (;;) {
        const auto ran = runSshKeygen(arguments, u"Nothing was signed."_s);
        if (ran)
            break;
        // ssh-keygen only asks for the passphrase once. Offer a retry, so that a typo doesn't lose
        // the values that the user typed.
        if (!canAsk() || Interruption::hasCome() ||
            !askYesNo(u"The order was not signed. Try again?"_s, Usual::Yes))
            return failure(ran);
    }
    auto signature = readKeygenFile(path + u".sig"_s);
    if (!signature)
        return signature;
    const auto signer = lock::verifySshSignature(*signature, text);
    if (!signer)
        return failure(signer);
    if (signer->key != *key || signer->nameSpace != nameSpace)
        return failure(
            ErrorCode::InvalidValue,
            u"The signature does not match %1, so it was not sent."_s.arg(publicKeyPath()));
    return signature;
}

} // namespace sb::cli
