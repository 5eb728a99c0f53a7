// `sbctl protect`.
#include "tests/cli/sbctl_fixture.h"
#include "tests/cli/text_checks.h"
#include "tests/support/programs/terminal.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::SbctlFixture;
using test::SbctlRun;

class TestSbctlProtect : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void showsThePlanAndNamesTheMissingOption()
    {
        SbctlFixture fixture;
        fixture.programs.startAgent();
        fixture.login(u"admin"_s);
        const auto run = [&](const QString &line) { return fixture.runLine(u"admin"_s, line); };
        QTRY_COMPARE(run(u"store list -o json"_s).json().toArray().size(), 1);
        const auto exported = [&] { return QString::fromUtf8(run(u"export"_s).out); };
        const QString protect = u"protect shop/prod/ --approver approver@secret-broker.dev "_s;

        VERIFY_MATCH(run(u"protect shop/prod/"_s).ending(), u"^2 .*--approver-group"_s);
        VERIFY_MATCH(run(protect + u"--approvals two"_s).ending(), u"^2 .*must be a number"_s);
        VERIFY_MATCH(run(protect).ending(), u"^6 .*pass --anyway"_s);
        const SbctlRun tried = run(protect + u"--anyway --dry-run"_s);
        QCOMPARE(tried.exitCode, 0);
        VERIFY_MATCH(QString::fromUtf8(tried.out), u"Create the role “shop/prod approvers”"_s);
        VERIFY_MATCH(QString::fromUtf8(tried.out + tried.error),
                     u"too few others are left to approve"_s);
        QVERIFY(!exported().contains(u"shop"_s));

        const SbctlRun saved = run(protect + u"--anyway --approvals 2 --production"_s);
        VERIFY_MATCH(saved.ending(), u"^0 .*Warning: "_s);
        VERIFY_MATCH(QString::fromUtf8(saved.out), u"Saved\\. .* need 2 of shop/prod approvers"_s);
        VERIFY_MATCH(exported(), u"approver_role: .?shop/prod approvers"_s);
        VERIFY_MATCH(run(protect + u"--anyway"_s).ending(), u"^6 .*pass --weaken"_s);
        QVERIFY(run(protect + u"--anyway --weaken -o json"_s).json()[u"is_saved"].toBool());
    }

    void asksBeforeItOutranksThePolicyForProduction()
    {
        SbctlFixture fixture;
        fixture.programs.startAgent();
        fixture.login(u"admin"_s);
        const auto run = [&](const QString &line) { return fixture.runLine(u"admin"_s, line); };
        QTRY_COMPARE(run(u"store list -o json"_s).json().toArray().size(), 1);
        QCOMPARE(run(u"workflow create three --min-approvers 3"_s).exitCode, 0);
        QCOMPARE(run(u"policy create production --workflow three --match environment_type=prod"_s)
                     .exitCode,
                 0);

        test::Terminal terminal(
            test::programPath(u"sbctl"_s),
            u"protect crm/prod/ --approver approver@secret-broker.dev --production --anyway"_s
                .split(u' '),
            fixture.environmentOf(u"admin"_s));
        QVERIFY2(terminal.hasNext("outranks the rule “production”") && terminal.hasNext("[y/N]"),
                 terminal.shown());
        terminal.type("\n");
        QCOMPARE(terminal.exitCode(), 1);
        QVERIFY(!run(u"export"_s).out.contains("crm"));
    }
};

QTEST_GUILESS_MAIN(TestSbctlProtect)
#include "tst_sbctl_protect.moc"
