// What sbctl shows of a decision's preview, and what it then sends. The server is scripted, since
// its rules have their own tests.
#include "tests/cli/sbctl_fixture.h"
#include "tests/cli/text_checks.h"
#include "tests/support/fakes/scripted_http_server.h"
#include "tests/support/fakes/test_authority.h"
#include "tests/support/programs/terminal.h"

#include <atomic>

#include <QElapsedTimer>
#include <QJsonArray>
#include <QJsonObject>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestSbctlDecisionLoop : public QObject
{
    Q_OBJECT

    static constexpr unsigned short columns = 80;
    QTemporaryDir m_dir;
    std::unique_ptr<ScriptedHttpServer> m_server;

    static QString idAt(int index)
    {
        return u"%1-0000-4000-8000-000000000000"_s.arg(index + 1, 8, 10, QChar(u'0'));
    }

    static QJsonObject with(QJsonObject object, const QJsonObject &more)
    {
        for (auto member = more.begin(); member != more.end(); ++member)
            object.insert(member.key(), member.value());
        return object;
    }

    static QJsonObject requestAt(int index, const QJsonObject &more = {})
    {
        return with({{u"id"_s, idAt(index)},
                     {u"type"_s, u"patch"_s},
                     {u"status"_s, u"pending"_s},
                     {u"secret_name"_s, u"shop/s%1"_s.arg(index)},
                     {u"target_keys"_s, QJsonArray{u"KEY"_s}}},
                    more);
    }

    static QJsonArray itemsOf(int count, bool isSet = false)
    {
        QJsonObject more;
        if (isSet)
            more.insert(u"set"_s, QJsonObject{{u"id"_s, idAt(0)}, {u"size"_s, count}});
        QJsonArray items;
        for (int index = 0; index < count; ++index)
            items.append(QJsonObject{{u"request"_s, requestAt(index, more)}});
        return items;
    }

    static QJsonObject comment(const QString &quote, const QJsonObject &more = {})
    {
        return with({{u"kind"_s, u"comment"_s},
                     {u"level"_s, u"warning"_s},
                     {u"text"_s, u"Bo commented:"_s},
                     {u"quote"_s, quote},
                     {u"stops_scripts"_s, true}},
                    more);
    }

    static QJsonObject warning(const QString &text, const QJsonObject &more = {})
    {
        return with({{u"kind"_s, u"warning"_s}, {u"level"_s, u"warning"_s}, {u"text"_s, text}},
                    more);
    }

    static QJsonObject previewOf(const QJsonArray &items, const QJsonArray &concerns = {})
    {
        return {{u"token"_s, u"old"_s},
                {u"sentence"_s, u"Dora wants to change something."_s},
                {u"items"_s, items},
                {u"concerns"_s, concerns}};
    }

    static QJsonObject updateOf(const QJsonArray &items, const QJsonArray &concerns = {})
    {
        return with(previewOf(items, concerns),
                    {{u"token"_s, u"new"_s}, {u"update_text"_s, u"There is news."_s}});
    }

    /// With `update`, the server refuses the token of `preview`, and has `update` for those who
    /// pass it. With `refusal`, it responds to every decision with that status.
    void serve(const QJsonObject &preview, const QJsonObject &update = {}, int refusal = 0)
    {
        m_server = std::make_unique<ScriptedHttpServer>([=](const ScriptedRequest &asked) {
            const QJsonDocument body = QJsonDocument::fromJson(asked.body);
            const bool hasOldToken = !update.isEmpty() && body[u"seen"] == u"old"_s;
            if (asked.method == "GET")
                return ScriptedResponse{.body = QJsonDocument(QJsonArray{requestAt(0)}).toJson()};
            if (asked.target.endsWith("/preview"))
                return ScriptedResponse{.body =
                                            QJsonDocument(hasOldToken ? update : preview).toJson()};
            if (refusal != 0)
                return ScriptedResponse{
                    .status = refusal,
                    .headers = {{"Retry-After", "60"}},
                    .body = refusal == 409 ? R"({"error":"conflict","detail":"Too late."})"
                                           : R"({"error":"unavailable","detail":"Away."})"};
            if (hasOldToken)
                return ScriptedResponse{.status = 412, .body = R"({"error":"precondition_failed",
                    "detail":"Something is new.","errors":[{"pointer":"/seen","detail":"is old"}]})"};
            QJsonArray decided;
            for (const QJsonValue id : body[u"request_ids"].toArray())
                decided.append(requestAt(0, {{u"id"_s, id}, {u"status"_s, u"approved"_s}}));
            return ScriptedResponse{.body = QJsonDocument(decided).toJson()};
        });
    }

    /// Returns a member of each decision that was sent.
    [[nodiscard]] QJsonArray sent(QStringView member) const
    {
        QJsonArray values;
        for (const ScriptedRequest &each : m_server->requests()) {
            if (each.target.endsWith("/decisions"))
                values.append(QJsonDocument::fromJson(each.body).object().value(member));
        }
        return values;
    }

    [[nodiscard]] QProcessEnvironment environment() const
    {
        QProcessEnvironment environment = sbctlEnvironment();
        environment.insert(u"SB_SERVER"_s, m_server->url().toString());
        environment.insert(u"SB_TOKEN_FILE"_s, m_dir.filePath(u"token"_s));
        environment.insert(u"XDG_CONFIG_HOME"_s, m_dir.path());
        return environment;
    }

    [[nodiscard]] Terminal open(const QString &line) const
    {
        return {programPath(u"sbctl"_s), line.split(u' '), environment(), columns};
    }

    [[nodiscard]] SbctlRun run(const QString &line) const
    {
        QProcess process;
        process.setProcessEnvironment(environment());
        process.start(programPath(u"sbctl"_s), line.split(u' '));
        if (!process.waitForFinished(deadlineMs))
            qFatal("sbctl %s does not end", qPrintable(line));
        return {.exitCode = process.exitCode(),
                .out = process.readAllStandardOutput(),
                .error = process.readAllStandardError()};
    }

    /// Returns what a terminal with 24 rows still shows.
    static QString screenOf(const Terminal &terminal)
    {
        const QStringList rows = terminal.rows();
        return rows.last(std::min<qsizetype>(rows.size(), 24)).join(u'\n');
    }

    static QString resultsOf(const SbctlRun &run)
    {
        QStringList results;
        for (const QJsonValue row : run.json().toArray())
            results.append(row[u"result"].toString());
        return results.join(u' ');
    }

private Q_SLOTS:

    void initTestCase() { writeFile(m_dir.path(), u"token"_s, "sbt_token\n"); }

    void levelOfConcernDecidesWhoIsAsked()
    {
        const QString line = u"approve "_s + idAt(0);
        serve(previewOf(itemsOf(1), {warning(u"Queued."_s, {{u"level"_s, u"info"_s}})}));
        QCOMPARE(open(line).exitCode(), 0);

        serve(previewOf(itemsOf(1), {warning(u"Odd."_s, {{u"level"_s, u"danger"_s}})}));
        VERIFY_MATCH(run(line).ending(), u"(?s)^0 .*Warning: Odd."_s);
        QVERIFY(open(line).has("Approve it anyway? [y/N]"));

        serve(previewOf(itemsOf(1), {comment(u"Stop"_s, {{u"script_advice"_s, u"Ask Bo."_s}})}));
        VERIFY_MATCH(run(line).ending(), uR"((?s)^6 .*\| Stop.*No vote was cast. Ask Bo.\n$)"_s);
        QCOMPARE(sent(u"seen"), QJsonArray());
    }

    void yesSendsNoToken()
    {
        serve(previewOf(itemsOf(1), {comment(u"Stop"_s)}));
        VERIFY_MATCH(run(u"approve --yes "_s + idAt(0)).ending(), uR"((?s)^0 .*\| Stop)"_s);
        QCOMPARE(sent(u"seen").size(), 1);
        QCOMPARE(sent(u"seen").first().toString(), QString());
    }

    void scriptOnlyStopsAtAnUpdateThatIsALikelyMistake()
    {
        const QString line = u"approve "_s + idAt(0);
        const QJsonObject routine =
            comment(u"Ready"_s, {{u"stops_scripts"_s, false}, {u"is_new"_s, true}});
        for (const QJsonArray &concerns : {QJsonArray(), QJsonArray{routine}}) {
            serve(previewOf(itemsOf(1)), updateOf(itemsOf(1), concerns));
            const SbctlRun done = run(line);
            VERIFY_MATCH(done.ending(), u"^0 sbctl: There is news."_s);
            QCOMPARE(done.error.contains("| Ready"), !concerns.isEmpty());
            QCOMPARE(sent(u"seen"), (QJsonArray{u"old"_s, u"new"_s}));
        }
        serve(previewOf(itemsOf(1)), updateOf(itemsOf(1), {comment(u"Stop"_s)}));
        VERIFY_MATCH(run(line).ending(), uR"((?s)^6 sbctl: Not approved. There is news.*Stop)"_s);
        QCOMPARE(sent(u"seen"), QJsonArray{u"old"_s});
    }

    void scriptSkipsOneOfSeveralRequestsIfAColleagueApprovesIt()
    {
        QJsonArray items = itemsOf(2);
        items[1] = QJsonObject{{u"request"_s, requestAt(1, {{u"approve_count"_s, 1}})}};
        serve(previewOf(itemsOf(2)), updateOf(items));
        const SbctlRun done = run(u"approve -o json %1 %2"_s.arg(idAt(0), idAt(1)));
        QCOMPARE(done.exitCode, 6);
        QCOMPARE(resultsOf(done), u"not_sent approved"_s);
        QCOMPARE(sent(u"request_ids").last().toArray(), QJsonArray{idAt(0)});
    }

    void setWithNothingToDecideFailsEvenIfTheNamedMemberIsNotListed()
    {
        QJsonArray items = itemsOf(2, true);
        items.removeFirst();
        items[0] = with(items[0].toObject(), {{u"why_not"_s, u"Too late."_s}});
        serve(previewOf(items));
        Terminal terminal = open(u"approve --alike "_s + idAt(0));
        QVERIFY2(terminal.has("Too late."), terminal.shown());
        QCOMPARE(terminal.exitCode(), 6);
        QCOMPARE(sent(u"seen"), QJsonArray());
    }

    void typedAnswerDoesNotCarryOverToANewComment()
    {
        serve(previewOf(itemsOf(1), {warning(u"Odd."_s)}),
              updateOf(itemsOf(1), {comment(u"Stop"_s, {{u"is_new"_s, true}})}));
        Terminal terminal = open(u"approve "_s + idAt(0));
        QVERIFY2(terminal.hasNext("[y/N]"), terminal.shown());
        QElapsedTimer timer;
        timer.start();
        terminal.type("y\ny\n");
        QVERIFY2(terminal.hasNext("New: Bo commented:") && terminal.hasNext("[y/N]"),
                 terminal.shown());
        // A double press that arrives just after the news is discarded too.
        QCOMPARE_GE(timer.elapsed(), 900);
        terminal.type("n\n");
        QCOMPARE(terminal.exitCode(), 1);
        QCOMPARE(sent(u"seen"), QJsonArray{u"old"_s});
    }

    void quotedTextCannotImitateOwnLines()
    {
        const QString fake = u"Approved."_s;
        const QString text =
            u"a\n%1\r%1\x1b[2K%2%1 %3%1"_s.arg(fake, QString(200, u' '), QString(150, u'x'));
        for (const bool isSet : {false, true}) {
            serve(with(previewOf(itemsOf(isSet ? 2 : 1, isSet), {comment(text)}),
                       {{u"details"_s,
                         QJsonArray{QJsonObject{{u"label"_s, u"Reason"_s}, {u"text"_s, text}}}}}));
            Terminal terminal = open(u"approve "_s + idAt(0));
            QVERIFY2(terminal.has("[y/N]"), terminal.shown());
            QVERIFY(!QByteArray(terminal.shown()).contains('\x1b'));
            for (const QString &row : terminal.rows()) {
                QCOMPARE_LE(row.size(), columns);
                if (row.contains(fake))
                    VERIFY_MATCH(row, uR"(^ +(\| |Reason: ))"_s);
            }
        }
    }

    void worstConcernIsOnScreenAtThePrompt()
    {
        const QJsonObject worst = comment(u"Do NOT approve"_s);
        const QJsonObject chatter = comment(u"cc\n"_s.repeated(40), {{u"stops_scripts"_s, false}});
        for (const QJsonObject &preview :
             {previewOf(itemsOf(50, true), {worst, warning(u"Odd."_s)}),
              previewOf(itemsOf(1), {chatter, worst, chatter})}) {
            serve(preview);
            Terminal terminal = open(u"approve "_s + idAt(0));
            QVERIFY2(terminal.has("[y/N]"), terminal.shown());
            VERIFY_MATCH(screenOf(terminal), uR"(\| Do NOT approve)"_s);
        }
    }

    void unselectedMembersGetTheirOwnQuestion()
    {
        QJsonArray items = itemsOf(50, true);
        QJsonArray ids;
        for (int index = 0; index < 10; ++index) {
            items[index] = with(items[index].toObject(), {{u"needs_opt_in"_s, true}});
            ids.append(idAt(index));
        }
        serve(with(previewOf(items, {warning(u"Odd."_s, {{u"request_ids"_s, ids},
                                                         {u"subject"_s, u"For ten"_s}})}),
                   {{u"partial_effect_text"_s, u"Nothing is written yet."_s}}));
        Terminal terminal = open(u"approve "_s + idAt(0));
        QVERIFY2(terminal.has("Include shop/s0, shop/s1, shop/s2 and 7 more despite the warning?"),
                 terminal.shown());
        VERIFY_MATCH(screenOf(terminal), u"For ten:\n +Warning: Odd."_s);
        QCOMPARE(QByteArray(terminal.shown()).count(" [warning]"), 10);
        terminal.type("n\n");
        QVERIFY2(terminal.hasNext("Nothing is written yet.") &&
                     terminal.hasNext("Approve 40 of the 50? [y/N]"),
                 terminal.shown());
        terminal.type("y\n");
        QCOMPARE(terminal.exitCode(), 6);
        QCOMPARE(sent(u"request_ids").first().toArray().size(), 40);
        QVERIFY(!sent(u"request_ids").first().toArray().contains(idAt(0)));
    }

    void approvingFiftyTakesAtMostTenRoundTrips()
    {
        // This is the worst case: a short ID, and an agent that never reports the keys.
        serve(with(previewOf(itemsOf(50, true)), {{u"is_refreshing"_s, true}}));
        Terminal terminal = open(u"approve "_s + idAt(0).first(8));
        QVERIFY2(terminal.has("Approve all 50? [y/N]"), terminal.shown());
        terminal.type("y\n");
        QVERIFY2(terminal.has("You approved 50 of 50."), terminal.shown());
        QCOMPARE(terminal.exitCode(), 0);
        QCOMPARE_LE(m_server->requests().size(), std::size_t{10});
    }

    void approvalWaitsUntilKeysAreReported()
    {
        for (const QString &line : {u"approve %1"_s, u"approve %1 --set"_s}) {
            const QJsonArray items = line.endsWith(u"--set") ? itemsOf(2, true) : itemsOf(1);
            const QJsonObject typo = warning(u"Misspelled."_s, {{u"stops_scripts"_s, true}});
            std::atomic<int> previews = 0;
            m_server = std::make_unique<ScriptedHttpServer>([&](const ScriptedRequest &) {
                const QJsonObject preview =
                    ++previews == 1 ? with(previewOf(items), {{u"is_refreshing"_s, true}})
                                    : previewOf(items, {typo});
                return ScriptedResponse{.body = QJsonDocument(preview).toJson()};
            });
            VERIFY_MATCH(run(line.arg(idAt(0))).ending(), u"(?s)^6 .*Misspelled"_s);
            QCOMPARE(sent(u"request_ids"), QJsonArray());
            m_server.reset();
        }
    }

    void refusalIsPrintedOnceAndAppearsInEveryRow()
    {
        for (const auto &[status, exitCode, results, detail] :
             {std::tuple(409, 6, u"failed failed"_s, "Too late."_ba),
              {503, 7, u"unknown unknown"_s, "Away."_ba}}) {
            serve(previewOf(itemsOf(2)), {}, status);
            const SbctlRun done = run(u"approve -o json %1 %2"_s.arg(idAt(0), idAt(1)));
            QCOMPARE(done.exitCode, exitCode);
            QCOMPARE(resultsOf(done), results);
            QCOMPARE(done.error.count(detail), 1);
            QVERIFY(done.json()[1][u"detail"].toString().contains(QString::fromUtf8(detail)));
        }
    }
};

QTEST_GUILESS_MAIN(TestSbctlDecisionLoop)
#include "tst_sbctl_decision_loop.moc"
