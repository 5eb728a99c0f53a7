// What sbctl says about rules and grants holds for the places that exist.
#include "tests/cli/sbctl_fixture.h"
#include "tests/support/path_mistakes.h"
#include "tests/support/services/postgres_fixture.h"

#include <memory>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

class TestSbctlReach : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<test::SbctlFixture>();
        m_fixture->login(u"admin"_s);
        sql(test::secretsForMistakes);
        sql(R"(INSERT INTO roles (name, permissions) VALUES ('security', '["secret.approve"]');
               INSERT INTO users (email, display_name) VALUES ('cem@example.org', 'Cem'), ('sue@example.org', 'Sue');
               INSERT INTO projects (name) VALUES ('crm'), ('shop');
               INSERT INTO environments (project_id, name, type) SELECT id, 'prod', 'prod' FROM projects)");
        expect(u"workflow create careful --min-approvers 1 --approver-role security"_s);
    }

    void init()
    {
        sql(R"(DELETE FROM policy_rules WHERE NOT is_system; DELETE FROM environment_targets; DELETE FROM user_roles WHERE scope <> '{}';
               INSERT INTO environment_targets (environment_id, provider_type, secret_ref_prefix)
               SELECT e.id, 'vault', p.name || '/prod/' FROM environments e JOIN projects p ON p.id = e.project_id)");
        expect(u"grant add sue@example.org security --scope project=shop"_s);
        expect(
            u"policy create production --workflow careful --priority 200 --match environment_type=prod --yes"_s);
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void ruleShadowedByProductionRuleIsReported()
    {
        expect(createForCrm(u"late"_s), "Earlier rules, such as “production”");
        expect(u"policy lint"_s, "shadowed", 1);
    }

    void ruleShadowedInOnlyOneMountGetsNote()
    {
        sql("UPDATE environment_targets SET kv_mount = 'secret'");
        const QByteArray note = "The rule “late” applies to no known secrets. The rule "
                                "“production” takes precedence for 4 secrets.";
        expect(createForCrm(u"late"_s, u"standard"_s), note);
        expect(u"policy lint"_s, note);
    }

    void lintReportsRuleThatAppliesToNoKnownSecrets()
    {
        sql("UPDATE environment_targets SET secret_ref_prefix = 'later/' || secret_ref_prefix");
        expect(u"policy lint"_s, "The rule “production” applies to no known secrets.");
    }

    void lintAndDoctorNameEnvironmentsWithoutTargets()
    {
        const QByteArray finding = "The environment “shop/prod” has no targets, so it contains no "
                                   "secrets, but it's used by "
                                   "the rule “production” and a grant of the role “security”.";
        QVERIFY(!outputOf(u"doctor"_s).contains("has no targets"));
        sql("DELETE FROM environment_targets");
        expect(u"policy lint"_s, finding, 1);
        QVERIFY(outputOf(u"doctor"_s).contains(finding));
    }

    void anApproverOfAnotherProjectDoesNotCount()
    {
        expect(createForCrm(u"crm --priority 300"_s), "no one can approve");
        expect(u"policy lint"_s, "no one can approve", 1);
        QVERIFY(!outputOf(u"policy approvers crm"_s).contains("Sue"));
        expect(u"policy approvers production"_s, "Sue");
    }

    void lintAndDoctorNameEnvironmentWithTooFewApprovers()
    {
        const QByteArray note = "Too few people can approve in “crm/prod”, where the rule "
                                "“production” requires 1 approval from security.";
        expect(u"policy lint"_s, note);
        QVERIFY(outputOf(u"doctor"_s).contains(note));
        expect(u"grant add cem@example.org security --scope project=crm"_s);
        QVERIFY(outputOf(u"doctor"_s).contains("has enough approvers"));
        expect(u"grant remove cem@example.org security"_s, note);
    }

    void projectAccessReportOmitsGrantsForOtherFolders()
    {
        expect(u"grant add cem@example.org developer --scope secret_ref_prefix=crm/"_s);
        const QByteArray shop = outputOf(u"report access --project shop"_s);
        QVERIFY2(shop.contains("sue@") && shop.contains("admin") && !shop.contains("cem@"),
                 shop.constData());
        expect(u"report access --project crm"_s, "cem@");
    }

    void changingTargetsReportsGrantsThatLoseSecrets()
    {
        expect(u"grant add cem@example.org security --scope project=crm"_s);
        expect(
            u"environment set-targets shop/prod --target provider_type=vault,kv_mount=secret,secret_ref_prefix=crm/prod/ --yes"_s,
            "The grant of “security” to cem@example.org (project=crm) loses 4 secrets.");
    }

    void productionRuleWeakerThanDefaultRuleIsReported()
    {
        const QByteArray note =
            "The default rule requires a ticket and a recent login, but the rule for production in "
            "“crm/prod”, “shop/prod” does not. Update the workflow “careful” to match.";
        const QString stricter = u" --justification-pattern OPS --fresh-login 15m"_s;
        expect(u"workflow update standard"_s + stricter, note);
        expect(u"policy lint"_s, note);
        expect(u"workflow update careful"_s + stricter);
        QVERIFY(!outputOf(u"policy lint"_s).contains("The default rule requires"));
    }

private:
    static QString createForCrm(const QString &name, const QString &workflow = u"careful"_s)
    {
        return u"policy create %1 --workflow %2 --match provider_type=vault --match secret_ref_prefix=crm/prod/ --yes"_s
            .arg(name, workflow);
    }

    QByteArray outputOf(const QString &line)
    {
        const test::SbctlRun run = m_fixture->runLine(u"admin"_s, line);
        m_exitCode = run.exitCode;
        return run.out + run.error;
    }

    void expect(const QString &line, const QByteArray &text = {}, int exitCode = 0)
    {
        const QByteArray all = outputOf(line);
        QVERIFY2(all.contains(text) && m_exitCode == exitCode,
                 QByteArray(line.toUtf8() + '\n' + all).constData());
    }

    void sql(const QByteArray &text) { test::runSql(m_fixture->programs.databaseUrl(), text); }

    std::unique_ptr<test::SbctlFixture> m_fixture;
    int m_exitCode = 0;
};

QTEST_GUILESS_MAIN(TestSbctlReach)
#include "tst_sbctl_reach.moc"
