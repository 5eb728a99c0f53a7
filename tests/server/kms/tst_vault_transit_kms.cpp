// Vault's transit engine as key service, against a server that checks every byte of each call.
#include "server/kms/vault_transit_kms.h"
#include "tests/support/fakes/fake_vault.h"
#include "tests/support/fakes/test_authority.h"

#include <QSslKey>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using namespace sb::test;
using core::ErrorCode;
using Mood = FakeVault::Mood;

namespace {

core::SecretBytes secretOf(std::string_view text)
{
    return core::SecretBytes::copyOf(text);
}

config::VaultTransitSettings settingsFor(const FakeVault &vault, std::string_view token = "s.token")
{
    config::VaultTransitSettings settings{.address = vault.url(), .key = u"broker"_s};
    settings.login.token = secretOf(token);
    return settings;
}

constexpr kms::CallTimes quick{
    .oneTry = 300ms, .deadline = 700ms, .firstPause = 10ms, .rest = 300ms};
constexpr kms::CallTimes unhurried{
    .oneTry = deadlineTime, .deadline = deadlineTime, .firstPause = 10ms, .rest = 300ms};
/// The token file is also read every 15 s, which would be too late for these tokens.
constexpr int beforeThePollMs = 12'000;

} // namespace

class TestVaultTransitKms : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void wrapsAndUnwraps();
    void decryptsWithOlderKeyVersions();
    void malformedOrForeignKeyIdIsRejected_data();
    void malformedOrForeignKeyIdIsRejected();
    void malformedWrappedKeyIsRejected();
    void vaultFailuresReportUnavailableUntilRecovery_data();
    void vaultFailuresReportUnavailableUntilRecovery();
    void transientFailuresAreRetried();
    void repeatedFailuresOpenCircuitBreaker();
    void finalTimeoutDoesNotHideOriginalError();
    void tokenIsRenewed();
    void nonExpiringTokenIsNotRenewed();
    void reloadsTokenFromPrivateFile();
    void newTokenIsRenewedAccordingToItsOwnTtl();
    void nonRenewableTokenIsReloadedBeforeExpiry();
    void logsInAgainAfterTokenExpires();
    void internalErrorsExplainCause();
    void verifiesVaultCertificate();
};

void TestVaultTransitKms::wrapsAndUnwraps()
{
    FakeVault vault;
    kms::VaultTransitKms kms(settingsFor(vault));
    QCOMPARE(kms.currentKeyId(), u"vault-transit:transit/broker"_s);
    const auto made = kms.generateDataKey();
    QVERIFY(made);
    QCOMPARE(made->plaintext.size(), 32U);
    QVERIFY(made->wrapped.startsWith("vault:v1:"));
    QCOMPARE(made->keyId, kms.currentKeyId());
    QCOMPARE(kms.generationMark(made->wrapped), "vault:v1:"_ba);
    const auto opened = kms.decryptDataKey(made->wrapped, made->keyId);
    QVERIFY(opened);
    QVERIFY(opened->equals(made->plaintext));
    QCOMPARE(vault.faults(), QStringList());
}

void TestVaultTransitKms::decryptsWithOlderKeyVersions()
{
    FakeVault vault;
    kms::VaultTransitKms kms(settingsFor(vault));
    const auto old = kms.generateDataKey();
    vault.version = 12;
    const auto fresh = kms.generateDataKey();
    QVERIFY(old && fresh);
    QCOMPARE(kms.generationMark(fresh->wrapped), "vault:v12:"_ba);
    QVERIFY(kms.decryptDataKey(old->wrapped, old->keyId));
}

void TestVaultTransitKms::malformedOrForeignKeyIdIsRejected_data()
{
    QTest::addColumn<QString>("keyId");
    for (const char *id :
         {"", "fake:1", "vault-transit:", "vault-transit:broker", "vault-transit:/broker",
          "vault-transit:transit/", "vault-transit:transit/../broker",
          "vault-transit:transit/broker/../../sys/seal", "vault-transit:transit/a?b",
          "vault-transit:transit/a%2fb", "vault-transit:transit/broker\n", "aws-kms:eu:key"})
        QTest::addRow("%s", id) << QString::fromLatin1(id);
}

/// Agents send key ids and the database stores them. An invalid id must not reach another path of
/// Vault.
void TestVaultTransitKms::malformedOrForeignKeyIdIsRejected()
{
    QFETCH(QString, keyId);
    FakeVault vault;
    kms::VaultTransitKms kms(settingsFor(vault));
    const auto made = kms.generateDataKey();
    QVERIFY(made);
    const auto opened = kms.decryptDataKey(made->wrapped, keyId);
    QVERIFY(!opened);
    QCOMPARE(opened.error().code, ErrorCode::InvalidValue);
    QCOMPARE(vault.faults(), QStringList());
}

void TestVaultTransitKms::malformedWrappedKeyIsRejected()
{
    FakeVault vault;
    kms::VaultTransitKms kms(settingsFor(vault));
    for (const QByteArray &wrapped : {""_ba, "vault:v1"_ba, "vaultv1:AAAA"_ba, "AAAAAAAAAAAA"_ba,
                                      "vault:v1:AAAA"_ba, "vault:v1:\"},{\""_ba})
        QCOMPARE(kms.decryptDataKey(wrapped, kms.currentKeyId()).error().code,
                 ErrorCode::InvalidValue);
}

void TestVaultTransitKms::vaultFailuresReportUnavailableUntilRecovery_data()
{
    QTest::addColumn<Mood>("mood");
    QTest::newRow("away") << Mood::Away;
    QTest::newRow("mute") << Mood::Mute;
    QTest::newRow("garbage") << Mood::Garbage;
    QTest::newRow("endless") << Mood::Endless;
    QTest::newRow("sealed") << Mood::Sealed;
    QTest::newRow("forbids") << Mood::Forbids;
    QTest::newRow("redirects") << Mood::Redirects;
}

void TestVaultTransitKms::vaultFailuresReportUnavailableUntilRecovery()
{
    QFETCH(Mood, mood);
    FakeVault vault;
    kms::VaultTransitKms kms(settingsFor(vault), quick);
    auto made = kms.generateDataKey();
    QTRY_VERIFY(made || (made = kms.generateDataKey()));
    vault.mood = mood;
    const auto wrapped = kms.generateDataKey();
    const auto opened = kms.decryptDataKey(made->wrapped, made->keyId);
    QVERIFY(!wrapped && !opened);
    for (const core::Error &error : {wrapped.error(), opened.error()}) {
        QCOMPARE(error.code, ErrorCode::Unavailable);
        QVERIFY(!error.message.contains(u"s.token"_s) && !error.message.contains(u"127.0.0.1"_s));
    }
    vault.mood = Mood::Well;
    QVERIFY(waitUntil([&] { return kms.decryptDataKey(made->wrapped, made->keyId).has_value(); }));
}

void TestVaultTransitKms::transientFailuresAreRetried()
{
    FakeVault vault;
    kms::VaultTransitKms kms(settingsFor(vault), {.firstPause = 10ms});
    QTRY_COMPARE(vault.calls("/v1/auth/token/lookup-self"), 1);
    vault.failFirst = 3;
    QVERIFY(kms.generateDataKey());
    QCOMPARE(vault.calls("/v1/transit/datakey/plaintext/broker"), 4);
}

/// After several failures in a row, calls fail immediately for a short time.
void TestVaultTransitKms::repeatedFailuresOpenCircuitBreaker()
{
    FakeVault vault;
    vault.mood = Mood::Mute;
    kms::VaultTransitKms resting(
        settingsFor(vault), {.oneTry = 100ms, .deadline = 200ms, .firstPause = 10ms, .rest = 1h});
    kms::VaultTransitKms rested(
        settingsFor(vault),
        {.oneTry = 100ms, .deadline = 200ms, .firstPause = 10ms, .rest = 100ms});
    for (int i = 0; i < 3; ++i)
        QVERIFY(!resting.generateDataKey() && !rested.generateDataKey());
    vault.mood = Mood::Well;
    QVERIFY(waitUntil([&] { return rested.generateDataKey().has_value(); }));
    QVERIFY(!resting.generateDataKey());
}

void TestVaultTransitKms::tokenIsRenewed()
{
    FakeVault vault;
    vault.tokenSeconds = 1;
    kms::VaultTransitKms kms(settingsFor(vault));
    QTRY_VERIFY(vault.calls("/v1/auth/token/renew-self") >= 3);
    QCOMPARE(vault.faults(), QStringList());
}

void TestVaultTransitKms::nonExpiringTokenIsNotRenewed()
{
    FakeVault vault;
    kms::VaultTransitKms kms(settingsFor(vault));
    QTRY_COMPARE(vault.calls("/v1/auth/token/lookup-self"), 1);
    QTest::qWait(500);
    QCOMPARE(vault.calls("/v1/auth/token/renew-self"), 0);
}

/// An external program such as Vault Agent updates the token file.
void TestVaultTransitKms::reloadsTokenFromPrivateFile()
{
    FakeVault vault;
    const QTemporaryDir dir;
    auto settings = settingsFor(vault);
    settings.login.tokenFile = writeFile(dir.path(), u"token"_s, "s.token\n");
    kms::VaultTransitKms kms(std::move(settings), unhurried);
    QVERIFY(kms.generateDataKey());
    vault.setToken("s.second");
    QVERIFY(!kms.generateDataKey());
    writeFile(dir.path(), u"token"_s, "s.second\n", 0644);
    QVERIFY(!kms.generateDataKey());
    writeFile(dir.path(), u"token"_s, "s.second\n");
    QVERIFY(kms.generateDataKey());
}

/// The renewal follows the lifetime of the new token, not that of the old one.
void TestVaultTransitKms::newTokenIsRenewedAccordingToItsOwnTtl()
{
    FakeVault vault;
    const QTemporaryDir dir;
    auto settings = settingsFor(vault);
    settings.login.tokenFile = writeFile(dir.path(), u"token"_s, "s.token\n");
    vault.tokenSeconds = 3600;
    kms::VaultTransitKms kms(std::move(settings), unhurried);
    QTRY_COMPARE(vault.calls("/v1/auth/token/lookup-self"), 1);
    QTest::qWait(200);
    vault.tokenSeconds = 1;
    vault.setToken("s.second");
    writeFile(dir.path(), u"token"_s, "s.second\n");
    QVERIFY(kms.generateDataKey());
    QTRY_VERIFY_WITH_TIMEOUT(vault.calls("/v1/auth/token/renew-self") >= 3, beforeThePollMs);
}

void TestVaultTransitKms::nonRenewableTokenIsReloadedBeforeExpiry()
{
    FakeVault vault;
    const QTemporaryDir dir;
    auto settings = settingsFor(vault);
    settings.login.tokenFile = writeFile(dir.path(), u"token"_s, "s.token\n");
    vault.tokenSeconds = 2;
    vault.isRenewable = false;
    kms::VaultTransitKms kms(std::move(settings), unhurried);
    QTRY_COMPARE(vault.calls("/v1/auth/token/lookup-self"), 1);
    writeFile(dir.path(), u"token"_s, "s.second\n");
    vault.isRenewable = true;
    vault.setToken("s.second");
    // The file is read again before the old token expires, without any call to the KMS. The new
    // token is renewed.
    QTRY_VERIFY_WITH_TIMEOUT(vault.calls("/v1/auth/token/renew-self") >= 2, beforeThePollMs);
    QVERIFY(kms.generateDataKey());
    QCOMPARE(vault.calls("/v1/transit/datakey/plaintext/broker"), 1);
}

void TestVaultTransitKms::logsInAgainAfterTokenExpires()
{
    FakeVault vault;
    vault.setToken("s.none");
    auto settings = settingsFor(vault, {});
    settings.login.appRoleId = u"the-role"_s;
    settings.login.appRoleSecretId = secretOf("its-proof");
    kms::VaultTransitKms kms(std::move(settings), unhurried);
    const auto made = kms.generateDataKey();
    QVERIFY(made);
    QVERIFY(!kms.accessEnd());
    // After a long idle time the token of the login has expired.
    vault.setToken("s.none");
    QVERIFY(kms.decryptDataKey(made->wrapped, made->keyId));
    QCOMPARE(vault.calls("/v1/auth/approle/login"), 2);
    QCOMPARE(vault.faults(), QStringList());
}

/// The log and the startup error name the cause. API clients see no internal details.
void TestVaultTransitKms::internalErrorsExplainCause()
{
    FakeVault vault;
    const QTemporaryDir dir;
    auto settings = settingsFor(vault);
    settings.login.tokenFile = writeFile(dir.path(), u"token"_s, "s.token\n");
    kms::VaultTransitKms kms(std::move(settings), unhurried);
    const auto made = kms.generateDataKey();
    QVERIFY(made);
    vault.version = 2;
    vault.oldestVersion = 2;
    const auto tooOld = kms.decryptDataKey(made->wrapped, made->keyId);
    QCOMPARE(tooOld.error().code, ErrorCode::Unavailable);
    QVERIFY2(tooOld.error().internal.contains("Lower its min_decryption_version"_L1),
             qPrintable(tooOld.error().internal));
    vault.setToken("s.another");
    const auto refused = kms.generateDataKey();
    QCOMPARE(refused.error().internal, u"Vault rejected the token in SB_KMS_VAULT_TOKEN_FILE (403) "
                                       u"because it has expired or was revoked. Replace it."_s);
    QVERIFY(!refused.error().message.contains("Vault"_L1));
}

void TestVaultTransitKms::finalTimeoutDoesNotHideOriginalError()
{
    kms::KmsChannel channel({.oneTry = 1s, .deadline = 1s, .firstPause = 10ms},
                            [](const outbound::HttpsResponse &) { return u"a response"_s; });
    int attempts = 0;
    const auto result =
        channel.call([&](std::chrono::milliseconds) -> core::Result<outbound::HttpsResponse> {
            return core::failure(ErrorCode::Unavailable,
                                 ++attempts == 1 ? u"the cause"_s : u"timed out"_s);
        });
    QCOMPARE(result.error().internal, u"the cause"_s);
}

void TestVaultTransitKms::verifiesVaultCertificate()
{
    // One try with time to spare, so that the certificate decides and never a timeout.
    constexpr kms::CallTimes once{.oneTry = 60s, .deadline = 60s, .firstPause = 120s};
    const TestAuthority authority;
    const auto tlsOf = [](const Issued &issued) {
        QSslConfiguration tls = QSslConfiguration::defaultConfiguration();
        tls.setLocalCertificate(QSslCertificate(issued.certificate));
        tls.setPrivateKey(QSslKey(issued.key, QSsl::Ec));
        return tls;
    };
    FakeVault good(tlsOf(authority.issueLocal()));
    auto settings = settingsFor(good);
    settings.caPem = authority.certificate();
    kms::VaultTransitKms trusting(settings.clone(), once);
    QVERIFY(trusting.generateDataKey());
    settings.caPem = TestAuthority().certificate();
    QVERIFY(!kms::VaultTransitKms(settings.clone(), once).generateDataKey());
    settings.caPem.clear();
    const auto untrusted = kms::VaultTransitKms(settings.clone(), once).generateDataKey();
    QVERIFY(!untrusted);
    QVERIFY2(untrusted.error().internal.endsWith(u"issuer's certificate in SB_KMS_VAULT_CA_FILE"),
             qPrintable(untrusted.error().internal));
    FakeVault misnamed(tlsOf(
        authority.issue({.commonName = u"other.example"_s, .dnsNames = {u"other.example"_s}})));
    settings.address = misnamed.url();
    settings.caPem = authority.certificate();
    QVERIFY(!kms::VaultTransitKms(settings.clone(), once).generateDataKey());
    FakeVault expired(
        tlsOf(authority.issue({.isLocal = true, .validFrom = -200, .validUntil = -100})));
    settings.address = expired.url();
    QVERIFY(!kms::VaultTransitKms(settings.clone(), once).generateDataKey());
}

QTEST_GUILESS_MAIN(TestVaultTransitKms)
#include "tst_vault_transit_kms.moc"
