// `coverage`, `protect` and `doctor` name the exceptions to a rule, and what is about to end.
#include "tests/cli/sbctl_fixture.h"
#include "tests/cli/text_checks.h"
#include "tests/support/path_mistakes.h"
#include "tests/support/services/postgres_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

class TestSbctlGaps : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<test::SbctlFixture>();
        m_fixture->login(u"admin"_s);
        sql(test::secretsForMistakes);
        prepare(u"user add cem@example.org"_s);
    }

    void cleanup()
    {
        sql("DELETE FROM policy_rules WHERE NOT is_system; DELETE FROM projects;"
            "DELETE FROM workflow_definitions WHERE NOT is_system;"
            "DELETE FROM roles WHERE NOT is_system; UPDATE users SET enabled = true");
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void ruleForOnlyReadsOrOnlyChangesIsReportedAsGap()
    {
        addRule("min_approvers: 2", "crm/prod/, type: patch");
        VERIFY_MATCH(outputOf(u"coverage"_s),
                     u"This appears to be production. Reads have no rule"_s);
        VERIFY_MATCH(outputOf(u"doctor"_s),
                     u"warn +rules: .* needs 2 approvers, and a read needs 1 approver"_s);
        addRule("min_approvers: 2", "crm/prod/, type: read");
        VERIFY_MATCH(outputOf(u"coverage"_s),
                     u"This appears to be production. Changes have no rule"_s);
    }

    void coverageMentionsSelfApprovalAndEmergencyRole()
    {
        addRule("allow_self_approval: true, emergency_role: admin", "crm/prod/");
        VERIFY_MATCH(outputOf(u"coverage"_s),
                     u" Approvers can approve their own requests. In an emergency, anyone with "
                     u"the role “admin” can approve requests.\n"_s);
        addRule("allow_self_approval: true", "crm/prod/, type: read");
        VERIFY_MATCH(outputOf(u"coverage"_s), u"own. Approvers can approve their own reads.\n"_s);
        addRule("allow_self_approval: true, min_approvers: 0", "crm/prod/");
        VERIFY_MATCH(outputOf(u"coverage"_s),
                     u"no approval +This appears to be production[^.]*\\.\n"_s);
    }

    void coverageMentionsMaximumDurationOfTimedAccess()
    {
        addRule("max_access_seconds: 28800", "crm/prod/");
        VERIFY_MATCH(outputOf(u"coverage"_s),
                     u"An approved read can grant access for up to 8 hours"_s);
        addRule("max_access_seconds: 28800", "crm/prod/, type: patch");
        QVERIFY(!outputOf(u"coverage"_s).contains(u"8 hours"));
    }

    void protectReportsApprovalsRequiredBySubfolderRule()
    {
        addRule("min_approvers: 0, justification_pattern: OPS", "crm/prod/ci/");
        const QString lax = outputOf(m_protect);
        VERIFY_MATCH(
            lax,
            u"in crm/prod/ci/ still need no approval. That is FEWER .* does not require a ticket"_s);
        VERIFY_MATCH(lax, u"Saved.*, except where the rule “own” applies"_s);
        addRule("min_approvers: 3", "crm/prod/ci/");
        VERIFY_MATCH(outputOf(m_protect), u"still need 3 approvers.\n"_s);
    }

    void protectWarnsIfSubfolderRuleBypassesFolderApprovers()
    {
        addRule("allow_self_approval: true, justification_pattern: OPS", "crm/prod/pay/");
        VERIFY_MATCH(outputOf(m_protect + u" -o json"_s),
                     uR"("warnings": \[[^\]]*“own” still applies to its part of the folder)"_s);
    }

    void protectShowsGrantEndDate()
    {
        prepare(m_protect);
        sql("UPDATE user_roles SET ends_at = '2097-01-10Z' WHERE scope <> '{}'");
        VERIFY_MATCH(outputOf(m_protect), u"cem@example.org” now has .* until .*2097-01-"_s);
    }

    void protectReportsUsersWhoKeepRoleThroughGroup()
    {
        sql(R"(INSERT INTO user_identities (user_id, issuer, subject, groups)
               SELECT id, 'https://idp.example.org', 'cem', '["leads"]' FROM users WHERE email = 'cem@example.org')");
        prepare(m_protect);
        const QString protect = u"protect eu:crm/prod/ --dry-run --approver-group "_s;
        VERIFY_MATCH(outputOf(protect + u"leads"_s),
                     u"“cem@example.org” still has the role .*, through the group “leads”"_s);
        QVERIFY(!outputOf(protect + u"others"_s).contains(u"still has"));
    }

    void doctorWarnsWhenLastApproverIsDisabled()
    {
        prepare(m_protect);
        VERIFY_MATCH(outputOf(u"doctor"_s), u"ok +approvers: "_s);
        prepare(u"user disable cem@example.org"_s);
        VERIFY_MATCH(outputOf(u"doctor"_s),
                     u"warn +approvers: +Rule “eu:crm/prod”: .*no one can approve"_s);
    }

    void doctorWarnsAboutActiveTokensExpiringSoon()
    {
        const QTemporaryDir folder;
        prepare(u"user add ci@example.org --service"_s);
        prepare(u"grant add ci@example.org auditor"_s);
        for (const QString &token : {u"ci@example.org export --valid 13d"_s, u"me own --valid 2d"_s,
                                     u"me idle --valid 2d"_s, u"me long --valid 15d"_s})
            prepare(u"token create %1 --token-file \"%2\""_s.arg(token, folder.filePath(token)));
        sql("UPDATE api_tokens SET last_used_at = now() WHERE name <> 'idle'");
        const QString found = outputOf(u"doctor"_s);
        VERIFY_MATCH(found, u"warn +tokens: .*“export” for ci@example.org expires in 1. days"_s);
        VERIFY_MATCH(found, u"warn +tokens: .*“own” for admin@"_s);
        QCOMPARE(found.count(u"tokens:"_s), 2);
    }

private:
    QString outputOf(const QString &line)
    {
        const test::SbctlRun run = m_fixture->runLine(u"admin"_s, line);
        return QString::fromUtf8(run.out + run.error);
    }

    void prepare(const QString &line, const QByteArray &input = {})
    {
        VERIFY_MATCH(m_fixture->runLine(u"admin"_s, line, input).ending(), u"^0 "_s);
    }

    /// Replaces the former one. `selector` begins with the path.
    void addRule(const QByteArray &workflow, const QByteArray &selector)
    {
        prepare(u"apply --yes --weaken -f -"_s,
                "workflows: [{name: own, " + workflow +
                    "}]\npolicies: [{name: own, workflow: own, selector: {secret_ref_prefix: " +
                    selector + "}}]");
    }

    void sql(const QByteArray &text)
    {
        test::runSql(test::PostgresFixture::ownerUrl(m_fixture->programs.databaseUrl()), text);
    }

    const QString m_protect = u"protect eu:crm/prod/ --approver cem@example.org"_s;
    std::unique_ptr<test::SbctlFixture> m_fixture;
};

QTEST_GUILESS_MAIN(TestSbctlGaps)
#include "tst_sbctl_gaps.moc"
