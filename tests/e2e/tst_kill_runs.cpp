// Kills server, agent or PostgreSQL with SIGKILL at a random point of a request (invariants S1 to
// S4). Every request ends once, with one change at the provider, and no value reaches the wrong
// user.
#include "tests/e2e/file_changes.h"
#include "tests/support/long_run.h"
#include "tests/support/programs/program_fixture.h"
#include "tests/support/services/postgres_fixture.h"

#include <random>

#include <QDir>
#include <QDirIterator>
#include <QElapsedTimer>
#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>
#include <QTimer>

using namespace Qt::StringLiterals;
using namespace sb;
using test::ProgramFixture;
using test::Reply;

namespace {

const QByteArray marker = "kill-run-value-";

enum class Victim { Server, Agent, Postgres };

struct Run
{
    int number = 0;
    Victim victim = Victim::Server;
    bool isPatch = true;
    int killAfter = 0;
    int restartAfter = 0;

    [[nodiscard]] QString ref() const { return u"r%1"_s.arg(number); }

    [[nodiscard]] QByteArray value() const { return marker + QByteArray::number(number); }

    [[nodiscard]] QByteArray description() const
    {
        static const char *names[] = {"server", "agent", "PostgreSQL"};
        return "run " + QByteArray::number(number) + (isPatch ? " patch, " : " read, ") +
               names[static_cast<int>(victim)] + " killed after " + QByteArray::number(killAfter) +
               " ms, started after " + QByteArray::number(restartAfter) + " ms more";
    }
};

unsigned seedOfThisRun()
{
    const unsigned given = qEnvironmentVariable("SB_TEST_SEED").toUInt();
    return given ? given : std::random_device()();
}

int wantedRuns()
{
    const int given = qEnvironmentVariableIntValue("SB_TEST_KILL_RUNS");
    return given > 0 ? given : test::isLongRun() ? 30 : 10;
}

} // namespace

class TestKillRuns : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void requestsStayConsistentUnderRandomKills();
    void logsAndServerFilesContainNoValues();
    void cleanupTestCase();

private:
    void play(const Run &run);
    void reportAsMissing(const QByteArray &target);
    void armKill(const Run &run);
    void reviveIfDead(const Run &run);
    Reply insist(const Run &run, const QString &path, const QString &role, const QByteArray &body,
                 int expected);
    void check(const Run &run, const QString &id, const QString &status);
    void checkReveal(const Run &run, const QString &id);

    [[nodiscard]] QString value(const QByteArray &sql) const
    {
        return test::sqlValue(m_fixture->databaseUrl(), sql);
    }

    std::unique_ptr<ProgramFixture> m_fixture;
    std::unique_ptr<test::FileChanges> m_changes;
    QTimer m_killer;
    bool m_isDead = false;
    int m_executed = 0;
    int m_failed = 0;
};

void TestKillRuns::initTestCase()
{
    m_fixture = std::make_unique<ProgramFixture>(
        ProgramFixture::Environment{{u"SB_JOB_LEASE"_s, u"2s"_s},
                                    {u"SB_WORKER_JOBS_RECOVERY_INTERVAL"_s, u"1s"_s},
                                    {u"SB_CLAIM_INTERVAL"_s, u"100ms"_s}});
    m_changes = std::make_unique<test::FileChanges>(m_fixture->directory() + u"/files"_s);
    m_killer.setSingleShot(true);
    m_fixture->startServer();
    m_fixture->startAgent();
}

void TestKillRuns::requestsStayConsistentUnderRandomKills()
{
    const unsigned seed = seedOfThisRun();
    const int count = wantedRuns();
    qInfo("SB_TEST_SEED=%u, %d runs", seed, count);
    std::mt19937 random(seed);
    for (int number = 1; number <= count; ++number) {
        Run run{.number = number};
        run.victim = static_cast<Victim>(random() % 3);
        run.isPatch = random() % 3 != 0;
        run.killAfter = static_cast<int>(random() % 250);
        run.restartAfter = static_cast<int>(random() % 200);
        play(run);
        if (QTest::currentTestFailed()) {
            qWarning("SB_TEST_SEED=%u, %s\n%s", seed, run.description().constData(),
                     m_fixture->logs().right(4000).constData());
            return;
        }
    }
    qInfo("%d executed, %d failed; %s claims, %s of them in the middle of the work", m_executed,
          m_failed,
          qPrintable(value("SELECT count(*) FROM audit_events WHERE action = 'job.claim'")),
          qPrintable(value("SELECT count(*) FROM sync_jobs WHERE attempts > 1")));
    QVERIFY2(m_executed > count / 2, "most of them go through in the end");
}

void TestKillRuns::armKill(const Run &run)
{
    m_isDead = false;
    m_killer.disconnect();
    connect(&m_killer, &QTimer::timeout, this, [this, run] {
        m_isDead = true;
        switch (run.victim) {
        case Victim::Server:
            m_fixture->killServer();
            break;
        case Victim::Agent:
            m_fixture->killAgent();
            break;
        case Victim::Postgres:
            m_fixture->killPostgres();
            break;
        }
    });
    m_killer.start(run.killAfter);
}

void TestKillRuns::reviveIfDead(const Run &run)
{
    if (!std::exchange(m_isDead, false))
        return;
    QTest::qWait(run.restartAfter);
    if (run.victim == Victim::Agent) {
        m_fixture->startAgent();
        return;
    }
    // PostgreSQL is a child of the development server, so both restart together.
    if (run.victim == Victim::Postgres)
        m_fixture->killServer();
    m_fixture->startServer();
}

/// Retries with an idempotency key until there is an answer.
Reply TestKillRuns::insist(const Run &run, const QString &path, const QString &role,
                           const QByteArray &body, int expected)
{
    const QByteArray key = "run-" + QByteArray::number(run.number);
    QElapsedTimer since;
    since.start();
    Reply reply;
    do {
        reply = m_fixture->call("POST", path, role, body, {{"Idempotency-Key"_ba, key}});
        if (reply.status == expected)
            return reply;
        reviveIfDead(run);
    } while (since.elapsed() < test::deadlineMs &&
             (reply.status == 0 || reply.status >= 500 || reply.status == 401));
    qWarning("%s: %d %s", qPrintable(path), reply.status, reply.body.constData());
    return reply;
}

/// Lets an agent find that the secret doesn't exist. After PostgreSQL crashes, a starting server
/// closes any approved change to a secret that it knows nothing about.
void TestKillRuns::reportAsMissing(const QByteArray &target)
{
    const Reply read =
        m_fixture->call("POST", u"/api/v1/requests/read"_s, u"developer"_s, target + '}');
    const QString id = read.object().value("id"_L1).toString();
    QCOMPARE(
        m_fixture->call("POST", u"/api/v1/requests/"_s + id + u"/approve"_s, u"approver"_s, "{}")
            .status,
        200);
    QCOMPARE(m_fixture->waitForStatus(id, {u"executed"_s, u"failed"_s}), u"failed"_s);
}

void TestKillRuns::play(const Run &run)
{
    if (!run.isPatch) {
        QFile file(m_fixture->filePath(run.ref()));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(R"({"K":")" + run.value() + R"("})");
    }
    const QByteArray target =
        R"({"target_provider_type":"file","justification":"kill run","target_secret_ref":")" +
        run.ref().toLatin1() + "\"";
    if (run.isPatch)
        reportAsMissing(target);
    armKill(run);
    const Reply made =
        run.isPatch ? insist(run, u"/api/v1/requests"_s, u"developer"_s,
                             target + R"(,"key_values":{"K":")" + run.value() + R"("}})", 201)
                    : insist(run, u"/api/v1/requests/read"_s, u"developer"_s,
                             target + R"(,"target_keys":["K"]})", 201);
    QCOMPARE(made.status, 201);
    const QString id = made.object().value("id"_L1).toString();
    QCOMPARE(
        insist(run, u"/api/v1/requests/"_s + id + u"/approve"_s, u"approver"_s, "{}", 200).status,
        200);
    QString status;
    QElapsedTimer since;
    since.start();
    do {
        status = m_fixture->waitForStatus(id, {u"executed"_s, u"failed"_s}, 100);
        reviveIfDead(run);
    } while (since.elapsed() < test::deadlineMs &&
             (m_killer.isActive() || m_isDead || (status != u"executed" && status != u"failed")));
    check(run, id, status);
}

void TestKillRuns::check(const Run &run, const QString &id, const QString &status)
{
    const QByteArray request = "'" + id.toLatin1() + "'";
    const bool isExecuted = status == u"executed";
    QVERIFY2(isExecuted || status == u"failed", qPrintable(status));
    ++(isExecuted ? m_executed : m_failed);
    // S1: the quorum comes from other users than the requester, with one vote each.
    QCOMPARE(value("SELECT count(*) || ' ' || count(DISTINCT approver_id) || ' ' || "
                   "count(*) FILTER (WHERE approver_id = requester_id) FROM approvals a "
                   "JOIN access_requests r ON r.id = a.request_id WHERE r.id = " +
                   request),
             u"1 1 0"_s);
    // S2: one final state, one job and one change.
    QCOMPARE(
        value("SELECT count(*) || ' ' || min(status) FROM sync_jobs WHERE request_id = " + request),
        isExecuted ? u"1 succeeded"_s : u"1 failed"_s);
    if (!isExecuted)
        QVERIFY(
            !value("SELECT failure_reason FROM access_requests WHERE id = " + request).isEmpty());
    const int changes = m_changes->of(run.ref() + u".json"_s);
    if (!run.isPatch || isExecuted)
        QCOMPARE(changes, 1);
    else
        QVERIFY2(changes <= 1, qPrintable(QString::number(changes)));
    QFile file(m_fixture->filePath(run.ref()));
    if (changes == 1) {
        QVERIFY(file.open(QIODevice::ReadOnly));
        QCOMPARE(QJsonDocument::fromJson(file.readAll()).object(),
                 (QJsonObject{{u"K"_s, QString::fromLatin1(run.value())}}));
    }
    // S3 for agents: only one first fetch. The audit rows of later fetches state their reason.
    QCOMPARE(
        value("SELECT count(*) FROM (SELECT resource FROM audit_events WHERE correlation_id = " +
              request +
              " AND action = 'wrap.retrieve' AND status = 'success' GROUP BY resource "
              "HAVING count(*) > 1) AS twice"),
        u"0"_s);
    // The values of a patch are deleted when it ends.
    if (run.isPatch)
        QCOMPARE(value("SELECT count(*) FROM secret_wraps WHERE encrypted_value IS NOT NULL AND "
                       "request_id = " +
                       request),
                 u"0"_s);
    // S6: one audit row per change, however often a call was repeated.
    QCOMPARE(
        value("SELECT string_agg(action || ' ' || n, ',' ORDER BY action) FROM (SELECT action, "
              "count(*) AS n FROM audit_events WHERE correlation_id = " +
              request +
              " AND status = 'success' AND action IN ('request.submit', 'request.approve') "
              "GROUP BY action) AS counted"),
        u"request.approve 1,request.submit 1"_s);
    if (!run.isPatch && isExecuted)
        checkReveal(run, id);
}

void TestKillRuns::checkReveal(const Run &run, const QString &id)
{
    const QString path = u"/api/v1/requests/"_s + id + u"/wraps"_s;
    const QJsonArray wraps = m_fixture->call("GET", path, u"developer"_s).json().toArray();
    QCOMPARE(wraps.size(), 1);
    const QString wrap = path + u'/' + wraps.at(0)[u"id"].toString();
    const Reply first = m_fixture->call("GET", wrap, u"developer"_s);
    QCOMPARE(first.status, 200);
    QCOMPARE(QByteArray::fromBase64(first.object().value("value"_L1).toString().toLatin1()),
             run.value());
    QCOMPARE(m_fixture->call("GET", wrap, u"developer"_s).status, 410);
}

/// S4: no value is in the tables, in the write-ahead log after the crashes, or in a log file.
void TestKillRuns::logsAndServerFilesContainNoValues()
{
    m_fixture->stopAgent();
    m_fixture->stopServer();
    QVERIFY(!m_fixture->logs().isEmpty());
    QVERIFY(!m_fixture->logs().contains(marker));
    QDirIterator files(m_fixture->directory() + u"/server"_s, QDir::Files,
                       QDirIterator::Subdirectories);
    int searched = 0;
    while (files.hasNext()) {
        QFile file(files.next());
        QVERIFY2(file.open(QIODevice::ReadOnly), qPrintable(file.fileName()));
        QVERIFY2(!file.readAll().contains(marker), qPrintable(file.fileName()));
        ++searched;
    }
    QVERIFY2(searched > 500, qPrintable(QString::number(searched)));
}

void TestKillRuns::cleanupTestCase()
{
    m_changes.reset();
    m_fixture.reset();
}

QTEST_GUILESS_MAIN(TestKillRuns)
#include "tst_kill_runs.moc"
