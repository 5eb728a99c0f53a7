// sb-agent as a process in a Kubernetes cluster: what users read with a job, and values of any
// kind.
#include "tests/agent/agent_fixture.h"
#include "tests/support/fakes/kubernetes_server.h"

#include <utility>

#include <QJsonArray>
#include <QJsonObject>
#include <QTemporaryFile>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::test;

namespace {

const QString app = u"shop/db"_s;

} // namespace

class TestAgentKubernetes : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<KubernetesServer> m_cluster;
    std::unique_ptr<AgentFixture> m_fixture;
    QTemporaryFile m_config;
    QTemporaryFile m_program;

    [[nodiscard]] JobEnd endOfPatch(const QByteArray &value = "new") const
    {
        return m_fixture->endOf(
            m_fixture->plane.addPatch(u"kubernetes"_s, app, {{.key = u"K"_s, .value = value}}));
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_cluster = std::make_unique<KubernetesServer>();
        // Like `aws eks get-token`, the program finds its own credentials in the environment.
        const QByteArray program =
            "printf '{\"status\":{\"token\":\"%s\"}}' \"$AWS_SECRET_ACCESS_KEY\"\n";
        QVERIFY(m_program.open() && m_program.write(program) > 0 && m_program.flush());
        const QByteArray text =
            "current-context: c\ncontexts: [{name: c, context: {cluster: k, user: u}}]\n"
            "clusters: [{name: k, cluster: {server: \"" +
            m_cluster->url().toString().toLatin1() +
            "\"}}]\nusers: [{name: u, user: {exec: {command: sh, args: [\"" +
            m_program.fileName().toUtf8() + "\"]}}}]\n";
        QVERIFY(m_config.open() && m_config.write(text) == text.size() && m_config.flush());
        m_fixture = std::make_unique<AgentFixture>();
        m_fixture->variables[u"SB_KUBERNETES_CONFIG"_s] = m_config.fileName();
        m_fixture->variables[u"SB_CLUSTER_NAME"_s] = u"day"_s;
        m_fixture->variables[u"AWS_SECRET_ACCESS_KEY"_s] = QString::fromLatin1(m_cluster->token());
        m_fixture->start();
    }

    void cleanupTestCase()
    {
        m_fixture.reset();
        m_cluster.reset();
    }

    void cleanup()
    {
        m_cluster->intercept({});
        m_cluster->remove(app);
    }

    void binaryValuesCanBePatchedAndRead()
    {
        const QByteArray bytes("\x00\xfe\xff", 3);
        m_cluster->put(app, {{u"other"_s, bytes}});
        const JobEnd end = endOfPatch(bytes);
        QCOMPARE(end.status, u"succeeded"_s);
        QCOMPARE(end.note, u"Added as new keys: “K”."_s);
        QCOMPARE(m_cluster->values(app),
                 (QMap<QString, QByteArray>{{u"K"_s, bytes}, {u"other"_s, bytes}}));
        const QUuid read = m_fixture->plane.addRead(u"kubernetes"_s, app, {u"K"_s});
        QCOMPARE(m_fixture->endOf(read).status, u"succeeded"_s);
        QCOMPARE(m_fixture->plane.postedFor(read).at(u"K"_s), bytes);
    }

    void jobNoteNamesHelmReleaseThatManagesSecret()
    {
        const QJsonObject notes{{u"meta.helm.sh/release-name"_s, u"web"_s}};
        m_cluster->put(app, {{u"K"_s, "old"}},
                       {{u"metadata"_s, QJsonObject{{u"annotations"_s, notes}}}});
        const JobEnd end = endOfPatch();
        QCOMPARE(end.status, u"succeeded"_s);
        QVERIFY2(end.note.contains(u"Helm release “web”"_s), qPrintable(end.note));
    }

    void jobNoteWarnsAboutOldValueInAnnotation()
    {
        for (const auto &[manifest, isNamed] :
             {std::pair(uR"({"data":{"K":"b2xk"}})"_s, true),
              std::pair(uR"({"stringData":{"K":"old"}})"_s, true),
              std::pair(uR"({"data":{"other":"b2xk"}})"_s, false)}) {
            const QString applied = u"kubectl.kubernetes.io/last-applied-configuration"_s;
            const QJsonObject notes{
                {applied, manifest},
                {u"argocd.argoproj.io/tracking-id"_s, u"web:/Secret:shop/db"_s}};
            m_cluster->put(app, {{u"K"_s, "old"}},
                           {{u"metadata"_s, QJsonObject{{u"annotations"_s, notes}}}});
            const QString note = endOfPatch().note;
            const QString command = u"kubectl --namespace %1 annotate secret %2 %3-"_s.arg(
                app.section(u'/', 0, 0), app.section(u'/', 1), applied);
            QVERIFY2(note.contains("Argo CD"_L1) && note.endsWith(command) == isNamed,
                     qPrintable(note));
        }
    }

    void secretOwnedByExternalSecretIsReadOnly()
    {
        const QJsonObject owner{{u"apiVersion"_s, u"external-secrets.io/v1"_s},
                                {u"kind"_s, u"ExternalSecret"_s},
                                {u"name"_s, u"db"_s}};
        m_cluster->put(app, {{u"K"_s, "old"}},
                       {{u"metadata"_s, QJsonObject{{u"ownerReferences"_s, QJsonArray{owner}}}}});
        const JobEnd end = endOfPatch();
        QCOMPARE(end.status, u"failed"_s);
        QVERIFY2(end.error.contains(u"ExternalSecret “db”"_s), qPrintable(end.error));
        QCOMPARE(m_cluster->values(app).value(u"K"_s), "old"_ba);
        // Reading is possible.
        const QUuid read = m_fixture->plane.addRead(u"kubernetes"_s, app, {});
        QCOMPARE(m_fixture->endOf(read).status, u"succeeded"_s);
    }

    /// A busy server has not begun with the call, so the other change is no riddle.
    void patchSucceedsDespiteThrottlingAndConcurrentWrite()
    {
        m_cluster->put(app, {{u"K"_s, "old"}});
        m_cluster->intercept([this, isBusy = true](const ScriptedRequest &request) mutable {
            if (request.method != "PATCH" || !std::exchange(isBusy, false))
                return std::optional<KubernetesFault>();
            m_cluster->put(app, {{u"K"_s, "old"}, {u"other"_s, "1"}});
            return std::optional(KubernetesFault{.status = 429});
        });
        const JobEnd end = endOfPatch();
        QVERIFY2(end.status == "succeeded"_L1, qPrintable(end.error));
        QCOMPARE(m_cluster->values(app),
                 (QMap<QString, QByteArray>{{u"K"_s, "new"}, {u"other"_s, "1"}}));
    }

    /// The login program of a store in SB_STORES_FILE needs the environment too.
    void storesFileEntryLogsInWithExecPlugin()
    {
        m_cluster->put(app, {{u"K"_s, "old"}});
        QTemporaryFile stores;
        const QByteArray text = "stores: [{cluster_name: night, SB_KUBERNETES_CONFIG: \"" +
                                m_config.fileName().toUtf8() + "\"}]\n";
        QVERIFY(stores.open() && stores.write(text) == text.size() && stores.flush());
        AgentFixture fixture;
        fixture.variables[u"SB_STORES_FILE"_s] = stores.fileName();
        fixture.variables[u"AWS_SECRET_ACCESS_KEY"_s] = QString::fromLatin1(m_cluster->token());
        fixture.start();
        const JobEnd end = fixture.endOf(
            fixture.plane.addPatch(u"kubernetes"_s, app, {{.key = u"K"_s, .value = "new"}}));
        QVERIFY2(end.status == "succeeded"_L1, qPrintable(end.error));
    }

    void secretsAreDiscovered()
    {
        m_cluster->put(app, {{u"K"_s, "s3cr3t"}});
        const QUuid job =
            m_fixture->plane.addJob(u"discover"_s, {{u"target_provider_type"_s, u"kubernetes"_s}});
        QCOMPARE(m_fixture->endOf(job).status, u"succeeded"_s);
        const QJsonObject report = m_fixture->plane.reports().back();
        QCOMPARE(report["items"_L1][0]["secret_ref"_L1].toString(), app);
        QVERIFY(m_fixture->agent->output().contains("sb-agent"));
        QVERIFY(!m_fixture->agent->output().contains("s3cr3t"));
    }
};

QTEST_GUILESS_MAIN(TestAgentKubernetes)
#include "tst_agent_kubernetes.moc"
