// Accepted certificate and key files, and the error messages for others.
#include "server/config/tls_configuration.h"
#include "tests/support/fakes/test_authority.h"

#include <QSslKey>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test;

class TestTlsConfiguration : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void loadsEcAndRsaKeys_data();
    void loadsEcAndRsaKeys();
    void loadsCertificateChain();
    void agentCaFileEnablesClientCertificateRequests();
    void invalidCertificateOrKeyIsRejected_data();
    void invalidCertificateOrKeyIsRejected();

private:
    TestAuthority m_authority;
    QTemporaryDir m_dir;
};

void TestTlsConfiguration::loadsEcAndRsaKeys_data()
{
    QTest::addColumn<KeyKind>("kind");
    QTest::addColumn<QSsl::KeyAlgorithm>("algorithm");
    QTest::newRow("EC") << KeyKind::Ec << QSsl::Ec;
    QTest::newRow("RSA") << KeyKind::Rsa << QSsl::Rsa;
}

void TestTlsConfiguration::loadsEcAndRsaKeys()
{
    QFETCH(KeyKind, kind);
    QFETCH(QSsl::KeyAlgorithm, algorithm);
    const Issued issued =
        m_authority.issue({.commonName = u"a"_s, .validUntil = 7200, .key = kind});
    const auto loaded =
        config::loadTls({.certificateFile = writeFile(m_dir.path(), u"cert"_s, issued.certificate),
                         .keyFile = writeFile(m_dir.path(), u"key"_s, issued.key)});
    QVERIFY2(loaded, qPrintable(loaded ? QString() : loaded.error().message));
    QCOMPARE(loaded->configuration.privateKey().algorithm(), algorithm);
    QCOMPARE(loaded->configuration.peerVerifyMode(), QSslSocket::VerifyNone);
    const qint64 left = QDateTime::currentDateTimeUtc().secsTo(loaded->notAfter);
    QVERIFY(left > 7100 && left <= 7200);
}

void TestTlsConfiguration::loadsCertificateChain()
{
    const Issued issued = m_authority.issueLocal();
    const QByteArray chain = issued.certificate + m_authority.certificate();
    const auto loaded =
        config::loadTls({.certificateFile = writeFile(m_dir.path(), u"cert"_s, chain),
                         .keyFile = writeFile(m_dir.path(), u"key"_s, issued.key)});
    QVERIFY(loaded);
    QCOMPARE(loaded->configuration.localCertificateChain().size(), 2);
}

void TestTlsConfiguration::agentCaFileEnablesClientCertificateRequests()
{
    const Issued issued = m_authority.issueLocal();
    const auto loaded = config::loadTls(
        {.certificateFile = writeFile(m_dir.path(), u"cert"_s, issued.certificate),
         .keyFile = writeFile(m_dir.path(), u"key"_s, issued.key),
         .agentIssuersFile = writeFile(m_dir.path(), u"ca"_s, m_authority.certificate())});
    QVERIFY(loaded);
    QCOMPARE(loaded->configuration.peerVerifyMode(), QSslSocket::QueryPeer);
    // Only this authority. The system's roots issue no client certificates for agents.
    QCOMPARE(loaded->configuration.caCertificates(), m_authority.certificates());
}

void TestTlsConfiguration::invalidCertificateOrKeyIsRejected_data()
{
    QTest::addColumn<QByteArray>("certificate");
    QTest::addColumn<QByteArray>("key");
    QTest::addColumn<unsigned>("keyMode");
    QTest::addColumn<QString>("message");
    const Issued good = m_authority.issueLocal();
    const Issued other = m_authority.issueLocal();
    const auto row = [&](const char *name, const Issued &issued, const QString &message,
                         unsigned mode = 0600) {
        QTest::newRow(name) << issued.certificate << issued.key << mode << message;
    };
    row("garbage certificate", {"no certificate", good.key},
        u"must contain a certificate in PEM format"_s);
    row("empty certificate", {"", good.key}, u"must contain a certificate in PEM format"_s);
    row("key as certificate", {good.key, good.key}, u"must contain a certificate in PEM format"_s);
    row("garbage key", {good.certificate, "no key"}, u"must contain an RSA or EC key"_s);
    row("somebody else's key", {good.certificate, other.key}, u"does not match the certificate"_s);
    row("expired", m_authority.issue({.commonName = u"a"_s, .validFrom = -200, .validUntil = -100}),
        u"expired at"_s);
    row("not valid yet", m_authority.issue({.commonName = u"a"_s, .validFrom = 1000}),
        u"is not valid before"_s);
    row("Ed25519", m_authority.issue({.commonName = u"a"_s, .key = KeyKind::Ed25519}),
        u"must contain an RSA or EC key"_s);
    for (const unsigned mode : {0604U, 0620U, 0644U})
        row(QByteArray::number(mode, 8).constData(), good, u"chmod 600"_s, mode);
    const QByteArray encrypted = QSslKey(good.key, QSsl::Ec).toPem("a passphrase"_ba);
    QVERIFY(encrypted.contains("ENCRYPTED"));
    row("with a passphrase", {good.certificate, encrypted}, u"without a passphrase"_s);
}

void TestTlsConfiguration::invalidCertificateOrKeyIsRejected()
{
    QFETCH(QByteArray, certificate);
    QFETCH(QByteArray, key);
    QFETCH(unsigned, keyMode);
    QFETCH(QString, message);
    const config::TlsSettings files{.certificateFile =
                                        writeFile(m_dir.path(), u"cert"_s, certificate),
                                    .keyFile = writeFile(m_dir.path(), u"key"_s, key, keyMode)};
    const auto loaded = config::loadTls(files);
    QVERIFY(!loaded);
    QVERIFY2(loaded.error().message.contains(message), qPrintable(loaded.error().message));
    QVERIFY(loaded.error().message.startsWith(m_dir.path()));
    for (const QByteArray &line : key.split('\n'))
        QVERIFY(line.size() < 20 || !loaded.error().message.contains(QString::fromLatin1(line)));
    // The error also names a missing file.
    for (const config::TlsSettings &missing :
         {config::TlsSettings{.certificateFile = u"/nowhere/cert"_s, .keyFile = files.keyFile},
          config::TlsSettings{.certificateFile = files.certificateFile,
          .keyFile = u"/nowhere/key"_s}})
        QVERIFY(!config::loadTls(missing));
}

QTEST_GUILESS_MAIN(TestTlsConfiguration)
#include "tst_tls_configuration.moc"
