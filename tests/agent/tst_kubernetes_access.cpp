// Credentials for a Kubernetes API server: the account of a pod, and all kinds of a kubeconfig.
#include "agent/kubernetes/kubernetes_provider.h"
#include "tests/support/fakes/kubernetes_server.h"
#include "tests/support/fakes/tls_identity.h"
#include "tests/support/saved_forms.h"

#include <unistd.h>

#include <QTemporaryDir>
#include <QTemporaryFile>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test;
using agent::KubernetesProvider;
using agent::KubernetesSettings;

class TestKubernetesAccess : public QObject
{
    Q_OBJECT

private:
    QTemporaryDir m_dir;
    crypto::SystemRandom m_random;
    const TlsIdentity m_identity = makeTlsIdentity(u"kube.example"_s);
    std::unique_ptr<KubernetesServer> m_cluster;

    void write(const QString &name, const QByteArray &content, QFile::Permissions others = {}) const
    {
        QFile file(m_dir.filePath(name));
        if (!file.open(QIODevice::WriteOnly) || file.write(content) != content.size() ||
            !file.setPermissions(QFile::ReadOwner | QFile::WriteOwner | others))
            qFatal("cannot write %s", qPrintable(name));
    }

    /// Writes what a program for credentials prints.
    void writePass(const QByteArray &token) const
    {
        write(u"plugin"_s, "{\"kind\":\"ExecCredential\",\"status\":{\"token\":\"" + token +
                               "\",\"expirationTimestamp\":\"2099-01-01T00:00:00Z\"}}");
    }

    /// Writes a kubeconfig with this user, in YAML's flow style.
    [[nodiscard]] KubernetesSettings configFor(const QByteArray &user,
                                               const QByteArray &cluster = {}) const
    {
        write(u"config"_s,
              "current-context: old\n"
              "contexts:\n- {name: old, context: {cluster: gone, user: me}}\n"
              "- {name: day, context: {cluster: day, user: me}}\n"
              "clusters:\n- name: day\n  cluster:\n    server: " +
                  m_cluster->url().toString().toLatin1() +
                  "\n    tls-server-name: kube.example\n    certificate-authority-data: " +
                  m_identity.certificatePem.toBase64() + "\n" + cluster +
                  "users:\n- {name: me, user: " + user + "}\n");
        return {.config = m_dir.filePath(u"config"_s), .context = u"day"_s};
    }

    /// Returns the error of a call with these settings. Empty if it succeeds.
    QString errorTextOf(const KubernetesSettings &settings)
    {
        KubernetesProvider provider(settings, m_random);
        const auto probed = provider.probe({});
        return probed ? QString() : probed.error().message;
    }

private Q_SLOTS:

    void init() { m_cluster = std::make_unique<KubernetesServer>(m_identity.configuration); }

    void inlineFileAndExecTokensAllWork()
    {
        QCOMPARE(errorTextOf(configFor("{token: " + m_cluster->token() + "}")), QString());
        write(u"token"_s, m_cluster->token() + "\n", QFile::ReadOther);
        QCOMPARE(errorTextOf(configFor("{tokenFile: token}")), QString());
        writePass(m_cluster->token());
        QCOMPARE(errorTextOf(configFor("{exec: {command: cat, args: [\"" +
                                       m_dir.filePath(u"plugin"_s).toUtf8() + "\"]}}")),
                 QString());
    }

    void aReplacedTokenIsReadAgain()
    {
        write(u"token"_s, m_cluster->token());
        KubernetesProvider provider(configFor("{tokenFile: token}"), m_random);
        QVERIFY(provider.probe({}));
        m_cluster->setToken("ey.next");
        QVERIFY(agent::isStoreTrouble(provider.probe({}).error()));
        write(u"token"_s, "ey.next");
        QVERIFY(provider.probe({}));
    }

    void execPluginRunsAgainAfterTokenIsRejected()
    {
        writePass(m_cluster->token());
        KubernetesProvider provider(configFor("{exec: {command: cat, args: [\"" +
                                              m_dir.filePath(u"plugin"_s).toUtf8() + "\"]}}"),
                                    m_random);
        QVERIFY(provider.probe({}));
        m_cluster->setToken("ey.next");
        writePass("ey.next");
        QVERIFY(provider.probe({}));
    }

    void execPluginFailureReportsExitStatusAndStderr()
    {
        QTemporaryFile log;
        QVERIFY(log.open());
        const int before = ::dup(STDERR_FILENO);
        QVERIFY(before >= 0 && ::dup2(log.handle(), STDERR_FILENO) >= 0);
        const QString fault = errorTextOf(
            configFor("{exec: {command: sh, args: [\"-c\", \"echo no login >&2; exit 7\"]}}"));
        ::dup2(before, STDERR_FILENO);
        ::close(before);
        QVERIFY2(fault.contains("status 7"_L1), qPrintable(fault));
        QVERIFY(log.seek(0));
        QVERIFY(log.readAll().contains("no login"));
    }

    void execPluginReceivesClusterInfo()
    {
        write(u"ca.crt"_s, m_identity.certificatePem, QFile::ReadOther);
        write(u"config"_s,
              "current-context: c\ncontexts: [{name: c, context: {cluster: k, user: u}}]\n"
              "clusters: [{name: k, cluster: {server: \"" +
                  m_cluster->url().toString().toLatin1() +
                  "\", tls-server-name: kube, certificate-authority: ca.crt}}]\n"
                  "users: [{name: u, user: {exec: {command: cat, provideClusterInfo: true}}}]\n");
        const auto access = agent::accessFrom({.config = m_dir.filePath(u"config"_s)});
        QVERIFY(access && access->plugin);
        const QJsonValue cluster = access->plugin->info["spec"_L1]["cluster"_L1];
        QCOMPARE(cluster["tls-server-name"_L1].toString(), u"kube"_s);
        QCOMPARE(cluster["certificate-authority-data"_L1].toString().toLatin1(),
                 m_identity.certificatePem.toBase64());
    }

    void inClusterConfigUsesPodServiceAccount()
    {
        write(u"token"_s, m_cluster->token());
        write(u"ca.crt"_s, m_identity.certificatePem, QFile::ReadOther);
        const auto access = agent::accessFrom({.config = u"in-cluster"_s,
                                               .server = m_cluster->url(),
                                               .accountDirectory = m_dir.path()});
        QVERIFY(access);
        QVERIFY(access->token.view() == m_cluster->token().toStdString());
        QCOMPARE(access->authorities.size(), 1);
        const auto none = agent::accessFrom(
            {.config = u"in-cluster"_s, .accountDirectory = m_dir.filePath(u"none"_s)});
        QVERIFY(none.error().message.contains("automountServiceAccountToken"_L1));
    }

    void kubeconfigIsAcceptedInCommonEncodings()
    {
        const KubernetesSettings settings = configFor("{token: 007}");
        QFile file(settings.config);
        QVERIFY(file.open(QIODevice::ReadOnly));
        for (const auto &[form, bytes] : test::savedForms(file.readAll())) {
            write(u"config"_s, bytes);
            const auto access = agent::accessFrom(settings);
            QVERIFY2(access && access->token.view() == "007", form.constData());
        }
    }

    void kubeconfigErrorsNameTheCause_data()
    {
        QTest::addColumn<QByteArray>("user");
        QTest::addColumn<QByteArray>("cluster");
        QTest::addColumn<QString>("words");
        const QByteArray token = "{token: x}";
        QTest::newRow("no credentials") << "{username: a}"_ba
                                        << ""_ba << u"has no token"_s;
        QTest::newRow("no verification")
            << token << "    insecure-skip-tls-verify: true\n"_ba << u"insecure-skip"_s;
        QTest::newRow("a repeated key")
            << token << "    server: s3cr3t\n"_ba << u"“server” appears twice"_s;
        QTest::newRow("a proxy") << token << "    proxy-url: x\n"_ba << u"SB_OUTBOUND_PROXY"_s;
        QTest::newRow("another user") << "{token: x, as: admin}"_ba
                                      << ""_ba << u"“as”"_s;
        QTest::newRow("other groups") << "{token: x, as-groups: [admins]}"_ba
                                      << ""_ba << u"“as-groups”"_s;
        QTest::newRow("no program") << "{exec: {command: /no/such/program}}"_ba
                                    << ""_ba << u"/no/such/program"_s;
        QTest::newRow("a failing program") << "{exec: {command: \"false\"}}"_ba
                                           << ""_ba << u"status 1"_s;
        QTest::newRow("no YAML") << "{token: s3cr3t"_ba
                                 << ""_ba << u"Check the brackets"_s;
        QTest::newRow("a merge of itself") << "&a {<<: *a}"_ba
                                           << ""_ba << u"refer to itself"_s;
        QTest::newRow("a merged user") << "{token: x, <<: {as: admin}}"_ba
                                       << ""_ba << u"“as”"_s;
        QTest::newRow("an old token") << token << ""_ba << u"have expired"_s;
    }

    void kubeconfigErrorsNameTheCause()
    {
        QFETCH(QByteArray, user);
        QFETCH(QByteArray, cluster);
        QFETCH(QString, words);
        const QString fault = errorTextOf(configFor(user, cluster));
        QVERIFY2(fault.contains(words), qPrintable(fault));
        QVERIFY(!fault.contains("s3cr3t"_L1));
    }

    void badContextUnsafeFileModeAndUntrustedServerAreRejected()
    {
        KubernetesSettings settings = configFor("{token: x}");
        settings.context = u"night"_s;
        QVERIFY(errorTextOf(settings).contains(u"“night”"_s));
        settings.context.clear();
        QVERIFY(errorTextOf(settings).contains(u"“gone”"_s));
        QFile::setPermissions(settings.config,
                              QFile::ReadOwner | QFile::WriteOwner | QFile::ReadOther);
        QVERIFY(errorTextOf(settings).contains("chmod"_L1));
        const TlsIdentity other = makeTlsIdentity(u"kube.example"_s);
        m_cluster = std::make_unique<KubernetesServer>(other.configuration);
        QVERIFY(errorTextOf(configFor("{token: x}")).contains("certificate-authority"_L1));
    }
};

QTEST_GUILESS_MAIN(TestKubernetesAccess)
#include "tst_kubernetes_access.moc"
