// A patch and a read from start to end with the real programs: three users, sb-server with its
// private PostgreSQL, and sb-agent with a directory of files.
#include "tests/e2e/file_changes.h"
#include "tests/support/programs/program_fixture.h"
#include "tests/support/services/postgres_fixture.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::ProgramFixture;
using test::Reply;

class TestLifeCycle : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void approvedPatchIsWrittenAndAudited();
    void patchPreservesOtherKeys();
    void sameValuesAreNotWrittenAgain();
    void patchFailsIfSecretIsNotJsonObject();
    void readIsRevealedOnce();
    void readOfMissingKeysFails();
    void rejectedRequestIsNotExecuted();
    void cancelledRequestIsNotExecuted();
    void productionPolicyRequiresTwoApprovals();
    void approvedRequestSurvivesRestarts();
    void cleanupTestCase();

private:
    QString submit(const QString &ref, const QByteArray &more, const QString &path = {});
    void decide(const QString &id, const QString &word, const QByteArray &body = "{}");
    [[nodiscard]] QByteArray bundle(const QString &ref) const;
    void store(const QString &ref, const QByteArray &content) const;

    [[nodiscard]] QString value(const QByteArray &sql) const
    {
        return test::sqlValue(m_fixture->databaseUrl(), sql);
    }

    /// The agent would have got the job of an earlier request before this one.
    void carryOutALaterChange()
    {
        const QString id = submit(u"team/later"_s, R"(,"key_values":{"A":"x"})");
        decide(id, u"approve"_s);
        QCOMPARE(m_fixture->waitForStatus(id, {u"executed"_s, u"failed"_s}), u"executed"_s);
    }

    std::unique_ptr<ProgramFixture> m_fixture;
};

void TestLifeCycle::initTestCase()
{
    m_fixture = std::make_unique<ProgramFixture>(
        ProgramFixture::Environment{{u"SB_CLAIM_INTERVAL"_s, u"100ms"_s}});
    m_fixture->startServer();
    m_fixture->startAgent();
}

QString TestLifeCycle::submit(const QString &ref, const QByteArray &more, const QString &path)
{
    const Reply made = m_fixture->call(
        "POST", u"/api/v1/requests"_s + path, u"developer"_s,
        R"({"target_provider_type":"file","justification":"test","target_secret_ref":")" +
            ref.toUtf8() + "\"" + more + "}");
    if (made.status != 201)
        qWarning("%d %s", made.status, made.body.constData());
    return made.object().value("id"_L1).toString();
}

void TestLifeCycle::decide(const QString &id, const QString &word, const QByteArray &body)
{
    const QString who = word == u"cancel" ? u"developer"_s : u"approver"_s;
    QCOMPARE(m_fixture->call("POST", u"/api/v1/requests/"_s + id + u'/' + word, who, body).status,
             200);
}

QByteArray TestLifeCycle::bundle(const QString &ref) const
{
    QFile file(m_fixture->filePath(ref));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

void TestLifeCycle::store(const QString &ref, const QByteArray &content) const
{
    const QString path = m_fixture->filePath(ref);
    QDir().mkpath(QFileInfo(path).path());
    QFile file(path);
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(content);
}

void TestLifeCycle::approvedPatchIsWrittenAndAudited()
{
    const QString id =
        submit(u"team/new"_s,
               R"(,"key_values":{"USER":"ada","EMPTY":""},"key_values_b64":{"TEXT":"w7w="})");
    carryOutALaterChange();
    QVERIFY2(bundle(u"team/new"_s).isEmpty(), "nothing is carried out before somebody approves");
    decide(id, u"approve"_s);
    QCOMPARE(m_fixture->waitForStatus(id, {u"executed"_s, u"failed"_s}), u"executed"_s);
    QCOMPARE(QJsonDocument::fromJson(bundle(u"team/new"_s)).object(),
             (QJsonObject{{u"USER"_s, u"ada"_s}, {u"EMPTY"_s, u""_s}, {u"TEXT"_s, u"\u00fc"_s}}));
    QCOMPARE(QFile::permissions(m_fixture->filePath(u"team/new"_s)) &
                 (QFile::ReadGroup | QFile::ReadOther),
             QFile::Permissions());
    // The audit trail has all steps under the request's id, each with the right user.
    const QByteArray auditRows = "audit_events WHERE correlation_id = '" + id.toLatin1() + "'";
    for (const char *action : {"request.submit", "request.approve", "job.enqueue", "job.claim",
                               "wrap.retrieve", "job.complete", "request.transition"})
        QVERIFY2(
            value("SELECT count(*) FROM " + auditRows + " AND action = '" + action + "'").toInt() >=
                1,
            action);
    QCOMPARE(value("SELECT count(DISTINCT actor) FROM " + auditRows +
                   " AND action IN "
                   "('request.submit', 'request.approve', 'job.claim')"),
             u"3"_s);
}

void TestLifeCycle::patchPreservesOtherKeys()
{
    store(u"team/old"_s, R"({"N":1,"L":[true,null],"S":"x","A":"old"})");
    const QString id = submit(u"team/old"_s, R"(,"key_values":{"A":"new"})");
    decide(id, u"approve"_s);
    QCOMPARE(m_fixture->waitForStatus(id, {u"executed"_s, u"failed"_s}), u"executed"_s);
    QCOMPARE(QJsonDocument::fromJson(bundle(u"team/old"_s)).object(),
             QJsonDocument::fromJson(R"({"N":1,"L":[true,null],"S":"x","A":"new"})").object());
}

void TestLifeCycle::sameValuesAreNotWrittenAgain()
{
    store(u"team/same"_s, R"({ "A" : "x" })");
    test::FileChanges changes(m_fixture->directory() + u"/files/team"_s);
    const QString id = submit(u"team/same"_s, R"(,"key_values":{"A":"x"})");
    decide(id, u"approve"_s);
    QCOMPARE(m_fixture->waitForStatus(id, {u"executed"_s, u"failed"_s}), u"executed"_s);
    QCOMPARE(changes.of(u"same.json"_s), 0);
    QCOMPARE(bundle(u"team/same"_s), R"({ "A" : "x" })"_ba);
}

void TestLifeCycle::patchFailsIfSecretIsNotJsonObject()
{
    store(u"team/list"_s, R"(["not","an","object"])");
    const QString id = submit(u"team/list"_s, R"(,"key_values":{"A":"x"})");
    decide(id, u"approve"_s);
    QCOMPARE(m_fixture->waitForStatus(id, {u"executed"_s, u"failed"_s}), u"failed"_s);
    QCOMPARE(bundle(u"team/list"_s), R"(["not","an","object"])"_ba);
    const QJsonObject shown =
        m_fixture->call("GET", u"/api/v1/requests/"_s + id, u"developer"_s).object();
    QVERIFY(!shown.value("failure_reason"_L1).toString().isEmpty());
}

void TestLifeCycle::readIsRevealedOnce()
{
    store(u"team/read"_s, R"({"A":"alpha","N":42,"HIDDEN":"not asked for"})");
    const QString id = submit(u"team/read"_s, R"(,"target_keys":["A","N"])", u"/read"_s);
    const QString wraps = u"/api/v1/requests/"_s + id + u"/wraps"_s;
    decide(id, u"approve"_s);
    QCOMPARE(m_fixture->waitForStatus(id, {u"executed"_s, u"failed"_s}), u"executed"_s);
    const QJsonArray list = m_fixture->call("GET", wraps, u"developer"_s).json().toArray();
    QCOMPARE(list.size(), 2);
    std::map<QString, QByteArray> revealed;
    for (const QJsonValue &wrap : list) {
        const QString path = wraps + u'/' + wrap[u"id"].toString();
        QCOMPARE(m_fixture->call("GET", path, u"approver"_s).status, 403);
        const Reply reply = m_fixture->call("GET", path, u"developer"_s);
        QCOMPARE(reply.status, 200);
        revealed.emplace(
            reply.object().value("key_name"_L1).toString(),
            QByteArray::fromBase64(reply.object().value("value"_L1).toString().toLatin1()));
        QCOMPARE(m_fixture->call("GET", path, u"developer"_s).status, 410);
    }
    QCOMPARE(revealed, (std::map<QString, QByteArray>{{u"A"_s, "alpha"_ba}, {u"N"_s, "42"_ba}}));
    QCOMPARE(value("SELECT count(*) FROM secret_wraps WHERE encrypted_value IS NOT NULL AND "
                   "request_id = '" +
                   id.toLatin1() + "'"),
             u"0"_s);
}

void TestLifeCycle::readOfMissingKeysFails()
{
    store(u"team/few"_s, R"({"A":"alpha"})");
    const QString id = submit(u"team/few"_s, R"(,"target_keys":["MISSING"])", u"/read"_s);
    decide(id, u"approve"_s);
    QCOMPARE(m_fixture->waitForStatus(id, {u"executed"_s, u"failed"_s}), u"failed"_s);
    const QString absent = submit(u"team/absent"_s, {}, u"/read"_s);
    decide(absent, u"approve"_s);
    QCOMPARE(m_fixture->waitForStatus(absent, {u"executed"_s, u"failed"_s}), u"failed"_s);
}

void TestLifeCycle::rejectedRequestIsNotExecuted()
{
    const QString id = submit(u"team/rejected"_s, R"(,"key_values":{"A":"x"})");
    decide(id, u"reject"_s, R"({"reason":"not today"})");
    carryOutALaterChange();
    QVERIFY(bundle(u"team/rejected"_s).isEmpty());
    QCOMPARE(value("SELECT count(*) FROM sync_jobs WHERE request_id = '" + id.toLatin1() + "'"),
             u"0"_s);
    QCOMPARE(value("SELECT count(*) FROM secret_wraps WHERE encrypted_value IS NOT NULL AND "
                   "request_id = '" +
                   id.toLatin1() + "'"),
             u"0"_s);
}

void TestLifeCycle::cancelledRequestIsNotExecuted()
{
    const QString id = submit(u"team/cancelled"_s, R"(,"key_values":{"A":"x"})");
    decide(id, u"cancel"_s);
    QCOMPARE(
        m_fixture->call("POST", u"/api/v1/requests/"_s + id + u"/approve"_s, u"approver"_s, "{}")
            .status,
        409);
    carryOutALaterChange();
    QVERIFY(bundle(u"team/cancelled"_s).isEmpty());
}

/// The policy names no environment, and is older than the one that it covers.
void TestLifeCycle::productionPolicyRequiresTwoApprovals()
{
    const auto create = [&](const QString &kind, const QByteArray &body) {
        const Reply made = m_fixture->call("POST", u"/api/v1/"_s + kind, u"admin"_s, body);
        if (made.status != 201)
            qFatal("%d %s", made.status, made.body.constData());
        return made.object().value("id"_L1).toString().toLatin1();
    };
    const QByteArray workflow = create(u"workflows"_s, R"({"name":"two","min_approvers":2})");
    create(u"policies"_s, R"({"name":"production","selector":{"environment_type":"prod"},)"
                          R"("workflow_id":")" +
                              workflow + "\"}");
    const QByteArray project = create(u"projects"_s, R"({"name":"shop"})");
    const QByteArray live = create(
        u"environments"_s, R"({"name":"live","type":"prod","project_id":")" + project + "\"}");
    QVERIFY(m_fixture
                ->call("PUT", u"/api/v1/environments/%1/targets"_s.arg(QLatin1StringView(live)),
                       u"admin"_s,
                       R"({"targets":[{"provider_type":"file","secret_ref_prefix":"shop/"}]})")
                .status < 300);

    const QString id = submit(u"shop/db"_s, R"(,"key_values":{"A":"x"})");
    const QString approval = u"/api/v1/requests/"_s + id + u"/approve"_s;
    QCOMPARE(m_fixture->call("POST", approval, u"approver"_s, "{}").object().value("status"_L1),
             u"pending"_s);
    QCOMPARE(m_fixture->call("POST", approval, u"admin"_s, "{}").status, 200);
    QCOMPARE(m_fixture->waitForStatus(id, {u"executed"_s, u"failed"_s}), u"executed"_s);
    QCOMPARE(bundle(u"shop/db"_s), R"({"A":"x"})"_ba);
}

/// Server and agent are stopped normally while a request waits. The request is executed after their
/// restart.
void TestLifeCycle::approvedRequestSurvivesRestarts()
{
    m_fixture->stopAgent();
    const QString id = submit(u"team/later"_s, R"(,"key_values":{"A":"x"})");
    decide(id, u"approve"_s);
    m_fixture->stopServer();
    m_fixture->startAgent();
    m_fixture->startServer();
    QCOMPARE(m_fixture->waitForStatus(id, {u"executed"_s, u"failed"_s}), u"executed"_s);
    QCOMPARE(bundle(u"team/later"_s), R"({"A":"x"})"_ba);
}

void TestLifeCycle::cleanupTestCase()
{
    m_fixture->stopAgent();
    m_fixture->stopServer();
    m_fixture.reset();
}

QTEST_GUILESS_MAIN(TestLifeCycle)
#include "tst_life_cycle.moc"
