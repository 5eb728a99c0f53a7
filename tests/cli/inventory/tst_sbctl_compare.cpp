// `sbctl compare` with real agents for Parameter Store, Azure and files.
#include "tests/cli/requests/folder_site.h"

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestSbctlCompare : public QObject
{
    Q_OBJECT

    std::unique_ptr<FolderSite> m_site;
    const QString m_apps = u"compare files:staging/app files:live/app"_s;

    SbctlRun run(const QString &line) { return m_site->sbctl.runLine(u"developer"_s, line); }

    void writeSecret(const QString &folder, const QByteArray &json)
    {
        QVERIFY(QDir(m_site->files.path()).mkpath(folder));
        QFile file(m_site->files.filePath(folder + u"/app.json"_s));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(json);
    }

    /// Returns how many calls the server has received from anyone but agents and this function.
    int userCalls()
    {
        const QRegularExpression series(
            uR"(sb_http_requests_total\{[^\n]*route="/api/v1/(?!agents/)[^\n]* (\d+)\n)"_s);
        const QString metrics =
            QString::fromUtf8(m_site->sbctl.programs.call("GET", u"/metrics"_s, u"admin"_s).body);
        int calls = 0;
        for (const QRegularExpressionMatch &match : series.globalMatch(metrics))
            calls += match.captured(1).toInt();
        return calls;
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_site = std::make_unique<FolderSite>();
        writeSecret(
            u"staging"_s,
            R"({"LOG_LEVEL": "info", "SEARCH_KEY": "s3arch", "TIMEOUT_MS": 5000, "TOKEN": "t0ken"})");
        writeSecret(u"live"_s, R"({"LOG_LEVEL": "info", "TIMEOUT_MS": 3000, "TOKEN": "t0ken"})");
        for (int number = 0; number < 50; ++number) {
            for (const QString &folder : {u"one"_s, u"two"_s})
                m_site->parameters.put(u"/many/%1/%2/LOG_LEVEL"_s.arg(folder).arg(number), "info");
        }
        m_site->parameters.put(u"/web/staging/log-level"_s, "debug");
        m_site->parameters.put(u"/web/staging/TIMEOUT_MS"_s, "5000");
        m_site->parameters.put(u"/web/live/LOG_LEVEL"_s, "info");
        m_site->parameters.put(u"/shop/prod/TOKEN"_s, "t0ken");
        m_site->azure.put(u"web-log-level"_s, "debug");
        m_site->start();
        VERIFY_MATCH(m_site->asAdmin(u"workflow update standard --plain LOG_LEVEL --plain "
                                     u"TIMEOUT_MS --yes"_s),
                     u"^0 "_s);
    }

    void cleanupTestCase() { m_site.reset(); }

    void pipeGetsOnlyTheTable()
    {
        const SbctlRun differences = run(m_apps);
        QCOMPARE(differences.out, "KEY         STAGING  LIVE\n"
                                  "SEARCH_KEY  hidden   missing\n"
                                  "TIMEOUT_MS  5000     3000\n");
        QCOMPARE(differences.ending(),
                 u"1 sbctl: 1 plain key is the same. 1 hidden key was not compared.\n"_s);
        VERIFY_MATCH(QString::fromUtf8(run(m_apps + u" --all"_s).out),
                     u"\nLOG_LEVEL +info +info\n(?s:.*)\nTOKEN +hidden +hidden\n$"_s);
        QCOMPARE(m_site->requestCount(), 0);
    }

    void jsonHasEveryRowWithTypes()
    {
        const SbctlRun json = run(m_apps + u" -o json"_s);
        QCOMPARE(json.ending(), u"1 "_s);
        QCOMPARE(json.json()[u"rows"][2][u"left"][u"value"][u"type"].toString(), u"number"_s);
        QVERIFY(json.out.contains("TOKEN") && !json.out.contains("t0ken"));
    }

    void longValuesAreNotTruncatedAtTerminal()
    {
        const QByteArray start(150, 'x');
        writeSecret(u"staging"_s, R"({"LOG_LEVEL": ")" + start + R"(1"})");
        writeSecret(u"live"_s, R"({"LOG_LEVEL": ")" + start + R"(2\u001b[2J"})");
        const auto terminal = m_site->open(m_apps);
        QCOMPARE(terminal->exitCode(), 1);
        QVERIFY2(terminal->has("  STAGING  " + start + '1'), terminal->shown());
        QVERIFY2(!QByteArray(terminal->shown()).contains("\x1b[2J"), terminal->shown());
    }

    void parametersAreMatchedByName()
    {
        const QString line = u"compare /web/staging/ /web/live/"_s;
        VERIFY_MATCH(m_site->run(line),
                     u"(?s)^1 .*\nTIMEOUT_MS +5000 +missing\nlog-level +debug +info\n$"_s);
        // Neither change has been discovered.
        m_site->parameters.put(u"/web/live/TIMEOUT_MS"_s, "5000");
        m_site->parameters.put(u"/web/live/LOG_LEVEL"_s, "debug");
        VERIFY_MATCH(m_site->run(line), u"^0 sbctl: No differences found. 2 plain keys are"_s);
        VERIFY_MATCH(m_site->run(u"compare /web/staging/ azure:web-* --all"_s),
                     u"(?s)^1 .*\nTIMEOUT_MS +5000 +missing\nlog-level +debug +hidden\n$"_s);
    }

    void newFolderHasItsPlainKeys()
    {
        const QString line = u"compare /web/staging/ /web/lvie/"_s;
        VERIFY_MATCH(m_site->run(line),
                     u"(?s)^1 .*any known secret.\n.*Did you mean “/web/live/”"_s);
        const QJsonValue right = run(line + u" -o json"_s).json()[u"rows"][0][u"right"];
        QCOMPARE(right[u"state"].toString(), u"missing"_s);
        QVERIFY(right[u"is_listed"].toBool());
    }

    void largeFoldersTakeTwoCalls()
    {
        const int before = userCalls();
        VERIFY_MATCH(m_site->run(u"compare /many/one/ /many/two/"_s),
                     u"^0 .* 50 plain keys are the same"_s);
        // On a very busy machine, the second call can time out once.
        const int calls = userCalls() - before;
        QVERIFY2(calls == 2 || calls == 3, qPrintable(QString::number(calls)));
    }

    void incompleteComparisonNeverSucceeds()
    {
        m_site->parameters.intercept([](const QByteArray &) {
            return std::optional(
                AwsFault{.kind = AwsFault::Kind::Refused, .type = "AccessDeniedException"});
        });
        VERIFY_MATCH(m_site->run(u"compare /web/staging/ /web/live/"_s),
                     u"(?s)^7 .*incomplete.*couldn't read.*\nlog-level +unknown +unknown\n$"_s);
    }
};

QTEST_GUILESS_MAIN(TestSbctlCompare)
#include "tst_sbctl_compare.moc"
