// Vault token of sb-agent: renewal before its end, and reloading from its file.
#include "agent/vault/vault_provider.h"
#include "shared/core/clock.h"
#include "tests/agent/vault_fixture.h"

#include <QTemporaryFile>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using agent::Target;
using agent::VaultProvider;
using agent::VaultSettings;
using core::ErrorCode;
using core::SecretBytes;
using test::Kv2Server;
using test::ScriptedRequest;
using test::ScriptedResponse;
using test::settingsFor;

namespace {

const Target app{.secretRef = u"app"_s};

void replaceContent(QTemporaryFile &file, const QByteArray &content)
{
    if (!file.resize(0) || !file.seek(0) || file.write(content) != content.size() || !file.flush())
        qFatal("cannot write %s", qPrintable(file.fileName()));
}

} // namespace

class TestVaultToken : public QObject
{
    Q_OBJECT

private:
    crypto::SystemRandom m_random;

private Q_SLOTS:

    void tokenIsRenewedBeforeExpiry()
    {
        Kv2Server vault;
        vault.limitToken(1);
        const VaultProvider provider(settingsFor(vault), m_random);
        QTRY_VERIFY(vault.requests("/auth/token/renew-self").size() >= 3);
    }

    /// Near its max TTL, Vault renews a token with a shorter TTL each time.
    void finalExpiryIsReportedWhenRenewalIsCapped()
    {
        Kv2Server vault;
        vault.intercept([](const ScriptedRequest &request) {
            std::optional<ScriptedResponse> response;
            if (request.target.endsWith("/lookup-self"))
                response = ScriptedResponse{
                    .body = R"({"data":{"ttl":3600,"creation_ttl":7200,"renewable":true}})"};
            else if (request.target.endsWith("/renew-self"))
                response = ScriptedResponse{
                    .body = R"({"auth":{"lease_duration":3600,"renewable":true}})"};
            return response;
        });
        const VaultProvider provider(settingsFor(vault), m_random);
        QTRY_VERIFY(provider.accessEnd().has_value());
        const auto left = provider.accessEnd()->seconds() - core::SystemClock().now().seconds();
        QVERIFY2(left > 3500 && left <= 3600, qPrintable(QString::number(left)));
    }

    void tokenWithoutExpiryIsNotRenewed()
    {
        Kv2Server vault;
        const VaultProvider provider(settingsFor(vault), m_random);
        QTRY_COMPARE(vault.requests("/auth/token/lookup-self").size(), 1U);
        QTest::qWait(500);
        QVERIFY(vault.requests("/auth/token/renew-self").empty());
    }

    void tokenWorksWithoutPermissionToRenew()
    {
        Kv2Server vault;
        vault.put("kv/data/app", "{}");
        vault.intercept([](const ScriptedRequest &request) {
            return request.target.contains("/auth/token/")
                       ? std::optional(ScriptedResponse{.status = 403})
                       : std::nullopt;
        });
        VaultProvider provider(settingsFor(vault), m_random);
        QTRY_VERIFY(!vault.requests("/auth/token/").empty());
        QVERIFY(provider.read(app, {}).has_value());
    }

    void probeFailsOnTruncatedOrNonVaultResponse_data()
    {
        QTest::addColumn<QByteArray>("body");
        QTest::newRow("a gateway's page") << "<html>Maintenance</html>"_ba;
        QTest::newRow("a gateway's JSON") << R"({"message":"Maintenance"})"_ba;
        QTest::newRow("a cut response") << "{\n"_ba;
    }

    void probeFailsOnTruncatedOrNonVaultResponse()
    {
        QFETCH(const QByteArray, body);
        Kv2Server vault;
        vault.intercept([body](const ScriptedRequest &) {
            return std::optional(ScriptedResponse{.body = body});
        });
        VaultProvider provider(settingsFor(vault), m_random);
        const auto probed = provider.probe({});
        QVERIFY(!probed.has_value());
        QCOMPARE(probed.error().message, u"Vault returned an invalid response."_s);
    }

    /// A refreshed token file needs no restart of the agent.
    void tokenFileIsReloadedAfterTokenIsRejected()
    {
        Kv2Server vault;
        vault.put("kv/data/app", "{}");
        QTemporaryFile file;
        QVERIFY(file.open());
        replaceContent(file, "hvs.ended\n");
        VaultSettings settings = settingsFor(vault);
        settings.login.token = SecretBytes::copyOf("hvs.ended");
        settings.login.tokenFile = file.fileName();
        VaultProvider provider(std::move(settings), m_random);
        const auto refused = provider.read(app, {});
        QCOMPARE(refused.error().code, ErrorCode::StoreDown);
        QCOMPARE(refused.error().message, u"Vault rejected the token in SB_VAULT_TOKEN_FILE (403) "
                                          u"because it has expired or was revoked. Replace it."_s);
        QCOMPARE(vault.requests("/data/").size(), 1U);
        QCOMPARE(provider.probe({}).error().message, refused.error().message);
        replaceContent(file, vault.token() + '\n');
        QVERIFY(provider.probe({}).has_value());
        const auto before = provider.read(app, {});
        QVERIFY(before.has_value());
        QVERIFY(provider.write(app, *before, SecretBytes::copyOf(R"({"K":"v"})"), {}).has_value());
        QCOMPARE(vault.content("kv/data/app"), R"({"K":"v"})"_ba);
    }

    void appRoleLogsInAgainBeforeTokenExpires()
    {
        Kv2Server vault;
        vault.put("kv/data/app", "{}");
        vault.allowLogin("approle", u"the-role"_s, u"first"_s);
        vault.limitToken(1);
        QTemporaryFile secretId;
        QVERIFY(secretId.open());
        replaceContent(secretId, "first\n");
        VaultSettings settings = settingsFor(vault);
        settings.login.token = {};
        settings.login.appRoleId = u"the-role"_s;
        settings.login.appRoleSecretIdFile = secretId.fileName();
        VaultProvider provider(std::move(settings), m_random);
        QVERIFY(provider.read(app, {}).has_value());
        QCOMPARE(vault.logins(), 1);
        // Platforms rotate secret ids.
        vault.allowLogin("approle", u"the-role"_s, u"second"_s);
        replaceContent(secretId, "second\n");
        QTRY_VERIFY(provider.read(app, {}).has_value() && vault.logins() == 2);
        vault.allowLogin("approle", u"the-role"_s, u"third"_s);
        vault.forgetLogins();
        const auto refused = provider.read(app, {});
        QCOMPARE(refused.error().code, ErrorCode::StoreDown);
        QVERIFY2(refused.error().message.contains("SB_VAULT_APPROLE_ROLE_ID (400)"_L1),
                 qPrintable(refused.error().message));
    }
};

QTEST_GUILESS_MAIN(TestVaultToken)
#include "tst_vault_token.moc"
