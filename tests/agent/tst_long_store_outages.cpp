// Stores that limit the rate of calls or refuse a login for a long time. These tests mostly wait.
#include "agent/app/store_watch.h"
#include "agent/azure/azure_provider.h"
#include "agent/google/google_provider.h"
#include "agent/kubernetes/kubernetes_provider.h"
#include "agent/vault/vault_provider.h"
#include "tests/agent/aws_fixture.h"
#include "tests/agent/vault_fixture.h"
#include "tests/support/fakes/azure_vault_server.h"
#include "tests/support/fakes/google_secrets_server.h"
#include "tests/support/fakes/kubernetes_server.h"

#include <array>
#include <future>

#include <QDeadlineTimer>
#include <QTemporaryFile>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using namespace sb::agent;
using namespace sb::test;

namespace {

AzureSettings machineSettingsFor(const AzureVaultServer &vault)
{
    return {.vault = vault.url(),
            .resource = u"https://vault.azure.net"_s,
            .login = AzureSettings::Login::Machine,
            .loginUrl = vault.url().resolved(QUrl(u"/metadata/identity/oauth2/token"_s))};
}

/// Returns the number of secrets, or the error.
std::future<QString> listingOf(Provider &provider)
{
    return std::async(std::launch::async, [&provider] {
        const auto listed = provider.list({}, {});
        return listed ? QString::number(listed->size()) : listed.error().message;
    });
}

} // namespace

class TestLongStoreOutages : public QObject
{
    Q_OBJECT

private:
    crypto::SystemRandom m_random;

private Q_SLOTS:

    /// `list` never begins again by itself, so a result shows that it has gone on.
    void listingsSurviveOneMinuteOfThrottling()
    {
        const QDeadlineTimer quota(65s);
        const auto refusing = [quota](bool applies, auto fault) {
            return applies && !quota.hasExpired() ? std::optional(fault) : std::nullopt;
        };
        Kv2Server vault;
        vault.put("kv/data/db", "{}");
        vault.intercept([=](const ScriptedRequest &request) {
            return refusing(request.target.endsWith("/db"), ScriptedResponse{.status = 429});
        });
        AwsSecretsServer aws;
        aws.put(u"db"_s, "{}");
        aws.intercept([=](const QByteArray &) {
            return refusing(true, AwsFault{.type = "ThrottlingException"});
        });
        KubernetesServer cluster;
        cluster.put(u"shop/db"_s, {});
        cluster.intercept([=](const ScriptedRequest &) {
            return refusing(true, KubernetesFault{.status = 429});
        });
        QTemporaryFile kubeconfig;
        const QByteArray config =
            "current-context: c\ncontexts: [{name: c, context: {cluster: k, user: u}}]\n"
            "clusters: [{name: k, cluster: {server: \"" +
            cluster.url().toEncoded() +
            "\"}}]\nusers: [{name: u, user: {token: " + cluster.token() + "}}]\n";
        QVERIFY(kubeconfig.open() && kubeconfig.write(config) > 0 && kubeconfig.flush());
        AzureVaultServer azure;
        azure.put(u"db"_s, "x");
        azure.intercept([=](const QByteArray &operation) {
            return refusing(operation == "versions", AzureFault{.status = 429});
        });
        GoogleSecretsServer google;
        google.put(u"db"_s, "x");
        google.intercept([=](const QByteArray &operation) {
            return refusing(operation == "versions.get", GoogleFault{.status = 429});
        });

        VaultProvider ofVault(settingsFor(vault), m_random);
        AwsProvider ofAws(settingsFor(aws), m_random);
        KubernetesProvider ofCluster({.config = kubeconfig.fileName()}, m_random);
        AzureProvider ofAzure(machineSettingsFor(azure), m_random);
        GoogleProvider ofGoogle({.project = GoogleSecretsServer::project(),
                                 .endpoint = google.url(),
                                 .metadataService = google.url()},
                                m_random);
        std::array listings{listingOf(ofVault), listingOf(ofAws), listingOf(ofCluster),
                            listingOf(ofAzure), listingOf(ofGoogle)};
        for (std::future<QString> &listing : listings)
            QCOMPARE(listing.get(), u"1"_s);
        QVERIFY(quota.hasExpired());
    }

    void rejectedLoginIsRetriedWithBackoff()
    {
        AzureVaultServer azure;
        azure.intercept([](const QByteArray &) { return AzureFault{.status = 400}; });
        Stores stores;
        stores[u"azure-kv"_s] = {
            .type = u"azure-kv"_s,
            .provider = std::make_unique<AzureProvider>(machineSettingsFor(azure), m_random)};
        StoreWatch watch(stores, m_random);
        watch.start();
        QTRY_VERIFY(azure.count("token") > 1);
        QTest::qWait(20'000);
        const int before = azure.count("token");
        // Each pause is now 10 s or more.
        QTest::qWait(15'000);
        QCOMPARE_LE(azure.count("token"), before + 2);
        azure.intercept({});
        // No pause may grow beyond this time.
        QTRY_VERIFY_WITH_TIMEOUT(watch.troubles().isEmpty(), 70'000);
    }
};

QTEST_GUILESS_MAIN(TestLongStoreOutages)
#include "tst_long_store_outages.moc"
