// What a file leaves out: keys get their defaults, and the plan says what goes with an object.
#include "shared/api/access_result.h"
#include "tests/cli/sbctl_fixture.h"
#include "tests/cli/text_checks.h"
#include "tests/support/services/postgres_fixture.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::SbctlRun;

namespace {

const QByteArray devsOfShop = R"(
roles: [{name: devs, permissions: [secret.request, secret.list]}]
projects:
  - name: shop
    environments:
      - {name: dev, type: dev, targets: [{provider_type: file, secret_ref_prefix: shop/}]}
)";
const QByteArray theAdmin = "{role: admin, users: [admin@secret-broker.dev]}";
const QString doraLoses =
    u"“dora@example.org” loses the role “devs” (environment=dev, project=shop)"_s;

} // namespace

class TestSbctlPruning : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<test::SbctlFixture>();
        for (const QString &role : {u"admin"_s, u"developer"_s})
            m_fixture->login(role);
        sql(R"(INSERT INTO stores (provider_type, name) VALUES ('file', 'disk'))");
        for (const QString &name : {u"dora"_s, u"kim"_s})
            QCOMPARE(admin(u"user add %1@example.org"_s.arg(name)).exitCode, 0);
        sql(R"(INSERT INTO user_identities (user_id, issuer, subject, groups)
               SELECT id, 'https://idp.example.org', 'kim', '["team"]' FROM users WHERE email = 'kim@example.org')");
        QCOMPARE(admin(u"argocd add main https://argocd.example.org --token-stdin"_s, "token\n")
                     .exitCode,
                 0);
        apply("grants: [" + theAdmin + "]", u"--prune"_s);
    }

    void init()
    {
        apply(devsOfShop + "grants: [{role: devs, users: [dora@example.org], scope: {project: "
                           "shop, environment: dev}}]");
    }

    void cleanup()
    {
        sql("DELETE FROM gitops_app_mappings; DELETE FROM policy_rules WHERE NOT is_system;"
            "DELETE FROM workflow_definitions WHERE NOT is_system; DELETE FROM projects;"
            "DELETE FROM roles WHERE NOT is_system");
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void policiesWithoutAPriorityRankInFileOrder()
    {
        const auto fileWith = [](const QString &names) {
            QString file = u"workflows: [{name: one}]\npolicies:\n"_s;
            for (const QChar name : names)
                file +=
                    u"  - {name: p-%1, workflow: one, selector: {secret_ref_prefix: %1/}}\n"_s.arg(
                        name);
            return file.toUtf8();
        };
        const auto ranking = [&] {
            QString names;
            const QJsonArray policies = admin(u"policy list -o json"_s).json().toArray();
            for (const QJsonValue &policy : policies) {
                if (!policy[u"is_system"].toBool())
                    names += policy[u"name"].toString().back();
            }
            return names;
        };
        apply(fileWith(u"zyxwvuts"_s));
        QCOMPARE(ranking(), u"zyxwvuts"_s);

        // Existing policies keep their order, even if the database's clock was set back.
        sql("UPDATE policy_rules SET created_at = created_at + interval '1 hour' WHERE NOT "
            "is_system");
        apply(fileWith(u"bastuvwxyz"_s));
        QCOMPARE(ranking(), u"zyxwvutsba"_s);
    }

    void renamingRoleReportsWhoLosesIt()
    {
        apply("group_roles: [{role: devs, groups: [team]}]");
        const QByteArray file = QByteArray(devsOfShop).replace("devs", "makers");
        QCOMPARE(
            lossesOf(file),
            (QStringList{
                doraLoses + u'.',
                u"The group “team” and “kim@example.org” lose the role “devs” (without a scope)."_s}));
        const SbctlRun saved = admin(u"apply --yes --prune --fail-if-weaker -f -"_s, file);
        VERIFY_MATCH(saved.ending(), u"^0 sbctl: Warning: “dora@example.org” loses"_s);
        QVERIFY(saved.out.endsWith("\n+ role makers\n- role devs\n"));
    }

    void renamingEnvironmentReportsDependentObjects()
    {
        apply(QByteArray(devsOfShop)
                  .replace("type: dev", "type: dev, watch: {max_age_seconds: 90d}") +
              "grants: [{role: devs, users: [kim@example.org], scope: {project: shop}}]\n"
              "gitops_mappings: [{endpoint: main, application_name: web, selector: {project: shop, "
              "environment: dev}}]");
        const QString place = u"the environment “shop/dev”, which is being deleted."_s;
        QCOMPARE(lossesOf(QByteArray(devsOfShop).replace("name: dev,", "name: development,")),
                 (QStringList{doraLoses + u" for new requests in "_s + place,
                              u"This will also stop monitoring the environment “shop/dev”."_s,
                              u"The GitOps mapping for “web” depends on "_s + place}));
        QCOMPARE(lossesOf("projects: [{name: shop}]").filter(u"kim@"_s).size(), 1);
    }

    void archivingProjectReportsWhoLosesRoles()
    {
        const QStringList expected{
            doraLoses + u" for new requests in the project “shop”, which is being archived."_s};
        QCOMPARE(lossesOf("projects: []"), expected);
        QCOMPARE(lossesOf(devsOfShop + "    status: archived\n"), expected);
    }

    void archiveAndDeleteCommandsAlsoReportWhoLosesRoles()
    {
        apply("grants: [{role: devs, users: [kim@example.org], scope: {environment_type: dev}}]");
        for (const QString &command :
             {u"project archive shop"_s, u"environment delete shop/dev"_s}) {
            const QString output = admin(command).ending();
            for (const QString &name : {u"dora"_s, u"kim"_s})
                VERIFY_MATCH(
                    output,
                    u"(?s)^0 .*Warning: “%1@example.org” loses the role “devs”"_s.arg(name));
            QCOMPARE(admin(u"project activate shop"_s).exitCode, 0);
        }
    }

    void removingGrantReportsWhetherUserKeepsRole()
    {
        QCOMPARE(lossesOf("grants: [" + theAdmin + "]"), QStringList{doraLoses + u'.'});
        QCOMPARE(lossesOf("grants: [" + theAdmin + ", {role: devs, users: [dora@example.org]}]"),
                 QStringList{u"“dora@example.org” still holds the role “devs” everywhere."_s});
    }

    void wideningFolderScopeIsNotReportedAsLoss()
    {
        const QByteArray file =
            "group_roles: [{role: devs, groups: [a], scope: {secret_ref_prefix: shop/prod/}}]";
        apply(file);
        QCOMPARE(lossesOf(QByteArray(file).replace("prod/", "")),
                 QStringList{u"The group “a” still holds the role “devs” in folder shop/."_s});
    }

    void diffReportsRoleKeptThroughDirectGrantOrGroup()
    {
        apply("grants: [{role: devs, users: [kim@example.org], until: \"2097-01-10T00:00:00Z\"}]\n"
              "group_roles: [{role: devs, groups: [team]}]");
        const QString keeps = u"“kim@example.org” still holds the role “devs” everywhere"_s;
        QCOMPARE(
            lossesOf("group_roles: []"),
            (QStringList{u"The group “team” loses the role “devs” (without a scope)."_s,
                         keeps + api::withGrantEnds(u" until {time:2097-01-10T00:00:00Z}."_s)}));
        QCOMPARE(lossesOf("grants: [" + theAdmin + "]").filter(u"kim@"_s),
                 QStringList{keeps + u", through the group “team”."_s});
    }

    void overlappingGrantWarnsUnlessOtherGrantIsPruned()
    {
        const QByteArray wide =
            "grants: [" + theAdmin + ", {role: devs, users: [dora@example.org]}";
        const QByteArray narrow =
            ", {role: devs, users: [dora@example.org], scope: {project: shop}}";
        const QString prune = u"apply --yes --prune -f -"_s;
        const QString moved = admin(prune, wide + "]").ending();
        VERIFY_MATCH(moved, u"^0 "_s);
        QVERIFY2(!moved.contains(u"Grants are additive"), qPrintable(moved));

        // Dora is not in the group that loses the role.
        apply("group_roles: [{role: devs, groups: [team]}]");
        const QString addsUp = u"also has the role “devs” everywhere.* Grants are additive"_s;
        VERIFY_MATCH(admin(prune, wide + narrow + "]\ngroup_roles: []").ending(), addsUp);
        const QByteArray third =
            "grants: [{role: devs, users: [dora@example.org], scope: {environment: dev}}]";
        VERIFY_MATCH(admin(u"apply --yes -f -"_s, third).ending(), addsUp);
    }

    void removingPermissionReportsAffectedUsers()
    {
        QCOMPARE(
            lossesOf(QByteArray(devsOfShop).replace("secret.request, ", "")),
            QStringList{
                u"“dora@example.org” no longer receives secret.request from the role “devs”."_s});
        QCOMPARE(
            lossesOf(QByteArray(devsOfShop).replace("secret.list", "secret.list, secret.approve")),
            QStringList());
    }

    void removingPolicyReportsNoAccessLoss()
    {
        apply("policies: [{name: a, workflow: standard, selector: {project: shop}}]");
        const QJsonValue plan = admin(u"diff --prune -o json -f -"_s, "policies: []").json();
        QCOMPARE(plan[u"losses"], QJsonValue(QJsonArray()));
    }

    void leftoverAdminGrantFromGroupIsPruned()
    {
        const QByteArray file = "grants: [" + theAdmin + "]\n";
        for (const QByteArray &more : {""_ba, "group_roles: [{role: devs, groups: [a]}]"_ba}) {
            sql(R"(INSERT INTO user_roles (user_id, role_id, from_group)
                   SELECT u.id, r.id, true FROM users u, roles r WHERE u.email = 'kim@example.org' AND r.name = 'admin')");
            const QByteArray exported = admin(u"export --grants"_s).out;
            QVERIFY(exported.contains("admin@") && !exported.contains("kim@"));
            QCOMPARE(lossesOf(file).filter(u"“kim@example.org” loses the role “admin”"_s).size(),
                     1);
            apply(file + more, u"--prune"_s);
            QCOMPARE(admin(u"diff --prune -f -"_s, file).out, "nothing to do\n"_ba);
        }
    }

    void longHolderListIsTruncatedInTextButCompleteInJson()
    {
        sql("INSERT INTO group_roles (id, group_name, role_id, created_by) SELECT "
            "gen_random_uuid(), 'g' || n, id, 'system' "
            "FROM roles, generate_series(1, 12) n WHERE name = 'devs'");
        const QJsonValue loss =
            admin(u"diff --prune -o json -f -"_s, "group_roles: []").json()[u"losses"][0];
        QCOMPARE(loss[u"groups"].toArray().size(), 12);
        VERIFY_MATCH(loss[u"text"].toString(), u" and 2 more lose the role"_s);
    }

    void affectedUsersAreHiddenWithoutPermission()
    {
        VERIFY_MATCH(
            m_fixture->runLine(u"developer"_s, u"diff --prune -f -"_s, "roles: []").ending(),
            u"did not check who would lose access"_s);
        apply("roles: [{name: editor, permissions: [project.edit]}]\n"
              "grants: [{role: editor, users: [developer@secret-broker.dev]}]");
        const SbctlRun result =
            m_fixture->runLine(u"developer"_s, u"diff --prune -o json -f -"_s, "projects: []");
        VERIFY_MATCH(
            result.ending(),
            u"At least one user or group loses the role “devs” for new requests in the project"_s);
        QVERIFY(!result.out.contains("dora"));
    }

    void keysOmittedFromFileAreResetToDefaults_data()
    {
        QTest::addColumn<QString>("file");
        QTest::addColumn<QString>("keys");
        QTest::newRow("role") << u"roles: [{name: a%1}]"_s
                              << u"description: A, permissions: [secret.list]"_s;
        QTest::newRow("workflow")
            << u"workflows: [{name: a%1}]"_s
            << u"description: A, min_approvers: 2, approver_role: approver, further_groups: "
               u"[{role: admin}], "
               "remind_after_seconds: 1h, emergency_role: devs, wrap_ttl_created_seconds: 2d, "
               "wrap_ttl_approved_seconds: 2h, wrap_ttl_claimed_seconds: 600, reveal_ttl_seconds: "
               "3h, "
               "request_ttl_seconds: 3d, require_justification: false, justification_pattern: OPS, "
               "justification_hint: Ticket, allow_self_approval: true, fresh_login_seconds: 600, "
               "plain_keys: [LOG_LEVEL], "
               "max_access_seconds: 1h, notification_channels: [\"email:a@example.org\"], enabled: false"_s;
        QTest::newRow("policy") << u"policies: [{name: a, workflow: standard%1}]"_s
                                << u"selector: {project: shop}, priority: 7, enabled: false"_s;
        QTest::newRow("project") << u"projects: [{name: a%1}]"_s << u"status: archived"_s;
        QTest::newRow("environment")
            << u"projects: [{name: a, environments: [{name: a%1}]}]"_s
            << u"type: uat, targets: [{provider_type: file, secret_ref_prefix: a/}]"_s;
        QTest::newRow("target")
            << u"projects: [{name: a, environments: [{name: a, targets: [{provider_type: vault, secret_ref_prefix: a/%1}]}]}]"_s
            << u"cluster_name: eu, kv_mount: kv"_s;
        QTest::newRow("watch")
            << u"projects: [{name: a, environments: [{name: a, watch: {max_age_seconds: 9d%1}}]}]"_s
            << u"outside_changes: true, notification_channels: [\"email:a@example.org\"]"_s;
        QTest::newRow("age of a watch")
            << u"projects: [{name: a, environments: [{name: a, watch: {outside_changes: true%1}}]}]"_s
            << u"max_age_seconds: 9d"_s;
    }

    void keysOmittedFromFileAreResetToDefaults()
    {
        QFETCH(const QString, file);
        QFETCH(const QString, keys);
        const QByteArray smallest = file.arg(QString()).toUtf8();
        apply(file.arg(u", "_s + keys).toUtf8());
        QCOMPARE(admin(u"diff -f -"_s, smallest).exitCode, 1);
        apply(smallest);
        QCOMPARE(admin(u"diff -f -"_s, smallest).out, "nothing to do\n"_ba);
    }

    void warnsIfRecreatedPolicyRanksBelowItsFileOrder()
    {
        const QByteArray head =
            "workflows: [{name: one}, {name: two, min_approvers: 2}]\npolicies:\n";
        const QByteArray shop =
            "- {name: shop, workflow: two, selector: {project: shop, environment: dev}}\n";
        const QByteArray reads =
            "- {name: reads, workflow: one, selector: {type: read, secret_ref_prefix: shop/}}\n";
        const QByteArray apart =
            "- {name: apart, workflow: one, selector: {secret_ref_prefix: blog/}}\n";
        const QByteArray file = head + shop + reads + apart;
        const auto diff = [&](const QByteArray &text) {
            return admin(u"diff -f -"_s, text).ending();
        };
        const QString warning =
            u"input:3: policy “shop”: This policy is listed before “reads”.*Raise"_s;
        apply(file);
        QCOMPARE(diff(file), u"0 "_s);

        QCOMPARE(admin(u"policy delete shop --yes"_s).exitCode, 0);
        VERIFY_MATCH(admin(u"apply --yes -f -"_s, file).ending(), u"(?s)^0 .*"_s + warning);
        VERIFY_MATCH(diff(file), u"^0 .*"_s + warning);
        apply("grants: [{role: devs, users: [developer@secret-broker.dev]}]");
        VERIFY_MATCH(m_fixture->runLine(u"developer"_s, u"diff -f -"_s, file).ending(),
                     u"^0 .*priority 100 may not be evaluated in the order listed"_s);
        const SbctlRun lint = admin(u"policy lint"_s);
        QVERIFY(lint.error.contains("Rules “reads” and “shop” overlap") &&
                !lint.out.contains("overlap"));

        // Both remedies work, and the order of policies that do not overlap is irrelevant.
        QCOMPARE(diff(head + reads + shop + apart), u"0 "_s);
        const QByteArray raised =
            QByteArray(file).replace("name: shop,", "name: shop, priority: 101,");
        apply(raised);
        QCOMPARE(diff(raised), u"0 "_s);
        VERIFY_MATCH(diff(file), u"(?s)^1 .*"_s + warning);
    }

    void applyResetsManuallySetDescription()
    {
        QCOMPARE(admin(u"role set-description devs \"On duty\""_s).ending(), u"0 "_s);
        apply(devsOfShop);
        QVERIFY(!admin(u"export"_s).out.contains("On duty"));
    }

private:
    SbctlRun admin(const QString &line, const QByteArray &input = {})
    {
        return m_fixture->runLine(u"admin"_s, line, input);
    }

    void apply(const QByteArray &file, const QString &options = {})
    {
        VERIFY_MATCH(admin(u"apply --yes -f - "_s + options, file).ending(), u"^0 "_s);
    }

    QStringList lossesOf(const QByteArray &file)
    {
        QStringList texts;
        const QJsonValue plan = admin(u"diff --prune -o json -f -"_s, file).json();
        for (const QJsonValue &loss : plan[u"losses"].toArray())
            texts.append(loss[u"text"].toString());
        return texts;
    }

    void sql(const QByteArray &text)
    {
        test::runSql(test::PostgresFixture::ownerUrl(m_fixture->programs.databaseUrl()), text);
    }

    std::unique_ptr<test::SbctlFixture> m_fixture;
};

QTEST_GUILESS_MAIN(TestSbctlPruning)
#include "tst_sbctl_pruning.moc"
