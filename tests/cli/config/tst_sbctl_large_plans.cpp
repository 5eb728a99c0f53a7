// Plans that the server can't check and save at once.
#include "tests/cli/sbctl_fixture.h"
#include "tests/support/services/postgres_fixture.h"

#include <QJsonObject>
#include <QScopeGuard>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::SbctlRun;

namespace {

const QByteArray dependents = R"(
workflows: [{name: strict, min_approvers: 2, approver_role: part-1}],
projects: [{name: shop, environments: [{name: prod, type: prod, targets: [{provider_type: file, secret_ref_prefix: prod/}]}]}],
policies: [{name: production, workflow: strict, selector: {project: shop, environment: prod}}]
)";

} // namespace

class TestSbctlLargePlans : public QObject
{
    Q_OBJECT

    std::unique_ptr<test::SbctlFixture> m_fixture;

    /// Runs the PL/pgSQL statements before each insert of a role, as long as the result exists.
    auto onInsertOfRoles(const QByteArray &statements)
    {
        const QString database = test::PostgresFixture::ownerUrl(m_fixture->programs.databaseUrl());
        test::runSql(database, "CREATE SEQUENCE role_inserts; GRANT ALL ON role_inserts TO PUBLIC;"
                               "CREATE FUNCTION on_role() RETURNS trigger LANGUAGE plpgsql AS $$ "
                               "BEGIN " +
                                   statements +
                                   "; RETURN NEW; END $$;"
                                   "CREATE TRIGGER on_role BEFORE INSERT ON roles FOR EACH ROW "
                                   "EXECUTE FUNCTION on_role()");
        return qScopeGuard([database] {
            test::runSql(database, "DROP FUNCTION on_role() CASCADE; DROP SEQUENCE role_inserts");
        });
    }

    SbctlRun apply(const QByteArray &file, const QStringList &options)
    {
        return m_fixture->run(u"admin"_s,
                              QStringList{u"apply"_s, u"--yes"_s, u"-f"_s, u"-"_s} + options, file);
    }

    QByteArray exported() { return m_fixture->runLine(u"admin"_s, u"export"_s).out; }

private Q_SLOTS:

    void init()
    {
        m_fixture = std::make_unique<test::SbctlFixture>();
        m_fixture->login(u"admin"_s);
    }

    void cleanup() { m_fixture.reset(); }

    void planTooLargeForOneTransactionIsAppliedInBatches()
    {
        // The dry run gets through 30 roles. Everything else refers to objects from earlier
        // batches.
        const auto slowRole =
            onInsertOfRoles("IF NEW.name = 'part-31' THEN PERFORM pg_sleep(5); END IF");
        QByteArrayList roles;
        for (int number = 1; number <= 100; ++number)
            roles.append("{name: part-" + QByteArray::number(number) + '}');
        const QByteArray file = "{roles: [" + roles.join(", ") + "], " + dependents + '}';
        for (const QStringList &options : {QStringList(), {u"--weaken"_s, u"--fail-if-weaker"_s}}) {
            const SbctlRun refused = apply(file, options);
            QVERIFY2(refused.exitCode == 8 && !exported().contains("part-"),
                     refused.error.constData());
        }
        const auto calls = [&] { return m_fixture->programs.logs().count(R"("route":"/api/v1/)"); };
        const qsizetype before = calls();
        const SbctlRun applied = apply(file, {u"--weaken"_s});
        QVERIFY2(applied.exitCode == 0 && applied.error.contains("cannot save this many changes"),
                 applied.error.constData());
        QCOMPARE_LE(calls() - before, 40);
        QCOMPARE(m_fixture->run(u"admin"_s, {u"diff"_s, u"-f"_s, u"-"_s}, file).exitCode, 0);
    }

    void slowBatchIsSplitAndFailureReportsWhatWasSaved()
    {
        // The dry run ends after the fourth role. The first batch then runs out of time at the
        // third. The sequence tells the attempts apart, because it survives a rollback.
        const auto slowRoles =
            onInsertOfRoles("IF NEW.name = 'part-4' AND nextval('role_inserts') = 1 THEN PERFORM "
                            "pg_sleep(5); END IF; "
                            "IF NEW.name = 'part-1' AND (SELECT is_called FROM role_inserts) AND "
                            "   nextval('role_inserts') = 2 THEN PERFORM pg_sleep(5); END IF; "
                            "IF NEW.name = 'part-2' AND (SELECT is_called AND last_value = 2 FROM "
                            "role_inserts) THEN "
                            "   PERFORM pg_sleep(5); END IF; "
                            "IF NEW.name = 'part-5' THEN NEW.name = 'admin'; END IF");
        const SbctlRun applied = apply("roles: [{name: part-1}, {name: part-2}, {name: part-3}, "
                                       "{name: part-4}, {name: part-5}, {name: part-6}]",
                                       {u"--weaken"_s, u"-o"_s, u"json"_s});
        const qsizetype saved = exported().count("name: part-");
        QVERIFY2(
            applied.exitCode == 6 && saved > 0 && saved < 5 &&
                applied.error.contains("Stopped at role part-5.") &&
                applied.error.contains("Saved " + QByteArray::number(saved) + " of 6 changes."),
            applied.error.constData());
        for (qsizetype at = 0; at < 6; ++at)
            QCOMPARE(applied.json()[u"changes"][at][u"applied"].toBool(), at < saved);
        QCOMPARE(m_fixture->programs.logs().count(R"("route":"/api/v1/apply","status":503)"), 1);
    }
};

QTEST_GUILESS_MAIN(TestSbctlLargePlans)
#include "tst_sbctl_large_plans.moc"
