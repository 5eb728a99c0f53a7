// sbctl asks for a recent login when a call needs one, and goes on with the call.
#include "tests/cli/sbctl_fixture.h"
#include "tests/support/programs/terminal.h"
#include "tests/support/services/postgres_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestSbctlReauthentication : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void approvalContinuesAfterPasswordPrompt()
    {
        SbctlFixture fixture;
        for (const QString &role : {u"admin"_s, u"approver"_s, u"developer"_s})
            fixture.login(role);
        const SbctlRun ruled = fixture.run(
            u"admin"_s, {u"workflow"_s, u"update"_s, u"standard"_s, u"--fresh-login"_s, u"15m"_s});
        QVERIFY2(ruled.exitCode == 0, ruled.error.constData());
        const SbctlRun made =
            fixture.run(u"developer"_s,
                        {u"request"_s, u"patch"_s, u"file"_s, u"app/db"_s, u"--value-stdin"_s,
                         u"K"_s, u"--justification"_s, u"rotation"_s, u"-o"_s, u"json"_s},
                        "v");
        const QString id = made.json()[u"id"].toString();
        runSql(fixture.programs.databaseUrl(),
               "UPDATE sessions SET proven_at = now() - interval '1 hour'");
        const QStringList approve{u"request"_s,   u"approve"_s,      id,
                                  u"--comment"_s, u"long thought"_s, u"--yes"_s};

        Terminal terminal(programPath(u"sbctl"_s), approve, fixture.environmentOf(u"approver"_s),
                          100);
        QVERIFY2(terminal.has("Password for approver@secret-broker.dev: "), terminal.shown());
        terminal.type(fixture.passwordOf(u"approver"_s).toUtf8() + '\n');
        QVERIFY2(terminal.has("Approved."), terminal.shown());
        QCOMPARE(terminal.exitCode(), 0);
        const SbctlRun shown = fixture.run(u"developer"_s, {u"request"_s, u"show"_s, id});
        QVERIFY2(shown.out.contains("long thought"), shown.out.constData());
    }
};

QTEST_GUILESS_MAIN(TestSbctlReauthentication)
#include "tst_sbctl_reauthentication.moc"
