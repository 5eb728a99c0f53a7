// One sb-agent with several Vaults. Requests choose one by its cluster, and a Vault that is away
// holds up only its own requests.
#include "shared/core/private_file.h"
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/fakes/kv2_server.h"
#include "tests/support/programs/agent_process.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test;

namespace {

const QByteArray placeInVault = "kv/data/app/db";

QByteArray entryOf(const QByteArray &cluster, const Kv2Server &vault)
{
    return "  - cluster_name: " + cluster +
           "\n    SB_VAULT_ADDR: " + vault.url().toString().toLatin1() +
           "\n    SB_VAULT_TOKEN: " + vault.token() + "\n";
}

} // namespace

class TestAgentNamedStores : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<BrokerFixture> m_fixture;
    std::unique_ptr<QTemporaryDir> m_home;
    std::unique_ptr<AgentProcess> m_agent;

    void start(const QByteArray &entries, const std::map<QString, QString> &more = {},
               const QByteArray &scope = "{}")
    {
        const QString file = m_home->filePath(u"stores.yaml"_s);
        QVERIFY(core::writePrivateFile(file, "stores:\n" + entries));
        const BrokerFixture::BenchAgent minted = m_fixture->mintAgent(scope);
        std::map<QString, QString> variables{
            {u"SB_CP_ENDPOINT"_s, m_fixture->application->url()},
            {u"SB_INSECURE_TRANSPORT"_s, u"true"_s},
            {u"SB_AGENT_ID"_s, minted.id},
            {u"SB_AGENT_SECRET"_s, QString::fromLatin1(minted.secret)},
            {u"SB_STORES_FILE"_s, file},
            {u"SB_LOCAL_ADDR"_s, u"127.0.0.1:0"_s}};
        variables.insert(more.begin(), more.end());
        m_agent = std::make_unique<AgentProcess>(variables);
    }

    /// Returns the ID of an approved patch, whose value is the name of the cluster.
    [[nodiscard]] QString patch(const QByteArray &cluster) const
    {
        const Reply made =
            m_fixture->post(u"/api/v1/requests"_s, u"developer"_s,
                            "{\"target_provider_type\":\"vault\",\"target_secret_ref\":\"app/db\","
                            "\"justification\":\"j\",\"cluster_name\":\"" +
                                cluster + "\",\"key_values\":{\"K\":\"" + cluster + "\"}}");
        if (made.status != 201)
            qFatal("submit: %d %s", made.status, made.body.constData());
        const QString id = made.object().value(u"id"_s).toString();
        m_fixture->approve(id);
        return id;
    }

    [[nodiscard]] bool isExecuted(const QString &id) const
    {
        return m_fixture->statusOf(id) == "executed"_L1;
    }

private Q_SLOTS:

    void init()
    {
        m_fixture = std::make_unique<BrokerFixture>();
        m_home = std::make_unique<QTemporaryDir>();
    }

    void cleanup()
    {
        m_agent.reset();
        m_fixture.reset();
        m_home.reset();
    }

    void unreachableStoreDelaysOnlyItsOwnJobs()
    {
        Kv2Server eu;
        Kv2Server us;
        us.server().goAway();
        start(entryOf("eu", eu) + entryOf("us", us));
        QTRY_VERIFY(m_agent->probe(u"/readyz"_s).second.contains("\"vault/us\":"));
        const QString waiting = patch("us");
        for (int count = 1; count <= 3; ++count) {
            const QString served = patch("eu");
            QTRY_VERIFY(isExecuted(served));
        }
        QCOMPARE(eu.content(placeInVault), "{\"K\":\"eu\"}"_ba);
        QCOMPARE(m_fixture->statusOf(waiting), u"approved"_s);

        us.server().comeBack();
        QTRY_VERIFY(isExecuted(waiting));
        QCOMPARE(us.content(placeInVault), "{\"K\":\"us\"}"_ba);
        QCOMPARE(us.version(placeInVault), 1);
        // The values were there already, so only the first of the three patches wrote.
        QCOMPARE(eu.version(placeInVault), 1);
    }

    void envConfiguredStoreIsServedAlongsideStoresFile()
    {
        Kv2Server eu;
        Kv2Server us;
        start(entryOf("us", us),
              {{u"SB_CLUSTER_NAME"_s, u"eu"_s},
               {u"SB_VAULT_ADDR"_s, eu.url().toString()},
               {u"SB_VAULT_TOKEN"_s, QString::fromLatin1(eu.token())}},
              R"({"clusters":["eu","us"]})");
        for (const QByteArray &cluster : {"us"_ba, "eu"_ba}) {
            const QString id = patch(cluster);
            QTRY_VERIFY(isExecuted(id));
            const Kv2Server &vault = cluster == "us" ? us : eu;
            QCOMPARE(vault.content(placeInVault), "{\"K\":\"" + cluster + "\"}");
        }
        QCOMPARE(us.version(placeInVault), 1);
    }
};

QTEST_GUILESS_MAIN(TestAgentNamedStores)
#include "tst_agent_named_stores.moc"
