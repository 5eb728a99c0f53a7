// What sbctl tells people about a request, and what programs get instead.
#include "tests/cli/sbctl_bench.h"
#include "tests/e2e/terminal.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestSbctlRequestView : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<SbctlBench> m_bench;

    /// Returns the output in a pipe.
    QByteArray piped(const QString &person, const QString &command)
    {
        const SbctlRun done = m_bench->run(person, command.split(u' '));
        if (done.exitCode != 0)
            qFatal("%s: %s", qPrintable(command), done.error.constData());
        return done.out;
    }

    /// Returns the output at a terminal.
    QByteArray seen(const QString &person, const QString &command, unsigned short columns = 160)
    {
        Terminal terminal(programPath(u"sbctl"_s), command.split(u' '),
                          m_bench->environmentOf(person), columns);
        if (terminal.exitCode() != 0)
            qFatal("%s: %s", qPrintable(command), terminal.shown());
        return terminal.shown();
    }

    QString submit(const QString &what)
    {
        const QByteArray made =
            piped(u"developer"_s, u"request %1 --justification test -o json"_s.arg(what));
        return QJsonDocument::fromJson(made)[u"id"].toString();
    }

    void carryOut(const QString &id)
    {
        piped(u"approver"_s, u"request approve "_s + id);
        piped(u"developer"_s, u"request watch "_s + id);
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_bench = std::make_unique<SbctlBench>(
            ProgramBench::Environment{{u"SB_CLAIM_INTERVAL"_s, u"100ms"_s},
                                      {u"SB_PUBLIC_URL"_s, u"https://broker.example.org"_s}});
        for (const QString &role : {u"admin"_s, u"approver"_s, u"developer"_s})
            m_bench->login(role);
        m_bench->programs.startAgent();
        piped(u"admin"_s, u"project create shop"_s);
        piped(u"admin"_s, u"environment create shop live --type prod"_s);
        piped(
            u"admin"_s,
            u"environment set-targets shop/live --target provider_type=file,secret_ref_prefix=db"_s);
    }

    void cleanupTestCase() { m_bench.reset(); }

    void approversSeeWhatMattersAndNoVersionsOfFiles()
    {
        const QString id = submit(u"patch file db --generate PASSWORD"_s);
        const QString show = u"request show "_s + id;
        const QByteArray first = seen(u"approver"_s, show);
        QVERIFY2(first.contains("live (production)"), first.constData());
        QVERIFY2(first.contains("First request of Developer for this project."), first.constData());
        QVERIFY(seen(u"approver"_s, u"request list --inbox"_s, 110).contains("production"));
        const QByteArray link = "https://broker.example.org/requests/" + id.toUtf8();
        QVERIFY(seen(u"approver"_s, show, 60).contains(link));
        QVERIFY(piped(u"approver"_s, show).endsWith(link + '\n'));
        carryOut(id);

        QVERIFY(piped(u"developer"_s, show).contains("version after"));
        QVERIFY(!seen(u"developer"_s, show).contains("version"));
        const QByteArray version =
            QJsonDocument::fromJson(piped(u"developer"_s, show + u" -o json"_s))[u"version_after"]
                .toString()
                .toUtf8();
        QVERIFY(!seen(u"developer"_s, u"request timeline "_s + id).contains(version));
    }

    void waitingValuesAreReadyToRevealForPeople()
    {
        const QString id = submit(u"read file db"_s);
        const QString show = u"request show "_s + id;
        const QByteArray asked = seen(u"approver"_s, show);
        QVERIFY2(asked.contains("Last changed through Secret Broker"), asked.constData());
        QVERIFY(!asked.contains("First request"));
        carryOut(id);
        for (const QString &command : {show, u"request list"_s}) {
            QVERIFY(seen(u"developer"_s, command).contains("ready to reveal"));
            QVERIFY(!piped(u"developer"_s, command).contains("ready to reveal"));
            QVERIFY(!seen(u"developer"_s, command + u" -o json"_s).contains("ready to reveal"));
        }
        piped(u"developer"_s, u"reveal "_s + id);
        QVERIFY(seen(u"developer"_s, show).contains("executed"));
    }
};

QTEST_GUILESS_MAIN(TestSbctlRequestView)
#include "tst_sbctl_request_view.moc"
