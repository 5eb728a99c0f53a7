// Renaming and merging stores, their aliases, and what stays apart.
#include "tests/support/broker/secret_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::PlayedAgent;
using test::SecretFixture;
using test::secretWith;

namespace {

QJsonObject vaultCalled(const char *name)
{
    return test::servedVault(QString::fromLatin1(name), u"kv"_s);
}

QJsonObject changeIn(const char *store)
{
    const QString name = QString::fromLatin1(store);
    return SecretFixture::patchOf(u"shop/db"_s, {u"K"_s},
                                  name.isEmpty() ? QJsonObject{{u"unnamed_store"_s, true}}
                                                 : QJsonObject{{u"cluster_name"_s, name}});
}

} // namespace

class TestStoreNames : public QObject
{
    Q_OBJECT

    std::unique_ptr<SecretFixture> m_fixture;

    QString pathOf(const QByteArray &name)
    {
        return u"/stores/"_s +
               m_fixture->value("SELECT id FROM stores WHERE name = '" + name + "'");
    }

    test::Reply rename(const QByteArray &from, const QString &to, bool merges = false,
                       const QString &who = u"admin"_s)
    {
        return m_fixture->send("PUT", pathOf(from) + u"/name"_s,
                               {{u"name"_s, to}, {u"merge"_s, merges}}, who);
    }

    int dropAlias(const QByteArray &store, const QString &alias)
    {
        return m_fixture->send("POST", pathOf(store) + u"/drop-alias"_s, {{u"alias"_s, alias}})
            .status;
    }

    QStringList names() { return test::eachOf(m_fixture->read(u"/stores"_s), u"name"_s); }

    void revoke(const PlayedAgent &agent)
    {
        QCOMPARE(m_fixture->send("POST", u"/agents/%1/revoke"_s.arg(agent.id()), {}).status, 204);
    }

    qsizetype historyIn(const QByteArray &store)
    {
        const QString id = m_fixture->value(
            "SELECT id FROM secrets WHERE merged_into IS NULL AND cluster_name = '" + store + "'");
        return m_fixture->read(u"/secrets/%1/history"_s.arg(id)).toArray().size();
    }

    void needTwoApprovals(const QString &key, const QString &value)
    {
        const QJsonValue strict =
            m_fixture->create(u"/workflows"_s, {{u"name"_s, u"strict"_s}, {u"min_approvers"_s, 2}})
                .value("id"_L1);
        m_fixture->create(u"/policies"_s, {{u"name"_s, u"strict"_s},
                                           {u"workflow_id"_s, strict},
                                           {u"selector"_s, QJsonObject{{key, value}}}});
    }

private Q_SLOTS:

    void init() { m_fixture = std::make_unique<SecretFixture>(); }

    void cleanup() { m_fixture.reset(); }

    void aRenamedStoreKeepsItsSecretsAgentsAndWaitingWork()
    {
        PlayedAgent agent(*m_fixture, vaultCalled("prod"));
        m_fixture->change(agent, changeIn("prod"), test::noSecret(), secretWith(1, {u"K"_s}));
        const QString waiting = m_fixture->submitApproved(changeIn("prod"));
        QCOMPARE(rename("prod", u" "_s).status, 422);
        const QJsonObject renamed = rename("prod", u"prod-eu"_s).object();
        QCOMPARE(test::textsOf(renamed["aliases"_L1]), QStringList{u"prod"_s});
        QCOMPARE(m_fixture->request(waiting).value("cluster_name"_L1), u"prod-eu"_s);

        const QJsonObject job = agent.claim(u"patch"_s);
        QCOMPARE(job["payload"_L1]["cluster_name"_L1], u"prod"_s);
        agent.write(job, secretWith(1, {u"K"_s}), secretWith(2, {u"K"_s}));
        agent.discover({{u"shop/db"_s, 2}});
        agent.serve(vaultCalled("prod-eu"));
        agent.discover({{u"shop/db"_s, 2}});
        QCOMPARE(names(), QStringList{u"prod-eu"_s});
        QCOMPARE(historyIn("prod-eu"), 2);
        QCOMPARE(m_fixture->listed(u"cluster_name=prod"_s), QStringList{u"shop/db"_s});
    }

    void rulesMatchAStoreByAllItsNames()
    {
        PlayedAgent agent(*m_fixture, vaultCalled("prod"));
        agent.discover({{u"shop/db"_s, 1}});
        m_fixture->watchShop({{u"outside_changes"_s, true}});
        m_fixture->sql("UPDATE environment_targets SET cluster_name = 'prod'");
        needTwoApprovals(u"cluster_name"_s, u"prod"_s);
        m_fixture->grant(m_fixture->addUser(u"dora"_s), u"developer"_s,
                         R"({"cluster_name":"prod"})");
        m_fixture->grant(m_fixture->addUser(u"ada"_s), u"approver"_s, R"({"cluster_name":"eu"})");
        m_fixture->submit(changeIn("prod"));
        QCOMPARE(rename("prod", u"eu"_s).status, 200);

        for (const char *name : {"prod", "eu"}) {
            const QJsonObject request = m_fixture->submit(changeIn(name), u"dora"_s);
            QCOMPARE(request["required_approvals"_L1].toInt(), 2);
            QVERIFY(request["target_scope"_L1]["environment"_L1].isString());
            const QString vote = u"/requests/%1/approve"_s.arg(request["id"_L1].toString());
            QCOMPARE(m_fixture->send("POST", vote, {}, u"ada"_s).object()["approve_count"_L1], 1);
        }
        QCOMPARE(m_fixture->read(u"/requests"_s, u"ada"_s).toArray().size(), 3);
        QCOMPARE(m_fixture->listed({}, u"dora"_s), QStringList{u"shop/db"_s});
        QCOMPARE(m_fixture->count("secret_environments"), 1);
        const QString policy =
            m_fixture->value("SELECT id FROM policy_rules WHERE name = 'strict'");
        QVERIFY(
            m_fixture->get(u"/api/v1/policies/%1/approvers"_s.arg(policy), u"admin"_s)
                .body.contains(
                    m_fixture->value("SELECT id FROM users WHERE email LIKE 'ada@%'").toUtf8()));
        m_fixture->sql(R"(INSERT INTO policy_rules (name, selector, workflow_id, priority)
                          SELECT 'first', '{"cluster_name":"eu"}', workflow_id, priority + 1 FROM policy_rules WHERE name = 'strict')");
        QVERIFY(
            test::eachOf(m_fixture->read(u"/policies/lint"_s), u"code"_s).contains(u"shadowed"_s));

        revoke(agent);
        QCOMPARE(dropAlias("eu", u"prod"_s), 409);
        QCOMPARE(m_fixture->send("DELETE", pathOf("eu"), {}).status, 409);
        QVERIFY(m_fixture->read(pathOf("eu"))["name_note"_L1].toString().contains(u"store rename"));
    }

    void renamingToNameUsedByRuleRequiresRulePermissions()
    {
        const PlayedAgent agent(*m_fixture, vaultCalled("dev"));
        needTwoApprovals(u"cluster_name"_s, u"prod"_s);
        m_fixture->sql(R"(INSERT INTO roles (name, permissions) VALUES ('ops', '["agent.mint"]'))");
        m_fixture->grant(m_fixture->addUser(u"otto"_s), u"ops"_s, "{}");
        QCOMPARE(rename("dev", u"prod"_s, false, u"otto"_s).status, 403);
        QCOMPARE(rename("dev", u"test"_s, false, u"otto"_s).status, 200);
    }

    void otherAgentsCannotUseAliasUntilItIsDropped()
    {
        PlayedAgent own(*m_fixture, vaultCalled("prod"));
        QCOMPARE(rename("prod", u"eu"_s).status, 200);
        QCOMPARE(m_fixture
                     ->send("POST", u"/agents"_s,
                            {{u"name"_s, u"new"_s},
                             {u"scope"_s, QJsonObject{{u"cluster"_s, u"prod"_s}}}})
                     .status,
                 409);
        PlayedAgent other(*m_fixture, vaultCalled("prod"));
        m_fixture->submitApproved(changeIn("prod"));
        QCOMPARE(other.claim(), QJsonObject());
        QVERIFY(m_fixture->read(u"/agents/"_s + other.id())["store_note"_L1].toString().contains(
            u"drop-alias"));

        QCOMPARE(dropAlias("eu", u"other"_s), 409);
        QCOMPARE(dropAlias("eu", u"prod"_s), 409);
        own.serve(vaultCalled("eu"));
        QCOMPARE(dropAlias("eu", u"prod"_s), 200);
        const PlayedAgent created(*m_fixture, vaultCalled("prod"));
        QCOMPARE(other.claim(), QJsonObject());
        QCOMPARE(names(), (QStringList{u"eu"_s, u"prod"_s}));
        own.claim(u"patch"_s);
    }

    void defaultStoreWithoutAgentIsNotListedButCanBeMerged()
    {
        const QString early =
            m_fixture->submitApproved(SecretFixture::patchOf(u"shop/db"_s, {u"K"_s}));
        QCOMPARE(names(), QStringList());
        PlayedAgent agent(*m_fixture, vaultCalled("prod"));
        QCOMPARE(names(), QStringList{u"prod"_s});
        QCOMPARE(agent.claim(), QJsonObject());

        QCOMPARE(rename("default", u"prod"_s, true).status, 200);
        QCOMPARE(names(), QStringList{u"prod"_s});
        const QJsonValue job = agent.claim(u"patch"_s);
        QCOMPARE(job["payload"_L1]["request_id"_L1], early);
        QCOMPARE(job["payload"_L1]["target_provider_config"_L1]["kvMount"_L1], u"kv"_s);
    }

    void storesMergeOnlyOnExplicitAdminRequest()
    {
        PlayedAgent former(*m_fixture, vaultCalled(""));
        m_fixture->change(former, changeIn(""), test::noSecret(), secretWith(1, {u"K"_s}));
        const QString waiting = m_fixture->submitApproved(changeIn(""));
        PlayedAgent next(*m_fixture, vaultCalled("prod"));
        next.discover({{u"shop/db"_s, 1}});
        QCOMPARE(rename("default", u"prod"_s, true).status, 409);
        revoke(former);
        QCOMPARE(next.claim(), QJsonObject());
        QCOMPARE(historyIn("prod"), 0);
        QVERIFY(m_fixture->read(pathOf("default"))["name_note"_L1].toString().contains(
            u"store rename"));

        QCOMPARE(rename("default", u"prod"_s).status, 409);
        QCOMPARE(rename("default", u"prod"_s, true).status, 200);
        QCOMPARE(names(), QStringList{u"prod"_s});
        QCOMPARE(m_fixture->listed(), QStringList{u"shop/db"_s});
        QCOMPARE(historyIn("prod"), 1);
        QCOMPARE(QJsonValue(next.claim(u"patch"_s))["payload"_L1]["request_id"_L1], waiting);
    }

    void mergeDoesNotLetRequestBypassOtherStoresRules()
    {
        const PlayedAgent former(*m_fixture, vaultCalled("old"));
        PlayedAgent next(*m_fixture, vaultCalled("prod"));
        needTwoApprovals(u"cluster_name"_s, u"prod"_s);
        const QString waiting = m_fixture->submitApproved(changeIn("old"));
        revoke(former);
        QCOMPARE(rename("old", u"prod"_s, true).status, 200);
        QVERIFY(next.claim().value("job_type"_L1) != "patch"_L1);
        QCOMPARE(m_fixture->statusOf(waiting), u"failed"_s);
        QVERIFY(m_fixture->request(waiting)[u"failure_reason"].toString().endsWith(u"request."));
    }

    void mergeDoesNotLetRequestBypassOtherStoresEnvironment()
    {
        const PlayedAgent former(*m_fixture, vaultCalled("prod"));
        PlayedAgent next(*m_fixture, vaultCalled("prod-eu"));
        m_fixture->watchShop({{u"outside_changes"_s, true}});
        m_fixture->sql("UPDATE environment_targets SET cluster_name = 'prod'");
        const QString unowned = m_fixture->submitApproved(changeIn("prod-eu"));
        const QString owned = m_fixture->submitApproved(changeIn("prod"));
        revoke(former);
        QCOMPARE(rename("prod", u"prod-eu"_s, true).status, 200);
        QCOMPARE(QJsonValue(next.claim(u"patch"_s))["payload"_L1]["request_id"_L1], owned);
        QCOMPARE(m_fixture->statusOf(unowned), u"failed"_s);
    }

    void mergeKeepsOutsideChangeFlag()
    {
        PlayedAgent former(*m_fixture, vaultCalled("prod"));
        PlayedAgent next(*m_fixture, vaultCalled("prod-eu"));
        m_fixture->watchShop({{u"outside_changes"_s, true}});
        former.discover({{u"shop/db"_s, 1}});
        former.discover({{u"shop/db"_s, 2}});
        next.discover({{u"shop/db"_s, 2}});
        revoke(former);
        QCOMPARE(rename("prod", u"prod-eu"_s, true).status, 200);
        QCOMPARE(m_fixture->listed(u"changed_outside=true"_s), QStringList{u"shop/db"_s});

        const QJsonValue secret = m_fixture->read(u"/secrets"_s)[u"items"][0];
        const QString path = u"/secrets/"_s + secret[u"id"].toString();
        const QJsonObject seen{{u"changed_outside_at"_s, secret[u"changed_outside_at"]}};
        QCOMPARE(m_fixture->send("POST", path + u"/acknowledge"_s, seen).status, 200);
        QVERIFY(m_fixture->read(path + u"/history"_s)[0][u"later_text"].toString().contains(
            u"marked this as expected on "_s));
    }

    void defaultStoreCanBeSelectedWithEmptyName()
    {
        PlayedAgent prod(*m_fixture, vaultCalled("prod"));
        prod.discover({{u"shop/db"_s, 1}});
        // As from an empty variable in a script.
        QCOMPARE(m_fixture->submit(changeIn("")).value("cluster_name"_L1), u"prod"_s);
        PlayedAgent unnamed(*m_fixture, vaultCalled(""));
        unnamed.discover({{u"other/db"_s, 1}});
        const QJsonObject request = m_fixture->submit(changeIn(""));
        QCOMPARE(u"/stores/"_s + request["store_id"_L1].toString(), pathOf("default"));
        QCOMPARE(request["cluster_name"_L1], u"default"_s);

        // Released callers send an empty name for none.
        QJsonObject body =
            SecretFixture::patchOf(u"shop/db"_s, {u"K"_s}, {{u"cluster_name"_s, u""_s}});
        QCOMPARE(m_fixture->submit(body).value("cluster_name"_L1), u"prod"_s);
        body = changeIn("prod");
        body.insert(u"unnamed_store"_s, true);
        QCOMPARE(m_fixture->trySubmit(body).status, 422);

        revoke(unnamed);
        QCOMPARE(m_fixture->send("DELETE", pathOf("default"), {}).status, 204);
        QVERIFY(m_fixture->trySubmit(changeIn("")).body.contains("An empty store name"));
    }

    void emptyStoreNameIsRefusedIfOnlyOtherStoresExist()
    {
        PlayedAgent prod(*m_fixture, vaultCalled("prod"));
        PlayedAgent dev(*m_fixture, vaultCalled("dev"));
        prod.discover({{u"shop/db"_s, 1}});
        dev.discover({{u"other/db"_s, 1}});
        QVERIFY(m_fixture->trySubmit(changeIn("")).body.contains("An empty store name"));
    }

    void aForgottenStoreIsMergedIntoItsSuccessor()
    {
        PlayedAgent former(*m_fixture, vaultCalled(""));
        m_fixture->change(former, changeIn(""), test::noSecret(), secretWith(1, {u"K"_s}));
        const QString waiting = m_fixture->submitApproved(changeIn(""));
        PlayedAgent next(*m_fixture, vaultCalled("prod"));
        next.discover({{u"shop/db"_s, 1}});
        revoke(former);
        const QString path = pathOf("default");
        QCOMPARE(m_fixture->send("DELETE", path, {}).status, 204);
        QCOMPARE(names(), QStringList{u"prod"_s});
        QCOMPARE(m_fixture->read(u"/stores?with_forgotten=true"_s)[0]["is_forgotten"_L1], true);

        QCOMPARE(rename("default", u"prod"_s).status, 409);
        const QString newer = pathOf("prod");
        QCOMPARE(rename("default", u"prod"_s, true).status, 200);
        QCOMPARE(pathOf("prod"), path);
        QCOMPARE(m_fixture->send("PUT", newer + u"/name"_s, {{u"name"_s, u"eu"_s}}).status, 404);
        QCOMPARE(historyIn("prod"), 1);
        QCOMPARE(QJsonValue(next.claim(u"patch"_s))["payload"_L1]["request_id"_L1], waiting);
        QCOMPARE(m_fixture->submit(changeIn("")).value("cluster_name"_L1), u"prod"_s);
    }

    void aForgottenStoreKeepsItsNameAndItsHistory()
    {
        PlayedAgent dev(*m_fixture, vaultCalled(""));
        PlayedAgent prod(*m_fixture, vaultCalled("prod"));
        prod.discover({{u"shop/db"_s, 1}});
        const QString change =
            m_fixture->change(dev, changeIn(""), secretWith(1, {u"K"_s}), secretWith(2, {u"K"_s}));
        revoke(dev);
        const QString path = pathOf("default");
        QCOMPARE(m_fixture->send("DELETE", path, {}).status, 204);
        prod.discover({{u"shop/db"_s, 1}});
        QCOMPARE(historyIn("prod"), 0);
        QCOMPARE(m_fixture
                     ->send("POST", u"/requests/%1/undo"_s.arg(change),
                            {{u"justification"_s, u"back"_s}}, u"developer"_s)
                     .status,
                 409);
        QCOMPARE(rename("default", u"dev"_s, true).status, 409);
        QCOMPARE(dropAlias("default", u"dev"_s), 404);

        const PlayedAgent again(*m_fixture, vaultCalled(""));
        QCOMPARE(m_fixture->read(path)["agent_count"_L1], 1);
        QCOMPARE(historyIn("default"), 1);
    }

    void namesOfForgottenStoreAreRefused()
    {
        const PlayedAgent agent(*m_fixture, vaultCalled("prod"));
        revoke(agent);
        QCOMPARE(rename("prod", u"eu"_s).status, 200);
        QCOMPARE(m_fixture->send("DELETE", pathOf("eu"), {}).status, 204);
        for (const char *name : {"prod", "eu"})
            QVERIFY(m_fixture->trySubmit(changeIn(name)).body.contains("Unknown store"));
    }

    void changeInOneStoreDoesNotMaskOutsideChangeInAnother()
    {
        PlayedAgent prod(*m_fixture, vaultCalled("prod"));
        PlayedAgent staging(*m_fixture, vaultCalled("staging"));
        m_fixture->watchShop({{u"outside_changes"_s, true}});
        prod.discover({{u"shop/db"_s, 1}});
        m_fixture->change(staging, changeIn("staging"), secretWith(1, {u"K"_s}),
                          secretWith(2, {u"K"_s}));
        prod.discover({{u"shop/db"_s, 2}});
        QCOMPARE(m_fixture->count("secrets WHERE changed_outside_at IS NOT NULL AND cluster_name = "
                                  "'prod'"),
                 1);
    }
};

QTEST_GUILESS_MAIN(TestStoreNames)
#include "tst_store_names.moc"
