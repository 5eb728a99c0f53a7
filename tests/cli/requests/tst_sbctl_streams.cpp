// Streamed output: events and the complete audit trail.
#include "tests/cli/sbctl_fixture.h"

#include <QJsonObject>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::SbctlFixture;
using test::SbctlRun;

namespace {

std::vector<QJsonObject> linesOf(const QByteArray &out)
{
    std::vector<QJsonObject> lines;
    for (const QByteArray &line : out.split('\n')) {
        if (line.isEmpty())
            continue;
        const QJsonDocument document = QJsonDocument::fromJson(line);
        if (!document.isObject())
            qFatal("no object: %s", line.constData());
        lines.push_back(document.object());
    }
    return lines;
}

/// Running `sbctl events`.
struct Follower
{
    Follower(const SbctlFixture &fixture, const QString &person, const QStringList &arguments)
    {
        process.setProcessEnvironment(fixture.environmentOf(person));
        process.start(test::programPath(u"sbctl"_s), QStringList{u"events"_s} + arguments);
        if (!process.waitForStarted(test::deadlineMs))
            qFatal("sbctl does not start");
    }

    ~Follower()
    {
        process.kill();
        process.waitForFinished(test::deadlineMs);
    }

    QProcess process;
};

} // namespace

class TestSbctlStreams : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<SbctlFixture>();
        for (const QString &role : {u"admin"_s, u"approver"_s, u"developer"_s})
            m_fixture->login(role);
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void eventsAreStreamedAndResumeFromLastId()
    {
        Follower follower(*m_fixture, u"approver"_s, {u"--count"_s, u"2"_s, u"-o"_s, u"json"_s});
        // The command prints only events that occur after its start.
        for (int round = 0; round < 100 && follower.process.state() != QProcess::NotRunning;
             ++round) {
            (void)submit();
            (void)follower.process.waitForFinished(200);
        }
        QCOMPARE(follower.process.state(), QProcess::NotRunning);
        QCOMPARE(follower.process.exitCode(), 0);
        const auto events = linesOf(follower.process.readAllStandardOutput());
        QCOMPARE(events.size(), std::size_t(2));
        QCOMPARE(events[1].value("type"_L1).toString(), u"request.submit"_s);
        // --last-id continues after that event and prints missed ones.
        const QString missed = submit();
        const SbctlRun all = m_fixture->run(
            u"approver"_s, {u"events"_s, u"--last-id"_s, events[0].value("id"_L1).toString(),
                            u"--count"_s, u"1"_s, u"-o"_s, u"json"_s});
        QCOMPARE(all.exitCode, 0);
        QCOMPARE(linesOf(all.out).at(0).value("id"_L1), events[1].value("id"_L1));
        const SbctlRun table =
            m_fixture->run(u"approver"_s, {u"events"_s, u"--last-id"_s,
                                           events[1].value("id"_L1).toString(), u"--count=1"_s});
        QVERIFY2(table.out.contains("request.submit"), table.out.constData());
        QVERIFY(!missed.isEmpty());
    }

    void eventsReconnectAfterServerRestart()
    {
        const SbctlRun before = m_fixture->run(u"admin"_s, {u"audit"_s, u"export"_s});
        const QString last = linesOf(before.out).back().value("position"_L1).toString();
        Follower follower(*m_fixture, u"approver"_s, {u"--last-id"_s, last, u"--count"_s, u"2"_s});
        const QByteArray first = submit().toLatin1();
        QTRY_VERIFY(follower.process.peek(follower.process.bytesAvailable()).contains(first));
        m_fixture->programs.killServer();
        QTest::qWait(500);
        m_fixture->programs.startServer();
        const QString id = submit();
        QTRY_COMPARE(follower.process.state(), QProcess::NotRunning);
        QCOMPARE(follower.process.exitCode(), 0);
        QVERIFY(follower.process.readAllStandardOutput().contains(id.toLatin1()));
        QVERIFY(follower.process.readAllStandardError().contains("Retrying"));
    }

    /// Ends without another event, e.g. before `| grep -m1`.
    void eventsExitCleanlyWhenPipeCloses()
    {
        QProcess pipe;
        pipe.setProcessEnvironment(m_fixture->environmentOf(u"approver"_s));
        pipe.start(u"bash"_s, {u"-o"_s, u"pipefail"_s, u"-c"_s,
                               u"timeout %1 \"$0\" events | true"_s.arg(test::deadlineMs / 1000),
                               test::programPath(u"sbctl"_s)});
        QVERIFY(pipe.waitForFinished(test::deadlineMs));
        QCOMPARE(pipe.exitCode(), 0);
        QCOMPARE(pipe.readAllStandardError(), QByteArray());
    }

    /// A reader that closes the pipe is not an error. A full disk is.
    void outputErrorFailsCommandUnlessClosedPipeLosesNoSecret_data()
    {
        QTest::addColumn<QString>("command");
        QTest::addColumn<int>("exitCode");
        QTest::addColumn<bool>("printsError");
        QTest::newRow("a list") << u"\"$0\" role list | true"_s << 0 << false;
        QTest::newRow("an export") << u"\"$0\" audit export | head -1 >/dev/null"_s << 0 << false;
        QTest::newRow("help") << u"\"$0\" --help | true"_s << 0 << false;
        QTest::newRow("a list, full") << u"\"$0\" role list >/dev/full"_s << 1 << true;
        QTest::newRow("an export, full") << u"\"$0\" audit export >/dev/full"_s << 1 << true;
        QTest::newRow("an agent's secret")
            << u"\"$0\" agent create x --store eu | true"_s << 1 << true;
        QTest::newRow("a password")
            << u"\"$0\" user add x@example.org -o json | true"_s << 1 << true;
        QTest::newRow("a secret that is shown once")
            << u"\"$0\" token create admin@secret-broker.dev x | true"_s << 1 << true;
    }

    void outputErrorFailsCommandUnlessClosedPipeLosesNoSecret()
    {
        QFETCH(QString, command);
        QFETCH(int, exitCode);
        QFETCH(bool, printsError);
        QProcess shell;
        shell.setProcessEnvironment(m_fixture->environmentOf(u"admin"_s));
        shell.start(u"bash"_s,
                    {u"-o"_s, u"pipefail"_s, u"-c"_s, command, test::programPath(u"sbctl"_s)});
        QVERIFY(shell.waitForFinished(test::deadlineMs));
        const QByteArray error = shell.readAllStandardError();
        QCOMPARE(shell.exitCode(), exitCode);
        QVERIFY2(error.contains("Cannot write to standard output") == printsError,
                 error.constData());
    }

    void invalidCountIsUsageError()
    {
        QCOMPARE(m_fixture->run(u"approver"_s, {u"events"_s, u"--count"_s, u"x"_s}).exitCode, 2);
        QCOMPARE(m_fixture->run(u"stranger"_s, {u"events"_s}).exitCode, 3);
    }

    void auditExportSupportsCursorLimitAndFilters()
    {
        const SbctlRun all = m_fixture->run(u"admin"_s, {u"audit"_s, u"export"_s});
        QCOMPARE(all.exitCode, 0);
        const auto rows = linesOf(all.out);
        QVERIFY(rows.size() > 5);
        const SbctlRun first =
            m_fixture->run(u"admin"_s, {u"audit"_s, u"export"_s, u"--limit"_s, u"3"_s});
        const auto some = linesOf(first.out);
        QCOMPARE(some.size(), std::size_t(3));
        QVERIFY(some == std::vector<QJsonObject>(rows.begin(), rows.begin() + 3));
        const SbctlRun rest =
            m_fixture->run(u"admin"_s, {u"audit"_s, u"export"_s, u"--cursor"_s,
                                        some.back().value("position"_L1).toString()});
        QVERIFY(linesOf(rest.out).size() >= rows.size() - 3);
        QVERIFY(linesOf(rest.out)[0] == rows[3]);
        const SbctlRun filtered =
            m_fixture->run(u"admin"_s, {u"audit"_s, u"export"_s, u"--action"_s, u"request.submit"_s,
                                        u"--since"_s, u"2020-01-01T00:00:00+01:00"_s});
        QVERIFY(!filtered.out.isEmpty());
        for (const QJsonObject &row : linesOf(filtered.out))
            QCOMPARE(row.value("action"_L1).toString(), u"request.submit"_s);
        QCOMPARE(m_fixture->run(u"developer"_s, {u"audit"_s, u"export"_s}).exitCode, 4);
        QCOMPARE(
            m_fixture->run(u"admin"_s, {u"audit"_s, u"export"_s, u"--limit"_s, u"x"_s}).exitCode,
            1);
    }

private:
    QString submit()
    {
        const SbctlRun made = m_fixture->run(
            u"developer"_s, {u"request"_s, u"read"_s, u"file"_s, u"cli/events"_s, u"--key"_s,
                             u"K"_s, u"--justification"_s, u"look"_s, u"-o"_s, u"json"_s});
        if (made.exitCode != 0)
            qFatal("submit: %s", made.error.constData());
        return made.json().toObject().value("id"_L1).toString();
    }

    std::unique_ptr<SbctlFixture> m_fixture;
};

QTEST_GUILESS_MAIN(TestSbctlStreams)
#include "tst_sbctl_streams.moc"
