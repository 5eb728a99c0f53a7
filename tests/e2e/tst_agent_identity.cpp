// sb-agent makes its own identity with an enrollment token, and renews it. A kill between two steps
// costs neither the token nor the agent.
#include "shared/core/private_file.h"
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/fakes/scripted_http_server.h"
#include "tests/support/programs/agent_process.h"

#include <QDateTime>
#include <QDir>
#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test;

namespace {

/// What the server got of a call before the agent was killed.
enum class Reached { Nothing, Call, CallLongAgo };

} // namespace

class TestAgentIdentity : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<BrokerFixture> m_fixture;
    std::unique_ptr<QTemporaryDir> m_home;
    std::unique_ptr<AgentProcess> m_agent;
    std::map<QString, QString> m_variables;
    QByteArray m_token;

    [[nodiscard]] QJsonObject identity() const
    {
        QFile file(m_variables.at(u"SB_IDENTITY_FILE"_s));
        return file.open(QIODevice::ReadOnly) ? QJsonDocument::fromJson(file.readAll()).object()
                                              : QJsonObject();
    }

    /// Makes the secret old enough for its renewal.
    void age() const
    {
        QJsonObject old = identity();
        old[u"made_at"_s] = QDateTime::currentDateTimeUtc().addDays(-31).toString(Qt::ISODate);
        const auto written = core::writePrivateFile(m_variables.at(u"SB_IDENTITY_FILE"_s),
                                                    QJsonDocument(old).toJson());
        if (!written)
            qFatal("%s", qPrintable(written.error().message));
    }

    void start(const QUrl &server)
    {
        m_variables[u"SB_CP_ENDPOINT"_s] = server.toString();
        m_agent = std::make_unique<AgentProcess>(m_variables);
    }

    void start() { start(QUrl(m_fixture->application->url())); }

    /// Starts the agent with a server that never answers `path`, and kills it during that call.
    /// Returns the call.
    ScriptedRequest killDuring(const QByteArray &path)
    {
        ScriptedHttpServer deaf([path](const ScriptedRequest &request) {
            return request.target.endsWith(path) ? ScriptedResponse{.silent = true}
                                                 : ScriptedResponse{.status = 204};
        });
        start(deaf.url());
        ScriptedRequest call;
        const bool isCalled = waitUntil([&] {
            for (const ScriptedRequest &request : deaf.requests()) {
                if (request.target.endsWith(path))
                    call = request;
            }
            return !call.target.isEmpty();
        });
        if (!isCalled)
            qWarning("%s", m_agent->output().constData());
        // Sends SIGKILL.
        m_agent.reset();
        return call;
    }

    /// Returns the status of a new request after the agent had time for it.
    [[nodiscard]] QString statusOfPatch() const
    {
        const QString id = m_fixture->submitPatch();
        m_fixture->approve(id);
        if (!waitUntil([&] { return m_fixture->statusOf(id) == "executed"_L1; }))
            qWarning("%s", m_agent->output().constData());
        return m_fixture->statusOf(id);
    }

    [[nodiscard]] int audited(const QByteArray &action) const
    {
        return m_fixture->count("audit_events WHERE status = 'success' AND action = '" + action +
                                "'");
    }

    static void addReached()
    {
        QTest::addColumn<Reached>("reached");
        QTest::newRow("before the server has the call") << Reached::Nothing;
        QTest::newRow("before the agent has the answer") << Reached::Call;
        QTest::newRow("before the agent has the answer, and long ago") << Reached::CallLongAgo;
    }

private Q_SLOTS:

    void init()
    {
        m_fixture = std::make_unique<BrokerFixture>();
        m_home = std::make_unique<QTemporaryDir>();
        const QString files = m_home->filePath(u"files"_s);
        QVERIFY(QDir().mkdir(files));
        const Reply invited =
            m_fixture->post(u"/api/v1/agents/enrollments"_s, u"admin"_s,
                            "{\"name\":\"edge\",\"scope\":{\"provider\":\"file\"}}");
        QCOMPARE(invited.status, 201);
        m_token = invited.object().value(u"token"_s).toString().toLatin1();
        m_variables = {{u"SB_INSECURE_TRANSPORT"_s, u"true"_s},
                       {u"SB_ENROLLMENT_TOKEN"_s, QString::fromLatin1(m_token)},
                       {u"SB_IDENTITY_FILE"_s, m_home->filePath(u"agent.identity"_s)},
                       {u"SB_FILE_ROOT"_s, files},
                       {u"SB_LOCAL_ADDR"_s, u"127.0.0.1:0"_s}};
    }

    void cleanup()
    {
        m_agent.reset();
        m_fixture.reset();
        m_home.reset();
    }

    void agentEnrollsFromEmptyHomeAndRotatesItsSecret()
    {
        start();
        QCOMPARE(statusOfPatch(), u"executed"_s);
        QVERIFY(QFile::exists(m_home->filePath(u"files/app/db.json"_s)));
        const QJsonObject first = identity();
        QCOMPARE(first.value(u"agent_id"_s).toString(),
                 m_fixture->value("SELECT id::text FROM agents"));
        const QByteArray secret = first.value(u"agent_secret"_s).toString().toLatin1();
        QCOMPARE(secret.size(), 43);
        QVERIFY(!m_agent->output().contains(m_token) && !m_agent->output().contains(secret));

        // From now on, the file is all that the agent needs.
        m_agent.reset();
        m_variables.erase(u"SB_ENROLLMENT_TOKEN"_s);
        age();
        start();
        QTRY_COMPARE(audited("agent.rotate"), 1);
        QTRY_VERIFY(!identity().contains(u"next_agent_secret"_s));
        QVERIFY(identity().value(u"agent_secret"_s) != first.value(u"agent_secret"_s));
        QCOMPARE(statusOfPatch(), u"executed"_s);

        m_agent.reset();
        m_fixture->sql("UPDATE agents SET previous_secret_until = now()");
        start();
        QCOMPARE(statusOfPatch(), u"executed"_s);
        QCOMPARE(audited("agent.enroll"), 1);
        QCOMPARE(audited("agent.rotate"), 1);
    }

    void agentRecoversFromKillDuringEnrollment_data() { addReached(); }

    void agentRecoversFromKillDuringEnrollment()
    {
        QFETCH(Reached, reached);
        const ScriptedRequest call = killDuring("/agents/enroll");
        QVERIFY(!identity().contains(u"agent_id"_s));
        const QJsonValue secret = identity().value(u"agent_secret"_s);
        if (reached != Reached::Nothing)
            QCOMPARE(m_fixture->post(u"/api/v1/agents/enroll"_s, {}, call.body).status, 200);
        if (reached == Reached::CallLongAgo)
            m_fixture->sql("UPDATE agents SET enrollment_until = now()");
        start();
        QCOMPARE(statusOfPatch(), u"executed"_s);
        QCOMPARE(identity().value(u"agent_secret"_s), secret);
        QCOMPARE(audited("agent.enroll"), 1);
    }

    void agentRecoversFromKillDuringSecretRotation_data() { addReached(); }

    void agentRecoversFromKillDuringSecretRotation()
    {
        QFETCH(Reached, reached);
        start();
        QTRY_VERIFY(identity().contains(u"agent_id"_s));
        m_agent.reset();
        age();
        const ScriptedRequest call = killDuring("/secret");
        const QJsonObject between = identity();
        QVERIFY(between.contains(u"next_agent_secret"_s));
        const BrokerFixture::BenchAgent old{
            .id = between.value(u"agent_id"_s).toString(),
            .secret = between.value(u"agent_secret"_s).toString().toLatin1()};
        if (reached != Reached::Nothing)
            QCOMPARE(m_fixture->asAgent(old, "PUT", u"/secret"_s, call.body).status, 204);
        if (reached == Reached::CallLongAgo)
            m_fixture->sql("UPDATE agents SET previous_secret_until = now()");
        start();
        QCOMPARE(statusOfPatch(), u"executed"_s);
        QTRY_VERIFY(!identity().contains(u"next_agent_secret"_s));
        QCOMPARE(identity().value(u"agent_secret"_s), between.value(u"next_agent_secret"_s));
        QCOMPARE(audited("agent.rotate"), 1);
    }

    void usedEnrollmentTokenFailsWithExplanation()
    {
        const QByteArray body =
            "{\"token\":\"" + m_token + "\",\"secret_sha256\":\"" + QByteArray(64, 'a') + "\"}";
        QCOMPARE(m_fixture->post(u"/api/v1/agents/enroll"_s, {}, body).status, 200);
        start();
        // The server needs the events of this thread.
        QTRY_VERIFY(m_agent->output().contains(
            "SB_ENROLLMENT_TOKEN is unknown, has expired or has already been used"));
        QCOMPARE(m_agent->exitCode(), 2);
    }

    void agentLogsPendingEnrollmentWithoutToken()
    {
        ScriptedHttpServer busy(
            [](const ScriptedRequest &) { return ScriptedResponse{.status = 503}; });
        start(busy.url());
        QTRY_VERIFY(m_agent->output().contains("has not enrolled this agent yet"));
        QVERIFY(!m_agent->output().contains(m_token));
    }
};

QTEST_GUILESS_MAIN(TestAgentIdentity)
#include "tst_agent_identity.moc"
