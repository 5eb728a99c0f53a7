// Patch jobs in the test's process. The test decides how long the claim lasts, and no pause between
// two attempts takes time.
#include "agent/jobs/job_execution.h"
#include "agent/kubernetes/kubernetes_provider.h"
#include "agent/vault/vault_provider.h"
#include "shared/client/await.h"
#include "shared/crypto/x25519.h"
#include "tests/agent/vault_fixture.h"
#include "tests/support/fakes/kubernetes_server.h"
#include "tests/support/fakes/scripted_control_plane.h"

#include <algorithm>
#include <atomic>

#include <QTemporaryFile>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using namespace sb::test;
using core::ErrorCode;

namespace {

using Values = QMap<QString, QByteArray>;

/// Makes each random pause as short as possible.
class NoPause final : public crypto::RandomSource
{
public:
    void fill(std::span<unsigned char> bytes) override { std::fill(bytes.begin(), bytes.end(), 0); }
};

} // namespace

class TestPatchJob : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<ScriptedControlPlane> m_plane;
    agent::Stores m_stores;
    NoPause m_random;
    std::atomic<bool> m_holdsClaim = true;
    QTemporaryFile m_config;

    void serve(const QString &type, std::unique_ptr<agent::Provider> provider)
    {
        m_stores[type] = {.type = type, .provider = std::move(provider)};
    }

    void serve(const KubernetesServer &cluster)
    {
        const QByteArray text =
            "current-context: c\ncontexts: [{name: c, context: {cluster: k, user: u}}]\n"
            "clusters: [{name: k, cluster: {server: \"" +
            cluster.url().toString().toLatin1() +
            "\"}}]\nusers: [{name: u, user: {token: " + cluster.token() + "}}]\n";
        if (!m_config.open() || !m_config.resize(0) || m_config.write(text) != text.size() ||
            !m_config.flush())
            qFatal("%s", qPrintable(m_config.errorString()));
        serve(u"kubernetes"_s,
              std::make_unique<agent::KubernetesProvider>(
                  agent::KubernetesSettings{.config = m_config.fileName()}, m_random));
    }

    /// Claims the next job and runs it.
    core::Result<agent::JobResult> run()
    {
        client::HttpClient http(client::TransportSettings{});
        const client::AgentApi api(http, m_plane->url(), m_plane->agentId(),
                                   core::SecretBytes::copyOf(m_plane->agentSecret().toStdString()));
        crypto::SystemRandom random;
        const crypto::X25519KeyPair keys = crypto::makeX25519KeyPair(random);
        const auto isKnown = client::await<void>([&](QObject *context, const auto &done) {
            api.putPublicKey(keys.publicKey, context, done);
        });
        const auto job = client::await<std::vector<client::ClaimedJob>>(
            [&](QObject *context, const auto &done) { api.claim(0s, {}, {}, context, done); });
        if (!isKnown || !job || job->empty())
            qFatal("there is no job");
        agent::JobState state;
        return agent::executeJob({.api = api,
                                  .stores = m_stores,
                                  .privateKey = keys.privateKey,
                                  .random = m_random,
                                  .holdsClaim = [this] { return m_holdsClaim.load(); }},
                                 agent::parseJob(job->front()).value(), state, {});
    }

private Q_SLOTS:

    void init()
    {
        m_plane = std::make_unique<ScriptedControlPlane>();
        m_holdsClaim = true;
    }

    void cleanup() { m_stores.clear(); }

    /// The server may have given the job to another agent meanwhile.
    void writeIsNotRetriedAfterClaimIsLost()
    {
        Kv2Server vault;
        vault.put("kv/data/app", R"({"K":"old"})");
        std::atomic<int> writes = 0;
        vault.intercept([&](const ScriptedRequest &request) {
            if (request.method != "POST")
                return std::optional<ScriptedResponse>();
            m_holdsClaim = false;
            return ++writes == 1 ? std::optional(ScriptedResponse{.status = 503, .body = "{}"})
                                 : std::nullopt;
        });
        serve(u"vault"_s, std::make_unique<agent::VaultProvider>(settingsFor(vault), m_random));
        m_plane->addPatch(u"vault"_s, u"app"_s, {{.key = u"K"_s, .value = "v"}});
        const auto done = run();
        QVERIFY(!done);
        QCOMPARE(done.error().code, ErrorCode::ClaimLost);
        QCOMPARE(writes.load(), 1);
        QCOMPARE(vault.content("kv/data/app"), R"({"K":"old"})"_ba);
    }

    void changedJsonTypeIsReportedInNote()
    {
        Kv2Server vault;
        vault.put("kv/data/app", R"({"port":5432,"pin":1234})");
        serve(u"vault"_s, std::make_unique<agent::VaultProvider>(settingsFor(vault), m_random));
        m_plane->addPatch(
            u"vault"_s, u"app"_s,
            {{.key = u"port"_s, .value = "5433"}, {.key = u"pin"_s, .value = "0123"}});
        const auto done = run();
        QVERIFY2(done, done ? "" : qPrintable(done.error().message));
        QCOMPARE(vault.content("kv/data/app"), R"({"port":5433,"pin":"0123"})"_ba);
        QVERIFY2(done->note.contains(u"“pin”"_s) && !done->note.contains(u"port"_s),
                 qPrintable(done->note));
    }

    /// Its name may be mistyped.
    void secretCreationIsReportedInNote()
    {
        Kv2Server vault;
        vault.put("kv/data/app", R"({"K":"old"})");
        serve(u"vault"_s, std::make_unique<agent::VaultProvider>(settingsFor(vault), m_random));
        for (const auto &[name, isNew] : {std::pair(u"app"_s, false), std::pair(u"ap"_s, true)}) {
            m_plane->addPatch(u"vault"_s, name, {{.key = u"K"_s, .value = "new"}});
            const auto done = run();
            QVERIFY2(done, done ? "" : qPrintable(done.error().message));
            QCOMPARE(done->note,
                     isNew ? u"The secret did not exist, so the agent created it."_s : QString());
        }
    }

    void secretDeletedDuringPatchIsNotRecreated_data()
    {
        QTest::addColumn<bool>("comesBack");
        QTest::newRow("replaced by another tool") << true;
        QTest::newRow("deleted") << false;
    }

    /// `kubectl replace --force` deletes a Secret and then creates it. That would fail if the agent
    /// had created one in between, and the other keys would be lost.
    void secretDeletedDuringPatchIsNotRecreated()
    {
        QFETCH(bool, comesBack);
        const QString app = u"shop/db"_s;
        KubernetesServer cluster;
        cluster.put(app, {{u"K"_s, "old"}, {u"other"_s, "1"}});
        cluster.intercept([&, reads = 0](const ScriptedRequest &request) mutable {
            if (request.method == "PATCH" && reads < 3)
                cluster.remove(app);
            if (request.method == "GET" && ++reads == 4 && comesBack)
                cluster.put(app, {{u"K"_s, "old"}, {u"other"_s, "2"}});
            return std::optional<KubernetesFault>();
        });
        serve(cluster);
        m_plane->addPatch(u"kubernetes"_s, app, {{.key = u"K"_s, .value = "new"}});
        const auto done = run();
        QCOMPARE(done.has_value(), comesBack);
        QCOMPARE(cluster.values(app),
                 comesBack ? (Values{{u"K"_s, "new"}, {u"other"_s, "2"}}) : Values());
        QVERIFY(comesBack || done.error().message.contains("was deleted"_L1));
    }

    /// An earlier claim of the job has found the secret.
    void secretIsNotCreatedIfServerReportsItDeleted()
    {
        KubernetesServer cluster;
        serve(cluster);
        QByteArray writeRecord;
        m_plane->intercept([&](const ScriptedRequest &request) {
            if (!request.target.endsWith("/write"))
                return std::optional<ScriptedResponse>();
            writeRecord = request.body;
            return std::optional(ScriptedResponse{
                .status = 409, .body = R"({"error":"wrong_state","message":"It was deleted."})"});
        });
        m_plane->addPatch(u"kubernetes"_s, u"shop/db"_s, {{.key = u"K"_s, .value = "new"}});
        const auto done = run();
        QVERIFY(!done);
        QCOMPARE(done.error().message, u"It was deleted."_s);
        QCOMPARE(writeRecord, R"({"version":"","exists":false,"return_values":true})"_ba);
        QCOMPARE(cluster.values(u"shop/db"_s), Values());
    }
};

QTEST_GUILESS_MAIN(TestPatchJob)
#include "tst_patch_job.moc"
