// The real server and agent reach their services through a real proxy (SB_OUTBOUND_PROXY).
#include "tests/agent/agent_fixture.h"
#include "tests/support/fakes/aws_secrets_server.h"
#include "tests/support/fakes/fake_vault.h"
#include "tests/support/fakes/forward_proxy.h"
#include "tests/support/fakes/kubernetes_server.h"
#include "tests/support/fakes/kv2_server.h"
#include "tests/support/fakes/scripted_provider.h"
#include "tests/support/fakes/tls_identity.h"
#include "tests/support/programs/server_command.h"
#include "tests/support/services/postgres_fixture.h"

#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestCompanyProxy : public QObject
{
    Q_OBJECT

private:
    /// Three stores of an agent. Kubernetes has TLS, and a certificate only for its name.
    struct Stores
    {
        Stores()
        {
            named.setHost(u"localhost"_s);
            const QByteArray kubeconfig =
                "current-context: c\ncontexts: [{name: c, context: {cluster: k, user: u}}]\n"
                "clusters: [{name: k, cluster: {server: \"" +
                named.toEncoded() + "\", certificate-authority-data: \"" +
                identity.certificatePem.toBase64() + "\"}}]\nusers: [{name: u, user: {token: \"" +
                cluster.token() + "\"}}]\n";
            fixture.variables.merge(Settings{
                {u"SB_VAULT_ADDR"_s, vault.url().toString()},
                {u"SB_VAULT_TOKEN"_s, QString::fromLatin1(vault.token())},
                {u"SB_KUBERNETES_CONFIG"_s, writeFile(dir.path(), u"kubeconfig"_s, kubeconfig)},
                {u"SB_AWS_REGION"_s, u"eu-central-1"_s},
                {u"SB_AWS_ENDPOINT"_s, aws.url().toString()},
                {u"AWS_ACCESS_KEY_ID"_s, u"AKIDEXAMPLE"_s},
                {u"AWS_SECRET_ACCESS_KEY"_s, u"s.token"_s},
                {u"AWS_EC2_METADATA_DISABLED"_s, u"true"_s}});
        }

        [[nodiscard]] JobEnd patch(const QString &provider)
        {
            return fixture.endOf(
                fixture.plane.addPatch(provider, u"shop/db"_s, {{.key = u"K"_s, .value = "v"}}));
        }

        QTemporaryDir dir;
        TlsIdentity identity = makeTlsIdentity(u"localhost"_s);
        Kv2Server vault;
        KubernetesServer cluster{identity.configuration};
        QUrl named = cluster.url();
        AwsSecretsServer aws;
        AgentFixture fixture;
    };

    static QString authorityOf(const QUrl &url) { return url.authority(); }

    [[nodiscard]] QByteArray doctorWith(Settings settings) const
    {
        settings.merge(Settings{
            {u"SB_ENV"_s, u"dev"_s},
            {u"API_ADDR"_s, u"127.0.0.1:0"_s},
            {u"DATABASE_URL"_s, m_database},
            {u"SB_JWT_SECRET"_s, u"0123456789abcdef0123456789abcdef"_s},
            {u"SB_PUBLIC_URL"_s, u"https://broker.example.org"_s},
            {u"SB_OIDC_ISSUER"_s, m_provider.issuer()},
            {u"SB_OIDC_CLIENT_ID"_s, ScriptedProvider::clientId},
            {u"SB_OIDC_CLIENT_SECRET"_s, QString::fromLatin1(ScriptedProvider::clientSecret)}});
        settings.merge(keyService());
        const Ended doctor = runServer({u"doctor"_s}, settings);
        return doctor.out + doctor.error;
    }

    [[nodiscard]] Settings keyService() const
    {
        return {{u"SB_KMS_BACKEND"_s, u"vault-transit"_s},
                {u"SB_KMS_VAULT_ADDR"_s, m_transit.url().toString()},
                {u"SB_KMS_VAULT_TOKEN"_s, u"s.token"_s},
                {u"SB_KMS_VAULT_KEY"_s, u"broker"_s}};
    }

    ScriptedProvider m_provider;
    FakeVault m_transit;
    QString m_database = PostgresFixture::instance().freshDatabase();

private Q_SLOTS:

    void initTestCase()
    {
        if (ForwardProxy::isConfined())
            QSKIP(ForwardProxy::whyConfined);
    }

    void doctorConnectsThroughProxy()
    {
        const ForwardProxy proxy;
        const QByteArray output = doctorWith({{u"SB_OUTBOUND_PROXY"_s, proxy.url()}});
        QVERIFY2(output.contains("ok    login") && output.contains("ok    kms"),
                 output.constData());
        QCOMPARE(proxy.tunnels(), (QStringList{authorityOf(QUrl(m_provider.issuer())),
                                               authorityOf(m_transit.url())}));
    }

    void doctorReportsWrongProxyPassword()
    {
        const ForwardProxy proxy;
        const QByteArray output = doctorWith(
            {{u"SB_OUTBOUND_PROXY"_s, proxy.url("canary-wrong")}, {u"SB_KMS_TIMEOUT"_s, u"2s"_s}});
        QVERIFY2(output.contains("Check the username and password in SB_OUTBOUND_PROXY"),
                 output.constData());
        QVERIFY(!output.contains("canary"));
    }

    void serverConnectsThroughProxy()
    {
        const ForwardProxy proxy;
        Settings settings = keyService();
        settings[u"SB_OUTBOUND_PROXY"_s] = proxy.url();
        ServeProcess server(PostgresFixture::instance().freshDatabase(), freePort(), settings);
        server.start();
        QCOMPARE(proxy.tunnels(), QStringList{authorityOf(m_transit.url())});
    }

    void agentUsesProxyOnlyForStores()
    {
        const ForwardProxy proxy;
        Stores stores;
        stores.fixture.variables[u"SB_OUTBOUND_PROXY"_s] = proxy.url();
        stores.fixture.variables[u"LOG_LEVEL"_s] = u"debug"_s;
        stores.fixture.start();
        for (const QString &provider : {u"vault"_s, u"kubernetes"_s, u"aws-sm"_s}) {
            const JobEnd end = stores.patch(provider);
            QVERIFY2(end.status == u"succeeded"_s, qPrintable(provider + u' ' + end.error));
        }
        const QStringList tunnels = proxy.tunnels();
        QCOMPARE(QSet<QString>(tunnels.begin(), tunnels.end()),
                 (QSet<QString>{authorityOf(stores.vault.url()), authorityOf(stores.cluster.url()),
                                authorityOf(stores.aws.url())}));
        QVERIFY(!stores.fixture.agent->output().contains("canary"));
    }

    void agentHonorsNoProxyList()
    {
        const ForwardProxy proxy;
        Stores stores;
        stores.fixture.variables[u"SB_OUTBOUND_PROXY"_s] = proxy.url();
        stores.fixture.variables[u"SB_OUTBOUND_NO_PROXY"_s] = u"localhost"_s;
        stores.fixture.start();
        QCOMPARE(stores.patch(u"kubernetes"_s).status, u"succeeded"_s);
        QCOMPARE(stores.patch(u"vault"_s).status, u"succeeded"_s);
        QVERIFY(proxy.tunnels().contains(authorityOf(stores.vault.url())));
        QVERIFY(!proxy.tunnels().contains(authorityOf(stores.cluster.url())));
    }

    void agentPassesListedHostNamesToProxy()
    {
        const ForwardProxy proxy;
        Stores stores;
        stores.fixture.variables[u"SB_OUTBOUND_PROXY"_s] = proxy.url();
        stores.fixture.variables[u"SB_OUTBOUND_PROXY_NAMES"_s] = u"localhost"_s;
        stores.fixture.start();
        QCOMPARE(stores.patch(u"kubernetes"_s).status, u"succeeded"_s);
        QVERIFY(proxy.tunnels().contains(authorityOf(stores.named)));
    }

    void agentReadinessReportsProxyRefusal_data()
    {
        QTest::addColumn<QByteArray>("rule");
        QTest::addColumn<QByteArray>("password");
        QTest::newRow("password") << QByteArray() << "canary-wrong"_ba;
        QTest::newRow("port") << "ConnectPort 443\n"_ba << QByteArray(ForwardProxy::password);
    }

    void agentReadinessReportsProxyRefusal()
    {
        QFETCH(QByteArray, rule);
        QFETCH(QByteArray, password);
        const ForwardProxy proxy(rule);
        Stores stores;
        stores.fixture.variables[u"SB_OUTBOUND_PROXY"_s] = proxy.url(password.constData());
        stores.fixture.start();
        AgentProcess &agent = *stores.fixture.agent;
        const auto faults = [&] { return QString::fromUtf8(agent.probe(u"/readyz"_s).second); };
        const QRegularExpression setting(u"SB_OUTBOUND_PROXY\\b"_s);
        QTRY_VERIFY2(faults().count(setting) == 3, agent.output().constData());
        QCOMPARE(faults().count(u"the proxy's address, password and rules"_s), 2);
        QCOMPARE(faults().count(u"localhost is not in SB_OUTBOUND_PROXY_NAMES"_s), 1);
        QVERIFY(!agent.output().contains("canary"));
    }
};

QTEST_GUILESS_MAIN(TestCompanyProxy)
#include "tst_company_proxy.moc"
