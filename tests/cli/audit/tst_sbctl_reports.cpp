// `sbctl report`, and ticket numbers in options and configuration files.
#include "shared/codec/csv_text.h"
#include "tests/cli/sbctl_fixture.h"
#include "tests/cli/text_checks.h"
#include "tests/support/fakes/scripted_http_server.h"
#include "tests/support/programs/terminal.h"

#include <QJsonArray>

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestSbctlReports : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<SbctlFixture> m_fixture;

    SbctlRun admin(const QString &line, const QByteArray &input = {})
    {
        return m_fixture->runLine(u"admin"_s, line, input);
    }

    /// The approver has that role too.
    SbctlRun auditor(const QString &line) { return m_fixture->runLine(u"approver"_s, line); }

    SbctlRun ask(const QString &justification)
    {
        return m_fixture->run(u"developer"_s, {u"request"_s, u"read"_s, u"file"_s, u"app/db"_s,
                                               u"--justification="_s + justification});
    }

    QJsonObject workflow() { return admin(u"workflow show standard -o json"_s).json().toObject(); }

    /// Runs the command against a server that has two pages, of which the second has this status.
    SbctlRun withTwoPages(const QString &line, int status,
                          const QByteArray &row = "{\"email\":\"a@example.org\"}")
    {
        const ScriptedHttpServer server([status,
                                         row](const ScriptedRequest &request) -> ScriptedResponse {
            const QByteArray page =
                R"({"items":[)" + row + R"(],"archive_note":"Some were archived."})";
            if (request.target.contains("cursor=next"))
                return {.status = status,
                        .body = status == 200 ? page : R"({"error":"forbidden"})"_ba};
            return {.headers = {{"Link", R"(</api/v1/reports/access?cursor=next>; rel="next")"}},
                    .body = page};
        });
        QFile token(m_fixture->programs.directory() + u"/token"_s);
        if (!token.open(QIODevice::WriteOnly) || token.write("sbt_scripted") < 0 ||
            !token.setPermissions(QFile::ReadOwner | QFile::WriteOwner))
            qFatal("cannot write the token");
        token.close();
        m_fixture->variables[u"SB_TOKEN_FILE"_s] = token.fileName();
        const SbctlRun run = auditor(line + u" --server "_s + server.url().toString());
        m_fixture->variables.clear();
        return run;
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<SbctlFixture>();
        for (const QString &role : {u"admin"_s, u"developer"_s, u"approver"_s})
            m_fixture->login(role);
        QCOMPARE(admin(u"grant add approver@secret-broker.dev auditor"_s).ending(), u"0 "_s);
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void csvCellsAreEscapedAgainstFormulaInjection_data()
    {
        QTest::addColumn<QString>("cell");
        QTest::addColumn<QByteArray>("written");
        QTest::newRow("plain") << u"a - b=c"_s << "a - b=c"_ba;
        QTest::newRow("plus") << u"+1"_s << "'+1"_ba;
        QTest::newRow("minus") << u"-1"_s << "'-1"_ba;
        QTest::newRow("at") << u"@A1"_s << "'@A1"_ba;
        QTest::newRow("tab") << u"\tx"_s << "\"'\tx\""_ba;
        QTest::newRow("return") << u"\rx"_s << "\"'\rx\""_ba;
        QTest::newRow("after spaces") << u"  =1"_s << "  '=1"_ba;
        QTest::newRow("after a semicolon") << u"a;=1"_s << R"("a;'=1")"_ba;
        QTest::newRow("in quotes after a line") << u"a\n\"=1"_s << "\"a\n\"\"'=1\""_ba;
    }

    void csvCellsAreEscapedAgainstFormulaInjection()
    {
        QFETCH(QString, cell);
        QFETCH(QByteArray, written);
        QCOMPARE(sb::codec::csvRow({u"x"_s, cell}), QByteArray("x," + written + "\r\n"));
    }

    void ticketRequiredByWorkflowAppearsInReport()
    {
        QCOMPARE(
            admin(
                uR"(workflow update standard --justification-pattern OPS-[0-9]+ --justification-hint "Name the ticket")"_s)
                .exitCode,
            0);
        VERIFY_MATCH(ask(u"because"_s).ending(),
                     u"^1 .*must include a ticket number. Name the ticket\\."_s);
        QCOMPARE(ask(u"=1+1, for OPS-12"_s).exitCode, 0);
        const QString csv = QString::fromUtf8(auditor(u"report requests --since 1h -o csv"_s).out);
        VERIFY_MATCH(
            csv,
            uR"(^id,created_at,requester,.*\r\n[-0-9a-f]{36},[-0-9T:]{19}Z,developer@.*,"'=1\+1, for OPS-12",OPS-12,standard,.*\r\n$)"_s);
        QCOMPARE(auditor(u"report requests -o json"_s).json()[0][u"justification"],
                 u"=1+1, for OPS-12"_s);
        VERIFY_MATCH(m_fixture->shownBy(u"approver"_s, u"report requests"_s),
                     u"read +app/db +pending"_s);
        QCOMPARE(auditor(u"report requests --environment-type prod -o json"_s).json(),
                 QJsonArray());
        QCOMPARE(m_fixture->runLine(u"developer"_s, u"report requests"_s).exitCode, 4);
        QCOMPARE(admin(u"workflow update standard --justification-pattern none --yes"_s).exitCode,
                 0);
        QVERIFY(!workflow().contains(u"justification_pattern"));
        QCOMPARE(workflow()[u"justification_hint"], u"Name the ticket"_s);
    }

    void applySetsAndRemovesTicketPattern()
    {
        const QByteArray plain = "workflows:\n  - name: standard\n    is_default: true\n";
        const QByteArray ruled =
            plain + "    justification_pattern: '[A-Z]+-\\d+'\n    justification_hint: Name it\n";
        QCOMPARE(admin(u"apply --yes -f -"_s, ruled).exitCode, 0);
        QCOMPARE(workflow()[u"justification_pattern"], u"[A-Z]+-\\d+"_s);
        QCOMPARE(admin(u"diff -f -"_s, admin(u"export"_s).out).exitCode, 0);
        QCOMPARE(admin(u"apply --yes --weaken -f -"_s, plain).exitCode, 0);
        QVERIFY(!workflow().contains(u"justification_pattern") &&
                !workflow().contains(u"justification_hint"));
    }

    void auditorCanFilterAccessReportByProjectName()
    {
        for (const QString &project : {u"shop"_s, u"portal"_s}) {
            QCOMPARE(admin(u"project create "_s + project).exitCode, 0);
            QCOMPARE(admin(u"grant add developer@secret-broker.dev approver --scope project="_s +
                           project)
                         .exitCode,
                     0);
        }
        const QString table = QString::fromUtf8(auditor(u"report access --project shop"_s).out);
        VERIFY_MATCH(
            table,
            u"^EMAIL .*\nadmin@secret-broker.dev +yes +admin +everywhere(.*\n)+.* project=shop"_s);
        QVERIFY(!table.contains(u"portal"));
        QCOMPARE(auditor(u"report access --project nowhere"_s).exitCode, 5);
    }

    void reportPrintsAllPagesOrNothing()
    {
        const SbctlRun json = withTwoPages(u"report access -o json"_s, 200);
        QCOMPARE(json.ending(), u"0 sbctl: Some were archived.\n"_s);
        QCOMPARE(json.json().toArray().size(), 2);
        QCOMPARE(withTwoPages(u"report access -o csv"_s, 200).out.count("\r\n"), 3);
        const SbctlRun broken = withTwoPages(u"report access -o csv"_s, 403);
        QCOMPARE(broken.exitCode, 4);
        QCOMPARE(broken.out, QByteArray());
        // It is no folder.
        m_fixture->variables[u"TMPDIR"_s] = m_fixture->programs.directory() + u"/token"_s;
        VERIFY_MATCH(auditor(u"report access"_s).ending(), u"^1 .*Set TMPDIR"_s);
        m_fixture->variables.clear();
    }

    void knownValuesReportFailsIfRequestsWereArchived()
    {
        QCOMPARE(withTwoPages(u"report known-values"_s, 200, "").ending(),
                 u"1 sbctl: Some were archived.\n"_s);
    }

    void knownValuesReportExplainsUnclearStateInTerminal()
    {
        const ScriptedHttpServer server([](const ScriptedRequest &) -> ScriptedResponse {
            return {
                .body =
                    R"({"items":[{"user":"ada@example.org","secret":"shop/production/db",)"
                    R"("key":"PASSWORD","all_keys":false,"known_by":"revealed","state":"unclear",)"
                    R"("known_at":"2026-03-02T10:00:00Z","note":"undo of an archived change",)"
                    R"("request_id":"1f0c9a77-0000-4000-8000-000000000001","provider":"file",)"
                    R"("path":"shop/production/db","secret_id":"1f0c9a77-0000-4000-8000-000000000002",)"
                    R"("user_id":"1f0c9a77-0000-4000-8000-000000000003",)"
                    R"("id":"1f0c9a77-0000-4000-8000-000000000004"}]})"_ba};
        });
        QFile token(m_fixture->programs.directory() + u"/terminal-token"_s);
        QVERIFY(token.open(QIODevice::WriteOnly) && token.write("sbt_scripted") > 0 &&
                token.setPermissions(QFile::ReadOwner | QFile::WriteOwner));
        token.close();
        QProcessEnvironment environment = m_fixture->environmentOf(u"approver"_s);
        environment.insert(u"SB_TOKEN_FILE"_s, token.fileName());
        environment.insert(u"SB_SERVER"_s, server.url().toString());
        Terminal terminal(programPath(u"sbctl"_s), {u"report"_s, u"known-values"_s}, environment);
        QVERIFY2(terminal.exitCode() == 1 &&
                     terminal.has("PASSWORD in shop/production/db is unclear for ada@example.org: "
                                  "undo of an archived change"),
                 terminal.shown());
    }

    /// The last one, because it disables the developer.
    void knownValuesReportFailsUntilValuesAreReplaced()
    {
        m_fixture->startAgent();
        const auto change = [&](const QString &who, const QString &how, const QByteArray &input) {
            const QString line =
                u"request patch file left/db --justification test -o json "_s + how;
            const QString id = m_fixture->runLine(who, line, input).json()[u"id"].toString();
            return m_fixture->runLine(u"approver"_s, u"request approve "_s + id).exitCode == 0 &&
                   m_fixture->runLine(who, u"request watch "_s + id).exitCode == 0;
        };
        const QString report = u"report known-values developer@secret-broker.dev"_s;
        QVERIFY(change(u"developer"_s, u"--value-stdin K"_s, "typed"));
        const SbctlRun known = auditor(report);
        QCOMPARE(known.ending(),
                 u"1 sbctl: developer@secret-broker.dev knows 1 value that is in use.\n"_s);
        VERIFY_MATCH(
            QString::fromUtf8(known.out),
            u"^SECRET +KEY +KNOWN BY +STATE +OPEN CHANGE +NOTE\n\\S*left/db +K +typed [-0-9]{10} +current"_s);
        QCOMPARE(auditor(u"report known-values"_s).exitCode, 0);
        QCOMPARE(auditor(u"report known-values nobody@example.org"_s).exitCode, 5);
        QCOMPARE(
            m_fixture->run(u"approver"_s, {u"report"_s, u"known-values"_s, QString()}).exitCode, 2);

        const SbctlRun disabled = admin(u"user disable developer@secret-broker.dev"_s);
        QCOMPARE(disabled.out, "disabled\n"_ba);
        VERIFY_MATCH(disabled.ending(),
                     u"^0 .* knows 1 value that is in use. To list them: sbctl "_s + report);
        const SbctlRun all = auditor(u"report known-values -o csv"_s);
        QCOMPARE(all.exitCode, 1);
        VERIFY_MATCH(
            QString::fromUtf8(all.out),
            u"^user,secret,key,.*\r\ndeveloper@secret-broker.dev,\\S*left/db,K,no,typed,"_s);

        QVERIFY(change(u"admin"_s, u"--value-stdin K"_s, "another"));
        const SbctlRun replaced = auditor(report + u" -o json"_s);
        QCOMPARE(replaced.exitCode, 0);
        QCOMPARE(replaced.json()[0][u"state"], u"replaced"_s);
    }
};

QTEST_GUILESS_MAIN(TestSbctlReports)
#include "tst_sbctl_reports.moc"
