// Secret stores that are sealed, slow, full, down or reject logins at random times. Every approved
// request is executed once or expires. One agent serves files and a Vault, another only the Vault.
#include "tests/e2e/file_changes.h"
#include "tests/support/fakes/kv2_server.h"
#include "tests/support/long_run.h"
#include "tests/support/programs/agent_process.h"
#include "tests/support/programs/program_fixture.h"
#include "tests/support/services/postgres_fixture.h"

#include <atomic>
#include <random>

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>
#include <QThread>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using test::AgentProcess;
using test::ProgramFixture;
using test::Reply;
using test::ScriptedRequest;
using test::ScriptedResponse;

namespace {

enum class Mood { Well, Sealed, Slow, Full, Refusing, Away };
constexpr int moods = 6;

/// Returns nullopt if the store should respond normally.
std::optional<ScriptedResponse> responseFor(Mood mood, const ScriptedRequest &request)
{
    switch (mood) {
    case Mood::Sealed:
        return ScriptedResponse{.status = 503, .body = "{\"errors\":[\"Vault is sealed\"]}"};
    case Mood::Full:
        // A store with a full disk still answers reads and health checks.
        if (request.method != "GET")
            return ScriptedResponse{.status = 500, .body = "{\"errors\":[\"no space left\"]}"};
        break;
    case Mood::Refusing:
        return ScriptedResponse{.status = 403, .body = "{\"errors\":[\"permission denied\"]}"};
    case Mood::Away:
        return ScriptedResponse{.cut = true};
    case Mood::Slow:
        QThread::msleep(100);
        break;
    case Mood::Well:
        break;
    }
    return std::nullopt;
}

struct Asked
{
    QString id = {};
    QString ref = {};
    bool isOfVault = false;
};

int wanted()
{
    const int given = qEnvironmentVariableIntValue("SB_TEST_MOODY_REQUESTS");
    return given > 0 ? given : test::isLongRun() ? 16 : 8;
}

unsigned seedOfThisRun()
{
    const unsigned given = qEnvironmentVariable("SB_TEST_SEED").toUInt();
    return given ? given : std::random_device()();
}

} // namespace

class TestFlakyStores : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void initTestCase()
    {
        m_vault.intercept(
            [this](const ScriptedRequest &request) { return responseFor(m_mood, request); });
        m_fixture.startServer();
        m_changes = std::make_unique<test::FileChanges>(root());
        m_both = startAgent({{u"SB_FILE_ROOT"_s, root()}}, {u"file"_s, u"vault"_s});
        m_vaultOnly = startAgent({}, {u"vault"_s});
        // An agent without its file directory at the start would end. This test needs agents that
        // run already.
        QTRY_COMPARE(m_both->probe(u"/readyz"_s).first, 200);
        QTRY_COMPARE(m_vaultOnly->probe(u"/readyz"_s).first, 200);
    }

    void everyRequestIsCarriedOutOnce()
    {
        const unsigned seed = seedOfThisRun();
        qInfo("SB_TEST_SEED=%u, %d requests", seed, wanted());
        std::mt19937 random(seed);
        std::vector<Asked> asked;
        for (int number = 0; number < wanted(); ++number) {
            m_mood = static_cast<Mood>(random() % moods);
            setRootAway(random() % 3 == 0);
            asked.push_back(ask(u"r%1"_s.arg(number), random() % 2 == 0));
            approve(asked.back());
            QTest::qWait(static_cast<int>(random() % 400));
        }
        m_mood = Mood::Well;
        setRootAway(false);
        for (const Asked &request : asked) {
            const QString status =
                m_fixture.waitForStatus(request.id, {u"executed"_s, u"failed"_s});
            if (status != "executed"_L1)
                qWarning("%s", qPrintable(historyOf(request) + u'\n' + logs()));
            QVERIFY2(status == "executed"_L1,
                     qPrintable(u"SB_TEST_SEED=%1 %2 %3"_s.arg(seed).arg(request.ref, status)));
            QCOMPARE(timesWritten(request), 1);
        }
        QTRY_COMPARE(m_both->probe(u"/readyz"_s).first, 200);
        QTRY_COMPARE(m_vaultOnly->probe(u"/readyz"_s).first, 200);
        qInfo("%s claims, %s given back for a store",
              qPrintable(value("SELECT count(*) FROM audit_events WHERE action = 'job.claim'")),
              qPrintable(value("SELECT sum(store_troubles) FROM sync_jobs")));
    }

    void undoRestoresPreviousValues()
    {
        const QByteArray place = "kv/data/undone";
        const auto stored = [&] { return QJsonDocument::fromJson(m_vault.content(place)); };
        const auto carryOut = [&](const QString &path, const QByteArray &body) {
            const Reply made = m_fixture.call("POST", path, u"developer"_s, body);
            if (made.status != 201)
                qFatal("%d %s", made.status, made.body.constData());
            QString id = made.object().value("id"_L1).toString();
            approve({.id = id});
            m_fixture.waitForStatus(id, {u"executed"_s, u"failed"_s});
            return id;
        };
        m_vault.put(place, R"({"K":"old","GONE":5432,"OTHER":"x"})");
        const QJsonDocument before = stored();
        const QString change = carryOut(
            u"/api/v1/requests"_s,
            R"({"target_provider_type":"vault","target_secret_ref":"undone","justification":"j",)"
            R"("key_values":{"K":"new","ADDED":"y","GONE":{"remove":true}}})");
        QCOMPARE(stored(), QJsonDocument::fromJson(R"({"K":"new","ADDED":"y","OTHER":"x"})"));
        // The agent checks that the version is from the time of the change. This Vault's clock
        // stands still.
        QCOMPARE(
            value("UPDATE access_requests SET created_at = '2026-05-30T10:11:12Z' WHERE id = '" +
                  change.toLatin1() + "' RETURNING id"),
            change);
        const QString undo =
            carryOut(u"/api/v1/requests/%1/undo"_s.arg(change), R"({"justification":"back"})");
        QVERIFY2(m_fixture.waitForStatus(undo, {u"executed"_s, u"failed"_s}) == "executed"_L1,
                 qPrintable(historyOf({.id = undo})));
        QCOMPARE(stored(), before);
        QCOMPARE(m_vault.version(place), 3);
    }

    /// The store stays down, so the request must expire and not count as executed.
    void approvedRequestExpiresWhileStoreIsSealed()
    {
        m_mood = Mood::Sealed;
        const Asked request = ask(u"late"_s, true);
        QCOMPARE(value("UPDATE access_requests SET wrap_ttl_approved_seconds = 2 WHERE id = '" +
                       request.id.toLatin1() + "' RETURNING id"),
                 request.id);
        approve(request);
        QCOMPARE(m_fixture.waitForStatus(request.id, {u"expired"_s, u"executed"_s, u"failed"_s}),
                 u"expired"_s);
        m_mood = Mood::Well;
        QTRY_COMPARE(m_vaultOnly->probe(u"/readyz"_s).first, 200);
        QCOMPARE(timesWritten(request), 0);
    }

private:
    [[nodiscard]] QString root() const { return m_fixture.directory() + u"/files"_s; }

    [[nodiscard]] QString value(const QByteArray &sql) const
    {
        return test::sqlValue(m_fixture.databaseUrl(), sql);
    }

    /// Returns the database rows of a request that ended wrongly.
    [[nodiscard]] QString historyOf(const Asked &request) const
    {
        return value(
            "SELECT r::text || j::text || (SELECT string_agg(e.occurred_at || ' ' || e.action || ' "
            "' || "
            "e.actor || ' ' || e.metadata, E'\\n' ORDER BY e.occurred_at) FROM audit_events e "
            "WHERE e.correlation_id = r.id) "
            "FROM access_requests r JOIN sync_jobs j ON j.request_id = r.id WHERE r.id = '" +
            request.id.toLatin1() + "'");
    }

    [[nodiscard]] QString logs() const
    {
        return QString::fromUtf8((m_both->output() + m_vaultOnly->output()).right(60000));
    }

    std::unique_ptr<AgentProcess> startAgent(std::map<QString, QString> variables,
                                             const QStringList &providers);
    Asked ask(const QString &ref, bool isOfVault);

    void approve(const Asked &request)
    {
        const Reply approved =
            m_fixture.call("POST", u"/api/v1/requests/%1/approve"_s.arg(request.id), u"approver"_s);
        QCOMPARE(approved.status, 200);
    }

    void setRootAway(bool isAway)
    {
        if (isAway == std::exchange(m_isRootAway, isAway))
            return;
        const QString away = root() + u".away"_s;
        QVERIFY(isAway ? QDir().rename(root(), away) : QDir().rename(away, root()));
    }

    int timesWritten(const Asked &request)
    {
        return request.isOfVault ? m_vault.version("kv/data/" + request.ref.toLatin1())
                                 : m_changes->of(request.ref + u".json"_s);
    }

    test::Kv2Server m_vault;
    std::atomic<Mood> m_mood = Mood::Well;
    bool m_isRootAway = false;
    ProgramFixture m_fixture{{{u"SB_WORKER_REQUESTS_EXPIRED_INTERVAL"_s, u"1s"_s}}};
    std::unique_ptr<test::FileChanges> m_changes;
    std::unique_ptr<AgentProcess> m_both;
    std::unique_ptr<AgentProcess> m_vaultOnly;
};

// Defined after the class, because moc stops reading at the first raw string.
std::unique_ptr<AgentProcess> TestFlakyStores::startAgent(std::map<QString, QString> variables,
                                                          const QStringList &providers)
{
    const QByteArray body =
        QJsonDocument(
            QJsonObject{
                {u"name"_s, u"moody "_s + providers.join(u' ')},
                {u"scope"_s, QJsonObject{{u"providers"_s, QJsonArray::fromStringList(providers)}}}})
            .toJson();
    const Reply minted = m_fixture.call("POST", u"/api/v1/agents"_s, u"admin"_s, body);
    if (minted.status != 201)
        qFatal("mint: %d %s", minted.status, minted.body.constData());
    const std::map<QString, QString> common{
        {u"SB_CP_ENDPOINT"_s, m_fixture.url().toString()},
        {u"SB_INSECURE_TRANSPORT"_s, u"true"_s},
        {u"SB_AGENT_ID"_s, minted.object().value("id"_L1).toString()},
        {u"SB_AGENT_SECRET"_s, minted.object().value("agent_secret"_L1).toString()},
        {u"SB_LOCAL_ADDR"_s, u"127.0.0.1:0"_s},
        {u"SB_VAULT_ADDR"_s, m_vault.url().toString()},
        {u"SB_VAULT_TOKEN"_s, QString::fromLatin1(m_vault.token())}};
    variables.insert(common.begin(), common.end());
    return std::make_unique<AgentProcess>(variables);
}

Asked TestFlakyStores::ask(const QString &ref, bool isOfVault)
{
    const QByteArray body = R"({"target_provider_type":")" +
                            QByteArray(isOfVault ? "vault" : "file") +
                            R"(","justification":"moody","target_secret_ref":")" + ref.toLatin1() +
                            R"(","key_values":{"K":")" + ref.toLatin1() + R"("}})";
    const Reply made = m_fixture.call("POST", u"/api/v1/requests"_s, u"developer"_s, body);
    if (made.status != 201)
        qFatal("submit: %d %s", made.status, made.body.constData());
    return {.id = made.object().value("id"_L1).toString(), .ref = ref, .isOfVault = isOfVault};
}

QTEST_GUILESS_MAIN(TestFlakyStores)
#include "tst_flaky_stores.moc"
