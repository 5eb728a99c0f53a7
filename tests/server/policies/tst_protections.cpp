// One call protects a folder, and real requests then need its approvers.
#include "shared/core/uuid_text.h"
#include "tests/server/policies/protected_shop.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test::protection;
using test::Reply;
using test::SecretFixture;

class TestProtections : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void onlyFolderApproversCanApproveItsRequests()
    {
        Shop shop;
        const Reply saved = shop.protect(R"("production":true)", u"shop/prod"_s);
        VERIFY_STATUS(saved, 200);
        QCOMPARE(saved.json()[u"text"].toString(),
                 u"Changes and reads in shop/prod/ need 2 approvals from shop/prod approvers. This "
                 u"only applies to the mount “kv”."_s);
        QCOMPARE(shop.read(u"/coverage"_s)[u"rows"][0][u"note"].toString(),
                 u"Only in the mount “kv”."_s);
        QCOMPARE(saved.json()[u"secrets"].toInt(), 2);
        QCOMPARE(saved.json()[u"effect"][u"changed_secrets"].toInt(), 2);
        const QString change =
            shop.submit(Shop::patchOf(u"shop/prod/db"_s, {u"K"_s})).value("id"_L1).toString();
        for (const QString &id : {change, shop.ask(u"shop/prod/pay/key"_s)}) {
            for (const QString &other : {u"approver"_s, u"admin"_s, u"kim"_s})
                QVERIFY2(!shop.approves(other, id), qPrintable(other));
            QVERIFY(shop.approves(u"ben"_s, id));
            QCOMPARE(shop.statusOf(id), u"pending"_s);
            QVERIFY(shop.approves(u"eva"_s, id));
            QCOMPARE(shop.statusOf(id), u"approved"_s);
        }
        const QString outside = shop.ask(u"shop/dev/db"_s);
        QVERIFY(!shop.approves(u"ben"_s, outside));
        QVERIFY(shop.approves(u"approver"_s, outside));
        QCOMPARE(shop.listed({}, u"ben"_s).size(), 2);
    }

    void protectCreatesAndAuditsEnvironmentRoleWorkflowAndPolicy()
    {
        Shop shop;
        VERIFY_STATUS(shop.protect(R"("production":true,"approver_groups":["leads"])"), 200);
        const QByteArray place = R"('{"provider_type":"vault","cluster_name":"eu","kv_mount":"kv",)"
                                 R"("secret_ref_prefix":"shop/prod/"}')";
        QCOMPARE(shop.count("user_roles WHERE scope = " + place), 2);
        QCOMPARE(shop.count("group_roles WHERE group_name = 'leads' AND scope = " + place), 1);
        QCOMPARE(shop.count("policy_rules WHERE name = 'shop/prod' AND selector = " + place), 1);
        QCOMPARE(shop.count("environment_targets WHERE cluster_name = 'eu' AND kv_mount = 'kv'"),
                 1);
        QCOMPARE(shop.count("environments WHERE name = 'prod' AND type = 'prod'"), 1);
        QCOMPARE(shop.value("SELECT permissions FROM roles WHERE name = 'shop/prod approvers'"),
                 uR"(["secret.approve", "secret.list"])"_s);
        QCOMPARE(shop.value("SELECT string_agg(DISTINCT split_part(resource, ':', 1), ' ') FROM "
                            "audit_events WHERE action ~ '^(project|environment|role|group_role|"
                            "workflow|policy)\\.create$'"),
                 u"environment group_role policy project role workflow"_s);
        QCOMPARE(shop.count("audit_events WHERE action = 'protection.set' AND "
                            "metadata -> 'effect' ->> 'changed_secrets' = '2'"),
                 1);
        QCOMPARE(shop.get(u"/api/v1/policies/lint"_s, u"admin"_s).body, "[]"_ba);
    }

    void dryRunOrRejectedCallDoesNotCreateObjects()
    {
        Shop shop;
        const QString before = shop.objects();
        const Reply tried = shop.protect(R"("dry_run":true)");
        QCOMPARE(tried.json()[u"is_saved"], QJsonValue(false));
        QCOMPARE(shop.objects(), before);
        // These are found after other objects were written.
        VERIFY_STATUS(shop.protect(R"("approvals":3)"), 409);
        VERIFY_STATUS(shop.protect(R"("approver_groups":[" "])"), 422);
        QCOMPARE(shop.objects(), before);
        const Reply saved = shop.protect();
        QCOMPARE(saved.json()[u"steps"], tried.json()[u"steps"]);
        QCOMPARE(saved.json()[u"effect"][u"lines"], tried.json()[u"effect"][u"lines"]);
    }

    void invalidInputIsRejectedAndLikelyMistakesNeedAnywayFlag()
    {
        Shop shop;
        QCOMPARE(shop.objections(), QStringList());
        QCOMPARE(shop.objections({}, u"shop/prd/"_s), QStringList{u"covers_nothing"_s});
        QCOMPARE(shop.objections(R"("approvals":3)"), QStringList{u"too_few_approvers"_s});
        VERIFY_STATUS(shop.protect(R"("weaken":true)", u"shop/prd/"_s), 409);
        for (const QString &folder : {u"kv/shop/prod/*"_s, u" "_s, u"us:shop/prod/"_s})
            QCOMPARE(shop.protect(R"("anyway":true)", folder).error(), u"invalid_target"_s);
        shop.addServiceAccount(u"robot"_s);
        for (const char *members : {R"("approvers":[])", R"("approvers":["new@example.org"])",
                                    R"("approvals":0)", R"("approvers":["robot@example.org"])"})
            QVERIFY2(shop.protect(members).error() == u"invalid_value", members);
        VERIFY_STATUS(shop.protect(R"("anyway":true,"approvals":3)", u"crm/prod/"_s), 200);
    }

    void singleSecretIsRejectedAsFolder()
    {
        Shop shop;
        const Reply refused = shop.protect({}, u"shop/prod/db"_s);
        QVERIFY2(refused.status == 409 &&
                     refused.body.contains("“shop/prod/db” is a single secret") &&
                     !refused.body.contains("Did you mean"),
                 refused.body.constData());
    }

    void aGroupWithoutKnownMembersIsOnlyAWarning()
    {
        Shop shop;
        const QByteArray group = R"("approvers":[],"approver_groups":["leads"])";
        VERIFY_STATUS(shop.protect(group, u"shop/prd/"_s), 409);
        const Reply saved = shop.protect(group);
        VERIFY_STATUS(saved, 200);
        QCOMPARE(test::eachOf(saved.json()[u"objections"], u"code"_s),
                 QStringList{u"too_few_approvers"_s});
    }

    void mistypedFolderGetsOneWarningForPolicyEnvironmentAndGrant()
    {
        Shop shop;
        VERIFY_STATUS(shop.protect(R"("anyway":true)", u"shop/prd/"_s), 200);
        const QStringList texts = test::eachOf(shop.read(u"/coverage"_s)[u"paths"], u"text"_s);
        QCOMPARE(texts.size(), 1);
        QVERIFY2(texts[0].endsWith(u"The environment “shop/prd” has the same path. A grant of "
                                   u"“shop/prd approvers” has the same path."),
                 qPrintable(texts[0]));
        QCOMPARE(shop.notes().filter(u"“shop/prd/”"_s), texts);
    }

    void protectingWholeStoreCoversEveryMount()
    {
        Shop shop;
        shop.addEnvironment(u"crm"_s, u"crm/"_s);
        const Reply saved = shop.protect(R"("production":true)", u"eu:"_s);
        VERIFY_STATUS(saved, 200);
        QCOMPARE(saved.json()[u"text"].toString(),
                 u"Changes and reads in eu: need 2 approvals from eu: approvers. This applies to "
                 u"every mount."_s);
        QVERIFY(saved.body.contains(
            "stay in the environment “crm”, which is not marked as production."));
        for (const QString &mount : {u"kv"_s, u"team"_s}) {
            for (const QString &ref : {u"shop/pay"_s, u"crm/db"_s}) {
                const QString id = shop.ask(ref, Shop::inMount(mount));
                QVERIFY(!shop.approves(u"approver"_s, id));
                QVERIFY(shop.approves(u"ben"_s, id) && shop.approves(u"eva"_s, id));
                QCOMPARE(shop.statusOf(id), u"approved"_s);
            }
        }
        QCOMPARE(shop.protect({}, u"eu:"_s).json()[u"steps"], QJsonValue(QJsonArray()));
        QCOMPARE(shop.read(u"/coverage"_s)[u"gaps"], QJsonValue(QJsonArray()));
        QCOMPARE(shop.get(u"/api/v1/policies/lint"_s, u"admin"_s).body, "[]"_ba);
    }

    void stricterRuleForOneMountStillApplies()
    {
        Shop shop;
        shop.addRule(u"team"_s, R"("min_approvers":3)", R"("kv_mount":"team")", 100);
        VERIFY_STATUS(shop.protect({}, u"eu:"_s), 200);
        QCOMPARE(shop.workflowOf(u"db"_s, Shop::inMount(u"team"_s)), u"team"_s);
        QCOMPARE(shop.workflowOf(u"db"_s, Shop::inMount(u"other"_s)), u"eu:"_s);
    }

    void protectingStoreListsMountWithOtherApproversAsException()
    {
        Shop shop;
        const QString role = shop.value("SELECT id FROM roles WHERE name = 'approver'");
        shop.addRule(u"team"_s, R"("approver_role_id":")" + role.toLatin1() + '"',
                     R"("kv_mount":"team")", 100);
        QCOMPARE(shop.protect({}, u"eu:"_s).json()[u"text"].toString(),
                 u"Changes and reads in eu: need 2 approvals from eu: approvers. This applies to "
                 u"every mount, except where the rule “team” applies."_s);
        QCOMPARE(shop.workflowOf(u"db"_s, Shop::inMount(u"team"_s)), u"team"_s);
    }

    /// Version 0.5.0 saved the same objects for `eu:`.
    void protectingStoreWidensExistingMountProtection()
    {
        Shop shop;
        QCOMPARE(shop.protect(R"("production":true)", u"eu:kv//"_s).json()[u"folder"].toString(),
                 u"eu:kv//"_s);
        QCOMPARE(shop.workflowOf(u"db"_s, Shop::inMount(u"team"_s)), u"standard"_s);
        QCOMPARE(test::textsOf(shop.read(u"/coverage"_s)[u"gaps"]),
                 QStringList{u"Other mounts have weaker rules: the rule “eu:kv//” only covers the "
                             u"mount “kv”. To cover every mount, protect “eu:”."_s});
        const Reply widened = shop.protect({}, u"eu:"_s);
        VERIFY_STATUS(widened, 200);
        QCOMPARE(test::textsOf(widened.json()[u"steps"]).filter(u"Edit"_s),
                 test::textsOf(widened.json()[u"steps"]));
        for (const char *table : {"protections", "environments", "environment_targets"})
            QCOMPARE(shop.count(table), 1);
        const QString id = shop.ask(u"db"_s, Shop::inMount(u"team"_s));
        QVERIFY(!shop.approves(u"approver"_s, id) && shop.approves(u"ben"_s, id));
        QCOMPARE(shop.read(u"/coverage"_s)[u"gaps"], QJsonValue(QJsonArray()));
    }

    void oldStoreNameCanBeDroppedAfterProtectingAgain()
    {
        Shop shop;
        VERIFY_STATUS(shop.protect(), 200);
        const QString store = u"/stores/"_s + shop.value("SELECT id FROM stores");
        QCOMPARE(shop.send("PUT", store + u"/name"_s, {{u"name"_s, u"west"_s}}).status / 100, 2);
        shop.eu.serve(test::servedVault(u"west"_s, u"kv"_s));
        const auto drop = [&] {
            return shop.send("POST", store + u"/drop-alias"_s, {{u"alias"_s, u"eu"_s}});
        };
        const Reply refused = drop();
        QVERIFY2(refused.body.contains("the policy “shop/prod”, a target of the environment "
                                       "“shop/prod” and a grant of the role “shop/prod approvers”"),
                 refused.body.constData());
        VERIFY_STATUS(shop.protect(), 200);
        VERIFY_STATUS(drop(), 200);
        QCOMPARE(shop.workflowOf(u"shop/prod/db"_s), u"shop/prod"_s);
    }

    void overridingStricterProductionPolicyNeedsWeakenFlag()
    {
        Shop shop;
        shop.addRule(u"production"_s, R"("min_approvers":3)", R"("environment_type":"prod")", 200);
        const QByteArray production = R"("production":true)";
        const Reply first = shop.protect(production + R"(,"dry_run":true)");
        QCOMPARE(shop.objections(), QStringList());
        VERIFY_STATUS(shop.protect(), 200);
        VERIFY_STATUS(shop.protect(production), 409);
        for (const Reply &reply : {first, shop.protect(production + R"(,"weaken":true)")}) {
            VERIFY_STATUS(reply, 200);
            const QJsonValue objection = reply.json()[u"objections"][0];
            QCOMPARE(objection[u"code"].toString(), u"weaker"_s);
            QVERIFY(!objection[u"is_mixed"].toBool());
            QVERIFY2(objection[u"text"].toString().contains(u"Weaker: 2 approvals instead of 3."),
                     reply.body.constData());
            QVERIFY2(reply.body.contains("New warning about the rule “shop/prod”"),
                     reply.body.constData());
        }
        QCOMPARE(shop.objections(production), QStringList());
        // Another condition would make `protect` reject its own policy.
        const QJsonValue finding = shop.read(u"/policies/lint"_s)[0];
        QVERIFY(
            finding[u"detail"].toString().endsWith(u"Update the workflow “shop/prod” to match."));
        QVERIFY(finding[u"suggested_condition"].isUndefined());
    }

    void partlyWeakerRuleNeedsWeakenFlagAndAuditShowsGainAndLoss()
    {
        Shop shop;
        shop.addRule(u"production"_s, R"("min_approvers":2,"max_access_seconds":3600)",
                     R"("environment_type":"prod")", 200);
        const QByteArray joining = R"("approvers":[],"approvals":1,"production":true)";
        VERIFY_STATUS(shop.protect(joining), 409);
        const Reply saved = shop.protect(joining + R"(,"weaken":true)");
        VERIFY_STATUS(saved, 200);
        QVERIFY(saved.json()[u"objections"][0][u"is_mixed"].toBool());
        const QJsonValue effect = saved.json()[u"effect"];
        QVERIFY(effect[u"is_weaker"].toBool() && effect[u"is_mixed"].toBool());

        const QJsonValue event = shop.read(u"/audit-events?action=protection.weaken"_s)[0];
        QCOMPARE(event[u"metadata"][u"weaker_secrets"].toInt(), 2);
        QVERIFY2(!event[u"text"].toString().contains(u"weaken"),
                 qPrintable(event[u"text"].toString()));
        QVERIFY(event[u"note"].toString().contains(
            u"Stricter: 2 approvals instead of 1. Also allows: longer read access."));
        QVERIFY(!event[u"metadata"].toObject().contains(u"has_more_folders"));
    }

    void auditOfPartlyWeakerRuleCountsAllSecretsButListsTenFolders()
    {
        Shop shop;
        const QString workflow =
            shop.make(u"/workflows"_s, {{u"name"_s, u"teams"_s}, {u"min_approvers"_s, 1}});
        test::PlayedAgent::Listing secrets;
        for (int team = 0; team < 11; ++team) {
            const QString folder = u"team%1/"_s.arg(team);
            secrets.emplace(folder + u"db"_s, 1);
            shop.make(u"/policies"_s,
                      {{u"name"_s, u"team%1"_s.arg(team)},
                       {u"workflow_id"_s, workflow},
                       {u"selector"_s, QJsonObject{{u"secret_ref_prefix"_s, folder}}},
                       {u"priority"_s, 200 + team}});
        }
        shop.eu.discover(secrets);
        const QString path = u"/workflows/"_s + workflow;
        QJsonObject rules = shop.read(path).toObject();
        rules.insert(u"min_approvers"_s, 2);
        rules.insert(u"max_access_seconds"_s, 3600);
        VERIFY_STATUS(shop.send("PUT", path, rules), 204);
        const QJsonValue event = shop.read(u"/audit-events?action=protection.weaken"_s)[0];
        const QString text = event[u"text"].toString();
        QVERIFY2(text.endsWith(u"approval requirements for 11 secrets."), qPrintable(text));
        QVERIFY(event[u"note"].toString().endsWith(u"Only the first 10 folders are listed."));
    }

    void dryRunListsOpenRequestsThatKeepPreviousRules()
    {
        Shop shop;
        shop.addEnvironment(u"prod"_s, u"shop/prod/"_s);
        shop.sql("UPDATE workflow_definitions SET max_access_seconds = 3600");
        const auto kept = [&](const QByteArray &more, const QString &who = u"admin"_s) {
            const QJsonValue effect =
                shop.protect(R"("dry_run":true)" + more, prod, who).json()[u"effect"];
            const QString text = effect[u"kept_rules"].toString();
            return text.isEmpty() || text == test::textsOf(effect[u"lines"]).last()
                       ? text
                       : u"not in the lines"_s;
        };
        shop.ask(u"shop/dev/db"_s);
        QCOMPARE(kept({}), QString());
        const QString access = shop.ask(u"shop/prod/db"_s, {{u"access_seconds"_s, 3600}});
        const QString pending =
            u"1 pending request will have to be corrected before it can be approved: %1."_s;
        QCOMPARE(kept({}), pending.arg(access.first(8)));
        shop.sql("UPDATE access_requests SET status = 'executed', finished_at = now() WHERE "
                 "access_seconds > 0");
        QCOMPARE(kept({}), QString());
        shop.sql("INSERT INTO request_accesses (request_id, started_at, ends_at) VALUES ('" +
                 access.toLatin1() + "', now(), now() + interval '1 hour')");
        const QString open = shop.ask(u"shop/prod/pay/key"_s);
        QCOMPARE(kept({}),
                 u"1 request with active timed access will keep its previous rules: %1. %2"_s.arg(
                     access.first(8), pending.arg(open.first(8))));
        shop.sql("UPDATE access_requests SET status = 'approved' WHERE id = '" + open.toLatin1() +
                 "'");
        QCOMPARE(kept({}),
                 u"1 approved request and 1 request with active timed access will keep their "
                 u"previous rules: %1 and %2."_s.arg(access.first(8), open.first(8)));
        // The access ends with the type of its environment.
        QCOMPARE(kept(R"(,"production":true)"),
                 u"1 approved request will keep its previous rules: %1."_s.arg(open.first(8)));

        shop.sql("INSERT INTO roles (name, permissions) SELECT 'editor', permissions - "
                 "'request.read_all' FROM roles WHERE name = 'admin'");
        shop.addUser(u"editor"_s, {u"editor"_s});
        QCOMPARE(
            kept({}, u"editor"_s),
            u"Approved requests and active timed access keep their previous rules. Pending requests will have to be corrected."_s);
    }

    void ambiguousStoreIsRejected()
    {
        Shop shop;
        test::PlayedAgent us(shop, test::servedVault(u"us"_s, u"kv"_s));
        QCOMPARE(shop.protect().error(), u"cluster_ambiguous"_s);
        us.discover({{u"shop/prod/db"_s, 1}});
        QCOMPARE(shop.protect().error(), u"cluster_ambiguous"_s);
        QVERIFY(shop.protect().body.contains("The store is ambiguous."));
        const Reply typo = shop.protect({}, u"shop/prdo/"_s);
        QVERIFY2(typo.body.contains("No store has any known secrets in this folder. Check its "
                                    "name. If it's new, use “eu:shop/prdo/” or “us:shop/prdo/”."),
                 typo.body.constData());
        QCOMPARE(shop.protect({}, u"shop/dev/"_s).json()[u"folder"].toString(), u"eu:shop/dev/"_s);
        VERIFY_STATUS(shop.protect({}, u"eu:shop/prod/"_s), 200);
        const QJsonObject inUs{{u"cluster_name"_s, u"us"_s}};
        QVERIFY(!shop.approves(u"ben"_s, shop.ask(u"shop/prod/db"_s, inUs)));
        const Reply second =
            shop.protect(R"("approvers":["kim@example.org"],"approvals":1)", u"us:shop/prod/"_s);
        QCOMPARE(second.json()[u"environment"].toString(), u"shop/prod"_s);
        const QString id = shop.ask(u"shop/prod/db"_s, inUs);
        QVERIFY(!shop.approves(u"ben"_s, id));
        QVERIFY(shop.approves(u"kim"_s, id));
    }

    void mountPrefixIsResolvedOnlyIfUnambiguous()
    {
        Shop shop;
        const auto folderOf = [&](const QString &typed) {
            return shop.protect(R"("anyway":true,"dry_run":true)", typed)
                .json()[u"folder"]
                .toString();
        };
        test::PlayedAgent us(shop, test::servedVault(u"us"_s, u"kv/shop"_s));
        us.discover({{u"prod/db"_s, 1}, {u"crm/db"_s, 1}});
        QCOMPARE(folderOf(u"kv/shop/crm/"_s), u"us:crm/"_s);
        QCOMPARE(folderOf(u"eu:kv/shop/prod/"_s), u"eu:shop/prod/"_s);
        QCOMPARE(folderOf(u"us:kv/shop/prod/"_s), u"us:prod/"_s);
        QCOMPARE(shop.protect({}, u"kv/shop/prod/"_s).error(), u"cluster_ambiguous"_s);
    }

    void protectionOfDefaultStoreCoversNoOtherStore()
    {
        SecretFixture site;
        test::PlayedAgent agent(site, test::servedVault({}, u"kv"_s));
        agent.discover({{u"shop/prod/db"_s, 1}});
        site.addUser(u"ben"_s);
        const auto protect = [&](const QString &folder) {
            QJsonObject body = parsed(R"("approvers":["ben@example.org"],"anyway":true)");
            body.insert(u"folder"_s, folder);
            return site.send("POST", u"/protections"_s, body);
        };
        VERIFY_STATUS(protect(prod), 200);
        const QString id = site.submit(SecretFixture::readOf(u"shop/prod/db"_s, {u"K"_s}))
                               .value("id"_L1)
                               .toString();
        const QString vote = u"/requests/%1/approve"_s.arg(id);
        QVERIFY(site.send("POST", vote, {}, u"approver"_s).status != 200);
        VERIFY_STATUS(site.send("POST", vote, {}, u"ben"_s), 200);

        site.sql("INSERT INTO stores (provider_type, name) VALUES ('vault', 'us')");
        VERIFY_STATUS(protect(u"vault/:crm/"_s), 200);
        QCOMPARE(site.count("policy_rules WHERE selector ->> 'cluster_name' = 'default'"), 2);
    }

    void slashIsNotAppendedForStoreWithoutFolders_data()
    {
        QTest::addColumn<QString>("type");
        QTest::addColumn<QString>("typed");
        QTest::newRow("Azure ignores the case") << u"azure-kv"_s << u"cloud:Prod-"_s;
        QTest::newRow("Google") << u"gcp-sm"_s << u"cloud:prod-"_s;
    }

    void slashIsNotAppendedForStoreWithoutFolders()
    {
        QFETCH(const QString, type);
        QFETCH(const QString, typed);
        Shop shop;
        test::PlayedAgent cloud(
            shop, QJsonObject{{u"provider_type"_s, type}, {u"cluster_name"_s, u"cloud"_s}});
        cloud.discover({{u"prod-db"_s, 1}, {u"dev-db"_s, 1}});
        for (const QString &dead : {u"cloud:prod/"_s, u"cloud:prod-/"_s, u"cloud:kv//prod-"_s})
            QCOMPARE(shop.protect(R"("anyway":true)", dead).error(), u"invalid_target"_s);
        const Reply saved = shop.protect({}, typed);
        VERIFY_STATUS(saved, 200);
        QCOMPARE(saved.json()[u"folder"].toString(), u"cloud:prod-"_s);
        QCOMPARE(saved.json()[u"secrets"].toInt(), 1);
        const auto ask = [&](const QString &ref) {
            QJsonObject read = Shop::readOf(ref, {u"K"_s});
            read.insert(u"target_provider_type"_s, type);
            return shop.submit(read).value("id"_L1).toString();
        };
        const QString inside = ask(u"prod-db"_s);
        QVERIFY(!shop.approves(u"approver"_s, inside));
        QVERIFY(shop.approves(u"ben"_s, inside));
        QVERIFY(!shop.approves(u"ben"_s, ask(u"dev-db"_s)));
        QCOMPARE(shop.get(u"/api/v1/policies/lint"_s, u"admin"_s).body, "[]"_ba);
    }

    void failsIfNoPriorityLiesBetweenWeakerAndStricterRules()
    {
        Shop shop;
        shop.addRule(u"lax"_s, R"("min_approvers":0)", R"("secret_ref_prefix":"shop/prod/lab/")",
                     300);
        shop.addRule(u"strict"_s, R"("min_approvers":3)", R"("secret_ref_prefix":"shop/prod/pay/")",
                     200);
        const QString before = shop.objects();
        const Reply refused = shop.protect(R"("weaken":true,"anyway":true)");
        QVERIFY2(refused.status == 409 &&
                     refused.body.contains("raise the priority of “strict” above 301"),
                 refused.body.constData());
        QCOMPARE(shop.objects(), before);
        shop.sql("UPDATE policy_rules SET priority = 302 WHERE name = 'strict'");
        VERIFY_STATUS(shop.protect(), 200);
        QCOMPARE(shop.workflowOf(u"shop/prod/lab/key"_s), u"shop/prod"_s);
        QCOMPARE(shop.workflowOf(u"shop/prod/pay/key"_s), u"strict"_s);
    }

    void priorityIsSetBelowStricterRuleWhenPossible()
    {
        Shop shop;
        const auto priorityOf = [&](const QByteArray &name) {
            return shop.value("SELECT priority FROM policy_rules WHERE name = '" + name + "'")
                .toInt();
        };
        shop.addRule(u"strict"_s, R"("min_approvers":3)", R"("secret_ref_prefix":"shop/prod/pay/")",
                     200);
        shop.addRule(u"lax"_s, R"("min_approvers":0)", R"("secret_ref_prefix":"shop/")", 199);
        for (int run = 0; run < 2; ++run) {
            VERIFY_STATUS(shop.protect(), 200);
            QCOMPARE(priorityOf("shop/prod"), 200);
        }
        shop.sql("UPDATE policy_rules SET priority = 100 WHERE name = 'lax'");
        for (int run = 0; run < 2; ++run) {
            VERIFY_STATUS(shop.protect(), 200);
            QCOMPARE(priorityOf("shop/prod"), 199);
        }
        VERIFY_STATUS(shop.protect({}, u"eu:"_s), 200);
        QCOMPARE(priorityOf("eu:"), 198);
        shop.sql("UPDATE policy_rules SET created_at = now() WHERE name = 'strict'");
        QCOMPARE(shop.workflowOf(u"shop/prod/pay/key"_s), u"strict"_s);
    }

    void protectCopiesCurrentWorkflowAndNeedsFlagToWeakenIt()
    {
        Shop shop;
        shop.addRule(u"tickets"_s, R"("min_approvers":3,"justification_pattern":"because")",
                     R"("secret_ref_prefix":"shop/")", 5000);
        QCOMPARE(shop.objections(), QStringList{u"weaker"_s});
        VERIFY_STATUS(shop.protect(R"("anyway":true)"), 409);
        const int weakenings = shop.count("audit_events WHERE action = 'protection.weaken'");
        VERIFY_STATUS(shop.protect(R"("weaken":true)"), 200);
        QCOMPARE(shop.count("audit_events WHERE action = 'protection.weaken'"), weakenings + 1);
        QCOMPARE(shop.workflowOf(u"shop/prod/db"_s), u"shop/prod"_s);
        QCOMPARE(shop.count("workflow_definitions WHERE justification_pattern = 'because'"), 2);
    }

    void subfolderRuleStillAppliesAfterProtectOnlyIfStricter_data()
    {
        QTest::addColumn<int>("approvals");
        QTest::addColumn<int>("priority");
        QTest::addColumn<QString>("decides");
        QTest::newRow("stricter") << 3 << 100 << u"inside"_s;
        QTest::newRow("weaker") << 0 << 9000 << u"shop/prod"_s;
    }

    void subfolderRuleStillAppliesAfterProtectOnlyIfStricter()
    {
        QFETCH(const int, approvals);
        QFETCH(const int, priority);
        QFETCH(const QString, decides);
        Shop shop;
        shop.addRule(u"inside"_s, R"("min_approvers":)" + QByteArray::number(approvals),
                     R"("secret_ref_prefix":"shop/prod/pay/")", priority);
        VERIFY_STATUS(shop.protect(), 200);
        QCOMPARE(shop.workflowOf(u"shop/prod/pay/key"_s), decides);
        QCOMPARE(shop.workflowOf(u"shop/prod/db"_s), u"shop/prod"_s);
    }

    void protectReusesEnvironmentAndNeedsWeakenFlagToMoveSecretsOut()
    {
        Shop shop;
        shop.addEnvironment(u"all"_s, u"shop/"_s);
        QCOMPARE(shop.objections(R"("production":true)"), QStringList{u"takes_secrets"_s});
        QCOMPARE(shop.protect().json()[u"environment"].toString(), u"old/all"_s);
        QCOMPARE(shop.count("environments"), 1);
        VERIFY_STATUS(shop.protect(R"("production":true)"), 409);
        VERIFY_STATUS(shop.protect(R"("production":true,"weaken":true)"), 200);
        QCOMPARE(shop.value("SELECT string_agg(name, ' ') FROM environments WHERE type = 'prod'"),
                 u"prod"_s);
    }

    void protectingAgainReplacesApproversAndApprovalCount()
    {
        Shop shop;
        const QByteArray first = R"("approver_groups":["leads"])";
        VERIFY_STATUS(shop.protect(first), 200);
        const QString before = shop.objects();
        QCOMPARE(shop.protect(first).json()[u"steps"], QJsonValue(QJsonArray()));
        QCOMPARE(shop.objects(), before);
        // The caller may be among those who leave.
        VERIFY_STATUS(shop.protect(R"("approvers":["ben@example.org","admin@example.org"])"), 200);
        const QByteArray onlyKim = R"("approvers":["kim@example.org"],"approvals":1)";
        QCOMPARE(shop.objections(onlyKim), QStringList{u"weaker"_s});
        VERIFY_STATUS(shop.protect(onlyKim + R"(,"weaken":true)"), 200);
        QCOMPARE(shop.count("group_roles"), 0);
        const QString id = shop.ask(u"shop/prod/db"_s);
        QVERIFY(!shop.approves(u"ben"_s, id) && !shop.approves(u"admin"_s, id));
        QVERIFY(shop.approves(u"kim"_s, id));
        QCOMPARE(shop.statusOf(id), u"approved"_s);
    }

    void doesNotOverwriteManualChanges()
    {
        Shop shop;
        shop.make(u"/roles"_s, {{u"name"_s, u"shop/dev approvers"_s}});
        VERIFY_STATUS(shop.protect({}, u"shop/dev/"_s), 409);
        VERIFY_STATUS(shop.protect(), 200);
        const QByteArray again = R"("approvals":1,"weaken":true,"anyway":true)";
        for (const QByteArray table : {"policy_rules", "workflow_definitions", "roles"}) {
            shop.sql("UPDATE " + table + " SET revision = revision + 1 WHERE name ~ '^shop/prod'");
            const Reply refused = shop.protect(again);
            QVERIFY2(refused.status == 409 && refused.body.contains("manually"), table.constData());
            shop.sql("UPDATE " + table + " SET revision = revision - 1 WHERE name ~ '^shop/prod'");
        }
        shop.grant(shop.idOf(u"kim"_s), u"shop/prod approvers"_s, "{}");
        QVERIFY(shop.protect(again).body.contains("kim@example.org manually"));
        shop.sql("DELETE FROM environment_targets");
        QVERIFY(shop.protect(again).body.contains("has no target"));
    }

    void protectFailsIfAnyRequiredPermissionIsMissing()
    {
        Shop shop;
        const QStringList needed{u"project.edit"_s,  u"role.edit"_s,   u"user_role.edit"_s,
                                 u"workflow.edit"_s, u"policy.edit"_s, u"secret.approve"_s,
                                 u"secret.list"_s};
        const auto holderOf = [&](const QStringList &permissions) {
            QString name = u"holder%1"_s.arg(shop.count("roles"));
            shop.create(u"/roles"_s, {{u"name"_s, name},
                                      {u"permissions"_s, QJsonArray::fromStringList(permissions)}});
            shop.addUser(name, {name});
            return name;
        };
        for (const QString &missing : needed) {
            QStringList others = needed;
            others.removeOne(missing);
            const QString who = holderOf(others);
            const QString before = shop.objects();
            for (const char *members : {R"("anyway":true)", R"("dry_run":true)"})
                QVERIFY2(shop.protect(members, prod, who).status == 403, qPrintable(missing));
            QCOMPARE(shop.objects(), before);
        }
        VERIFY_STATUS(shop.protect({}, prod, holderOf(needed)), 200);
    }

    void protectRejectsTokensTemporaryAdminsAndStaleLogins()
    {
        Shop shop([](config::ServerConfig &config) {
            config.adminFreshLogin = std::chrono::minutes(15);
        });
        const Reply byToken =
            shop.http->send({.method = "POST",
                             .path = u"/api/v1/protections"_s,
                             .body = R"({"folder":"shop/prod/","approvers":["ben@example.org"]})",
                             .headers = test::bearer(shop.makeToken(u"admin"_s))});
        QCOMPARE(byToken.error(), u"forbidden"_s);
        const QUuid standIn = shop.addUser(u"standin"_s, {u"admin"_s});
        shop.sql("UPDATE user_roles SET ends_at = now() + interval '1 day' WHERE user_id = '" +
                 core::toText(standIn).toLatin1() + "'");
        QCOMPARE(shop.protect({}, prod, u"standin"_s).error(), u"escalation"_s);
        shop.sql("UPDATE sessions SET proven_at = now() - interval '1 hour'");
        QCOMPARE(shop.protect().error(), u"fresh_login_required"_s);
        QCOMPARE(shop.count("projects"), 0);
    }
};

QTEST_GUILESS_MAIN(TestProtections)
#include "tst_protections.moc"
