// sbctl against a scripted server: what people type and set.
#include "tests/cli/sbctl_fixture.h"
#include "tests/support/fakes/scripted_http_server.h"
#include "tests/support/fakes/test_authority.h"
#include "tests/support/programs/program_fixture.h"
#include "tests/support/programs/terminal.h"

#include <algorithm>
#include <atomic>

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::test;

namespace {

const QByteArray workflowId = "7c9e6679-7425-40de-944b-e07fc1f90ae7";

struct Run
{
    int exitCode = -1;
    QByteArray out = {};
    QByteArray error = {};
};

/// Responds like a server with one user and one workflow.
ScriptedResponse basicResponse(const ScriptedRequest &asked)
{
    const QByteArray path = asked.target.mid(8).split('?').first();
    const QByteArray workflow =
        R"({"id":")" + workflowId + R"(","name":"standard","min_approvers":1,
        "wrap_ttl_created_seconds":604800,"wrap_ttl_approved_seconds":3600,
        "wrap_ttl_claimed_seconds":300,"request_ttl_seconds":1209600,"require_justification":true,
        "allow_self_approval":false,"notification_channels":[],"is_default":true,"enabled":true,
        "is_system":false})";
    if (path == "users/me")
        return {.body = R"({"id":"00000000-0000-4000-8000-00000000000a","email":"a@example.org",
                            "display_name":"A","kind":"person","must_change_password":false,
                            "permissions":["workflow.edit"],
                            "grants":[{"role_id":")" +
                        workflowId + R"(","role_name":"x","permissions":["workflow.edit"],
                            "scope":{}}]})"};
    if (path.startsWith("workflows/"))
        return {.body = workflow};
    if (path == "workflows")
        return {.status = asked.method == "GET" ? 200 : 201,
                .body = asked.method == "GET" ? '[' + workflow + ']' : workflow};
    const QByteArrayList known{"roles", "policies", "projects", "environments", "permissions"};
    return known.contains(path)
               ? ScriptedResponse{.body = "[]"}
               : ScriptedResponse{.status = 404, .body = R"({"error":"not_found"})"};
}

QByteArray pendingRequest()
{
    return QByteArray(R"({"id":"ID","requester_id":"ID","requester_name":"A","type":"patch",
        "justification":"j","status":"pending","workflow_id":"ID","policy_id":"ID",
        "target_provider_type":"file","target_secret_ref":"a","target_keys":["K"],
        "target_provider_config":{},"target_scope":{},"warnings":[],"may_decide":false,
        "location":{"provider_type":"file","effective_ref":"a"},
        "required_approvals":1,"approve_count":0,"expires_at":"2026-05-04T09:30:00Z",
        "created_at":"2026-05-04T09:30:00Z","updated_at":"2026-05-04T09:30:00Z"})")
        .replace("ID", workflowId);
}

} // namespace

class TestSbctlInputs : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void initTestCase() { writeFile(m_dir.path(), u"token"_s, "sbt_token\n"); }

    void watchShowsProgressTextFromServer_data()
    {
        QTest::addColumn<QByteArray>("members");
        QTest::addColumn<QByteArray>("shown");
        QTest::newRow("with a time")
            << R"("executed","progress_text":"Kept {{it} until {time:2097-01-10T21:00:00Z}.")"_ba
            << "Done. Kept {it} until Thu 2097-01-10 22:00"_ba;
        QTest::newRow("with the status")
            << R"("rejected","reject_reason":"No","progress_text":"Rejected by Abe.")"_ba
            << "\nRejected by Abe.\r\n"_ba;
        QTest::newRow("without a text") << R"("executed")"_ba
                                        << "\nDone.\r\n"_ba;
        QTest::newRow("without a text, with a reason")
            << R"("failed","failure_reason":"The store is sealed.")"_ba
            << "\nFailed. The store is sealed.\r\n"_ba;
        QTest::newRow("a status of a newer server") << R"("paused")"_ba
                                                    << "\nPaused.\r\n"_ba;
    }

    void watchShowsProgressTextFromServer()
    {
        QFETCH(const QByteArray, members);
        QFETCH(const QByteArray, shown);
        const QByteArray request =
            pendingRequest().replace(R"("pending")", members + R"(,"later":[1])");
        const ScriptedHttpServer server(
            [&](const ScriptedRequest &) { return ScriptedResponse{.body = request}; });
        QProcessEnvironment environment = environmentFor(server);
        environment.insert(u"TZ"_s, u"Europe/Berlin"_s);
        Terminal terminal(programPath(u"sbctl"_s), wordsOf("request watch ID"), environment);
        QCOMPARE(terminal.exitCode(), members.contains("executed") ? 0 : 1);
        QVERIFY2(QByteArray(terminal.shown()).contains(shown), terminal.shown());
        // Programs get what the server has sent, also the members that this version does not know.
        QCOMPARE(QJsonDocument::fromJson(run(server, wordsOf("request show ID -o json")).out),
                 QJsonDocument::fromJson(request));
    }

    void correctingUndoRequiresAnywayFlagAfterLaterChanges()
    {
        const ScriptedHttpServer server([](const ScriptedRequest &asked) {
            if (asked.target.endsWith("/undo"))
                return ScriptedResponse{
                    .status = asked.method == "POST" ? 201 : 200,
                    .body = asked.method == "POST"
                                ? pendingRequest()
                                : R"({"warnings":["changed_since"],"overwrite_newer":true})"_ba};
            if (!asked.target.endsWith("requests/" + workflowId))
                return basicResponse(asked);
            return ScriptedResponse{.body = R"({"may_correct":true,"undoes_id":")" + workflowId +
                                            "\"," + pendingRequest().trimmed().sliced(1)};
        });
        const QStringList words{u"request"_s, u"correct"_s, QString::fromLatin1(workflowId),
                                u"--at-once"_s};
        const auto sent = [&] {
            return std::ranges::count(server.requests(), "POST"_ba, &ScriptedRequest::method);
        };
        const Run refused = run(server, words);
        QVERIFY2(refused.error.contains("add --anyway"), refused.error.constData());
        QCOMPARE(sent(), 0);
        QCOMPARE(run(server, words + QStringList{u"--anyway"_s}).exitCode, 0);
        QCOMPARE(sent(), 1);
        QVERIFY(std::ranges::any_of(server.requests(), [](const ScriptedRequest &asked) {
            return asked.body.contains(R"("overwrite_newer":true)");
        }));
    }

    void anEmptyReasonIsNotSent()
    {
        const ScriptedHttpServer server(
            [](const ScriptedRequest &) { return ScriptedResponse{.status = 204}; });
        for (const auto &[reason, body] : {std::pair(u"gone"_s, R"({"reason":"gone"})"_ba),
                                           std::pair(QString(), QByteArray())}) {
            const QString id = QString::fromLatin1(workflowId);
            QCOMPARE(run(server, {u"agent"_s, u"revoke"_s, id, u"--reason"_s, reason}).exitCode, 0);
            QCOMPARE(server.requests().back().body, body);
        }
    }

    void lintReportsChecksThatCouldNotRun()
    {
        const ScriptedHttpServer server([](const ScriptedRequest &asked) {
            if (asked.target.contains("notes=true"))
                return ScriptedResponse{.status = 500,
                                        .body = R"({"error":"internal_error","message":"boom"})"};
            return asked.target.contains("/lint") ? ScriptedResponse{.body = "[]"}
                                                  : basicResponse(asked);
        });
        const Run linted = run(server, {u"policy"_s, u"lint"_s});
        QVERIFY2(linted.error.contains("Could not check for rules"), linted.error.constData());
        QCOMPARE(linted.exitCode, 0);
    }

    void expiredLoginIsReportedBeforeAnyPrompt_data()
    {
        QTest::addColumn<QStringList>("words");
        QTest::newRow("patch") << QStringList{u"request"_s, u"patch"_s, u"vault"_s,
                                              u"db"_s,      u"--key"_s, u"PASSWORD"_s};
        QTest::newRow("second factor") << QStringList{u"second-factor"_s, u"enable"_s};
        QTest::newRow("Argo CD") << QStringList{u"argocd"_s, u"add"_s, u"cd"_s,
                                                u"https://cd.example"_s};
    }

    void expiredLoginIsReportedBeforeAnyPrompt()
    {
        QFETCH(QStringList, words);
        const ScriptedHttpServer server([](const ScriptedRequest &) {
            return ScriptedResponse{.status = 401, .body = R"({"error":"unauthenticated"})"};
        });
        const Run refused = run(server, words);
        QVERIFY2(refused.exitCode == 3, refused.error.constData());
        QVERIFY2(!refused.error.contains("terminal"), refused.error.constData());
    }

    void aTokenMayComeThroughAPipe()
    {
        const ScriptedHttpServer server(
            [](const ScriptedRequest &) { return ScriptedResponse{.body = "{}\n"}; });
        const Run done =
            run(server, {u"audit"_s, u"export"_s}, u"SB_TOKEN_FILE=<(sleep 0.1; echo sbt_piped)"_s);
        QVERIFY2(done.exitCode == 0, done.error.constData());
        for (const ScriptedRequest &asked : server.requests())
            QCOMPARE(asked.header("authorization"), "Bearer sbt_piped"_ba);
    }

    void whitespaceAroundNamesIsTrimmed()
    {
        const ScriptedHttpServer server([](const ScriptedRequest &call) {
            return ScriptedResponse{.status = call.method == "POST" ? 201 : 200,
                                    .body = R"([{"id":"00000000-0000-4000-8000-00000000000a",
                                               "email":"ada@example.org","name":"ops"}])"};
        });
        const Run done = run(
            server, {u"grant"_s, u"add"_s, u"ada@example.org\t"_s, u" ops\u00a0"_s, u"--yes"_s});
        QVERIFY2(done.exitCode == 0, done.error.constData());
        const auto asked = server.requests();
        QVERIFY2(asked.front().target.contains("email=ada%40example.org&") ||
                     asked.front().target.contains("email=ada@example.org&"),
                 asked.front().target.constData());
        const Run refused = run(server, {u"user"_s, u"unlock"_s, u"ada\t@example.org"_s});
        QCOMPARE(refused.exitCode, 5);
        QVERIFY2(refused.error.contains("Could not find user “ada\\u0009@example.org”"),
                 refused.error.constData());
    }

    void quotesAroundServerSettingCauseUsageError()
    {
        const ScriptedHttpServer server([](const ScriptedRequest &) { return ScriptedResponse(); });
        const Run refused = run(server, {u"whoami"_s}, u"SB_SERVER=\"'$SB_SERVER'\""_s);
        QCOMPARE(refused.exitCode, 2);
        QVERIFY2(refused.error.contains("SB_SERVER has quotes around its value"),
                 refused.error.constData());
        QVERIFY(server.requests().empty());
    }

    void creatingExistingAgentSuggestsRotate()
    {
        const ScriptedHttpServer server([](const ScriptedRequest &) {
            return ScriptedResponse{.status = 409, .body = R"({"error":"conflict","detail":"x"})"};
        });
        for (const QString &option : {u"--token"_s, u"--yes"_s}) {
            const Run refused =
                run(server, {u"agent"_s, u"create"_s, u"edge-1"_s, u"--store=eu"_s, option});
            QCOMPARE(refused.exitCode, 6);
            QVERIFY2(refused.error.contains("sbctl agent rotate edge-1 --identity-file"),
                     refused.error.constData());
        }
    }

    void agentAndTokenOptionsReachTheServer_data()
    {
        QTest::addColumn<QString>("line");
        QTest::addColumn<QByteArray>("target");
        QTest::addColumn<QByteArray>("body");
        const QByteArray agent = "/api/v1/agents/00000000-0000-4000-8000-00000000000a/rotate";
        const QByteArray tokens = "/api/v1/users/00000000-0000-4000-8000-00000000000a/tokens";
        QTest::newRow("provider") << u"agent create x --provider file --store eu"_s
                                  << "/api/v1/agents"_ba
                                  << R"("providers":["file"])"_ba;
        QTest::newRow("token") << u"agent create x --store eu --token --valid 2h"_s
                               << "/api/v1/agents/enrollments"_ba
                               << R"("valid_seconds":7200)"_ba;
        QTest::newRow("grace") << u"agent rotate 00000000-0000-4000-8000-00000000000a --grace 60"_s
                               << agent << R"("grace_seconds":60)"_ba;
        QTest::newRow("days") << u"token create 00000000-0000-4000-8000-00000000000a x --valid 2d"_s
                              << tokens << R"("expires_in_seconds":172800)"_ba;
    }

    void agentAndTokenOptionsReachTheServer()
    {
        QFETCH(QString, line);
        QFETCH(QByteArray, target);
        QFETCH(QByteArray, body);
        const ScriptedHttpServer server([](const ScriptedRequest &) {
            return ScriptedResponse{
                .status = 503, .headers = {{"Retry-After", "60"}}, .body = "{}"};
        });
        QCOMPARE(run(server, line.split(u' ')).exitCode, 7);
        const ScriptedRequest asked = server.requests().back();
        QCOMPARE(asked.target, target);
        QVERIFY2(asked.body.contains(body), asked.body.constData());
    }

private:
    static QStringList wordsOf(QByteArray command)
    {
        return QString::fromLatin1(command.replace("ID", workflowId)).split(u' ');
    }

    /// `assignments` stand before the command in a shell.
    static Run runWith(const QProcessEnvironment &environment, const QStringList &words,
                       const QString &assignments = {})
    {
        QProcess process;
        process.setProcessEnvironment(environment);
        const QString script = assignments + u" \"$0\" \"$@\""_s;
        process.start(u"bash"_s, QStringList{u"-c"_s, script, programPath(u"sbctl"_s)} + words);
        if (!process.waitForFinished(deadlineMs))
            qFatal("sbctl %s does not end", qPrintable(words.join(u' ')));
        return {.exitCode = process.exitCode(),
                .out = process.readAllStandardOutput(),
                .error = process.readAllStandardError()};
    }

    [[nodiscard]] QProcessEnvironment environmentFor(const ScriptedHttpServer &server) const
    {
        QProcessEnvironment environment = sb::test::sbctlEnvironment();
        environment.insert(u"SB_SERVER"_s, server.url().toString());
        environment.insert(u"SB_TOKEN_FILE"_s, m_dir.filePath(u"token"_s));
        return environment;
    }

    [[nodiscard]] Run run(const ScriptedHttpServer &server, const QStringList &words,
                          const QString &assignments = {}) const
    {
        return runWith(environmentFor(server), words, assignments);
    }

    QTemporaryDir m_dir;
};

QTEST_GUILESS_MAIN(TestSbctlInputs)
#include "tst_sbctl_inputs.moc"
