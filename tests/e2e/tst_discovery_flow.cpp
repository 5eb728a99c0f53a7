// From discovery to a request: sb-agent lists the secrets of a provider and the inventory shows
// them. A request without a cluster uses the cluster where discovery found the secret.
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/fakes/kv2_server.h"
#include "tests/support/programs/agent_process.h"

#include <atomic>

#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using test::AgentProcess;
using test::BrokerFixture;
using test::Kv2Server;
using test::Reply;
using test::ScriptedRequest;
using test::ScriptedResponse;

namespace {

QByteArray scopeOf(const QString &cluster)
{
    return R"({"cluster":")" + cluster.toUtf8() + R"("})";
}

/// An agent in a cluster with its own file directory and optionally a Vault. The server knows the
/// agent's store only after `start`.
struct Site
{
    Site(BrokerFixture &fixture, const QString &cluster, Kv2Server *vault = nullptr)
        : minted(fixture.mintAgent(scopeOf(cluster)))
    {
        variables = {{u"SB_CP_ENDPOINT"_s, fixture.application->url()},
                     {u"SB_INSECURE_TRANSPORT"_s, u"true"_s},
                     {u"SB_AGENT_ID"_s, minted.id},
                     {u"SB_AGENT_SECRET"_s, QString::fromLatin1(minted.secret)},
                     {u"SB_CLUSTER_NAME"_s, cluster},
                     {u"SB_FILE_ROOT"_s, root.path()},
                     {u"SB_LOCAL_ADDR"_s, u"127.0.0.1:0"_s},
                     {u"SB_CLAIM_INTERVAL"_s, u"50ms"_s}};
        if (vault) {
            variables[u"SB_VAULT_ADDR"_s] = vault->url().toString();
            variables[u"SB_VAULT_TOKEN"_s] = QString::fromLatin1(vault->token());
        }
    }

    void start() { agent = std::make_unique<AgentProcess>(variables); }

    void kill() { agent.reset(); }

    void write(const QString &ref, const QByteArray &content) const
    {
        const QString path = root.filePath(ref + u".json"_s);
        QDir().mkpath(QFileInfo(path).path());
        QFile file(path);
        if (!file.open(QIODevice::WriteOnly) || file.write(content) != content.size())
            qFatal("cannot write %s", qPrintable(path));
    }

    BrokerFixture::BenchAgent minted;
    QTemporaryDir root;
    std::map<QString, QString> variables;
    std::unique_ptr<AgentProcess> agent;
};

/// The store of prod-eu is then listed only by the jobs of the test.
const QByteArray withoutHourlyDiscovery =
    "INSERT INTO stores (provider_type, name, auto_discover) VALUES ('file', 'prod-eu', false), "
    "('vault', 'prod-eu', false)";

QString endOf(BrokerFixture &fixture, const QString &job)
{
    QString status;
    const bool isOver = test::waitUntil([&] {
        status = fixture.get(u"/api/v1/jobs/"_s + job, u"admin"_s)
                     .object()
                     .value(u"status"_s)
                     .toString();
        return status == u"succeeded"_s || status == u"failed"_s;
    });
    if (!isOver || status == u"failed"_s)
        qWarning() << fixture.get(u"/api/v1/jobs/"_s + job, u"admin"_s).body;
    return status;
}

/// Starts a discovery in a cluster, waits for its end and returns the job's status.
QString discover(BrokerFixture &fixture, const QString &cluster, const QByteArray &provider)
{
    const Reply made = fixture.post(
        u"/api/v1/jobs"_s, u"admin"_s,
        R"({"job_type":"discover","agent_scope":{"cluster_name":")" + cluster.toUtf8() +
            R"("},"payload":{"target_provider_type":")" + provider + R"("}})");
    const QString id = made.object().value(u"id"_s).toString();
    return endOf(fixture, id);
}

Reply ask(BrokerFixture &fixture, const QByteArray &ref, const QByteArray &more = {})
{
    return fixture.post(
        u"/api/v1/requests/read"_s, u"developer"_s,
        R"({"target_provider_type":"file","justification":"j","target_secret_ref":")" + ref + "\"" +
            more + "}");
}

/// Returns the environment of a new request, or the answer itself if it is an error.
QString environmentOf(const Reply &reply)
{
    const QJsonObject scope = reply.object().value(u"target_scope"_s).toObject();
    return scope.contains(u"environment"_s) ? scope.value(u"environment"_s).toString()
                                            : QString::fromUtf8(reply.body);
}

} // namespace

class TestDiscoveryFlow : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void requestIsRoutedToStoreWhereSecretWasDiscovered();
    void requestGetsEnvironmentOfDiscoveredSecret();
    void scheduledDiscoveryRepeatsWithoutPilingUpJobs();
    void discoveryIsRetriedAfterAgentIsKilled();
};

void TestDiscoveryFlow::requestIsRoutedToStoreWhereSecretWasDiscovered()
{
    BrokerFixture fixture;
    Site eu(fixture, u"prod-eu"_s);
    Site us(fixture, u"prod-us"_s);
    eu.write(u"pay/db"_s, R"({"K":"of-eu"})");
    eu.write(u"both"_s, "{}");
    us.write(u"both"_s, R"({"K":"of-us"})");

    // While no store is known, the request goes to the default store.
    const Reply early = ask(fixture, "pay/db");
    QCOMPARE(early.status, 201);
    QCOMPARE(early.object().value(u"cluster_name"_s).toString(), u"default"_s);

    eu.start();
    us.start();
    QCOMPARE(discover(fixture, u"prod-eu"_s, "file"), u"succeeded"_s);
    QCOMPARE(discover(fixture, u"prod-us"_s, "file"), u"succeeded"_s);
    const QJsonObject listed =
        fixture.get(u"/api/v1/secrets?cluster_name=prod-eu"_s, u"developer"_s).object();
    QCOMPARE(listed.value(u"total"_s).toInt(), 2);

    // Only one cluster has the secret, so the request gets this cluster and its agent executes it.
    const Reply made = ask(fixture, "pay/db");
    QCOMPARE(made.status, 201);
    QCOMPARE(made.object().value(u"cluster_name"_s).toString(), u"prod-eu"_s);
    const QString id = made.object().value(u"id"_s).toString();
    fixture.approve(id);
    QVERIFY(test::waitUntil([&] { return fixture.statusOf(id) == u"executed"_s; }));
    QCOMPARE(fixture.value("SELECT claimed_by::text FROM sync_jobs WHERE request_id = '" +
                           id.toLatin1() + "'"),
             eu.minted.id);

    // Both clusters have the secret, so the requester must name one.
    const Reply ambiguous = ask(fixture, "both");
    QCOMPARE(ambiguous.status, 422);
    QCOMPARE(ambiguous.error(), u"cluster_ambiguous"_s);
    QVERIFY2(ambiguous.body.contains("“prod-eu” or “prod-us”"), ambiguous.body.constData());
    fixture.grant(fixture.addUser(u"european"_s), u"developer"_s, R"({"cluster_name":"prod-eu"})");
    const Reply partly = fixture.post(
        u"/api/v1/requests/read"_s, u"european"_s,
        R"({"target_provider_type":"file","target_secret_ref":"both","justification":"test"})");
    QCOMPARE(partly.object().value(u"cluster_name"_s).toString(), u"prod-eu"_s);
    QVERIFY2(!partly.body.contains("prod-us"), "nobody is told of a store outside their grants");
    const Reply named = ask(fixture, "both", R"(,"cluster_name":"prod-us")");
    QCOMPARE(named.status, 201);
    QCOMPARE(named.object().value(u"cluster_name"_s).toString(), u"prod-us"_s);

    // A cluster that has lost the secret may still be the one that is meant.
    fixture.sql(
        "UPDATE secrets SET status = 'missing' WHERE cluster_name = 'prod-eu' AND secret_ref "
        "= 'both'");
    QCOMPARE(ask(fixture, "both").error(), u"cluster_ambiguous"_s);
    // The secret is found again.
    QCOMPARE(discover(fixture, u"prod-eu"_s, "file"), u"succeeded"_s);
    QCOMPARE(ask(fixture, "both").error(), u"cluster_ambiguous"_s);
}

/// Targets of environments also match the cluster that discovery filled in.
void TestDiscoveryFlow::requestGetsEnvironmentOfDiscoveredSecret()
{
    BrokerFixture fixture;
    Site eu(fixture, u"prod-eu"_s);
    eu.write(u"pay/db"_s, "{}");
    fixture.sql(R"(
        INSERT INTO projects (id, name) VALUES ('0a000000-0000-4000-8000-00000000000b', 'pay');
        INSERT INTO environments (id, project_id, name)
        VALUES ('0a000000-0000-4000-8000-00000000000c', '0a000000-0000-4000-8000-00000000000b', 'prod');
        INSERT INTO environment_targets (environment_id, provider_type, cluster_name, secret_ref_prefix)
        VALUES ('0a000000-0000-4000-8000-00000000000c', 'file', 'prod-eu', 'pay/'))");
    // The only agent was created for prod-eu, so that store gets the request even before it starts.
    const Reply early = ask(fixture, "pay/db");
    QCOMPARE(early.object().value(u"cluster_name"_s).toString(), u"prod-eu"_s);
    QCOMPARE(environmentOf(early), u"prod"_s);
    eu.start();
    QCOMPARE(discover(fixture, u"prod-eu"_s, "file"), u"succeeded"_s);
    const Reply made = ask(fixture, "pay/db");
    QCOMPARE(made.object().value(u"cluster_name"_s).toString(), u"prod-eu"_s);
    QCOMPARE(environmentOf(made), u"prod"_s);
    QCOMPARE(ask(fixture, "pay/db",
                 R"(,"project_id":"0a000000-0000-4000-8000-00000000000b","environment":"dev")")
                 .error(),
             u"environment_mismatch"_s);
}

void TestDiscoveryFlow::scheduledDiscoveryRepeatsWithoutPilingUpJobs()
{
    BrokerFixture fixture([](config::ServerConfig &config) {
        config.hasPeriodicWork = true;
        config.sweeps.discover = 300ms;
        config.discoverTargets = {
            {.name = u"eu"_s, .cluster = u"prod-eu"_s, .providerType = u"file"_s}};
    });
    fixture.sql(withoutHourlyDiscovery);
    QVERIFY(test::waitUntil([&] { return fixture.count("sync_jobs") > 0; }));
    // No agent claims the job, so no second one is created.
    QTest::qWait(1'500);
    QCOMPARE(fixture.count("sync_jobs"), 1);
    Site eu(fixture, u"prod-eu"_s);
    eu.write(u"pay/db"_s, "{}");
    eu.start();
    QVERIFY(test::waitUntil([&] { return fixture.count("secrets") == 1; }));
    QVERIFY(test::waitUntil(
        [&] { return fixture.count("sync_jobs WHERE status = 'succeeded'") >= 2; }));
}

void TestDiscoveryFlow::discoveryIsRetriedAfterAgentIsKilled()
{
    Kv2Server vault;
    vault.put("kv/data/pay/db", "{}");
    const auto isAsked = std::make_shared<std::atomic<bool>>(false);
    vault.intercept([isAsked](const ScriptedRequest &request) {
        // The first listing never ends.
        return request.target.endsWith("?list=true") && !isAsked->exchange(true)
                   ? std::optional(ScriptedResponse{.silent = true})
                   : std::nullopt;
    });
    BrokerFixture fixture([](config::ServerConfig &config) {
        config.jobLease = 3s;
        config.hasPeriodicWork = true;
        config.sweeps.jobsRecovery = 500ms;
    });
    fixture.sql(withoutHourlyDiscovery);
    Site site(fixture, u"prod-eu"_s, &vault);
    site.start();
    const Reply made =
        fixture.post(u"/api/v1/jobs"_s, u"admin"_s,
                     R"({"job_type":"discover","payload":{"target_provider_type":"vault"}})");
    QVERIFY(test::waitUntil([&] { return isAsked->load(); }));
    // The agent renews the lease while the provider is slow.
    const QString lease = fixture.value("SELECT claim_expires_at FROM sync_jobs");
    QVERIFY(test::waitUntil(
        [&] { return fixture.value("SELECT claim_expires_at FROM sync_jobs") != lease; }));
    site.kill();
    QCOMPARE(fixture.count("secrets"), 0);
    site.start();
    QCOMPARE(endOf(fixture, made.object().value(u"id"_s).toString()), u"succeeded"_s);
    QCOMPARE(fixture.count("secrets"), 1);
    QCOMPARE(fixture.count("audit_events WHERE action = 'job.claim'"), 2);
}

QTEST_GUILESS_MAIN(TestDiscoveryFlow)
#include "tst_discovery_flow.moc"
