// The coverage, and the effect of each kind of change. tst_coverage_seeded compares both with real
// requests.
#include "tests/support/broker/secret_fixture.h"
#include "tests/support/json_text.h"
#include "tests/support/services/secret_rows.h"

#include <memory>

#include <QJsonArray>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::eachOf;
using test::Reply;
using test::textsOf;

namespace {

/// Two leads approve eu:shop/prod/. The store “us” has no agent.
const QByteArray shopRules = R"(
    INSERT INTO stores (provider_type, name, auto_discover) VALUES ('vault', 'us', false);
    INSERT INTO roles (name, permissions) VALUES ('leads', '["secret.approve"]');
    INSERT INTO workflow_definitions (name, min_approvers, approver_role_id) SELECT 'two', 2, id FROM roles WHERE name = 'leads';
    INSERT INTO workflow_definitions (name, min_approvers) VALUES ('free', 0);
    INSERT INTO projects (name) VALUES ('shop');
    INSERT INTO environments (project_id, name, type) SELECT id, 'prod', 'prod' FROM projects;
    INSERT INTO environment_targets (environment_id, provider_type, cluster_name, kv_mount, secret_ref_prefix)
    SELECT id, 'vault', 'eu', 'kv', 'shop/prod/' FROM environments;
    INSERT INTO policy_rules (name, selector, workflow_id, priority)
    SELECT 'production', '{"environment_type": "prod"}', id, 200 FROM workflow_definitions WHERE name = 'two';)";

/// `selector` is SQL.
QByteArray freePolicy(const QByteArray &selector)
{
    return "INSERT INTO policy_rules (name, selector, workflow_id, priority) SELECT 'free', " +
           selector + ", id, 300 FROM workflow_definitions WHERE name = 'free';";
}

QJsonObject objectOfText(const QByteArray &json)
{
    return QJsonDocument::fromJson(json).object();
}

/// A new policy has another ID in each dry run.
QByteArray withoutPolicyIds(const QJsonValue &effect)
{
    static const QRegularExpression id(uR"("policy_id":"[-0-9a-f]+")"_s);
    return QString::fromUtf8(test::jsonText(effect.toObject())).remove(id).toUtf8();
}

/// Returns `eu:shop/prod/ | 2 | shop/prod | 2 approvals from leads | 2 approvals from leads` for
/// each row.
QStringList rowsOf(const QJsonValue &coverage)
{
    QStringList rows;
    for (const QJsonValue row : coverage[u"rows"].toArray()) {
        const QJsonValue rules = row[u"rules"];
        rows.append(QStringList{row[u"folder"].toString(), QString::number(row[u"secrets"].toInt()),
                                rules[u"environment"].toString(),
                                rules[u"change"][u"text"].toString(),
                                rules[u"read"][u"text"].toString()}
                        .join(u" | "_s));
    }
    return rows;
}

} // namespace

class TestCoverageRoutes : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();

    void cleanup()
    {
        m_agent.reset();
        m_fixture.reset();
    }

    void coverageGroupsSecretsWithSameRulesIntoOneRow();
    void aTargetWithoutAPathCoversItsMount();
    void ruleForEnvironmentWithoutTargetsCoversNothing();
    void folderListIncludesSecretCounts();
    void everyKindOfRuleWeakeningIsReportedAndAudited_data();
    void everyKindOfRuleWeakeningIsReportedAndAudited();
    void stricterRuleIsNotReportedAsWeakening();
    void weakeningIsReportedForEmptyFolder();
    void ruleWeakeningCausedByInitialDefaultMountIsAudited();
    void effectListsGrantsThatWouldCoverMoreSecrets();
    void effectOfGrantListsCoveredSecretsButNoRuleChanges();
    void pathIsCheckedAgainstKnownSecrets();
    void lintFailsOnlyForPathsThatCanNeverMatch();
    void simulationWarnsAboutUndiscoveredSecret();
    void coverageDoesNotLeakSecretsOutsideCallersScope();
    void weakeningOfHiddenFoldersIsReportedWithoutDetails();

private:
    /// Replaces `{table:name}` by the ID of that row.
    QByteArray withIds(QByteArray text) const;
    /// `path` follows /api/v1.
    QJsonValue dryRun(const QByteArray &method, const QByteArray &path, const QByteArray &body,
                      const QString &who = u"admin"_s);
    Reply change(const QByteArray &method, const QByteArray &path, const QByteArray &body,
                 const QString &who = u"admin"_s);
    QJsonValue tryPolicy(const QByteArray &selector, const QString &who = u"admin"_s);
    /// Adds “editor”, who may edit all policies and environments, and list only within the scope.
    void addEditor(const QByteArray &scope);

    [[nodiscard]] int weakenings() const
    {
        return m_fixture->count("audit_events WHERE action = 'protection.weaken'");
    }

    std::unique_ptr<test::SecretFixture> m_fixture;
    std::unique_ptr<test::PlayedAgent> m_agent;
};

void TestCoverageRoutes::init()
{
    m_fixture = std::make_unique<test::SecretFixture>();
    m_agent = std::make_unique<test::PlayedAgent>(*m_fixture, test::servedVault(u"eu"_s, u"kv"_s));
    m_agent->discover({{u"shop/prod/db"_s, 1},
                       {u"shop/prod/stripe"_s, 1},
                       {u"shop/staging/db"_s, 1},
                       {u"crm/prod/db"_s, 1},
                       {u"products"_s, 1}});
    m_fixture->sql(shopRules);
}

QByteArray TestCoverageRoutes::withIds(QByteArray text) const
{
    for (const QByteArray &row :
         {"policy_rules:production"_ba, "workflow_definitions:two"_ba,
          "workflow_definitions:free"_ba, "workflow_definitions:spare"_ba, "environments:prod"_ba,
          "projects:shop"_ba, "projects:lab"_ba, "stores:eu"_ba, "roles:leads"_ba}) {
        const QByteArrayList parts = row.split(':');
        const QByteArray mark = '{' + row + '}';
        if (text.contains(mark))
            text.replace(
                mark,
                m_fixture->value("SELECT id FROM " + parts[0] + " WHERE name = '" + parts[1] + "'")
                    .toLatin1());
    }
    return text;
}

QJsonValue TestCoverageRoutes::dryRun(const QByteArray &method, const QByteArray &path,
                                      const QByteArray &body, const QString &who)
{
    const QJsonObject call{{u"method"_s, QString::fromLatin1(method)},
                           {u"path"_s, QString::fromLatin1("/api/v1" + withIds(path))},
                           {u"body"_s, objectOfText(withIds(body))}};
    const Reply reply =
        m_fixture->send("POST", u"/dry-run"_s, {{u"calls"_s, QJsonArray{call}}}, who);
    if (reply.json()[u"answers"][0][u"status"].toInt() / 100 != 2)
        qFatal("%s: %s", path.constData(), reply.body.constData());
    return reply.json();
}

Reply TestCoverageRoutes::change(const QByteArray &method, const QByteArray &path,
                                 const QByteArray &body, const QString &who)
{
    return m_fixture->call(method, QString::fromLatin1("/api/v1" + withIds(path)), who,
                           withIds(body), {{"Prefer", "return=representation"}});
}

QJsonValue TestCoverageRoutes::tryPolicy(const QByteArray &selector, const QString &who)
{
    return dryRun("POST", "/policies",
                  R"({"name":"new","workflow_id":"{workflow_definitions:two}","selector":)" +
                      selector + '}',
                  who);
}

void TestCoverageRoutes::addEditor(const QByteArray &scope)
{
    m_fixture->sql(
        R"(INSERT INTO roles (name, permissions) VALUES ('editor', '["policy.edit", "project.edit"]'))");
    m_fixture->grant(m_fixture->addUser(u"editor"_s, {u"editor"_s}), u"developer"_s,
                     withIds(scope));
}

void TestCoverageRoutes::coverageGroupsSecretsWithSameRulesIntoOneRow()
{
    const QJsonValue coverage = m_fixture->read(u"/coverage"_s, u"auditor"_s);
    QCOMPARE(
        rowsOf(coverage),
        (QStringList{
            u"eu:crm/prod/ | 1 |  | 1 approver | 1 approver"_s,
            u"eu:shop/prod/ | 2 | shop/prod | 2 approvals from leads | 2 approvals from leads"_s,
            u"eu:(everything else) | 2 |  | 1 approver | 1 approver"_s}));
    QCOMPARE(eachOf(coverage[u"rows"], u"note"_s),
             (QStringList{u"This appears to be production."_s, QString(), QString()}));
    QCOMPARE(textsOf(coverage[u"gaps"]),
             QStringList{u"Not listed: the vault store “us”. No successful discovery yet."_s});
    QVERIFY(coverage[u"paths"].toArray().isEmpty() && !coverage[u"is_partial"].toBool());

    m_fixture->sql("UPDATE policy_rules SET name = '=1+1' WHERE name = 'production'");
    const Reply csv = m_fixture->get(u"/api/v1/coverage?csv=true"_s, u"auditor"_s);
    QVERIFY(csv.header("content-type").startsWith("text/csv"));
    QCOMPARE(csv.body.count('\n'), 4);
    QVERIFY2(csv.body.contains("eu:shop/prod/,2,shop/prod,2 approvals from leads,2,two,") &&
                 csv.body.contains("'=1+1"),
             csv.body.constData());
    QCOMPARE(m_fixture->get(u"/api/v1/coverage?csv=maybe"_s, u"auditor"_s).status, 400);
}

void TestCoverageRoutes::aTargetWithoutAPathCoversItsMount()
{
    const QByteArray path = "/environments/{environments:prod}/targets";
    const Reply widened = change(
        "PUT", path,
        R"({"targets":[{"provider_type":"vault","cluster_name":"eu","secret_ref_prefix":""}]})");
    QCOMPARE(widened.json()[u"effect"][u"changed_secrets"].toInt(), 3);
    QCOMPARE(
        rowsOf(m_fixture->read(u"/coverage"_s)),
        QStringList{
            u"eu:(everything) | 5 | shop/prod | 2 approvals from leads | 2 approvals from leads"_s});
    QCOMPARE(dryRun("PUT", path, R"({"targets":[]})")[u"effect"][u"weaker_secrets"].toInt(), 5);
}

void TestCoverageRoutes::ruleForEnvironmentWithoutTargetsCoversNothing()
{
    m_fixture->sql(freePolicy(R"('{"environment_type": "dev", "type": "read"}')") +
                   "INSERT INTO environments (project_id, name, type) SELECT id, 'dev', 'dev' FROM "
                   "projects");
    const QJsonValue coverage = m_fixture->read(u"/coverage"_s);
    QCOMPARE(
        rowsOf(coverage).mid(1),
        (QStringList{
            u"eu:shop/prod/ | 2 | shop/prod | 2 approvals from leads | 2 approvals from leads"_s,
            u"eu:(everything else) | 2 |  | 1 approver | 1 approver"_s}));
}

void TestCoverageRoutes::folderListIncludesSecretCounts()
{
    m_fixture->sql(test::listedSecret("cloud", "azure-kv", "pay-db") +
                   test::listedSecret("cloud", "azure-kv", "pay-key"));
    const auto found = [&](const QString &query) {
        const QJsonValue list = m_fixture->read(u"/coverage/folders?"_s + query);
        QStringList folders{QString::number(list[u"total"].toInt())};
        for (const QJsonValue one : list[u"items"].toArray())
            folders.append(one[u"folder"].toString() + u' ' +
                           QString::number(one[u"secrets"].toInt()));
        return folders.join(u", "_s);
    };
    QCOMPARE(found(u"search=SHOP"_s), u"3, eu:shop/prod/ 2, eu:shop/ 3, eu:shop/staging/ 1"_s);
    QCOMPARE(found(u"search=cloud"_s), u"2, cloud:(everything) 2, cloud:pay- 2"_s);
    QCOMPARE(found(u"limit=1"_s), u"8, eu:crm/prod/ 1"_s);
    QCOMPARE(m_fixture->get(u"/api/v1/coverage/folders?limit=0"_s, u"admin"_s).status, 400);
}

void TestCoverageRoutes::everyKindOfRuleWeakeningIsReportedAndAudited_data()
{
    QTest::addColumn<QByteArray>("before");
    QTest::addColumn<QByteArray>("call");
    QTest::addColumn<QByteArray>("members");
    QTest::addColumn<QByteArray>("action");
    QTest::addColumn<int>("weaker");
    const auto row = [](const char *name, const QByteArray &call, const QByteArray &members,
                        const QByteArray &action, int weaker, const QByteArray &before = {}) {
        QTest::newRow(name) << before << call << members << action << weaker;
    };
    const QByteArray policy = " /policies/{policy_rules:production}";
    const QByteArray environment = " /environments/{environments:prod}";
    row("a new policy", "POST /policies",
        R"({"name":"n","workflow_id":"{workflow_definitions:free}","priority":300,"selector":{"secret_ref_prefix":"shop/"}})",
        "policy.create", 3);
    row("another selector", "PUT" + policy, R"({"selector":{"secret_ref_prefix":"shop/prd/"}})",
        "policy.update", 2);
    row("a disabled policy", "PUT" + policy, R"({"enabled":false})", "policy.update", 2);
    row("a deleted policy", "DELETE" + policy, "", "policy.delete", 2);
    row("a workflow", "PUT /workflows/{workflow_definitions:two}", R"({"min_approvers":1})",
        "workflow.update", 2);
    row("a target", "PUT" + environment + "/targets",
        R"({"targets":[{"provider_type":"vault","secret_ref_prefix":"shop/prod/db"}]})",
        "environment.update", 1);
    row("a type", "PUT" + environment + "/type", R"({"type":"staging"})", "environment.update", 2);
    row("a deleted environment", "DELETE" + environment, "", "environment.delete", 2);
    row("a new environment", "POST /environments",
        R"({"project_id":"{projects:shop}","name":"dev","type":"dev","targets":[{"provider_type":"vault","secret_ref_prefix":"shop/prod/db"}]})",
        "environment.create", 1, freePolicy(R"('{"environment_type": "dev"}')"));
    row("a store's name", "PUT /stores/{stores:eu}/name", R"({"name":"sandbox"})", "store.rename",
        5, freePolicy(R"('{"cluster_name": "sandbox"}')"));
    row("a merge", "PUT /stores/{stores:eu}/name", R"({"name":"us","merge":true})", "store.rename",
        5, freePolicy(R"('{"cluster_name": "us"}')"));
    row("a default mount", "PUT /stores/{stores:eu}/default-mount", R"({"default_mount":"secret"})",
        "store.default_mount.set", 2);
}

void TestCoverageRoutes::everyKindOfRuleWeakeningIsReportedAndAudited()
{
    QFETCH(const QByteArray, before);
    QFETCH(const QByteArray, call);
    QFETCH(QByteArray, members);
    QFETCH(const QByteArray, action);
    QFETCH(const int, weaker);
    if (!before.isEmpty())
        m_fixture->sql(before);
    m_agent->serve(test::servedVault(u"eu"_s, u"secret"_s));
    const QByteArray method = call.split(' ').first();
    const QByteArray path = call.split(' ').last();
    // These routes replace the whole object.
    if (method == "PUT" && path.endsWith('}')) {
        QJsonObject whole = m_fixture->read(QString::fromLatin1(withIds(path))).toObject();
        const QJsonObject changed = objectOfText(members);
        for (auto member = changed.begin(); member != changed.end(); ++member)
            whole.insert(member.key(), member.value());
        members = test::jsonText(whole);
    }

    const QJsonValue tried = dryRun(method, path, members)[u"effect"];
    QVERIFY(tried[u"is_weaker"].toBool());
    QCOMPARE(tried[u"weaker_secrets"].toInt(), weaker);
    QVERIFY2(tried[u"lines"][0].toString().contains(u" WEAKER: "),
             test::jsonText(tried.toObject()).constData());
    QCOMPARE(weakenings(), 0);

    const Reply made = change(method, path, members);
    QVERIFY2(made.status / 100 == 2, made.body.constData());
    QCOMPARE(withoutPolicyIds(made.json()[u"effect"]), withoutPolicyIds(tried));
    const QByteArray count = "->> 'weaker_secrets' = '" + QByteArray::number(weaker) + "'";
    QCOMPARE(m_fixture->count("audit_events WHERE action = '" + action +
                              "' AND metadata -> 'effect' " + count),
             1);
    QCOMPARE(m_fixture->count("audit_events WHERE action = 'protection.weaken' AND metadata " +
                              count + " AND metadata ->> 'change' = '" + action + "'"),
             1);
    // The alert reads this series.
    QVERIFY(m_fixture->get(u"/metrics"_s, {}).body.contains(R"(action="protection.weaken")"));
}

void TestCoverageRoutes::stricterRuleIsNotReportedAsWeakening()
{
    m_fixture->sql("UPDATE policy_rules SET enabled = false WHERE is_system;"
                   "UPDATE workflow_definitions SET is_default = false;"
                   "INSERT INTO workflow_definitions (name, is_default) VALUES ('spare', true)");
    const Reply protecting = change("POST", "/policies",
                                    R"({"name":"crm","workflow_id":"{workflow_definitions:two}",
                   "selector":{"cluster_name":"eu","secret_ref_prefix":"crm/"}})");
    QCOMPARE(
        textsOf(protecting.json()[u"effect"][u"lines"]),
        QStringList{
            u"1 secret gets stricter: eu:crm/ needs 2 approvals from leads instead of 1 approver."_s});
    const QJsonValue row = protecting.json()[u"effect"][u"rows"][0];
    QVERIFY(row[u"is_stricter"].toBool());
    QCOMPARE(row[u"change"].toString(), u"needs 2 approvals from leads instead of 1 approver."_s);
    const Reply closing = change("DELETE", "/workflows/{workflow_definitions:spare}", {});
    QCOMPARE(textsOf(closing.json()[u"effect"][u"lines"]),
             QStringList{u"2 secrets get stricter: eu:(everything else) is refused."_s});
    QCOMPARE(change("DELETE", "/workflows/{workflow_definitions:free}", {}).status, 204);
    QCOMPARE(weakenings(), 0);
    QCOMPARE(m_fixture->count("audit_events WHERE metadata -> 'effect' ->> 'is_weaker' = 'false'"),
             2);
}

void TestCoverageRoutes::weakeningIsReportedForEmptyFolder()
{
    m_fixture->sql("UPDATE secrets SET status = 'missing'");
    // A client of an earlier version gets the answer that it knows.
    const QString policy = QString::fromLatin1(withIds("/policies/{policy_rules:production}"));
    const QJsonValue effect = dryRun("DELETE", policy.toLatin1(), {})[u"effect"];
    QCOMPARE(m_fixture->send("DELETE", policy, {}).status, 204);
    QCOMPARE(effect[u"weaker_secrets"].toInt(), 0);
    QVERIFY(effect[u"lines"][0].toString().startsWith(
        u"A folder without known secrets gets WEAKER: eu:shop/prod/ needs 1 approver instead of "
        "2 approvals from leads"_s));
    QCOMPARE(weakenings(), 1);
}

void TestCoverageRoutes::ruleWeakeningCausedByInitialDefaultMountIsAudited()
{
    m_fixture->sql(test::listedSecret("us", "vault", "pay/db") +
                   freePolicy(R"('{"kv_mount": "play"}')"));
    const test::PlayedAgent agent(*m_fixture, test::servedVault(u"us"_s, u"play"_s));
    QCOMPARE(m_fixture->value("SELECT metadata ->> 'change' || ' ' || (metadata ->> "
                              "'weaker_secrets') FROM audit_events WHERE action = "
                              "'protection.weaken'"),
             u"store.default_mount.set 1"_s);
}

void TestCoverageRoutes::effectListsGrantsThatWouldCoverMoreSecrets()
{
    for (const QString &name : {u"ada"_s, u"ben"_s})
        m_fixture->grant(m_fixture->addUser(name), u"leads"_s,
                         withIds(R"({"project_id":"{projects:shop}"})"));
    const QJsonValue effect =
        dryRun("PUT", "/environments/{environments:prod}/targets",
               R"({"targets":[{"provider_type":"vault","secret_ref_prefix":"shop/"}]})")[u"effect"];
    QVERIFY(!effect[u"is_weaker"].toBool() && !effect[u"takes_from_environment"].toBool());
    QCOMPARE(
        eachOf(effect[u"gains"], u"text"_s),
        QStringList{
            u"The grant of “leads” to ada@example.org and 1 more (project=shop) gains 1 secret."_s});
}

void TestCoverageRoutes::effectOfGrantListsCoveredSecretsButNoRuleChanges()
{
    const Reply granted = change(
        "POST", "/user-roles",
        R"({"user_id":")" + m_fixture->idOf(u"developer"_s).toByteArray(QUuid::WithoutBraces) +
            R"(","role_id":"{roles:leads}","scope":{"secret_ref_prefix":"shop/prod/"}})");
    QVERIFY2(granted.status == 201, granted.body.constData());
    const QJsonValue effect = granted.json()[u"effect"];
    QCOMPARE(textsOf(effect[u"paths"][0][u"secret_names"]),
             (QStringList{u"eu:shop/prod/db"_s, u"eu:shop/prod/stripe"_s}));
    QVERIFY(effect[u"rows"].toArray().isEmpty() && effect[u"gains"].toArray().isEmpty());
    QCOMPARE(textsOf(effect[u"lines"]), QStringList());
    QVERIFY(!effect[u"is_weaker"].toBool() && !effect[u"is_partial"].toBool());
    QCOMPARE(weakenings(), 0);
}

void TestCoverageRoutes::pathIsCheckedAgainstKnownSecrets()
{
    const auto pathOf = [&](const QByteArray &selector) {
        const QJsonValue path = tryPolicy(selector)[u"effect"][u"paths"][0];
        return path[u"state"].toString() + u' ' +
               QString::fromUtf8(test::jsonText(path[u"correction"].toObject()));
    };
    QCOMPARE(tryPolicy(R"({"cluster_name":"eu"})")[u"effect"][u"paths"][0][u"text"].toString(),
             u"Covers 5 secrets: the store “eu” in the rule “new”. The secrets are eu:crm/prod/db, "
             u"eu:products, eu:shop/prod/db and 2 more."_s);
    QCOMPARE(pathOf(R"({"secret_ref_prefix":"bank/"})"), u"empty {}"_s);
    QCOMPARE(pathOf(R"({"secret_ref_prefix":"crm/","cluster_name":"us"})"), u"unknown {}"_s);
    QCOMPARE(pathOf(R"({"cluster_name":"asia","secret_ref_prefix":"bank/"})"), u"near_miss {}"_s);
    QCOMPARE(pathOf(R"({"kv_mount":"secret"})"), uR"(near_miss {"kv_mount":"kv"})"_s);
    QCOMPARE(pathOf(R"({"secret_ref_prefix":"kv/crm/"})"),
             uR"(dead {"secret_ref_prefix":"crm/"})"_s);
    QCOMPARE(pathOf(R"({"provider_type":"gcp-sm","secret_ref_prefix":"prod/"})"), u"dead {}"_s);
    const QJsonValue missed = tryPolicy(R"({"kv_mount":"secret"})")[u"effect"][u"paths"][0];
    QCOMPARE(missed[u"advice"].toString(), u"Did you mean the mount “kv” (5 secrets)?"_s);
    // A folder may have the name of its mount.
    m_fixture->sql(test::listedSecret("eu", "vault", "kv/old/db", "kv"));
    QCOMPARE(pathOf(R"({"secret_ref_prefix":"kv/old/"})"), u"covers {}"_s);
    QCOMPARE(pathOf(R"({"secret_ref_prefix":"kv/new/"})"),
             uR"(near_miss {"secret_ref_prefix":"new/"})"_s);

    // Without a mount, a grant covers only the default one.
    m_fixture->sql(test::listedSecret("eu", "vault", "crm/key", "team"));
    const Reply group = change(
        "POST", "/group-roles",
        R"({"group_name":"ops","role_id":"{roles:leads}","scope":{"secret_ref_prefix":"crm/"}})");
    QCOMPARE(textsOf(group.json()[u"effect"][u"paths"][0][u"secret_names"]),
             QStringList{u"eu:crm/prod/db"_s});
    QCOMPARE(
        tryPolicy(R"({"secret_ref_prefix":"crm/"})")[u"effect"][u"paths"][0][u"secrets"].toInt(),
        2);
}

void TestCoverageRoutes::lintFailsOnlyForPathsThatCanNeverMatch()
{
    const auto lintDetails = [&](const QString &query) {
        return eachOf(m_fixture->read(u"/policies/lint"_s + query), u"detail"_s)
            .filter(QRegularExpression(u"Covers |Does not cover any "_s));
    };
    const auto target = [&](const QByteArray &prefix) {
        return change("PUT", "/environments/{environments:prod}/targets",
                      R"({"targets":[{"provider_type":"vault","secret_ref_prefix":")" + prefix +
                          R"("}]})");
    };
    const QStringList dead{
        u"Covers nothing: the path “kv/shop/prod/” in the environment “shop/prod”. “kv” is the "
        u"mount, which is not part of the path. Did you mean the path “shop/prod/” (2 secrets)?"_s};
    QCOMPARE(eachOf(target("kv/shop/prod/").json()[u"warnings"], u"detail"_s), dead);
    QCOMPARE(lintDetails({}), dead);
    QCOMPARE(eachOf(m_fixture->read(u"/coverage"_s)[u"paths"], u"text"_s), dead);
    QCOMPARE(lintDetails(u"?notes=true"_s), QStringList());
    for (const QByteArray &prefix : {"shop/prd/"_ba, "bank/"_ba}) {
        QCOMPARE(target(prefix).status, 200);
        QCOMPARE(lintDetails({}), QStringList());
        QCOMPARE(lintDetails(u"?notes=true"_s).size(), 1);
    }
}

void TestCoverageRoutes::simulationWarnsAboutUndiscoveredSecret()
{
    addEditor(R"({"secret_ref_prefix":"shop/"})");
    const auto isUnseen = [&](const QString &ref, const QString &who) {
        const Reply reply = m_fixture->send("POST", u"/policies/simulate"_s,
                                            {{u"target_provider_type"_s, u"vault"_s},
                                             {u"cluster_name"_s, u"eu"_s},
                                             {u"target_secret_ref"_s, ref}},
                                            who);
        if (reply.status != 200)
            qFatal("%s", reply.body.constData());
        return textsOf(reply.json()[u"warnings"]).contains(u"unseen_secret"_s);
    };
    QVERIFY(isUnseen(u"kv/crm/prod/db"_s, u"admin"_s));
    QVERIFY(!isUnseen(u"crm/prod/db"_s, u"admin"_s));
    QVERIFY(isUnseen(u"shop/new"_s, u"editor"_s));
    QVERIFY(!isUnseen(u"crm/new"_s, u"editor"_s));
}

/// Each answer stays the same, byte for byte, whatever the hidden secrets are.
void TestCoverageRoutes::coverageDoesNotLeakSecretsOutsideCallersScope()
{
    addEditor(R"({"project_id":"{projects:shop}"})");
    const QString editor = u"editor"_s;
    const auto learnt = [&] {
        QByteArray all;
        for (const QString &path : {u""_s, u"?csv=true"_s, u"/folders"_s, u"/folders?search=crm"_s})
            all += m_fixture->get(u"/api/v1/coverage"_s + path, editor).body + '\n';
        for (const QByteArray &prefix : {"c"_ba, "crm/prd/"_ba, "kv/crm/prod/"_ba, "shop/"_ba}) {
            const QByteArray rule =
                R"({"provider_type":"vault","secret_ref_prefix":")" + prefix + R"("})";
            // The second would give the secrets to the editor's project.
            for (const QJsonValue &tried :
                 {tryPolicy(rule, editor),
                  dryRun("PUT", "/environments/{environments:prod}/targets",
                         R"({"targets":[)" + rule + "]}", editor)})
                all += withoutPolicyIds(tried[u"effect"]) +
                       eachOf(tried[u"findings"], u"detail"_s).join(u' ').toUtf8() + '\n';
        }
        return all + m_fixture->get(u"/api/v1/policies/lint?notes=true"_s, editor).body;
    };
    const QJsonValue coverage = m_fixture->read(u"/coverage"_s, editor);
    QCOMPARE(
        rowsOf(coverage),
        QStringList{
            u"eu:shop/prod/ | 2 | shop/prod | 2 approvals from leads | 2 approvals from leads"_s});
    QVERIFY(coverage[u"is_partial"].toBool());
    QCOMPARE(
        tryPolicy(R"({"secret_ref_prefix":"shop/"})", editor)[u"effect"][u"paths"][0][u"secrets"]
            .toInt(),
        2);

    const QByteArray known = learnt();
    m_fixture->sql("UPDATE secrets SET status = 'missing' WHERE secret_ref NOT LIKE 'shop/prod/%'");
    QCOMPARE(learnt(), known);
    m_fixture->sql(test::listedSecret("eu", "vault", "crm/prd/db", "kv") +
                   test::listedSecret("eu", "vault", "shop/prod/db", "hidden") +
                   test::listedSecret("us", "vault", "shop/db"));
    QCOMPARE(learnt(), known);
}

void TestCoverageRoutes::weakeningOfHiddenFoldersIsReportedWithoutDetails()
{
    addEditor(R"({"secret_ref_prefix":"crm/"})");
    const QJsonValue effect =
        change("DELETE", "/policies/{policy_rules:production}", {}, u"editor"_s).json()[u"effect"];
    QVERIFY(effect[u"is_weaker"].toBool() && effect[u"rows"].toArray().isEmpty());
    QCOMPARE(effect[u"weaker_secrets"].toInt(), 0);
    QCOMPARE(textsOf(effect[u"lines"]),
             QStringList{u"Folders that you may not list get WEAKER."_s});
    QCOMPARE(m_fixture->value("SELECT metadata ->> 'weaker_secrets' FROM audit_events WHERE action "
                              "= 'protection.weaken'"),
             u"2"_s);
}

QTEST_GUILESS_MAIN(TestCoverageRoutes)
#include "tst_coverage_routes.moc"
