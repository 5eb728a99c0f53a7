// A folder joins the rule for production, is watched, and loses its protection again.
#include "tests/server/policies/protected_shop.h"

using namespace sb;
using namespace sb::test::protection;
using test::Reply;

namespace {

const QByteArray joining = R"("approvers":[],"approvals":1,"production":true)";
const QByteArray forProduction = R"("environment_type":"prod")";
const QByteArray withEnvironment = R"("weaken":true,"environment":true)";

Reply unprotect(Shop &shop, const QByteArray &members = R"("weaken":true)",
                const QString &folder = prod, const QString &who = u"admin"_s)
{
    QJsonObject body = parsed(members);
    body.insert(u"folder"_s, folder);
    return shop.send("POST", u"/protections/remove"_s, body, who);
}

/// Returns the numbers of the folder's policies, workflows, roles and grants.
QString remains(const Shop &shop)
{
    QString counts;
    for (const QByteArray table : {"policy_rules", "workflow_definitions", "roles"})
        counts += QString::number(shop.count(table + " WHERE name ~ '^shop/prod'"));
    return counts +
           QString::number(
               shop.count(
                   "user_roles g JOIN roles r ON r.id = role_id WHERE r.name ~ '^shop/prod'") +
               shop.count("group_roles"));
}

Reply setWatch(Shop &shop, const QByteArray &members)
{
    return shop.send("PUT",
                     u"/environments/%1/watch"_s.arg(shop.value("SELECT id FROM environments")),
                     parsed(members));
}

/// Leaves the objects as a file would create them. tst_sbctl_protect uses real files.
void forgetRecords(const Shop &shop)
{
    shop.sql("DELETE FROM protections");
    shop.sql("DELETE FROM made_environments");
    shop.sql("UPDATE environment_watches SET is_by_protect = false");
}

} // namespace

#define VERIFY_SAYS(call, wanted, text)                                                            \
    do {                                                                                           \
        const Reply &checkedReply = (call);                                                        \
        QVERIFY2(checkedReply.status == (wanted) && checkedReply.body.contains(text),              \
                 checkedReply.body.constData());                                                   \
    } while (false)

class TestProtectionLifecycle : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void folderCanUseProductionRuleOnlyIfThatRuleWouldApply()
    {
        Shop shop;
        VERIFY_SAYS(shop.protect(joining), 422, "no production rule");
        shop.addRule(u"changes"_s, R"("min_approvers":2)", forProduction + R"(,"type":"patch")",
                     50);
        VERIFY_SAYS(shop.protect(joining), 422, "would not apply");
        QCOMPARE(shop.count("projects"), 0);
        shop.addRule(u"production"_s, R"("min_approvers":2)", forProduction, 100);
        VERIFY_STATUS(shop.protect(R"("approvers":[],"production":true)"), 422);
        VERIFY_SAYS(shop.protect(joining), 200,
                    "To undo this, delete the environment “shop/prod”.");
        QCOMPARE(shop.workflowOf(u"shop/prod/db"_s), u"production"_s);
        QCOMPARE(remains(shop), u"0000"_s);
        VERIFY_SAYS(shop.protect(joining), 200, R"("steps":[])");
        test::PlayedAgent us(shop, test::servedVault(u"us"_s, u"kv"_s));
        us.discover({{u"shop/prod/db"_s, 1}});
        VERIFY_SAYS(shop.protect(joining, u"us:shop/prod/"_s), 200,
                    "To undo this, remove the folder");
        VERIFY_SAYS(unprotect(shop, withEnvironment, u"us:shop/prod/"_s), 409, "other targets");
        VERIFY_STATUS(shop.protect({}, u"eu:shop/prod/"_s), 200);
        VERIFY_SAYS(shop.protect(joining, u"eu:shop/prod/"_s), 422, "has its own approvers");
        VERIFY_SAYS(shop.protect(joining, u"eu:shop/prod/pay/"_s), 422, "would not apply");
    }

    void usingProductionRuleNeedsApproversWhoseScopeCoversFolder()
    {
        Shop shop;
        const QString role =
            shop.make(u"/roles"_s, parsed(R"("name":"sre","permissions":["secret.approve"])"));
        shop.addRule(u"production"_s, R"("approver_role_id":")" + role.toLatin1() + '"',
                     forProduction, 100);
        shop.grant(shop.idOf(u"ben"_s), u"sre"_s, R"({"secret_ref_prefix":"crm/"})");
        QCOMPARE(shop.objections(joining), QStringList{u"too_few_approvers"_s});
        shop.grant(shop.idOf(u"eva"_s), u"sre"_s, '{' + forProduction + '}');
        VERIFY_STATUS(shop.protect(joining), 200);
        QVERIFY(shop.approves(u"eva"_s, shop.ask(u"shop/prod/db"_s)));
    }

    void protectShowsNumberOfKnownMembersOfApproverGroup()
    {
        Shop shop;
        shop.sql(R"(INSERT INTO user_identities (user_id, issuer, subject, groups)
                    SELECT id, 'https://id.example.org', email, '["CRM Leads"]' FROM users WHERE email ~ '^(kim|eva)')");
        const QByteArray known = R"("approver_groups":["CRM Leads"])";
        QCOMPARE(shop.objections(known), QStringList());
        VERIFY_SAYS(shop.protect(known), 200, "the group “CRM Leads” with 2 known members");
        VERIFY_SAYS(shop.protect(R"("approver_groups":["crm leads"])"), 200,
                    "The group “crm leads” has no known members.");
    }

    void nonProdAndPreProdFoldersAreNotFlaggedAsProduction()
    {
        Shop shop;
        shop.eu.discover(
            {{u"a/non-prod/db"_s, 1}, {u"a/pre_prod/db"_s, 1}, {u"canon-prod/db"_s, 1}});
        QCOMPARE(test::eachOf(shop.read(u"/coverage"_s)[u"rows"], u"folder"_s).filter(u"prod"_s),
                 QStringList{u"canon-prod/"_s});
    }

    void monitoringGapIsOnlyALintNoteUntilMonitoringIsEdited()
    {
        Shop shop;
        const auto findings = [&] {
            return test::eachOf(shop.read(u"/policies/lint"_s), u"detail"_s);
        };
        VERIFY_STATUS(shop.protect(), 200);
        shop.sql("DELETE FROM discoveries");
        QCOMPARE(findings(), QStringList());
        QCOMPARE(shop.notes().filter(u"Monitoring is incomplete"_s).size(), 1);
        QCOMPARE(setWatch(shop, R"("max_age_seconds":86400)").status / 100, 2);
        VERIFY_STATUS(shop.protect(R"("production":true)"), 200);
        QCOMPARE(findings().filter(u"Monitoring is incomplete"_s).size(), 1);
    }

    void protectingAgainLeavesMonitoringOffAndShowsNote()
    {
        Shop shop;
        const auto note = [&](const QString &who) {
            return shop.read(u"/secrets-summary"_s, who)[u"watch_note"].toString();
        };
        VERIFY_STATUS(shop.protect(), 200);
        QVERIFY(!note(u"admin"_s).contains(u"shop/prod"));
        QCOMPARE(setWatch(shop, R"("outside_changes":false)").status / 100, 2);
        VERIFY_SAYS(shop.protect(R"("production":true)"), 200, "not detected in “shop/prod”");
        QCOMPARE(shop.count("environment_watches"), 0);
        QVERIFY(note(u"admin"_s).contains(u"not detected in “shop/prod”"));
        QVERIFY(shop.details(shop.secretId(u"shop/prod/db"_s))
                    .value(u"watch_note")
                    .toString()
                    .contains(u"--outside-changes"));
        shop.grant(shop.idOf(u"kim"_s), u"developer"_s, R"({"environment":"dev"})");
        QVERIFY(!note(u"kim"_s).contains(u"shop/prod"));
    }

    void unprotectIsAtomic()
    {
        Shop shop;
        VERIFY_STATUS(
            shop.protect(
                R"("approvers":["admin@example.org","ben@example.org"],"approver_groups":["leads"])"),
            200);
        shop.sql("INSERT INTO roles (name, permissions) SELECT 'editor', permissions - "
                 "'workflow.edit' FROM roles WHERE name = 'admin'");
        shop.addUser(u"editor"_s, {u"editor"_s});
        const QString before = shop.objects();
        VERIFY_STATUS(unprotect(shop, withEnvironment, prod, u"editor"_s), 403);
        VERIFY_SAYS(unprotect(shop, R"("dry_run":true)"), 200, "2 secrets get WEAKER");
        VERIFY_SAYS(unprotect(shop, {}), 409, "set “weaken”");
        const QString open = shop.ask(u"shop/prod/db"_s);
        VERIFY_SAYS(unprotect(shop), 409, "is still needed for an open request");
        QCOMPARE(shop.objects(), before);
        VERIFY_STATUS(shop.send("POST", u"/requests/%1/cancel"_s.arg(open), {}, u"developer"_s),
                      200);
        VERIFY_STATUS(unprotect(shop, withEnvironment), 200);
        QCOMPARE(remains(shop), u"0000"_s);
        QCOMPARE(shop.count("environments"), 0);
        QCOMPARE(shop.count("audit_events WHERE action = 'protection.weaken' AND metadata ->> "
                            "'change' = 'protection.remove'"),
                 1);
        VERIFY_STATUS(shop.protect(), 200);
        VERIFY_STATUS(shop.protect({}, u"eu:"_s), 200);
        VERIFY_STATUS(unprotect(shop, withEnvironment, u"eu:"_s), 200);
        QCOMPARE(remains(shop), u"1112"_s);
    }

    void unprotectWithoutRecordDetectsEditsByComparingSettings()
    {
        Shop shop;
        VERIFY_STATUS(shop.protect(), 200);
        forgetRecords(shop);
        const auto preview = [&] {
            return unprotect(shop, withEnvironment + R"(,"dry_run":true)");
        };
        const auto edit = [&](const QByteArray &table, const QByteArray &change) {
            shop.sql("UPDATE " + table + " SET " + change + " WHERE name ~ '^shop/prod'");
        };
        edit("workflow_definitions", "description = 'new'");
        edit("roles", "description = 'new'");
        shop.addRule(u"tickets"_s, R"("justification_pattern":"because")",
                     R"("secret_ref_prefix":"shop/")", 100);
        VERIFY_SAYS(preview(), 200, "Delete the workflow");
        edit("workflow_definitions", "justification_pattern = 'because'");
        VERIFY_SAYS(preview(), 200, "Delete the workflow");
        edit("workflow_definitions", "justification_pattern = 'custom'");
        VERIFY_SAYS(preview(), 200, "“shop/prod” is kept because it has custom settings");
        VERIFY_SAYS(shop.protect(R"("approvals":1)"), 409, "workflow “shop/prod” has custom");
        VERIFY_SAYS(shop.protect(), 200, R"("steps":[])");
        edit("roles", R"(permissions = '["secret.approve"]')");
        VERIFY_SAYS(preview(), 200, "approvers” is kept because it has custom settings");

        shop.sql("UPDATE environments SET name = 'live'");
        VERIFY_SAYS(preview(), 409, "“shop/live” cannot be deleted");
        shop.sql("UPDATE environments SET name = 'prod'");
        shop.sql("UPDATE environment_watches SET max_age_seconds = 86400");
        VERIFY_SAYS(preview(), 409, "“shop/prod” cannot be deleted");

        edit("policy_rules", "enabled = false");
        VERIFY_SAYS(preview(), 409, "policy “shop/prod” has custom");
        edit("policy_rules", R"(enabled = true, selector = selector || '{"type":"read"}')");
        VERIFY_SAYS(preview(), 409, "policy “shop/prod” has custom");
        edit("policy_rules", "name = 'mine', selector = selector - 'type'");
        VERIFY_SAYS(unprotect(shop), 404, "no protection");
        VERIFY_SAYS(shop.protect(), 409, "The policy “mine” uses that workflow");
        shop.sql("DELETE FROM policy_rules WHERE name = 'mine'");
        VERIFY_SAYS(shop.protect(), 409, "Delete both first");
    }

    void protectionsWithoutRecordCanBeRemovedEvenIfNested()
    {
        Shop shop;
        for (const QString &folder : {prod, u"shop/prod/pay/"_s, u"eu:"_s})
            VERIFY_STATUS(shop.protect(R"("weaken":true)", folder), 200);
        forgetRecords(shop);
        VERIFY_SAYS(unprotect(shop, withEnvironment), 409, "the rule “shop/prod/pay”");
        const QJsonValue inner = shop.read(u"/policies"_s)[0];
        QVERIFY(inner[u"is_protection"].toBool());
        VERIFY_SAYS(
            unprotect(shop,
                      R"("weaken":true,"policy_id":")" + inner[u"id"].toString().toLatin1() + '"',
                      {}),
            200, "Delete the workflow “shop/prod/pay”");
        VERIFY_SAYS(shop.protect(R"("production":true)"), 200, "Mark the environment");
        QCOMPARE(shop.count("environment_watches WHERE is_by_protect"), 0);
        shop.sql("DELETE FROM user_roles WHERE scope <> '{}'");
        VERIFY_SAYS(unprotect(shop, withEnvironment, u"eu:"_s), 200, "Delete the role");
        VERIFY_SAYS(unprotect(shop, withEnvironment), 200, "Delete the role");
    }

    void unprotectErrorDoesNotCiteEditedPolicyOfOtherFolder()
    {
        Shop shop;
        const QString other = u"infra//shop/prod/"_s;
        VERIFY_STATUS(shop.protect(), 200);
        VERIFY_STATUS(shop.protect(R"("anyway":true)", other), 200);
        VERIFY_STATUS(unprotect(shop, R"("weaken":true)", other), 200);
        shop.sql("UPDATE policy_rules SET revision = 9");
        VERIFY_SAYS(unprotect(shop, withEnvironment, other), 409, "it has other targets");
        VERIFY_SAYS(unprotect(shop, {}, other), 404, "no protection");
    }

    void unprotectKeepsManuallyEditedOrInUseObjects_data()
    {
        QTest::addColumn<QByteArray>("change");
        QTest::addColumn<QByteArray>("note");
        QTest::addColumn<QString>("left");
        const auto row = [](const char *name, const QByteArray &change, const QByteArray &note,
                            const QString &left) { QTest::newRow(name) << change << note << left; };
        row("workflow", "UPDATE workflow_definitions SET revision = 9",
            "“shop/prod” is kept because it was changed", u"0110"_s);
        row("role", "UPDATE roles SET revision = 9", "approvers” is kept because it was changed",
            u"0010"_s);
        row("end",
            "UPDATE user_roles SET ends_at = '2097-01-01' WHERE user_id IN (SELECT id FROM users "
            "WHERE email ~ '^ben')",
            "A grant to ben@example.org is kept", u"0011"_s);
        row("grant",
            "INSERT INTO user_roles (user_id, role_id) SELECT id, role_id FROM users, protections "
            "WHERE email ~ '^kim'",
            "A grant to kim@example.org is kept", u"0011"_s);
        row("shared workflow",
            "INSERT INTO policy_rules (name, workflow_id) SELECT 'other', workflow_id FROM "
            "protections",
            "the rule “other” uses it", u"0112"_s);
        row("shared role",
            "UPDATE workflow_definitions SET approver_role_id = (SELECT role_id FROM protections) "
            "WHERE name = 'standard'",
            "the workflow “standard” needs the role", u"0012"_s);
    }

    void unprotectKeepsManuallyEditedOrInUseObjects()
    {
        QFETCH(const QByteArray, change);
        QFETCH(const QByteArray, note);
        Shop shop;
        VERIFY_STATUS(shop.protect(), 200);
        shop.sql(change);
        VERIFY_SAYS(unprotect(shop), 200, note);
        QTEST(remains(shop), "left");
    }

    void protectionWithEditedPolicyCanBeRemovedOnlyByPolicyId()
    {
        Shop shop;
        VERIFY_STATUS(shop.protect(), 200);
        shop.sql("UPDATE policy_rules SET revision = 9");
        VERIFY_SAYS(unprotect(shop), 409, "changed manually");
        shop.sql(
            R"(UPDATE policy_rules SET selector = selector || '{"type": "patch"}' WHERE NOT is_system)");
        VERIFY_SAYS(unprotect(shop, withEnvironment), 409, "changed manually");
        const QByteArray byId = R"("weaken":true,"policy_id":")" +
                                shop.value("SELECT policy_id FROM protections").toLatin1() + '"';
        VERIFY_STATUS(unprotect(shop, byId), 422);
        VERIFY_STATUS(unprotect(shop, byId, {}), 200);
        QCOMPARE(remains(shop), u"0000"_s);
    }

    void rejectedUnprotectDoesNotRemoveObjects()
    {
        Shop shop;
        VERIFY_STATUS(shop.protect(), 200);
        const QString before = remains(shop);
        const QByteArray weaken = R"("weaken":true)";
        QCOMPARE(unprotect(shop, weaken, u"us:shop/prod/"_s).error(), u"invalid_target"_s);
        const test::PlayedAgent us(shop, test::servedVault(u"us"_s, u"kv"_s));
        QCOMPARE(unprotect(shop).error(), u"cluster_ambiguous"_s);
        QCOMPARE(remains(shop), before);
    }

    void unprotectRefusesToDeleteEnvironmentInUse()
    {
        Shop shop;
        VERIFY_STATUS(shop.protect(), 200);
        VERIFY_STATUS(shop.protect(R"("weaken":true)", u"shop/prod/pay/"_s), 200);
        VERIFY_SAYS(unprotect(shop, withEnvironment, u"shop/prod/pay/"_s), 409,
                    "no environment to delete");
        VERIFY_SAYS(unprotect(shop, withEnvironment), 409, "the rule “shop/prod/pay”");
        shop.grant(shop.idOf(u"kim"_s), u"developer"_s,
                   R"({"project_id":")" + shop.value("SELECT id FROM projects").toLatin1() + "\"}");
        VERIFY_SAYS(unprotect(shop, withEnvironment), 409,
                    "a grant of the role “developer” uses it");
        QCOMPARE(setWatch(shop, R"("max_age_seconds":86400)").status / 100, 2);
        VERIFY_SAYS(unprotect(shop, withEnvironment), 409, "created or changed manually");
    }
};

QTEST_GUILESS_MAIN(TestProtectionLifecycle)
#include "tst_protection_lifecycle.moc"
