// ArgoCD commands with real programs and a fake ArgoCD.
#include "tests/cli/sbctl_fixture.h"
#include "tests/cli/terminal/released_table.h"
#include "tests/support/fakes/argocd_server.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QStringEncoder>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::ArgocdServer;
using test::SbctlFixture;
using test::SbctlRun;

class TestSbctlGitops : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void argocdServersCanBeAddedDisabledAndDeleted();
    void invalidOrUnauthorizedCommandsFail();
    void rolloutOfMappedApplicationIsReportedAfterPatch();

    void cleanupTestCase() { m_fixture.reset(); }

private:
    SbctlRun admin(const QStringList &arguments, const QByteArray &input = {})
    {
        return m_fixture->run(u"admin"_s, arguments, input);
    }

    /// Adds the ArgoCD endpoint with its token from standard input. Returns the id.
    QString add(const QString &name)
    {
        const SbctlRun made =
            admin({u"argocd"_s, u"add"_s, name, m_argocd.url(), u"--token-stdin"_s,
                   u"--argocd-ca"_s, m_caFile, u"-o"_s, u"json"_s},
                  ArgocdServer::token + "\n");
        if (made.exitCode != 0)
            qFatal("add: %s", made.error.constData());
        return made.json().toObject().value("id"_L1).toString();
    }

    /// Compares the table in a pipe with that of version 0.1.0.
    void isAsReleased(const QString &person, const test::ReleasedTable &table)
    {
        const QJsonValue response =
            m_fixture->run(person, table.command + QStringList{u"-o"_s, u"json"_s}).json();
        QVERIFY(!test::rowsOf(response).isEmpty());
        QCOMPARE(m_fixture->run(person, table.command).out, test::releasedForm(table, response));
    }

    std::unique_ptr<SbctlFixture> m_fixture;
    ArgocdServer m_argocd;
    QTemporaryDir m_dir;
    QString m_caFile;
};

void TestSbctlGitops::initTestCase()
{
    m_fixture = std::make_unique<SbctlFixture>();
    for (const QString &role : {u"admin"_s, u"approver"_s, u"developer"_s})
        m_fixture->login(role);
    m_fixture->startAgent();
    m_caFile = m_dir.filePath(u"ca.pem"_s);
    QFile file(m_caFile);
    QVERIFY(file.open(QIODevice::WriteOnly));
    // As Windows PowerShell saves it.
    QStringEncoder encode(QStringEncoder::Utf16LE, QStringEncoder::Flag::WriteBom);
    file.write(QByteArray(encode(QString::fromLatin1(m_argocd.caPem()))));
    m_argocd.set(u"shop"_s, {});
}

void TestSbctlGitops::argocdServersCanBeAddedDisabledAndDeleted()
{
    const QString id = add(u"first"_s);
    const SbctlRun listed = admin({u"argocd"_s, u"list"_s});
    QVERIFY2(listed.out.contains(id.toUtf8()) && listed.out.contains("first"),
             listed.out.constData());
    const SbctlRun apps =
        admin({u"argocd"_s, u"apps"_s, u"first"_s, u"--project"_s, u"payments"_s});
    QVERIFY2(apps.exitCode == 0 && apps.out.contains("shop"), apps.error.constData());
    isAsReleased(u"admin"_s, {{u"argocd"_s, u"apps"_s, u"first"_s},
                              {{u"NAME"_s, u"name"_s},
                               {u"NAMESPACE"_s, u"namespace"_s},
                               {u"PROJECT"_s, u"project"_s},
                               {u"CLUSTER"_s, u"destination_cluster"_s},
                               {u"HEALTH"_s, u"health_status"_s},
                               {u"SYNC"_s, u"sync_status"_s}}});
    QCOMPARE(admin({u"argocd"_s, u"disable"_s, id}).exitCode, 0);
    const SbctlRun shown = admin({u"argocd"_s, u"show"_s, id, u"-o"_s, u"json"_s});
    QCOMPARE(shown.json().toObject().value("enabled"_L1), QJsonValue(false));
    const SbctlRun refused = admin({u"argocd"_s, u"apps"_s, id});
    QCOMPARE(refused.exitCode, 7);
    QVERIFY(refused.error.contains("is disabled"));
    QCOMPARE(admin({u"argocd"_s, u"enable"_s, id}).exitCode, 0);
    QCOMPARE(admin({u"argocd"_s, u"delete"_s, id}).exitCode, 0);
    QCOMPARE(admin({u"argocd"_s, u"delete"_s, id}).exitCode, 5);
    QVERIFY(!admin({u"argocd"_s, u"list"_s}).out.contains(id.toUtf8()));
    QVERIFY(admin({u"argocd"_s, u"show"_s, id}).out.contains("deleted"));
}

void TestSbctlGitops::invalidOrUnauthorizedCommandsFail()
{
    const QString token = m_dir.filePath(u"token"_s);
    QFile file(token);
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write("t");
    file.close();
    const SbctlRun plain = admin(
        {u"argocd"_s, u"add"_s, u"x"_s, u"http://argocd.example.org"_s, u"--token-file"_s, token});
    QCOMPARE(plain.exitCode, 1);
    QVERIFY(plain.error.contains("base_url"));
    QCOMPARE(admin({u"argocd"_s, u"add"_s, u"x"_s, m_argocd.url(), u"--token-file"_s,
                    m_dir.filePath(u"nowhere"_s)})
                 .exitCode,
             2);
    QCOMPARE(admin({u"argocd"_s, u"show"_s, u"x"_s}).exitCode, 5);
    QCOMPARE(m_fixture
                 ->run(u"developer"_s,
                       {u"argocd"_s, u"add"_s, u"x"_s, m_argocd.url(), u"--token-file"_s, token})
                 .exitCode,
             4);
    QCOMPARE(admin({u"mapping"_s, u"add"_s, u"00000000-0000-4000-8000-00000000000a"_s, u"shop"_s,
                    u"--prefix"_s, u"a/"_s})
                 .exitCode,
             1);
}

void TestSbctlGitops::rolloutOfMappedApplicationIsReportedAfterPatch()
{
    add(u"second"_s);
    const SbctlRun mapped = admin({u"mapping"_s, u"add"_s, u"second"_s, u"shop"_s, u"--provider"_s,
                                   u"file"_s, u"--prefix"_s, u"gitops/"_s, u"-o"_s, u"json"_s});
    QVERIFY2(mapped.exitCode == 0, mapped.error.constData());
    const QString mapping = mapped.json().toObject().value("id"_L1).toString();
    QVERIFY(admin({u"mapping"_s, u"list"_s}).out.contains("gitops/"));

    const SbctlRun made =
        m_fixture->run(u"developer"_s,
                       {u"request"_s, u"patch"_s, u"file"_s, u"gitops/one"_s, u"--value-stdin"_s,
                        u"K"_s, u"--justification"_s, u"because"_s, u"-o"_s, u"json"_s},
                       "value");
    const QString id = made.json().toObject().value("id"_L1).toString();
    QCOMPARE(m_fixture->run(u"approver"_s, {u"request"_s, u"approve"_s, id}).exitCode, 0);
    QCOMPARE(m_fixture->run(u"developer"_s, {u"request"_s, u"watch"_s, id}).exitCode, 0);
    const auto state = [&] {
        return m_fixture->run(u"developer"_s, {u"request"_s, u"gitops"_s, id, u"-o"_s, u"json"_s})
            .json()
            .toArray()
            .at(0)
            .toObject();
    };
    QTRY_VERIFY(state().value("polls_count"_L1).toInt() > 0);
    m_argocd.set(u"shop"_s, {.phase = u"Succeeded"_s, .finishedAt = u"2097-01-10T00:00:00Z"_s});
    QTRY_COMPARE(state().value("polling_state"_L1).toString(), u"applied"_s);
    const SbctlRun table =
        m_fixture->run(u"developer"_s, {u"request"_s, u"gitops"_s, id.first(12)});
    QVERIFY2(table.out.contains("operation_finished") && table.out.contains("Healthy"),
             table.out.constData());
    isAsReleased(u"developer"_s, {{u"request"_s, u"gitops"_s, id},
                                  {{u"APPLICATION"_s, u"application_name"_s},
                                   {u"STATE"_s, u"polling_state"_s},
                                   {u"EVIDENCE"_s, u"evidence"_s},
                                   {u"HEALTH"_s, u"observed_state/health_status"_s},
                                   {u"SYNC"_s, u"observed_state/sync_status"_s},
                                   {u"POLLS"_s, u"polls_count"_s},
                                   {u"LAST"_s, u"last_polled_at"_s},
                                   {u"TROUBLE"_s, u"last_error"_s}}});
    QCOMPARE(m_fixture->run(u"approver"_s, {u"request"_s, u"gitops"_s, id}).exitCode, 4);
    QCOMPARE(admin({u"mapping"_s, u"delete"_s, u"shop"_s}).exitCode, 0);
    QCOMPARE(admin({u"mapping"_s, u"delete"_s, mapping}).exitCode, 5);
    QVERIFY(!m_fixture->programs.logs().contains(ArgocdServer::token));
}

QTEST_GUILESS_MAIN(TestSbctlGitops)
#include "tst_sbctl_gitops.moc"
