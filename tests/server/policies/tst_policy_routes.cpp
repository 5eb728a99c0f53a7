// Routes of /policies: every documented status.
#include "tests/support/broker/edited_collection.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::EditedCollection;
using test::Reply;
using test::with;
using test::without;

namespace {

const QString all = u"/api/v1/policies"_s;
const QString standardId = u"5b000000-0000-4000-8000-000000000011"_s;
const QString matchAllId = u"5b000000-0000-4000-8000-000000000021"_s;
const QString nowhere = u"/api/v1/policies/00000000-0000-4000-8000-00000000000a"_s;

QJsonObject policy(const QString &name, const QJsonObject &selector = {})
{
    return {{u"name"_s, name}, {u"workflow_id"_s, standardId}, {u"selector"_s, selector}};
}

QStringList codesOf(const QJsonArray &findings)
{
    QStringList codes;
    for (const QJsonValue &finding : findings)
        codes.append(finding.toObject().value("code"_L1).toString());
    return codes;
}

const QByteArray environmentProd =
    "INSERT INTO projects (name) VALUES ('shop'); INSERT INTO environments (project_id, name) "
    "SELECT id, 'prod' FROM projects;"
    "INSERT INTO environment_targets (environment_id, provider_type, secret_ref_prefix) "
    "SELECT id, unnest('{file,vault}'::text[]), 'prod/' FROM environments";

} // namespace

class TestPolicyRoutes : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void init()
    {
        m_fixture = std::make_unique<BrokerFixture>();
        m_policies = std::make_unique<EditedCollection>(*m_fixture, all);
    }

    void cleanup()
    {
        m_policies.reset();
        m_fixture.reset();
    }

    void createAppliesDefaults();
    void createStoresGivenFieldsAndIgnoresReadOnlyOnes();
    void invalidSelectorsAreRejected();
    void invalidFieldValuesAreRejected();
    void listIsPaginatedAndSortedByPriority();
    void policyCanBeReplacedAndDeleted();
    void putRejectsMissingFields();
    void staleIfMatchRejectsUpdateAndDelete();
    void systemPolicyCanBeEditedButNotDeleted();
    void enabledPolicyAppliesToNewRequests();
    void createAndUpdateReturnLintWarnings();
    void lintRouteReportsCurrentFindings();
    void lintNamesUsedEnvironmentsWithoutTargets();
    void listsApproversOfPolicy();
    void listsEmergencyApproversOfPolicy();
    void responsesIncludeReadableRuleDescriptions();
    void changesAndDeniedAttemptsAreAudited();

private:
    std::unique_ptr<BrokerFixture> m_fixture;
    std::unique_ptr<EditedCollection> m_policies;
};

void TestPolicyRoutes::createAppliesDefaults()
{
    const Reply made = m_policies->post({{u"name"_s, u" x "_s}, {u"workflow_id"_s, standardId}});
    QCOMPARE(made.status, 201);
    QCOMPARE(made.header("etag"), "\"1\""_ba);
    const QJsonObject object = made.object();
    QCOMPARE(object.value("name"_L1).toString(), u"x"_s);
    QCOMPARE(object.value("selector"_L1).toObject(), QJsonObject());
    QVERIFY(object.value("selector"_L1).isObject());
    QCOMPARE(object.value("workflow_id"_L1).toString(), standardId);
    QCOMPARE(object.value("priority"_L1), QJsonValue(100));
    QCOMPARE(object.value("enabled"_L1), QJsonValue(true));
    QCOMPARE(object.value("is_system"_L1), QJsonValue(false));
    const Reply one = m_fixture->get(m_policies->pathOf(object), u"developer"_s);
    QCOMPARE(one.status, 200);
    QCOMPARE(one.header("etag"), "\"1\""_ba);
    QCOMPARE(one.object(), without(object, u"warnings"_s));
    QCOMPARE(m_fixture->get(nowhere, u"nobody"_s).status, 404);
}

void TestPolicyRoutes::createStoresGivenFieldsAndIgnoresReadOnlyOnes()
{
    const QJsonObject selector{{u"project_id"_s, u"00000000-0000-4000-8000-00000000000b"_s},
                               {u"environment"_s, u"prod"_s},
                               {u"provider_type"_s, u"vault"_s},
                               {u"secret_ref_prefix"_s, u"app/"_s},
                               {u"cluster_name"_s, u"edge"_s},
                               {u"kv_mount"_s, u"kv"_s},
                               {u"type"_s, u"read"_s}};
    QJsonObject sent = policy(u"all keys"_s, selector);
    sent.insert(u"priority"_s, -5);
    sent.insert(u"enabled"_s, false);
    sent.insert(u"id"_s, matchAllId);
    sent.insert(u"is_system"_s, true);
    const QJsonObject made = m_policies->create(sent);
    QCOMPARE(made.value("selector"_L1).toObject(), selector);
    QCOMPARE(made.value("priority"_L1), QJsonValue(-5));
    QCOMPARE(made.value("enabled"_L1), QJsonValue(false));
    QVERIFY(made.value("id"_L1).toString() != matchAllId);
    QCOMPARE(made.value("is_system"_L1), QJsonValue(false));
}

void TestPolicyRoutes::invalidSelectorsAreRejected()
{
    const std::vector<std::pair<QString, QJsonValue>> faults{
        {u"env"_s, u"prod"_s},
        {u"Environment"_s, u"prod"_s},
        {u"environment"_s, u""_s},
        {u"environment"_s, 5},
        {u"environment"_s, QJsonValue::Null},
        {u"project_id"_s, u"shop"_s},
        {u"provider_type"_s, u"Vault"_s},
        {u"type"_s, u"write"_s},
        {u"type"_s, true},
        {u"secret_ref_prefix"_s, QJsonArray{u"app/"_s}},
    };
    const QJsonObject stored = m_policies->create(policy(u"stored"_s));
    for (const auto &[key, value] : faults) {
        const QJsonObject selector{{key, value}};
        const QByteArray pointer = "\"/selector/" + key.toLatin1() + "\"";
        const Reply created = m_policies->post(policy(u"fresh"_s, selector));
        QVERIFY2(created.status == 422, created.body.constData());
        QCOMPARE(created.error(), u"invalid_value"_s);
        QVERIFY2(created.body.contains(pointer), created.body.constData());
        const Reply replaced = m_policies->put(with(stored, u"selector"_s, selector));
        QVERIFY2(replaced.status == 400 || replaced.status == 422, replaced.body.constData());
    }
    QCOMPARE(m_fixture->count("policy_rules"), 2);
    QCOMPARE(m_fixture->count("policy_rules WHERE selector <> '{}'"), 0);
}

void TestPolicyRoutes::invalidFieldValuesAreRejected()
{
    QCOMPARE(m_policies->post({{u"workflow_id"_s, standardId}}).status, 400);
    QCOMPARE(m_policies->post({{u"name"_s, u"x"_s}}).status, 400);
    const Reply unknown = m_policies->post(
        with(policy(u"x"_s), u"workflow_id"_s, u"00000000-0000-4000-8000-00000000000a"_s));
    QCOMPARE(unknown.status, 422);
    QVERIFY(unknown.body.contains("\"/workflow_id\""));
    for (const qint64 priority : {qint64{1'000'001}, qint64{-1'000'001}, qint64{1} << 40}) {
        const Reply far = m_policies->post(with(policy(u"x"_s), u"priority"_s, priority));
        QCOMPARE(far.status, 422);
        QVERIFY(far.body.contains("\"/priority\""));
    }
    QCOMPARE(m_policies->post(policy(u" "_s)).status, 422);
    m_policies->create(policy(u"x"_s));
    const Reply taken = m_policies->post(policy(u"x"_s));
    QCOMPARE(taken.status, 409);
    QVERIFY(taken.body.contains("\"/name\""));
    const QJsonObject other = m_policies->create(policy(u"y"_s));
    QCOMPARE(m_policies->put(without(with(other, u"name"_s, u"x"_s), u"warnings"_s)).status, 409);
}

/// Policies are listed in the order of evaluation.
void TestPolicyRoutes::listIsPaginatedAndSortedByPriority()
{
    m_policies->create(policy(u"first"_s));
    m_policies->create(policy(u"second"_s));
    m_policies->create(with(policy(u"high"_s), u"priority"_s, 500));
    m_policies->create(with(policy(u"low"_s), u"priority"_s, -500));
    QStringList names;
    QString path = all + u"?limit=2"_s;
    int pages = 0;
    while (!path.isEmpty()) {
        const Reply page = m_fixture->get(path, u"developer"_s);
        QCOMPARE(page.status, 200);
        ++pages;
        for (const QJsonValue &one : page.json().toArray())
            names.append(one.toObject().value("name"_L1).toString());
        const QByteArray link = page.header("link");
        path = QString::fromLatin1(link.mid(1, link.indexOf('>') - 1));
    }
    QCOMPARE(pages, 3);
    QCOMPARE(names, (QStringList{u"high"_s, u"first"_s, u"second"_s,
                                 u"match-all (system default)"_s, u"low"_s}));
    for (const QString &bad : {u"?limit=0"_s, u"?cursor=x"_s, u"?cursor=WyIxIiwiMSIsIngiXQ"_s})
        QCOMPARE(m_fixture->get(all + bad, u"nobody"_s).status, 400);
    // Selectors name secrets.
    QCOMPARE(m_fixture->get(all, u"nobody"_s).body, "[]"_ba);
    QCOMPARE(m_fixture->get(all + u'/' + matchAllId, u"developer"_s).status, 200);
    QCOMPARE(m_fixture->get(all + u'/' + matchAllId, u"nobody"_s).status, 404);
}

void TestPolicyRoutes::policyCanBeReplacedAndDeleted()
{
    const QJsonObject made = without(m_policies->create(policy(u"x"_s)), u"warnings"_s);
    QJsonObject edit = made;
    edit.insert(u"name"_s, u"renamed"_s);
    edit.insert(u"selector"_s, QJsonObject{{u"secret_ref_prefix"_s, u"app/"_s}});
    edit.insert(u"priority"_s, 7);
    edit.insert(u"enabled"_s, false);
    const Reply replaced = m_policies->put(edit);
    QCOMPARE(replaced.status, 204);
    QCOMPARE(replaced.header("etag"), "\"2\""_ba);
    QVERIFY(replaced.body.isEmpty());
    const QJsonObject after = m_policies->read(made);
    for (const QString &member :
         {u"name"_s, u"selector"_s, u"priority"_s, u"enabled"_s, u"workflow_id"_s, u"id"_s})
        QCOMPARE(after.value(member), edit.value(member));
    // A client can send back what it read, which is no edit.
    const Reply same = m_policies->put(after);
    QCOMPARE(same.status, 204);
    QCOMPARE(same.header("etag"), "\"2\""_ba);
    QCOMPARE(m_policies->read(made), after);
    QCOMPARE(m_policies->putTo(nowhere, after).status, 404);
    QCOMPARE(m_policies->remove(made).status, 204);
    QCOMPARE(m_policies->remove(made).status, 404);
    QCOMPARE(m_fixture->get(m_policies->pathOf(made), u"admin"_s).status, 404);
}

void TestPolicyRoutes::putRejectsMissingFields()
{
    const QJsonObject made = without(m_policies->create(policy(u"x"_s)), u"warnings"_s);
    for (const QString &member :
         {u"name"_s, u"selector"_s, u"workflow_id"_s, u"priority"_s, u"enabled"_s}) {
        const Reply replaced = m_policies->putTo(m_policies->pathOf(made), without(made, member));
        QVERIFY2(replaced.status == 422, qPrintable(member));
        QVERIFY2(replaced.body.contains("\"/" + member.toLatin1() + "\""),
                 replaced.body.constData());
    }
    QCOMPARE(m_policies->read(made), made);
}

void TestPolicyRoutes::staleIfMatchRejectsUpdateAndDelete()
{
    const QJsonObject made = without(m_policies->create(policy(u"x"_s)), u"warnings"_s);
    const QJsonObject edit = with(made, u"priority"_s, 7);
    QCOMPARE(m_policies->put(edit, {{"If-Match"_ba, "\"1\""_ba}}).status, 204);
    const Reply stale = m_policies->put(made, {{"If-Match"_ba, "\"1\""_ba}});
    QCOMPARE(stale.status, 412);
    QCOMPARE(stale.error(), u"precondition_failed"_s);
    QCOMPARE(m_policies->remove(made, {{"If-Match"_ba, "\"1\""_ba}}).status, 412);
    QCOMPARE(m_policies->put(made, {{"If-Match"_ba, "1"_ba}}).status, 400);
    QCOMPARE(m_policies->remove(made, {{"If-Match"_ba, "1"_ba}}).status, 400);
    QCOMPARE(m_policies->read(made).value("priority"_L1), QJsonValue(7));
    QCOMPARE(m_policies->remove(made, {{"If-Match"_ba, "\"2\""_ba}}).status, 204);
}

void TestPolicyRoutes::systemPolicyCanBeEditedButNotDeleted()
{
    const QJsonObject matchAll = m_policies->read(matchAllId);
    QCOMPARE(matchAll.value("is_system"_L1), QJsonValue(true));
    const Reply refused = m_policies->remove(matchAll);
    QCOMPARE(refused.status, 409);
    QCOMPARE(m_policies->put(with(matchAll, u"priority"_s, 1)).status, 204);
    QCOMPARE(m_policies->read(matchAllId).value("is_system"_L1), QJsonValue(true));
}

/// A policy applies from its creation to its deletion.
void TestPolicyRoutes::enabledPolicyAppliesToNewRequests()
{
    m_fixture->sql("INSERT INTO workflow_definitions (id, name, min_approvers) VALUES "
                   "('00000000-0000-4000-8000-0000000000aa', 'auto', 0)");
    QJsonObject rule = policy(u"app"_s, {{u"secret_ref_prefix"_s, u"app/"_s}});
    rule.insert(u"workflow_id"_s, u"00000000-0000-4000-8000-0000000000aa"_s);
    const QJsonObject made = m_policies->read(m_policies->create(rule));
    QCOMPARE(m_fixture->statusOf(m_fixture->submitPatch()), u"approved"_s);
    QCOMPARE(m_policies->put(with(made, u"enabled"_s, false)).status, 204);
    QCOMPARE(m_fixture->statusOf(m_fixture->submitPatch()), u"pending"_s);
    QCOMPARE(m_policies->put(made).status, 204);
    QCOMPARE(m_fixture->statusOf(m_fixture->submitPatch()), u"approved"_s);
    QCOMPARE(m_policies->remove(made).status, 204);
    QCOMPARE(m_fixture->statusOf(m_fixture->submitPatch()), u"pending"_s);
}

void TestPolicyRoutes::createAndUpdateReturnLintWarnings()
{
    const QJsonObject sound =
        m_policies->create(policy(u"sound"_s, {{u"secret_ref_prefix"_s, u"app/"_s}}));
    QCOMPARE(sound.value("warnings"_L1), QJsonValue(QJsonArray()));
    const QJsonObject open =
        m_policies->create(policy(u"open"_s, {{u"secret_ref_prefix"_s, u"web"_s}}));
    QCOMPARE(codesOf(open.value("warnings"_L1).toArray()), QStringList{u"prefix_without_slash"_s});
    // The warnings include effects on other policies.
    const QJsonObject wide = m_policies->create(with(policy(u"wide"_s), u"priority"_s, 900));
    const QJsonArray warnings = wide.value("warnings"_L1).toArray();
    QVERIFY(codesOf(warnings).contains(u"shadowed"_s));
    QCOMPARE(warnings.first().toObject().value("other_policy_id"_L1), wide.value("id"_L1));
    QVERIFY(!warnings.first().toObject().value("detail"_L1).toString().isEmpty());
    // PUT returns the new state and the warnings if the client prefers that.
    const Reply shown = m_policies->put(m_policies->read(open),
                                        {{"Prefer"_ba, "respond-async, return=representation"_ba}});
    QCOMPARE(shown.status, 200);
    QCOMPARE(shown.header("preference-applied"), "return=representation"_ba);
    QCOMPARE(shown.header("etag"), "\"1\""_ba);
    QVERIFY(codesOf(shown.object().value("warnings"_L1).toArray()).contains(u"shadowed"_s));
    QCOMPARE(without(shown.object(), u"warnings"_s), m_policies->read(open));
}

void TestPolicyRoutes::lintRouteReportsCurrentFindings()
{
    const QString path = all + u"/lint"_s;
    QCOMPARE(m_fixture->get(path, u"admin"_s).json(), QJsonValue(QJsonArray()));
    QCOMPARE(m_fixture->get(path, u"approver"_s).status, 403);
    const QJsonObject rule =
        m_policies->create(policy(u"gone"_s, {{u"environment"_s, u"nowhere"_s}}));
    const QJsonObject finding =
        m_fixture->get(path, u"admin"_s).json().toArray().first().toObject();
    QCOMPARE(finding.value("code"_L1).toString(), u"never_matches"_s);
    QCOMPARE(finding.value("policy_id"_L1), rule.value("id"_L1));
    QCOMPARE(finding.value("policy_name"_L1).toString(), u"gone"_s);
    QVERIFY(!finding.contains(u"other_policy_id"_s));
    // The check uses the current users: two can approve, but three approvals are required.
    m_fixture->sql("UPDATE workflow_definitions SET min_approvers = 3;"
                   "DELETE FROM policy_rules WHERE name = 'gone'");
    QCOMPARE(codesOf(m_fixture->get(path, u"admin"_s).json().toArray()),
             QStringList{u"quorum_too_large"_s});
    m_fixture->addUser(u"third"_s, {u"approver"_s});
    QCOMPARE(m_fixture->get(path, u"admin"_s).json(), QJsonValue(QJsonArray()));
    m_fixture->sql("UPDATE users SET enabled = false WHERE email LIKE 'third@%'");
    QCOMPARE(codesOf(m_fixture->get(path, u"admin"_s).json().toArray()),
             QStringList{u"quorum_too_large"_s});
}

void TestPolicyRoutes::lintNamesUsedEnvironmentsWithoutTargets()
{
    m_fixture->sql(environmentProd + R"(;
        INSERT INTO environments (project_id, name) SELECT id, unnest('{dev,unused}'::text[]) FROM projects;
        INSERT INTO projects (name) VALUES ('crm');
        INSERT INTO roles (name, permissions) VALUES ('owner', '["project.edit"]'))");
    const QUuid eva = m_fixture->addUser(u"eva"_s);
    m_fixture->grant(eva, u"approver"_s, R"({"environment":"dev"})");
    m_fixture->grant(eva, u"approver"_s, R"({"environment":"prod"})");
    m_fixture->grant(eva, u"owner"_s, R"({"environment":"unused"})");
    m_fixture->grant(eva, u"developer"_s,
                     R"({"project_id":")" +
                         m_fixture->value("SELECT id FROM projects WHERE name = 'crm'").toLatin1() +
                         "\"}");
    const QJsonObject rule = m_policies->create(policy(u"dev"_s, {{u"environment"_s, u"dev"_s}}));
    QCOMPARE(codesOf(rule.value("warnings"_L1).toArray()), QStringList{u"never_matches"_s});
    const QJsonArray findings = m_fixture->get(all + u"/lint"_s, u"admin"_s).json().toArray();
    QCOMPARE(codesOf(findings),
             (QStringList{u"never_matches"_s, u"no_targets"_s, u"no_targets"_s}));
    QCOMPARE(
        findings[1][u"detail"].toString(),
        u"The environment “shop/dev” has no targets, so it contains no secrets, but it's used by "
        u"the rule “dev” and a grant of the role “approver”. Add targets to it."_s);
    QVERIFY(findings[2][u"detail"].toString().startsWith(u"The project “crm” has no environments"));
}

void TestPolicyRoutes::listsApproversOfPolicy()
{
    const auto approversOf = [this](const QJsonObject &rule) {
        const Reply reply = m_fixture->get(m_policies->pathOf(rule) + u"/approvers"_s, u"admin"_s);
        QStringList names;
        for (const QJsonValue &person : reply.json().toArray()) {
            const QString part = person[u"approves_all"].toBool() ? QString() : u" (some)"_s;
            names.append(person[u"display_name"].toString() + part);
        }
        return names;
    };
    m_fixture->grant(m_fixture->addUser(u"prod-only"_s), u"approver"_s,
                     R"({"environment":"prod"})");
    const QJsonObject files = {{u"provider_type"_s, u"file"_s}};
    const QJsonObject prod =
        m_policies->create(policy(u"prod"_s, with(files, u"environment"_s, u"prod"_s)));
    const QJsonObject every = m_policies->create(policy(u"every"_s, files));
    const QJsonObject dev =
        m_policies->create(policy(u"dev"_s, with(files, u"environment"_s, u"dev"_s)));
    QCOMPARE(approversOf(prod), (QStringList{u"admin"_s, u"approver"_s, u"prod-only"_s}));
    // The older rule decides all that the grant covers in files, but not in other stores.
    m_fixture->sql(environmentProd);
    QCOMPARE(approversOf(every), (QStringList{u"admin"_s, u"approver"_s}));
    QCOMPARE(approversOf({{u"id"_s, matchAllId}}),
             (QStringList{u"admin"_s, u"approver"_s, u"prod-only (some)"_s}));
    QCOMPARE(approversOf(dev), (QStringList{u"admin"_s, u"approver"_s}));
    // Requests that need no approval have no approvers.
    m_fixture->sql("UPDATE workflow_definitions SET min_approvers = 0");
    QCOMPARE(approversOf(prod), QStringList());
    QCOMPARE(m_fixture->get(nowhere + u"/approvers"_s, u"admin"_s).status, 404);
}

void TestPolicyRoutes::listsEmergencyApproversOfPolicy()
{
    const QString path = all + u'/' + matchAllId + u"/approvers?emergency=true"_s;
    QCOMPARE(m_fixture->get(path, u"admin"_s).body, "[]"_ba);
    m_fixture->sql("INSERT INTO roles (name, permissions) VALUES ('on-call', '[]'); UPDATE "
                   "workflow_definitions SET emergency_role_id = (SELECT id FROM roles WHERE name "
                   "= 'on-call')");
    m_fixture->grant(m_fixture->addUser(u"emil"_s), u"on-call"_s, R"({"environment":"prod"})");
    QCOMPARE(m_fixture->get(path, u"admin"_s).body, "[]"_ba);
    m_fixture->sql(environmentProd);
    const QJsonArray people = m_fixture->get(path, u"admin"_s).json().toArray();
    QCOMPARE(people.size(), 1);
    QCOMPARE(people.at(0)[u"display_name"], u"emil"_s);
    QCOMPARE(people.at(0)[u"approves_all"], false);
}

void TestPolicyRoutes::responsesIncludeReadableRuleDescriptions()
{
    const QString shop =
        m_fixture->value("INSERT INTO projects (name) VALUES ('shop') RETURNING id");
    const QString crm = m_fixture->value("INSERT INTO projects (name) VALUES ('crm') RETURNING id");
    m_fixture->sql(
        "UPDATE workflow_definitions SET min_approvers = 2, approver_role_id = (SELECT id "
        "FROM roles WHERE name = 'approver')");
    const QJsonObject made = m_policies->create(policy(u"x"_s, {{u"project_id"_s, shop}}));
    QCOMPARE(made[u"where_text"], u"Project shop"_s);
    QCOMPARE(made[u"needs_text"], u"2 approvals from approver"_s);
    QCOMPARE(m_fixture->get(u"/api/v1/workflows/"_s + standardId, u"admin"_s)
                 .object()
                 .value(u"needs_text"),
             u"2 approvals from approver"_s);
    m_fixture->grant(m_fixture->addUser(u"outsider"_s), u"developer"_s,
                     R"({"project_id":")" + crm.toUtf8() + "\"}");
    const QJsonArray listed = m_fixture->get(all, u"outsider"_s).json().toArray();
    QCOMPARE(listed.at(0)[u"where_text"], u"Project (hidden)"_s);
    QCOMPARE(listed.at(1)[u"where_text"], u"Default rule"_s);
}

void TestPolicyRoutes::changesAndDeniedAttemptsAreAudited()
{
    const QJsonObject made = without(m_policies->create(policy(u"x"_s)), u"warnings"_s);
    const QJsonObject selector{{u"type"_s, u"read"_s}};
    QCOMPARE(m_policies->put(with(made, u"selector"_s, selector)).status, 204);
    QCOMPARE(m_policies->remove(made).status, 204);
    const QByteArray who = "user:" + m_fixture->idOf(u"admin"_s).toByteArray(QUuid::WithoutBraces);
    const QByteArray where =
        " FROM audit_events WHERE resource = 'policy:" + made.value("id"_L1).toString().toLatin1() +
        "' AND actor = '" + who + "' AND status = 'success'";
    QCOMPARE(m_fixture->value("SELECT string_agg(action, ' ' ORDER BY occurred_at)" + where),
             u"policy.create policy.update policy.delete"_s);
    QCOMPARE(
        m_fixture->value("SELECT metadata::text" + where + " AND action = 'policy.update'"),
        uR"({"name": "x", "after": {"selector": {"type": "read"}}, "before": {"selector": {}}})"_s);
    for (const char *method : {"POST", "PUT", "DELETE"}) {
        const QString path = *method == 'P' && method[1] == 'O' ? all : all + u'/' + matchAllId;
        QCOMPARE(m_fixture->call(method, path, u"approver"_s, "{}").status, 403);
    }
    QCOMPARE(m_fixture->count("audit_events WHERE status = 'denied'"), 3);
}

QTEST_GUILESS_MAIN(TestPolicyRoutes)
#include "tst_policy_routes.moc"
