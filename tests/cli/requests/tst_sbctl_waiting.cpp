// Commands that wait for requests only make a call when something has changed.
#include "tests/cli/requests/folder_site.h"

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test;

class TestSbctlWaiting : public QObject
{
    Q_OBJECT

    std::unique_ptr<FolderSite> m_site;

    /// Returns how many calls for single requests and lists of requests have returned a body.
    qsizetype fetches()
    {
        static const QRegularExpression fetch(
            uR"re("GET","route":"/api/v1/requests(/\{id\})?".*"status":200)re"_s);
        return QString::fromUtf8(m_site->sbctl.programs.logs()).count(fetch);
    }

    /// Returns once the command has fetched the pending request, and had time to poll for it.
    std::unique_ptr<Terminal> startWaiting(const QString &line)
    {
        const qsizetype before = fetches();
        auto terminal = m_site->open(line);
        if (!terminal->has("Pending") || !waitUntil([&] { return fetches() > before; }))
            qFatal("The command isn't waiting: %s", terminal->shown());
        QTest::qWait(1500);
        return terminal;
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_site = std::make_unique<FolderSite>();
        for (const QString &name : {u"A"_s, u"B"_s, u"C"_s})
            m_site->parameters.put(u"/shop/prod/few/"_s + name, "value-of-" + name.toLatin1());
        for (int number = 1; number <= 52; ++number)
            m_site->parameters.put(u"/shop/prod/many/P%1"_s.arg(number), "value");
        m_site->start();
    }

    void cleanupTestCase() { m_site.reset(); }

    void commandsFetchOncePerChange_data()
    {
        QTest::addColumn<QString>("line");
        QTest::newRow("read") << u"read params:/shop/prod/few/A --reason x"_s;
        QTest::newRow("set") << u"run --secret params:/shop/prod/few/ --all --reason x -- true"_s;
    }

    void commandsFetchOncePerChange()
    {
        QFETCH(const QString, line);
        const qsizetype before = fetches();
        const auto command = startWaiting(line);
        QCOMPARE(fetches() - before, 1);
        const QStringList ids = m_site->pending();
        m_site->approve(ids);
        QVERIFY2(command->exitCode() == 0, command->shown());
        // At most one for each vote, and one for the result.
        QCOMPARE_LE(fetches() - before, ids.size() + 2);
    }

    void watchEndsAtRejection()
    {
        const QString id = m_site->json(u"request read params:/shop/prod/few/B --reason x"_s)
                               .value(u"id")
                               .toString();
        const qsizetype before = fetches();
        const auto watch = startWaiting(u"request watch "_s + id);
        QCOMPARE(fetches() - before, 1);
        QCOMPARE(m_site->sbctl.runLine(u"approver"_s, u"reject %1 --reason no"_s.arg(id)).exitCode,
                 0);
        QVERIFY2(watch->exitCode() == 1 && watch->has("Rejected"), watch->shown());
    }

    void rejectionInLaterSetIsNoticedWhileFirstIsPending()
    {
        const auto rejectNewest = [&] {
            QTRY_COMPARE(m_site->pending().size(), 52);
            const QString path = u"/api/v1/requests/%1/reject"_s.arg(m_site->pending().last());
            QCOMPARE(m_site->sbctl.programs
                         .call("POST", path, u"approver"_s, R"({"reason":"not today"})")
                         .status,
                     200);
        };
        const auto run =
            startWaiting(u"run --secret params:/shop/prod/many/ --all --reason x -- true"_s);
        rejectNewest();
        QVERIFY2(run->exitCode() != 0 && run->has("Rejected"), run->shown());

        QByteArray lines;
        for (int number = 1; number <= 52; ++number)
            lines += "P" + QByteArray::number(number) + "=n3w\n";
        const auto change =
            m_site->open(u"change params:/shop/prod/many/ --reason x --yes --wait --env-file "_s +
                         m_site->fileWith(lines));
        rejectNewest();
        QVERIFY2(change->has("not today"), change->shown());
        VERIFY_MATCH(m_site->run(u"request cancel "_s + m_site->pending().first()), u"^0 "_s);
        QVERIFY2(change->exitCode() == 1 && change->has("2 of 2 sets"), change->shown());
    }

    void correctedMemberEndsTheCommand()
    {
        const auto run =
            startWaiting(u"run --secret params:/shop/prod/few/ --all --reason x -- true"_s);
        VERIFY_MATCH(m_site->run(u"request correct %1 --reason y"_s.arg(m_site->pending().last())),
                     u"^0 "_s);
        QVERIFY2(run->exitCode() != 0 && run->has("replaced by the corrected request"),
                 run->shown());
    }
};

QTEST_GUILESS_MAIN(TestSbctlWaiting)
#include "tst_sbctl_waiting.moc"
