// sbctl against a scripted server: lost replies and the results of `sbctl doctor`.
#include "tests/cli/sbctl_fixture.h"
#include "tests/support/fakes/scripted_http_server.h"
#include "tests/support/fakes/test_authority.h"
#include "tests/support/programs/program_fixture.h"
#include "tests/support/programs/terminal.h"

#include <atomic>

#include <QDateTime>
#include <QLocale>
#include <QRegularExpression>
#include <QScopeGuard>
#include <QSslCertificate>
#include <QSslKey>
#include <QStringEncoder>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::test;

namespace {

const QString requestId = u"00000000-0000-4000-8000-00000000000a"_s;
const QByteArray request = R"({"id":"00000000-0000-4000-8000-00000000000a","status":"pending"})";
const QByteArray goodRuns = R"(sb_sweeper_runs_total{outcome="success",task="requests"} 4
sb_sweeper_runs_total{outcome="failure",task="requests"} 1
)";

QByteArray httpDate(qint64 secondsFromNow)
{
    return QLocale::c()
        .toString(QDateTime::currentDateTimeUtc().addSecs(secondsFromNow),
                  u"ddd, dd MMM yyyy hh:mm:ss 'GMT'"_s)
        .toLatin1();
}

QByteArray healthyBody(const QByteArray &target)
{
    return target == "/healthz"  ? R"({"status":"ok"})"
           : target == "/readyz" ? R"({"status":"ready"})"
                                 : "{}";
}

struct Run
{
    int exitCode = -1;
    QByteArray out = {};
    QByteArray error = {};
};

QByteArray revealedPage()
{
    return uR"({"values":[{"wrap_id":"%1","request_id":"%1","key_name":"K","value":"dg=="}],"remaining":[]})"_s
        .arg(requestId)
        .toUtf8();
}

} // namespace

class TestSbctlTrouble : public QObject
{
    Q_OBJECT

private:
    QTemporaryDir m_dir;

    [[nodiscard]] QProcessEnvironment environmentFor(const ScriptedHttpServer &server) const
    {
        QProcessEnvironment environment = sb::test::sbctlEnvironment();
        environment.insert(u"SB_SERVER"_s, server.url().toString());
        environment.insert(u"SB_TOKEN_FILE"_s, m_dir.filePath(u"token"_s));
        return environment;
    }

    [[nodiscard]] Run run(const ScriptedHttpServer &server, const QStringList &words,
                          const QString &caFile = {}) const
    {
        QProcess process;
        QProcessEnvironment environment = environmentFor(server);
        environment.insert(u"SB_CA_FILE"_s, caFile);
        process.setProcessEnvironment(environment);
        process.start(programPath(u"sbctl"_s), words);
        if (!process.waitForFinished(deadlineMs))
            qFatal("sbctl %s does not end", qPrintable(words.join(u' ')));
        return {.exitCode = process.exitCode(),
                .out = process.readAllStandardOutput(),
                .error = process.readAllStandardError()};
    }

    static int countOf(const ScriptedHttpServer &server, const QByteArray &method)
    {
        const auto all = server.requests();
        return static_cast<int>(std::count_if(
            all.begin(), all.end(), [&](const auto &each) { return each.method == method; }));
    }

private Q_SLOTS:

    void initTestCase() { writeFile(m_dir.path(), u"token"_s, "sbt_token\n"); }

    void outageErrorSuggestsRetryOnlyOnce()
    {
        const ScriptedHttpServer server([](const ScriptedRequest &) {
            return ScriptedResponse{
                .status = 503,
                .body =
                    R"({"error":"unavailable","detail":"The key service is not available. Try again."})"};
        });
        const QByteArray error = run(server, {u"project"_s, u"create"_s, u"shop"_s}).error;
        QVERIFY2(error.toLower().count("try again") == 1 && error.contains("may have succeeded"),
                 error.constData());
    }

    void aCallIsRetriedIfItsResponseIsLost_data()
    {
        QTest::addColumn<QStringList>("words");
        const QStringList reason{u"--justification"_s, u"x"_s};
        QTest::newRow("read") << QStringList{u"request"_s, u"read"_s, u"file"_s, u"a"_s} + reason;
        QTest::newRow("decision") << QStringList{u"request"_s, u"approve"_s, requestId};
        QTest::newRow("project") << QStringList{u"project"_s, u"create"_s, u"shop"_s};
    }

    void aCallIsRetriedIfItsResponseIsLost()
    {
        QFETCH(QStringList, words);
        std::atomic<int> calls = 0;
        const ScriptedHttpServer server([&](const ScriptedRequest &asked) {
            if (asked.method == "GET")
                return ScriptedResponse{.body = request};
            if (asked.target.endsWith("/decisions/preview"))
                return ScriptedResponse{.body = R"({"token":"t","items":[{"request":)" + request +
                                                "}]}"};
            const int call = ++calls;
            if (call == 1)
                return ScriptedResponse{.cut = true};
            if (call == 2)
                return ScriptedResponse{.status = 503, .body = "{}"};
            return asked.target.endsWith("/decisions")
                       ? ScriptedResponse{.body = '[' + request + ']'}
                       : ScriptedResponse{.status = 201, .body = request};
        });
        const Run done = run(server, words);
        QVERIFY2(done.exitCode == 0, done.error.constData());
        // All attempts use one idempotency key, whatever the first reply was.
        auto all = server.requests();
        std::erase_if(all, [](const ScriptedRequest &each) {
            return each.method == "GET" || each.target.endsWith("/decisions/preview");
        });
        QVERIFY(all.size() >= 3);
        QVERIFY(!all[0].header("idempotency-key").isEmpty());
        for (const ScriptedRequest &each : all) {
            QCOMPARE(each.header("idempotency-key"), all[0].header("idempotency-key"));
            QCOMPARE(each.body, all[0].body);
        }
    }

    void jsonFromProxyIsNotMistakenForSuccessfulRevocation()
    {
        const ScriptedHttpServer gateway([](const ScriptedRequest &) {
            return ScriptedResponse{.body = R"({"status":"maintenance"})"};
        });
        for (const QString &line :
             {u"user disable %1"_s, u"agent revoke %1"_s, u"token revoke %1 %1"_s,
              u"scim-token revoke %1"_s, u"grant remove %1"_s}) {
            const Run done = run(gateway, line.arg(requestId).split(u' '));
            QVERIFY2(done.exitCode == 7 && done.out.isEmpty() && done.error.contains("A proxy"),
                     (line.toUtf8() + ": " + done.out + done.error).constData());
            QVERIFY(gateway.requests().back().method != "GET");
        }
    }

    void requestShowWorksIfExplainEndpointReturns404()
    {
        const ScriptedHttpServer server([](const ScriptedRequest &asked) {
            return asked.target.endsWith("/explain")
                       ? ScriptedResponse{.status = 404, .body = R"({"error":"not_found"})"}
                       : ScriptedResponse{.body = request};
        });
        const Run shown = run(server, {u"request"_s, u"show"_s, requestId, u"-o"_s, u"json"_s});
        QVERIFY2(shown.exitCode == 0, shown.error.constData());
        QVERIFY2(shown.out.contains("pending"), shown.out.constData());
        QCOMPARE(server.requests().size(), 2U);
    }

    void readWarnsAboutOutdatedValuesWithoutRefetchingRequest()
    {
        const QByteArray id = requestId.toLatin1();
        const QByteArray path = "/api/v1/requests/" + id;
        const ScriptedHttpServer server([&](const ScriptedRequest &asked) {
            QByteArray body = request;
            if (asked.target.startsWith("/api/v1/secret-names"))
                body = R"({"secret_name":"eu:db","state":"present","location":)"
                       R"({"provider_type":"file","cluster_name":"eu","effective_ref":"db"}})";
            else if (asked.target == path)
                body = R"({"id":")" + id + R"(","type":"read","status":"executed",)" +
                       R"("warnings":["read_before_change"]})";
            else if (asked.target.endsWith("/reveals"))
                body = revealedPage();
            else if (asked.target.startsWith(path))
                body = R"([{"id":")" + id +
                       R"(","key_name":"K","consumed":false,"expires_at":"2097-01-10T00:00:00Z"}])";
            else if (asked.target.endsWith("/preview"))
                body = R"({"is_locked":false})";
            return ScriptedResponse{.status = asked.target.endsWith("/read") ? 201 : 200,
                                    .body = body};
        });
        const Run ended = run(server, {u"read"_s, u"eu:db"_s, u"--reason"_s, u"x"_s});
        QVERIFY2(ended.exitCode == 0, ended.error.constData());
        QCOMPARE(ended.out, "K=v\n"_ba);
        QVERIFY2(ended.error.contains("These values may be outdated"), ended.error.constData());
        int fetches = 0;
        for (const ScriptedRequest &each : server.requests())
            fetches += each.target == path ? 1 : 0;
        QCOMPARE(fetches, 1);
    }

    /// The value would be lost without further attempts, so they take long.
    void revealReportsAnUnresponsiveServer_data()
    {
        QTest::addColumn<bool>("isSilent");
        QTest::newRow("the connection breaks") << false;
        QTest::newRow("the server is silent") << true;
    }

    void revealReportsAnUnresponsiveServer()
    {
        QFETCH(bool, isSilent);
        std::atomic<int> reveals = 0;
        const ScriptedHttpServer server([&](const ScriptedRequest &asked) {
            if (asked.target.endsWith(requestId.toLatin1()))
                return ScriptedResponse{.body = R"({"id":")" + requestId.toLatin1() +
                                                R"(","type":"read","status":"executed"})"};
            if (asked.method == "GET")
                return ScriptedResponse{
                    .body =
                        R"([{"id":")" + requestId.toLatin1() +
                        R"(","key_name":"K","consumed":false,"expires_at":"2097-01-10T00:00:00Z"}])"};
            if (isSilent || ++reveals > 4)
                return ScriptedResponse{.body = revealedPage(),
                                        .delay = std::chrono::seconds(isSilent ? 3 : 0)};
            return ScriptedResponse{.cut = true};
        });
        const QTime start = QTime::currentTime();
        const Run revealed = run(server, {u"reveal"_s, requestId});
        QVERIFY2(revealed.exitCode == 0, revealed.error.constData());
        QCOMPARE(revealed.out, "K=v\n"_ba);
        const QRegularExpression notice(
            u"^sbctl: The server is not responding\\. Retrying until (\\d\\d:\\d\\d:\\d\\d)\\.\n$"_s);
        const auto match = notice.match(QString::fromUtf8(revealed.error));
        QVERIFY2(match.hasMatch(), revealed.error.constData());
        const int ahead = start.secsTo(QTime::fromString(match.captured(1), u"HH:mm:ss"_s));
        // The day may end during the test.
        QVERIFY2((ahead + 86'400) % 86'400 >= 45, revealed.error.constData());
    }

    void inboxExplainsWhySectionFailedToLoad_data()
    {
        QTest::addColumn<QByteArray>("part");
        QTest::newRow("wanted values") << "wanted-values"_ba;
        QTest::newRow("own requests") << "awaits_me"_ba;
    }

    void inboxExplainsWhySectionFailedToLoad()
    {
        QFETCH(const QByteArray, part);
        const ScriptedHttpServer server([&](const ScriptedRequest &asked) -> ScriptedResponse {
            if (asked.target.contains(part))
                return {.status = 400, .body = R"({"error":"bad_request","message":"Not today."})"};
            return {.body = "[]"};
        });
        Terminal inbox(programPath(u"sbctl"_s), {u"inbox"_s}, environmentFor(server), 200);
        QCOMPARE(inbox.exitCode(), 0);
        QVERIFY2(inbox.hasNext("Could not check") && inbox.hasNext("Not today."), inbox.shown());
    }

    void nonIdempotentCallIsNotRetried()
    {
        const ScriptedHttpServer server(
            [](const ScriptedRequest &) { return ScriptedResponse{.status = 503, .body = "{}"}; });
        QCOMPARE(run(server, {u"agent"_s, u"revoke"_s, requestId}).exitCode, 7);
        QCOMPARE(countOf(server, "POST"), 1);
        // A complete id needs no search.
        QCOMPARE(server.requests().size(), 1U);
    }

    void tokenFileMayBeUtf16ButNotMultiline()
    {
        const auto restore = qScopeGuard([this] { initTestCase(); });
        const ScriptedHttpServer server(
            [](const ScriptedRequest &) { return ScriptedResponse{.body = "[]"}; });
        const QStringList command{u"job"_s, u"list"_s};
        QStringEncoder utf16(QStringEncoder::Utf16LE, QStringEncoder::Flag::WriteBom);
        writeFile(m_dir.path(), u"token"_s, QByteArray(utf16(u"sbt_saved\r\n"_s)));
        const Run good = run(server, command);
        QVERIFY2(good.exitCode == 0, good.error.constData());
        const auto asked = server.requests();
        QCOMPARE(asked.size(), 1U);
        QCOMPARE(asked[0].header("authorization"), "Bearer sbt_saved"_ba);
        // Two lines are no token.
        writeFile(m_dir.path(), u"token"_s, "sbt_a\nsbt_b\n");
        const Run refused = run(server, command);
        QCOMPARE(refused.exitCode, 3);
        QVERIFY2(refused.error.contains("This is not a valid token"), refused.error.constData());
        QCOMPARE(server.requests().size(), 1U);
    }

    void ambiguousIdPrefixIsRejected()
    {
        const ScriptedHttpServer server([](const ScriptedRequest &) {
            return ScriptedResponse{.body = R"([{"id":"d68d11b5-0000-4000-8000-000000000001",
                "type":"patch","location":{"effective_ref":"shop/db"}},
                {"id":"d68d11b5-0000-4000-8000-000000000002","type":"read"}])"};
        });
        const Run refused = run(server, {u"request"_s, u"gitops"_s, u"D68D"_s});
        QCOMPARE(refused.exitCode, 2);
        QVERIFY2(refused.error.contains("2 requests have IDs that start with “D68D”") &&
                     refused.error.contains("000000000001  patch  shop/db"),
                 refused.error.constData());
        const auto asked = server.requests();
        QCOMPARE(asked.size(), 1U);
        QVERIFY2(asked[0].target.contains("id_prefix=D68D"), asked[0].target.constData());
        QCOMPARE(run(server, {u"request"_s, u"gitops"_s, u"d68"_s}).exitCode, 2);
        QCOMPARE(run(server, {u"request"_s, u"gitops"_s, u"shop/db"_s}).exitCode, 2);
        QCOMPARE(server.requests().size(), 1U);
    }

    void watchFailsIfServerIsDownFromTheStart()
    {
        ScriptedHttpServer server([](const ScriptedRequest &) { return ScriptedResponse{}; });
        server.goAway();
        QCOMPARE(run(server, {u"request"_s, u"watch"_s, requestId}).exitCode, 7);
        // A completion must not write into the command line that the user types.
        const Run completed = run(server, {u"__complete"_s, u"workflow"_s, u"show"_s, QString()});
        QCOMPARE(completed.exitCode, 0);
        QCOMPARE(completed.out + completed.error, QByteArray());
    }

    void doctorReportsEachKindOfProblem_data()
    {
        QTest::addColumn<QByteArray>("part");
        QTest::addColumn<ScriptedResponse>("response");
        QTest::addColumn<int>("exitCode");
        QTest::addColumn<QByteArray>("expected");
        const auto row = [](const char *name, const QByteArray &part,
                            const ScriptedResponse &response, int exitCode,
                            const QByteArray &expected) {
            QTest::newRow(name) << part << response << exitCode << expected;
        };
        row("nothing", "none", {}, 0, "ok    sweepers:");
        row("a clock that is late", "/healthz",
            {.headers = {{"Date", httpDate(-90)}}, .body = healthyBody("/healthz")}, 1,
            "FAIL  clock:");
        row("what is not ready", "/readyz",
            {.status = 503, .body = R"({"status":"not_ready","failures":{"kms":"sealed"}})"}, 1,
            "FAIL  readiness:     kms: sealed");
        row("no database", "/readyz",
            {.status = 503, .body = R"({"status":"not_ready","failures":{"postgres":"is away"}})"},
            1, "Not checked: the database is unavailable");
        row("a sweeper that fails", "/metrics",
            {.body = goodRuns + R"(sb_sweeper_runs_total{outcome="failure",task="wraps"} 3)"}, 1,
            "FAIL  sweepers:      These tasks have never succeeded: wraps.");
        row("certificate files of no use", "/metrics", {.body = "sb_tls_reload_failing 1\n"}, 1,
            "FAIL  certificate:");
        row("metrics elsewhere", "/metrics", {.status = 404}, 0, "-     sweepers:");
        row("a stale agent of the second page", "cursor=next",
            {.body =
                 R"([{"id":"00000000-0000-4000-8000-000000000002","name":"edge","status":"stale"}])"},
            0, "warn  agents:        edge is offline");
        row("only agents that have never connected", "nothing", {}, 0,
            "warn  agents:        No agents are online");
    }

    void doctorReportsEachKindOfProblem()
    {
        QFETCH(QByteArray, part);
        QFETCH(ScriptedResponse, response);
        QFETCH(int, exitCode);
        QFETCH(QByteArray, expected);
        const ScriptedHttpServer server([&](const ScriptedRequest &asked) {
            if (asked.target.contains(part))
                return response;
            ScriptedResponse good{.headers = {{"Date", httpDate(0)}},
                                  .body = healthyBody(asked.target)};
            if (asked.target == "/metrics")
                good.body = goodRuns;
            if (asked.target.contains("/users/me"))
                good.body = R"({"permissions":["agent.list"],
                                "grants":[{"permissions":["agent.list"],"scope":{}}]})";
            if (asked.target.contains("/agents")) {
                good.body = R"([{"id":"00000000-0000-4000-8000-000000000001","name":"first",
                                 "status":"active"}])";
                if (!asked.target.contains("cursor="))
                    good.headers.emplace_back(
                        "Link", R"(</api/v1/agents?limit=1000&cursor=next>; rel="next")");
            }
            return good;
        });
        const Run found = run(server, {u"doctor"_s});
        QVERIFY2(found.out.contains(expected), found.out.constData());
        QCOMPARE(found.exitCode, exitCode);
        QVERIFY(found.out.contains("sb-server doctor"));
    }

    void doctorWarnsIfCertificateExpiresSoon_data()
    {
        QTest::addColumn<int>("days");
        QTest::addColumn<QByteArray>("expected");
        QTest::newRow("good") << 60 << "ok    certificate:"_ba;
        QTest::newRow("near its end") << 5 << "warn  certificate:"_ba;
    }

    void doctorWarnsIfCertificateExpiresSoon()
    {
        QFETCH(int, days);
        QFETCH(QByteArray, expected);
        const TestAuthority authority;
        const Issued issued = authority.issue(
            {.commonName = u"127.0.0.1"_s, .isLocal = true, .validUntil = days * 24L * 3600L});
        QSslConfiguration tls = QSslConfiguration::defaultConfiguration();
        tls.setLocalCertificate(QSslCertificate(issued.certificate));
        tls.setPrivateKey(QSslKey(issued.key, QSsl::Ec));
        const ScriptedHttpServer server(
            [](const ScriptedRequest &asked) {
                return ScriptedResponse{.body = healthyBody(asked.target)};
            },
            tls);
        const Run found = run(server, {u"doctor"_s},
                              writeFile(m_dir.path(), u"ca.pem"_s, authority.certificate()));
        QVERIFY2(found.out.contains(expected), (found.out + found.error).constData());
        QVERIFY2(found.exitCode == 0, (found.out + found.error).constData());
    }
};

QTEST_GUILESS_MAIN(TestSbctlTrouble)
#include "tst_sbctl_trouble.moc"
