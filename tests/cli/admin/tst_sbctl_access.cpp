// What commands say about the access that they lead to.
#include "tests/cli/sbctl_fixture.h"
#include "tests/cli/text_checks.h"
#include "tests/support/programs/terminal.h"
#include "tests/support/services/postgres_fixture.h"

#include <memory>

#include <QJsonArray>
#include <QProcess>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::SbctlRun;

class TestSbctlAccess : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<test::SbctlFixture> m_fixture;

    SbctlRun admin(const QString &line) { return m_fixture->runLine(u"admin"_s, line); }

    void sql(const QByteArray &text) { test::runSql(m_fixture->programs.databaseUrl(), text); }

    test::Terminal atTerminal(const QString &line)
    {
        return {test::programPath(u"sbctl"_s), QProcess::splitCommand(line),
                m_fixture->environmentOf(u"admin"_s), 200};
    }

    QJsonArray grantsOf(const QString &name)
    {
        return admin(u"grant list -o json --user %1@example.org"_s.arg(name)).json().toArray();
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<test::SbctlFixture>(test::ProgramFixture::Environment{
            {u"SB_PUBLIC_URL"_s, u"https://broker.example.org"_s}});
        m_fixture->login(u"admin"_s);
        sql("INSERT INTO stores (provider_type, name) VALUES ('file', 'eu')");
        for (const QString &line :
             {u"user add cem@example.org"_s, u"user add ada@example.org"_s,
              u"protect eu:shop/ --approver cem@example.org --anyway --yes"_s})
            VERIFY_MATCH(admin(line).ending(), u"^0"_s);
        sql("UPDATE roles SET name = 'shop' WHERE NOT is_system");
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void disablingLastApproverPrintsWarning()
    {
        const SbctlRun disabled = admin(u"user disable cem@example.org"_s);
        QCOMPARE(disabled.out, "disabled\n"_ba);
        VERIFY_MATCH(disabled.ending(), u"^0 .*Warning: Rule .*no one can approve"_s);
        test::Terminal list = atTerminal(u"grant list --role shop"_s);
        QVERIFY2(list.has("ENABLED") && list.has(" no\r"), list.shown());
        test::Terminal enabling = atTerminal(u"user enable cem@example.org"_s);
        QVERIFY2(enabling.has("has the role “shop” in folder shop/"), enabling.shown());
    }

    void temporaryGrantThatWidensScopeNeedsConfirmation()
    {
        const QString line = u"grant add cem@example.org shop --until 2097-01-10"_s;
        test::Terminal declined = atTerminal(line);
        for (const char *question : {"instead of applying it everywhere?", "Make this change?"}) {
            QVERIFY2(declined.has(question), declined.shown());
            declined.type("n\n");
        }
        QCOMPARE(declined.exitCode(), 1);
        test::Terminal taken = atTerminal(line);
        QVERIFY2(taken.has("secret_ref_prefix=shop/ instead of applying it everywhere?"),
                 taken.shown());
        taken.type("\n");
        QVERIFY2(taken.has("store eu until the end of Thu 2097-01-10"), taken.shown());
        QCOMPARE(grantsOf(u"cem"_s).size(), 1);

        QCOMPARE(admin(line).exitCode, 6);
        const SbctlRun script = admin(line + u" --yes"_s);
        QCOMPARE(script.exitCode, 0);
        QCOMPARE(script.error.count("Warning: "), 2);
        VERIFY_MATCH(script.ending(), u"now has the role “shop” everywhere until"_s);
        QCOMPARE(grantsOf(u"cem"_s).size(), 2);
    }

    void inviteWithUnscopedFolderRoleNeedsConfirmation()
    {
        VERIFY_MATCH(admin(u"user invite eve@example.org --role shop"_s).ending(),
                     u"^6 .*Warning: .*but this grant applies everywhere"_s);
        VERIFY_MATCH(admin(u"user invite eve@example.org --role shop --yes"_s).ending(),
                     u"^0 .*Warning: .*but this grant applies everywhere"_s);
        test::Terminal asked = atTerminal(u"user invite fay@example.org --role shop"_s);
        QVERIFY2(asked.has("instead of applying it everywhere?"), asked.shown());
        asked.type("y\n");
        QVERIFY2(asked.has("fay@example.org (shop): https://"), asked.shown());
        QCOMPARE(asked.exitCode(), 0);
        const QJsonArray grants = grantsOf(u"fay"_s);
        QCOMPARE(grants.size(), 1);
        QCOMPARE(grants[0][u"scope"][u"secret_ref_prefix"].toString(), u"shop/"_s);
    }

    void auditorCanListTrustsScimTokensAndApprovers()
    {
        sql("INSERT INTO users (email, kind) VALUES ('ci@example.org', 'service')");
        for (
            const QString &line :
            {u"grant add ci@example.org developer"_s,
             u"grant add developer@secret-broker.dev auditor"_s, u"scim-token create directory"_s,
             u"trust add ci@example.org deploy --issuer https://ci.example.org --claim \"sub = job\""_s})
            VERIFY_MATCH(admin(line).ending(), u"^0"_s);
        m_fixture->login(u"developer"_s);
        const auto auditor = [&](const QString &line) {
            return m_fixture->runLine(u"developer"_s, line);
        };
        QVERIFY(auditor(u"trust list CI@example.org"_s).out.contains("sub=job"));
        VERIFY_MATCH(auditor(u"trust list cd@example.org"_s).ending(), u"No user with a role"_s);
        QVERIFY(auditor(u"scim-token list"_s).out.contains("directory"));
        VERIFY_MATCH(auditor(u"policy approvers shop"_s).ending(), u"^0"_s);
    }

    void roleFromGroupAppearsInGrantsReportAndDoctor()
    {
        QCOMPARE(admin(u"grant add ada@example.org approver"_s).ending(), u"0 "_s);
        sql(R"(INSERT INTO group_roles (group_name, role_id) SELECT 'leads', id FROM roles WHERE name = 'approver';
               INSERT INTO user_identities (user_id, issuer, subject, groups) SELECT id, 'i', 's', '["leads"]' FROM users WHERE email LIKE 'ada@%')");
        test::Terminal list = atTerminal(u"grant list --role approver"_s);
        QVERIFY2(list.has("leads"), list.shown());
        const SbctlRun removed = admin(u"grant remove ada@example.org approver"_s);
        QCOMPARE(removed.out, "removed\n"_ba);
        VERIFY_MATCH(removed.ending(),
                     u"still has the role “approver” everywhere, through the group “leads”"_s);

        sql("UPDATE user_identities SET has_too_many_groups = true");
        const QString warning = u"too many groups .*: “ada@example.org”"_s;
        const SbctlRun report = admin(u"report access -o csv"_s);
        VERIFY_MATCH(report.ending(), u"^0 .*Everyone in the group “leads”"_s);
        VERIFY_MATCH(report.ending(), warning);
        QVERIFY(!report.out.contains("password"));
        VERIFY_MATCH(QString::fromUtf8(admin(u"doctor"_s).out), u"warn +accounts: .*"_s + warning);
    }
};

QTEST_GUILESS_MAIN(TestSbctlAccess)
#include "tst_sbctl_access.moc"
