// What the refusals of Azure Key Vault mean for a job, and how long a token is used. All addresses
// that are called are those of fakes.
#include "agent/azure/azure_provider.h"
#include "tests/support/fakes/azure_vault_server.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using namespace sb::agent;
using namespace sb::test;

class TestAzureProvider : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<AzureVaultServer> m_vault;
    crypto::SystemRandom m_random;
    const QString m_name = u"db-readonly"_s;

    [[nodiscard]] AzureSettings settingsFor(const QUrl &vault) const
    {
        return {.vault = vault,
                .resource = u"https://vault.azure.net"_s,
                .login = AzureSettings::Login::Machine,
                .loginUrl = m_vault->url().resolved(QUrl(u"/metadata/identity/oauth2/token"_s))};
    }

    WriteResult write()
    {
        AzureProvider provider(settingsFor(m_vault->url()), m_random);
        const Target target{.secretRef = m_name};
        const StoredSecret before = provider.read(target, {}).value();
        return provider.write(target, before, core::SecretBytes::copyOf(R"({"K":"new"})"), {});
    }

private Q_SLOTS:

    void init() { m_vault = std::make_unique<AzureVaultServer>(); }

    /// Azure's messages name the secret.
    void onlyVaultWideErrorsPauseStore_data()
    {
        QTest::addColumn<int>("status");
        QTest::addColumn<QString>("code");
        QTest::addColumn<QString>("expectedError");
        QTest::addColumn<bool>("waits");
        QTest::newRow("role") << 403 << u"ForbiddenByRbac"_s << u"permission to set"_s << false;
        QTest::newRow("access policy")
            << 403 << u"AccessDenied"_s << u"permission to set"_s << false;
        QTest::newRow("deleted") << 409 << u"ObjectIsDeletedButRecoverable"_s
                                 << u"Undo the request"_s << false;
        QTest::newRow("firewall") << 403 << u"ForbiddenByFirewall"_s << u"network"_s << true;
        QTest::newRow("perimeter") << 403 << u"ForbiddenByNsp"_s << u"perimeter"_s << true;
        QTest::newRow("unknown") << 403 << u"ForbiddenByNews"_s << u"ForbiddenByNews"_s << false;
        QTest::newRow("failover") << 403 << QString() << u"failover"_s << true;
        QTest::newRow("tenant") << 401 << QString() << u"same tenant"_s << true;
    }

    void onlyVaultWideErrorsPauseStore()
    {
        QFETCH(int, status);
        QFETCH(QString, code);
        QFETCH(QString, expectedError);
        QFETCH(bool, waits);
        const AzureFault fault{.status = status,
                               .code = code,
                               .message = code.isEmpty() ? u"The vault is read-only."_s : m_name};
        m_vault->intercept([fault](const QByteArray &operation) {
            return operation == "set" ? std::optional(fault) : std::nullopt;
        });
        const auto written = write();
        QVERIFY(!written);
        QVERIFY2(written.error().message.contains(expectedError),
                 qPrintable(written.error().message));
        QCOMPARE(isStoreTrouble(written.error()), waits);
    }

    void concurrentWriteIsReportedEvenIfItsVersionIsCurrent()
    {
        m_vault->put(m_name, "{}");
        m_vault->intercept([this](const QByteArray &operation) {
            if (operation == "versions" && m_vault->versions(m_name).size() == 2)
                m_vault->put(m_name, R"({"K":"other"})", m_vault->versions(m_name).back());
            return std::nullopt;
        });
        const QString note = write().value().race.note;
        QVERIFY2(note.contains("may have been lost"_L1), qPrintable(note));
    }

    void aFailedCheckForARaceNamesItsCause()
    {
        m_vault->intercept([this](const QByteArray &operation) {
            return operation == "versions" && m_vault->count("set") > 0
                       ? std::optional(AzureFault{.code = u"ForbiddenByFirewall"_s})
                       : std::nullopt;
        });
        const QString note = write().value().race.note;
        QVERIFY2(note.contains("network rules"_L1), qPrintable(note));
    }

    void paginationLinkToOtherServerIsNotFollowed()
    {
        const ScriptedHttpServer vault([this](const ScriptedRequest &) -> ScriptedResponse {
            return {.body = R"({"value":[],"nextLink":")" + m_vault->url().toEncoded() +
                            R"(/secrets?api-version=7.4"})"};
        });
        const auto listed = AzureProvider(settingsFor(vault.url()), m_random).list({}, {});
        QVERIFY(!listed && listed.error().message.contains("does not match SB_AZURE_VAULT_URL"_L1));
        QCOMPARE(m_vault->count("list"), 0);
    }

    void loginErrorIncludesMetadataServiceResponse()
    {
        const ScriptedHttpServer metadata([](const ScriptedRequest &) -> ScriptedResponse {
            return {.status = 403, .body = "no identity found\n"};
        });
        AzureSettings settings = settingsFor(m_vault->url());
        settings.loginUrl = metadata.url();
        const auto probed = AzureProvider(std::move(settings), m_random).probe({});
        QVERIFY(!probed && probed.error().message.contains("no identity found"_L1));
    }

    void cachedTokenIsStillUsedIfEarlyRenewalFails()
    {
        int logins = 0;
        TokenCache cache([&](const std::stop_token &) -> core::Result<AccessToken> {
            if (++logins > 1)
                return storeTrouble(u"No login."_s);
            return AccessToken{.text = core::SecretBytes::copyOf("first"), .life = 5min};
        });
        const auto token = [&] { return core::toText(cache.token({}).value()); };
        QTRY_VERIFY(token() == "first"_L1 && logins == 2);
        QCOMPARE(token(), u"first"_s);
        QCOMPARE(logins, 2);
        cache.drop(core::SecretBytes::copyOf("first"));
        QVERIFY(!cache.token({}));
    }
};

QTEST_GUILESS_MAIN(TestAzureProvider)
#include "tst_azure_provider.moc"
