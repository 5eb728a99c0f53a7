// sb-agent as a process with stores that fail in the middle of its calls, and with other writers.
// Each patch takes effect once, and no other key changes. If the agent cannot know whether it has
// written, it says so and does not write again.
#include "tests/agent/agent_fixture.h"
#include "tests/agent/faulty_stores.h"
#include "tests/support/long_run.h"

#include <csignal>
#include <random>

#include <QJsonArray>
#include <QJsonObject>
#include <QSet>
#include <QTcpSocket>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::test;

namespace {

/// The scripted server hands out all jobs at once. Without a conditional write, each needs its own
/// secret, as the real server lets only one run for a secret.
QStringList refsFor(const QString &provider, int secrets, int jobs)
{
    const bool hasOneJobEach = provider == "aws-params"_L1 || provider == "azure-kv"_L1 ||
                               provider == "gcp-sm"_L1 || provider == "file"_L1;
    const QString form = provider == "aws-params"_L1 ? u"/shop/s%1"_s
                         : hasOneJobEach             ? u"shop-s%1"_s
                                                     : u"shop/s%1"_s;
    QStringList refs;
    for (int number = 0; number < (hasOneJobEach ? jobs : secrets); ++number)
        refs.append(form.arg(number));
    return refs;
}

/// Returns the keys that differ between two contents.
QStringList changesBetween(const QJsonObject &before, const QJsonObject &after)
{
    QStringList changed;
    for (const QString &key : after.keys()) {
        if (before.value(key) != after.value(key))
            changed.append(key);
    }
    for (const QString &key : before.keys()) {
        if (!after.contains(key))
            changed.append(key);
    }
    return changed;
}

void useStore(AgentFixture &fixture, FaultyStore &store, int jobsAtOnce)
{
    fixture.variables.erase(u"SB_FILE_ROOT"_s);
    fixture.variables.merge(store.settings());
    fixture.variables[u"SB_CLAIM_CONCURRENCY"_s] = QString::number(jobsAtOnce);
    fixture.variables[u"SB_WRITE_CONCURRENCY"_s] = QString::number(jobsAtOnce);
}

} // namespace

class TestAgentExactlyOnce : public QObject
{
    Q_OBJECT

private:
    static void addSeeds()
    {
        QTest::addColumn<QString>("provider");
        QTest::addColumn<unsigned>("seed");
        const unsigned given = qEnvironmentVariable("SB_TEST_SEED").toUInt();
        const unsigned first = given == 0 ? 1 : given;
        const unsigned seeds = isLongRun() ? 20 : 1;
        for (const QString &provider : {u"aws-params"_s, u"aws-sm"_s, u"azure-kv"_s, u"file"_s,
                                        u"gcp-sm"_s, u"kubernetes"_s, u"vault"_s}) {
            for (unsigned seed = first; seed < first + seeds; ++seed)
                QTest::addRow("%s, SB_TEST_SEED=%u", qPrintable(provider), seed)
                    << provider << seed;
        }
    }

    /// Counts how often each key of the agent's jobs has changed. Fails if two keys changed at
    /// once.
    static QMap<QString, int> effectsIn(const FaultyStore &store, const QStringList &refs)
    {
        QMap<QString, int> effects;
        for (const QString &ref : refs) {
            const std::vector<QJsonObject> history = store.history(ref);
            for (std::size_t at = 1; at < history.size(); ++at) {
                const QStringList changed = changesBetween(history[at - 1], history[at]);
                if (changed.size() != 1)
                    QTest::qFail(qPrintable(u"changed together: "_s + changed.join(u' ')), __FILE__,
                                 __LINE__);
                for (const QString &key : changed)
                    ++effects[key];
            }
        }
        return effects;
    }

    struct JobCounts
    {
        int succeeded = 0;
        int failed = 0;
    };

    /// By test function and provider, over all seeds.
    std::map<QString, JobCounts> m_jobCounts;

    JobCounts &countsOf(const QString &provider)
    {
        return m_jobCounts[QString::fromLatin1(QTest::currentTestFunction()) + u", "_s + provider];
    }

private Q_SLOTS:

    /// The scripted server ends no lease by itself. A job that it gave to a killed agent would stay
    /// there.
    void inFlightClaimOfKilledAgentAlsoExpires()
    {
        ScriptedControlPlane plane;
        const QUuid job = plane.addRead(u"file"_s, u"db"_s, {});
        const QByteArray claim =
            "POST /api/v1/agents/" + plane.agentId().toByteArray(QUuid::WithoutBraces) +
            "/jobs/claim HTTP/1.1\r\nX-Agent-Secret: " + plane.agentSecret() + "\r\n\r\n";
        const auto send = [&] {
            QTcpSocket agent;
            agent.connectToHost(plane.url().host(), static_cast<quint16>(plane.url().port()));
            return agent.waitForConnected(deadlineMs) && agent.write(claim) > 0 && agent.flush();
        };
        for (int round = 0; round < 20; ++round) {
            QVERIFY(send());
            plane.lapse();
            QTest::qWait(10);
            QVERIFY(!plane.isClaimed(job));
        }
        QVERIFY(send());
        QTRY_VERIFY(plane.isClaimed(job));
    }

    void eachPatchTakesEffectOnce_data() { addSeeds(); }

    void eachPatchTakesEffectOnce()
    {
        QFETCH(QString, provider);
        QFETCH(unsigned, seed);
        constexpr int jobs = 48;
        const QStringList refs = refsFor(provider, 8, jobs);
        const std::unique_ptr<FaultyStore> store = storeOf(provider, seed, refs);
        AgentFixture fixture;
        useStore(fixture, *store, 24);
        std::map<QString, QUuid> jobOfKey;
        for (int job = 0; job < jobs; ++job) {
            const QString key = u"key%1"_s.arg(job);
            jobOfKey[key] = fixture.plane.addPatch(provider, refs[job % refs.size()],
                                                   {{.key = key, .value = "new"}});
        }
        fixture.start();
        QStringList uncertain;
        for (const auto &[key, job] : jobOfKey) {
            const JobEnd end = fixture.endOf(job);
            // Two other changes after a lost answer hide in AWS whether the patch took effect.
            if (provider == "aws-sm"_L1 && end.error.contains("may have written"_L1))
                uncertain.append(key);
            else
                QVERIFY2(end.status == "succeeded"_L1, qPrintable(key + u": "_s + end.error));
        }
        countsOf(provider).failed += static_cast<int>(uncertain.size());
        countsOf(provider).succeeded += jobs - static_cast<int>(uncertain.size());
        const QMap<QString, int> effects = effectsIn(*store, refs);
        for (const auto &[key, job] : jobOfKey) {
            if (uncertain.contains(key))
                QVERIFY(effects.value(key) <= 1);
            else
                QCOMPARE(effects.value(key), 1);
        }
    }

    void removalsAndUndosAreAtomicAndAppliedAtMostOnce_data() { addSeeds(); }

    /// Each job removes one key and writes another one: a random value, or that of an earlier
    /// version. Its secret has no other job.
    void removalsAndUndosAreAtomicAndAppliedAtMostOnce()
    {
        QFETCH(QString, provider);
        QFETCH(unsigned, seed);
        constexpr int jobs = 16;
        const QStringList refs = refsFor(provider, jobs, jobs);
        const std::unique_ptr<FaultyStore> store = storeOf(provider, seed, refs);
        const QTemporaryDir keys;
        AgentFixture fixture;
        useStore(fixture, *store, 16);
        fixture.variables[u"SB_AGENT_PRIVATE_KEY_FILE"_s] = keys.filePath(u"agent.key"_s);
        std::map<QString, QUuid> jobOfRef;
        for (const QString &ref : refs) {
            store->put(ref, {{othersKey, u"0"_s}, {u"set"_s, u"old"_s}});
            const QString before = store->version(ref);
            store->put(ref, {{othersKey, u"0"_s}, {u"set"_s, u"new"_s}, {u"gone"_s, u"x"_s}});
            QJsonObject payload{{u"target_provider_type"_s, provider},
                                {u"target_secret_ref"_s, ref},
                                {u"target_keys"_s, QJsonArray{u"gone"_s, u"set"_s}}};
            const QJsonObject wanted{{u"length"_s, 20}, {u"alphabet"_s, u"0123456789abcdef"_s}};
            if (before.isEmpty() || jobOfRef.size() % 2 == 0) {
                payload[u"remove"] = QJsonArray{u"gone"_s};
                payload[u"generate"] = QJsonObject{{u"set"_s, wanted}};
            } else {
                payload[u"undo"] = QJsonObject{{u"version_before"_s, before}};
            }
            jobOfRef[ref] = fixture.plane.addJob(u"patch"_s, payload);
        }
        std::mt19937 random(seed);
        for (int kill = 0; kill < 3; ++kill) {
            fixture.start();
            (void)fixture.agent->probes();
            QTest::qWait(static_cast<int>(random() % 200));
            ::kill(static_cast<pid_t>(fixture.agent->pid()), SIGKILL);
            QCOMPARE(fixture.agent->exitCode(), -1);
            fixture.plane.lapse();
        }
        fixture.start();
        JobCounts &counts = countsOf(provider);
        for (const auto &[ref, job] : jobOfRef) {
            const JobEnd end = fixture.endOf(job);
            QVERIFY2(end.status != "none"_L1, qPrintable(ref));
            const std::vector<QJsonObject> history = store->history(ref);
            int writes = 0;
            // The test has made the first three versions.
            for (std::size_t at = 3; at < history.size(); ++at) {
                QStringList changed = changesBetween(history[at - 1], history[at]);
                if (changed == QStringList{othersKey})
                    continue;
                changed.sort();
                QCOMPARE(changed, (QStringList{u"gone"_s, u"set"_s}));
                ++writes;
            }
            const bool isDone = end.status == "succeeded"_L1;
            ++(isDone ? counts.succeeded : counts.failed);
            QVERIFY2(isDone ? writes == 1 : writes <= (end.wroteNothing ? 0 : 1),
                     qPrintable(ref + u' ' + end.error));
        }
    }

    void killedAgentsNeverWriteTwice_data() { addSeeds(); }

    /// The agent is killed at any moment, and other claims continue its jobs. Half of the values
    /// are made by the agent, so a second write would be seen.
    void killedAgentsNeverWriteTwice()
    {
        QFETCH(QString, provider);
        QFETCH(unsigned, seed);
        constexpr int jobs = 24;
        constexpr int kills = 12;
        const QStringList refs = refsFor(provider, 4, jobs);
        const std::unique_ptr<FaultyStore> store = storeOf(provider, seed, refs);
        const QTemporaryDir keys;
        AgentFixture fixture;
        useStore(fixture, *store, 8);
        fixture.variables[u"SB_AGENT_PRIVATE_KEY_FILE"_s] = keys.filePath(u"agent.key"_s);
        std::map<QString, QUuid> jobOfKey;
        for (int job = 0; job < jobs; ++job) {
            const QString key = u"key%1"_s.arg(job);
            const QString &ref = refs[job % refs.size()];
            const QJsonObject wanted{{u"length"_s, 20}, {u"alphabet"_s, u"0123456789abcdef"_s}};
            const QJsonObject generating{{u"target_provider_type"_s, provider},
                                         {u"target_secret_ref"_s, ref},
                                         {u"generate"_s, QJsonObject{{key, wanted}}}};
            if (job % 2 == 0)
                jobOfKey[key] =
                    fixture.plane.addPatch(provider, ref, {{.key = key, .value = "new"}});
            else
                jobOfKey[key] = fixture.plane.addJob(u"patch"_s, generating);
        }
        std::mt19937 random(seed);
        QSet<QString> killedInWrite;
        for (int kill = 0; kill < kills; ++kill) {
            fixture.start();
            (void)fixture.agent->probes();
            QTest::qWait(static_cast<int>(random() % 300));
            ::kill(static_cast<pid_t>(fixture.agent->pid()), SIGKILL);
            QCOMPARE(fixture.agent->exitCode(), -1);
            fixture.plane.lapse();
            for (const auto &[key, job] : jobOfKey) {
                if (!fixture.plane.endOf(job) && fixture.plane.recordOf(job))
                    killedInWrite.insert(key);
            }
        }
        fixture.start();
        std::map<QString, JobEnd> ends;
        for (const auto &[key, job] : jobOfKey)
            ends[key] = fixture.endOf(job);
        const QMap<QString, int> effects = effectsIn(*store, refs);
        JobCounts &counts = countsOf(provider);
        for (const auto &[key, end] : ends) {
            const QByteArray summary = (key + u' ' + end.status + u' ' + end.error).toUtf8();
            QVERIFY2(end.status != "none"_L1, summary.constData());
            // Kubernetes no longer reports the version once another client has written.
            const bool reportsItsVersion =
                provider == "kubernetes"_L1 || !end.versionAfter.isEmpty();
            if (end.status == "succeeded"_L1) {
                QVERIFY2(effects.value(key) == 1 && reportsItsVersion, summary.constData());
                ++counts.succeeded;
            } else {
                QVERIFY2(effects.value(key) <= (end.wroteNothing ? 0 : 1), summary.constData());
                // In AWS, a lost response is enough to hide the outcome.
                QVERIFY2(killedInWrite.contains(key) || provider == "aws-sm"_L1,
                         summary.constData());
                ++counts.failed;
            }
        }
    }

    /// Most jobs must survive the faults and kills. Chance decides how many writes these meet, so
    /// only the sum of many seeds can show that.
    void cleanupTestCase()
    {
        for (const auto &[name, counts] : m_jobCounts) {
            qInfo("%s: %d jobs succeeded, %d failed", qPrintable(name), counts.succeeded,
                  counts.failed);
            QVERIFY(counts.succeeded > (isLongRun() ? counts.failed : 0));
        }
    }
};

QTEST_GUILESS_MAIN(TestAgentExactlyOnce)
#include "tst_agent_exactly_once.moc"
