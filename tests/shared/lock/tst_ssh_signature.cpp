// Our signatures against those of ssh-keygen.
#include "shared/lock/ssh_signature.h"
#include "tests/shared/lock/changed_bytes.h"

#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

namespace {

const QByteArray message = "an order\n";
const QString purpose = u"approve@secret-broker"_s;

QByteArray blobIn(const QString &armoured)
{
    const QStringList lines = armoured.trimmed().split(u'\n');
    return QByteArray::fromBase64(lines.mid(1, lines.size() - 2).join(QString()).toLatin1());
}

QString armourOf(const QByteArray &blob)
{
    return u"-----BEGIN SSH SIGNATURE-----\n%1\n-----END SSH SIGNATURE-----\n"_s.arg(
        QString::fromLatin1(blob.toBase64()));
}

} // namespace

class TestSshSignature : public QObject
{
    Q_OBJECT

    /// Returns its output, or nothing if it fails. scripts/unpack-sk-dummy gets the hardware key.
    QString sshKeygen(const QStringList &arguments, const QByteArray &input = message)
    {
        QProcess program;
        QProcessEnvironment environment;
        environment.insert(u"SSH_SK_PROVIDER"_s,
                           qEnvironmentVariable("SB_SOURCE_DIR") + u"/build/sk-dummy.so"_s);
        program.setProcessEnvironment(environment);
        program.setWorkingDirectory(m_folder.path());
        program.start(u"ssh-keygen"_s, arguments);
        program.write(input);
        program.closeWriteChannel();
        program.waitForFinished(test::deadlineMs);
        return program.exitCode() == 0 ? QString::fromUtf8(program.readAllStandardOutput())
                                       : QString();
    }

    QString signWith(const QString &name, const QStringList &keyOptions,
                     const QStringList &signOptions = {})
    {
        sshKeygen(QStringList{u"-q"_s, u"-N"_s, u""_s, u"-f"_s, name} + keyOptions, {});
        return sshKeygen(QStringList{u"-Y"_s, u"sign"_s, u"-n"_s, purpose, u"-f"_s, name} +
                         signOptions);
    }

    void save(const QString &name, const QString &text)
    {
        QFile file(m_folder.filePath(name));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(text.toUtf8()) > 0);
    }

    QTemporaryDir m_folder;
    core::SecretBytes m_key = core::SecretBytes::copyOf("32 bytes that are a private key.");

private Q_SLOTS:

    void sshKeygenVerifiesOurSignatures()
    {
        save(u"signers"_s, u"ana "_s + lock::toText(lock::publicKeyOf(m_key)) + u'\n');
        save(u"ours.sig"_s, lock::makeSshSignature(m_key, purpose, message));
        const QStringList verify{u"-Y"_s,  u"verify"_s, u"-f"_s, u"signers"_s, u"-I"_s,
                                 u"ana"_s, u"-n"_s,     purpose, u"-s"_s,      u"ours.sig"_s};
        QVERIFY(sshKeygen(verify).startsWith(u"Good"_s));
        QCOMPARE(sshKeygen(verify, "another order\n"), QString());
    }

    void signaturesFromSshKeygenAreAccepted()
    {
        for (const QString &type : {u"ed25519"_s, u"ed25519-sk"_s}) {
            const QString signature = signWith(type, {u"-t"_s, type});
            const auto signer = lock::verifySshSignature(signature, message);
            QVERIFY2(signer, qPrintable(type + signature));
            QCOMPARE(signer->nameSpace, purpose);
            QVERIFY(signer->key == lock::sshKeyFrom(sshKeygen({u"-y"_s, u"-f"_s, type})).value());
            QVERIFY(
                lock::verifySshSignature(QString(signature).replace(u'\n', u"\r\n"_s), message));
            QVERIFY(!lock::verifySshSignature(signature, "another order\n"));
        }
    }

    void noTouchSha256AndEcdsaSignaturesAreRejected()
    {
        const auto faultOf = [](const QString &signature) {
            const auto signer = lock::verifySshSignature(signature, message);
            return signature.isEmpty() || signer ? QString() : signer.error().message;
        };
        QVERIFY(faultOf(signWith(u"untouched"_s,
                                 {u"-t"_s, u"ed25519-sk"_s, u"-O"_s, u"no-touch-required"_s}))
                    .contains(u"not touched"_s));
        QVERIFY(faultOf(signWith(u"short-hash"_s, {u"-t"_s, u"ed25519"_s},
                                 {u"-O"_s, u"hashalg=sha256"_s}))
                    .contains(u"sha512"_s));
        QVERIFY(faultOf(signWith(u"ecdsa"_s, {u"-t"_s, u"ecdsa"_s})).contains(u"Ed25519"_s));
        QVERIFY(!lock::sshKeyFrom(sshKeygen({u"-y"_s, u"-f"_s, u"ecdsa"_s})));
    }

    void tamperedSignaturesAreRejected()
    {
        QRandomGenerator random = test::seededGenerator();
        for (const QString &signature : {lock::makeSshSignature(m_key, purpose, message),
                                         signWith(u"changed"_s, {u"-t"_s, u"ed25519-sk"_s})}) {
            const QByteArray blob = blobIn(signature);
            QVERIFY(lock::verifySshSignature(armourOf(blob), message));
            QVERIFY(!lock::verifySshSignature(armourOf(blob + 'x'), message));
            for (int round = 0; round < 2000; ++round) {
                const QByteArray other = test::withChange(blob, random);
                QCOMPARE(lock::verifySshSignature(armourOf(other), message).has_value(),
                         other == blob);
                const QString text =
                    QString::fromUtf8(test::withChange(signature.toUtf8(), random));
                if (const auto signer = lock::verifySshSignature(text, message))
                    QVERIFY(signer->key == lock::verifySshSignature(signature, message)->key &&
                            signer->nameSpace == purpose);
            }
        }
    }
};

QTEST_GUILESS_MAIN(TestSshSignature)
#include "tst_ssh_signature.moc"
