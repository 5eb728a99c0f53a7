// `sbctl store`, and stores in `doctor`, in discoveries and in configuration files. The test plays
// the agents.
#include "tests/cli/sbctl_fixture.h"
#include "tests/cli/text_checks.h"
#include "tests/support/services/postgres_fixture.h"
#include "tests/support/signed_orders.h"

#include <QJsonArray>
#include <QJsonDocument>

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestSbctlStores : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<SbctlFixture> m_fixture;
    std::map<QString, QJsonObject> m_agents;

    SbctlRun admin(const QString &line, const QByteArray &input = {})
    {
        return m_fixture->runLine(u"admin"_s, line, input);
    }

    QString shown(const QString &line) { return m_fixture->shownBy(u"admin"_s, line); }

    QJsonValue store(const QString &name) { return admin(u"store show -o json "_s + name).json(); }

    void report(const QString &name, const QByteArray &store, const QByteArray &more = {})
    {
        sendAs(name, "POST", u"heartbeat"_s, R"({"stores":[)" + store + ']' + more + '}');
    }

    void create(const QString &name, const QString &stores)
    {
        m_agents[name] =
            admin(u"agent create -o json %1 --store %2"_s.arg(name, stores)).json().toObject();
    }

    void sendAs(const QString &name, const QByteArray &method, const QString &route,
                const QByteArray &body)
    {
        const QJsonObject &agent = m_agents.at(name);
        const Reply reply =
            HttpCaller(m_fixture->programs.url())
                .send(
                    {.method = method,
                     .path = u"/api/v1/agents/%1/%2"_s.arg(agent[u"agent_id"].toString(), route),
                     .body = body,
                     .headers = {{"X-Agent-Secret", agent[u"agent_secret"].toString().toUtf8()}}});
        if (reply.status >= 300)
            qFatal("%s: %s", qPrintable(route), reply.body.constData());
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<SbctlFixture>();
        for (const QString &role : {u"admin"_s, u"developer"_s})
            m_fixture->login(role);
        create(u"edge"_s, u"eu"_s);
        create(u"plain"_s, u"default"_s);
        create(u"local"_s, u"here"_s);
        report(u"edge"_s, R"({"provider_type":"vault","cluster_name":"eu","default_mount":"kv"})");
        report(u"plain"_s,
               R"({"provider_type":"vault","default_mount":"kv","trouble":"Vault is sealed."})");
        report(u"local"_s, R"({"provider_type":"file","cluster_name":"here"})");
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void storeListShowsEachStoreAndAnyProblem()
    {
        const QString list = shown(u"store list"_s);
        VERIFY_MATCH(list, uR"(vault +eu +\d +0 +kv +1 h)"_s);
        VERIFY_MATCH(list, uR"(\nvault “default”: .*Vault is sealed)"_s);
        QCOMPARE(admin(u"store list -o json"_s).json()[1][u"name"], u"default"_s);
        VERIFY_MATCH(shown(u"store show vault eu"_s),
                     uR"(default mount: +kv\n(.*\n)+edge +active +kv)"_s);
    }

    void pipedOutputKeepsHourlyDiscoveryLabel()
    {
        VERIFY_MATCH(QString::fromUtf8(admin(u"store list"_s).out),
                     uR"(MOUNT\s+HOURLY\s+DISCOVERED)"_s);
        VERIFY_MATCH(QString::fromUtf8(admin(u"store show vault eu"_s).out),
                     uR"(hourly discovery:\s+(yes|true))"_s);
    }

    void pipedListReportsStoreWithoutAgents()
    {
        QString owner = m_fixture->programs.databaseUrl();
        owner.replace(u"sb_app"_s, u"sb_owner"_s);
        runSql(owner, "INSERT INTO stores (provider_type, name, auto_discover) VALUES "
                      "('gcp-sm', 'idle', false)");
        const QString list = QString::fromUtf8(admin(u"store list"_s).out);
        runSql(owner, "DELETE FROM stores WHERE name = 'idle'");
        VERIFY_MATCH(list, u"idle .*No agent serves this store"_s);
    }

    void storeCanBeSelectedByTypeNameOrIdPrefix()
    {
        QCOMPARE(store(u"file"_s)[u"name"], u"here"_s);
        QCOMPARE(store(store(u"vault eu"_s)[u"id"].toString().first(8))[u"name"], u"eu"_s);
        const QStringList unnamed{u"store"_s, u"show"_s, u"-ojson"_s, u"vault"_s, u""_s};
        QCOMPARE(m_fixture->run(u"admin"_s, unnamed).json()[u"name"], u"default"_s);
        VERIFY_MATCH(admin(u"store forget vault"_s).ending(),
                     uR"(^2 sbctl: 2 stores match.*\n.*vault “eu”\n.*vault “default”)"_s);
        VERIFY_MATCH(admin(u"store show file hree"_s).ending(), u"^5 .*Did you mean “here”"_s);
        // An empty variable of a script does not name the only store of the type.
        QCOMPARE(m_fixture->run(u"admin"_s, {u"store"_s, u"forget"_s, u"file"_s, u""_s}).exitCode,
                 5);
        QCOMPARE(admin(u"__complete store show vault e"_s).out, "eu\n"_ba);
    }

    void setDiscoveryTurnsAutoDiscoveryOnAndOff()
    {
        VERIFY_MATCH(shown(u"store set-discovery vault eu --off"_s),
                     u"is off for store vault “eu”"_s);
        QCOMPARE(store(u"vault eu"_s)[u"auto_discover"], false);
        QCOMPARE(admin(u"store set-discovery vault eu"_s).exitCode, 2);
        QCOMPARE(
            m_fixture->runLine(u"developer"_s, u"store set-discovery vault eu --on"_s).exitCode, 4);
        QCOMPARE(admin(u"store set-discovery --on vault eu"_s).out, "updated\n"_ba);
        QCOMPARE(store(u"vault eu"_s)[u"auto_discover"], true);
    }

    void discoveryIntervalCanBeSetPerStore()
    {
        const QString set = u"store set-discovery vault eu "_s;
        VERIFY_MATCH(shown(set + u"--interval 6h"_s),
                     uR"(is on for store vault “eu”\. It runs every 6 h\.)"_s);
        const SbctlRun piped = admin(u"store list"_s);
        VERIFY_MATCH(QString::fromUtf8(piped.out), uR"(kv\s+(yes|true))"_s);
        VERIFY_MATCH(piped.ending(), u"^0 .*HOURLY .*Some stores use a different interval"_s);
        QCOMPARE(admin(set + u"--off"_s).exitCode, 0);
        VERIFY_MATCH(shown(u"store list"_s), uR"(vault +eu +\d +0 +kv +off)"_s);
        VERIFY_MATCH(shown(set + u"--on"_s), u"every 6 h"_s);
        for (const QString &wrong : {u"2d"_s, u"30s"_s, u"often"_s})
            VERIFY_MATCH(admin(set + u"--interval "_s + wrong).ending(),
                         u"^2 .*between 1m and 24h"_s);
        QCOMPARE(admin(set + u"--off --interval 6h"_s).exitCode, 2);
        VERIFY_MATCH(shown(set + u"--interval 0"_s), u"every 1 h"_s);
        QCOMPARE(admin(u"store list"_s).ending(), u"0 "_s);
    }

    void configFileCanDisableAutoDiscovery()
    {
        const QByteArray off = "stores: [{provider_type: vault, auto_discover: false}]";
        const SbctlRun planned = admin(u"diff -f -"_s, off);
        // The server has tried the change, or there would be a remark.
        QCOMPARE(planned.ending(), u"1 "_s);
        QCOMPARE(QString::fromUtf8(planned.out),
                 u"~ store vault default\n    auto_discover: true → false\n"_s);
        QCOMPARE(m_fixture->runLine(u"developer"_s, u"apply --yes -f -"_s, off).exitCode, 4);
        QCOMPARE(admin(u"apply --yes --prune -f -"_s, off).ending(), u"0 "_s);
        const QJsonArray stores = admin(u"store list -o json"_s).json().toArray();
        QCOMPARE(stores.size(), 3);
        QCOMPARE(stores[0][u"auto_discover"], true);
        QCOMPARE(stores[1][u"auto_discover"], false);

        const QByteArray exported = admin(u"export --stores"_s).out;
        QVERIFY2(exported.contains("auto_discover: false"), exported.constData());
        QCOMPARE(admin(u"diff -f -"_s, exported).ending(), u"0 "_s);
        const QByteArray without = admin(u"export"_s).out;
        QVERIFY(!without.contains("stores:"));
        QCOMPARE(admin(u"diff --prune -f -"_s, without).ending(), u"0 "_s);
        VERIFY_MATCH(admin(u"diff -f -"_s,
                           "stores:\n- {provider_type: vault, name: us, auto_discover: true}")
                         .ending(),
                     u"^2 .*:2: store “vault us”: No agent has reported"_s);
        VERIFY_MATCH(admin(u"diff -f -"_s, "stores: [{provider_type: vault}]").ending(),
                     u"^2 .*“auto_discover” is missing"_s);
    }

    void discoveryWithoutStoreNameTargetsDefaultStore()
    {
        report(u"plain"_s, R"({"provider_type":"vault","default_mount":"kv"})");
        const auto agentOf = [&](const QString &store) {
            const QString job = admin(u"job discover -o json "_s + store).json()[u"id"].toString();
            return admin(u"job show -o json "_s + job).json()[u"agent_scope"][u"agent_id"];
        };
        QCOMPARE(agentOf(u"vault"_s), m_agents.at(u"plain"_s).value(u"agent_id"));
        QVERIFY(agentOf(u"vault --cluster eu"_s).isUndefined());
        QVERIFY(agentOf(u"file"_s).isUndefined());
    }

    void emptyStoreOptionSelectsDefaultStore()
    {
        const QString read = u"request read vault shop/db --justification look -o json"_s;
        VERIFY_MATCH(m_fixture->runLine(u"developer"_s, read).ending(), u"“default” or “eu”"_s);
        const QJsonValue request =
            m_fixture->run(u"developer"_s, read.split(u' ') + QStringList{u"--cluster"_s, u""_s})
                .json();
        QCOMPARE(request[u"cluster_name"], u"default"_s);
        const QString correct =
            u"request correct --justification again -o json "_s + request[u"id"].toString();
        QCOMPARE(m_fixture->runLine(u"developer"_s, correct).json()[u"store_id"],
                 request[u"store_id"]);
    }

    void doctorWarnsAboutOnlineAgentWithStoreProblem()
    {
        report(u"plain"_s,
               R"({"provider_type":"vault","default_mount":"kv","trouble":"Vault is sealed."})");
        const QString before = shown(u"doctor"_s);
        VERIFY_MATCH(
            before,
            uR"(warn +agents: +plain is online, but its jobs for vault \(no name\) are waiting: Vault is sealed)"_s);
        VERIFY_MATCH(before, u"warn +agents: +3 online, 1 with problems"_s);
        report(u"plain"_s, R"({"provider_type":"vault","default_mount":"kv"})");
        VERIFY_MATCH(shown(u"doctor"_s), u"ok +agents: +3 online"_s);
        VERIFY_MATCH(shown(u"doctor"_s),
                     u"warn +stores: +vault “eu”: Discovery has not completed"_s);
        VERIFY_MATCH(shown(u"store list"_s), u"vault +eu .* unchecked"_s);
        VERIFY_MATCH(shown(u"agent list"_s), u"plain +online"_s);
    }

    void lockIsListedAndDoctorWarnsIfOtherAgentBypassesIt()
    {
        const QByteArray unnamed = R"({"provider_type":"vault","default_mount":"kv"})";
        report(u"plain"_s, unnamed, R"(,"abilities":["versions","generate","orders"])");
        sendAs(u"plain"_s, "PUT", u"lock"_s,
               QJsonDocument(QJsonObject{{u"lock"_s, lockFor({u"ana"_s})}}).toJson());
        const QString locks = u"Agent “plain” locks “kv/prod/”"_s;
        VERIFY_MATCH(shown(u"store list"_s), uR"(\nvault “default”: )"_s + locks);
        VERIFY_MATCH(QString::fromUtf8(admin(u"store list"_s).out), locks);
        QVERIFY(!shown(u"doctor"_s).contains(u"bypass"));
        create(u"twin"_s, u"default"_s);
        report(u"twin"_s, unnamed);
        VERIFY_MATCH(
            shown(u"doctor"_s),
            uR"(warn +stores: +vault “default”: The server can bypass the lock because “twin”)"_s);
        QCOMPARE(admin(u"agent revoke twin"_s).exitCode, 0);
        QVERIFY(!shown(u"doctor"_s).contains(u"bypass"));
    }

    void changedDefaultMountCausesWarningUntilConfirmed()
    {
        QCOMPARE(admin(u"agent revoke plain"_s).exitCode, 0);
        QVERIFY(!shown(u"doctor"_s).contains(u"default mount"));
        // The mount of a store without any request would need no confirmation.
        QCOMPARE(
            m_fixture
                ->runLine(u"developer"_s, u"request read vault app/db --store eu --reason test"_s)
                .exitCode,
            0);
        report(u"edge"_s,
               R"({"provider_type":"vault","cluster_name":"eu","default_mount":"secret"})");
        const QString id = store(u"vault eu"_s)[u"id"].toString().first(8);
        VERIFY_MATCH(
            shown(u"doctor"_s),
            u"warn +stores: +vault “eu”: .*“secret” as the default mount.*confirm-mount "_s + id);
        VERIFY_MATCH(admin(u"protect eu:pay/prod/ --approver-group leads"_s).ending(),
                     u"Check the store vault “eu” first. .*“secret”.*confirm-mount "_s + id);
        QCOMPARE(admin(u"store confirm-mount vault eu"_s).exitCode, 2);
        VERIFY_MATCH(admin(u"store confirm-mount vault eu --mount other"_s).ending(),
                     u"^6 .*“secret” as the default mount, not “other”"_s);
        QCOMPARE(store(id)[u"default_mount"], u"kv"_s);
        VERIFY_MATCH(shown(u"store confirm-mount %1 --mount secret"_s.arg(id)),
                     u"“eu” is now “secret”"_s);
        QCOMPARE(store(id)[u"default_mount"], u"secret"_s);
        QVERIFY(!shown(u"doctor"_s).contains(u"default mount"));
    }

    void storeCanBeForgottenOnlyIfNoAgentServesIt()
    {
        VERIFY_MATCH(admin(u"store forget file"_s).ending(), u"^6 .*“local” still serves"_s);
        QCOMPARE(admin(u"agent revoke local"_s).exitCode, 0);
        VERIFY_MATCH(shown(u"store forget file"_s), u"Store file “here” has been forgotten"_s);
        QCOMPARE(admin(u"store show file"_s).exitCode, 5);
    }

    void aStoreIsRenamedAndMerged()
    {
        const auto reportAs = [&](const QByteArray &name) {
            report(u"cloud"_s, R"({"provider_type":"aws-sm","cluster_name":")" + name + "\"}");
        };
        create(u"cloud"_s, u"one --store two --store three"_s);
        reportAs("one");
        QCOMPARE(admin(u"store rename aws-sm one two"_s).out, "renamed\n"_ba);
        VERIFY_MATCH(shown(u"store show aws-sm one"_s), uR"(name: +two\n(.*\n)*aliases: +one)"_s);
        VERIFY_MATCH(admin(u"store drop-alias aws-sm one"_s).ending(), u"“cloud” still reports"_s);
        reportAs("three");
        VERIFY_MATCH(
            QString::fromUtf8(admin(u"doctor"_s).out),
            u"cloud: It receives no jobs for its aws-sm store “three” because .* the store “two”"_s);
        report(u"cloud"_s, R"({"provider_type":"aws-sm","cluster_name":"two"},
                              {"provider_type":"aws-sm","cluster_name":"three"})");
        reportAs("three");
        VERIFY_MATCH(QString::fromUtf8(admin(u"doctor"_s).out),
                     u"aws-sm “two”: No agent serves this store"_s);
        VERIFY_MATCH(admin(u"store rename aws-sm two three"_s).ending(),
                     uR"(“two” +agents: 0.*\n.*“three” +agents: 1.*\n.*--merge)"_s);
        QCOMPARE(admin(u"store forget aws-sm two"_s).exitCode, 0);
        VERIFY_MATCH(admin(u"store rename aws-sm two three --merge"_s).ending(),
                     u"^0 .*“two” +forgotten"_s);
        QCOMPARE(admin(u"store drop-alias aws-sm one"_s).out, "dropped\n"_ba);
        QCOMPARE(store(u"aws-sm"_s)[u"aliases"], QJsonArray{u"two"_s});
    }

    void aFileCanNameAStoreByItsAlias()
    {
        create(u"moved"_s, u"old"_s);
        report(u"moved"_s, R"({"provider_type":"gcp-sm","cluster_name":"old"})");
        const QByteArray exported = admin(u"export --stores"_s).out;
        QCOMPARE(admin(u"store rename gcp-sm old new"_s).exitCode, 0);
        QCOMPARE(admin(u"diff -f -"_s, exported).ending(), u"0 "_s);

        const QByteArray off =
            "stores:\n- {provider_type: gcp-sm, name: old, auto_discover: false}\n";
        QCOMPARE(admin(u"apply --yes -f -"_s, off).ending(), u"0 "_s);
        QCOMPARE(store(u"gcp-sm new"_s)[u"auto_discover"], false);
        const QByteArray both = off + "- {provider_type: gcp-sm, name: new, auto_discover: true}";
        VERIFY_MATCH(admin(u"diff -f -"_s, both).ending(), u"^2 .*:2: .*under two names"_s);
    }

    void exportWarnsAboutAliases_data()
    {
        QTest::addColumn<QString>("file");
        QTest::newRow("policy")
            << u"policies: [{name: p, workflow: standard, selector: {cluster_name: %1}}]"_s;
        QTest::newRow("target")
            << u"projects: [{name: p, environments: [{name: e, type: dev, targets: "
               "[{provider_type: gcp-sm, cluster_name: %1, secret_ref_prefix: p}]}]}]"_s;
        QTest::newRow("grant")
            << u"group_roles: [{role: approver, groups: [g], scope: {cluster_name: %1}}]"_s;
    }

    void exportWarnsAboutAliases()
    {
        QFETCH(const QString, file);
        for (const auto &[name, expected] :
             {std::pair(u"old"_s, u"^0 .*gcp-sm store “new” by its former name “old”"_s),
              std::pair(u"new"_s, u"^0 $"_s)}) {
            VERIFY_MATCH(admin(u"apply --yes --prune -f -"_s, file.arg(name).toUtf8()).ending(),
                         u"^0 "_s);
            const SbctlRun exported = admin(u"export --grants"_s);
            VERIFY_MATCH(exported.ending(), expected);
            QVERIFY(!exported.out.contains("stores:"));
        }
    }

    void aliasCannotBeDroppedUntilItsAgentIsRevoked()
    {
        const auto start = [&](const QString &agent, const QString &name) {
            create(agent, name);
            report(agent, R"({"provider_type":"file","cluster_name":")" + name.toUtf8() + "\"}");
        };
        const QString drop = u"store drop-alias file north"_s;
        start(u"first"_s, u"north"_s);
        QCOMPARE(admin(u"store rename file north south"_s).exitCode, 0);
        VERIFY_MATCH(admin(drop).ending(), u"^6 .*“first” was created for .*--store “south”"_s);
        start(u"second"_s, u"south"_s);
        QCOMPARE(admin(u"agent revoke first"_s).exitCode, 0);
        QCOMPARE(admin(drop).ending(), u"0 "_s);
    }
};

QTEST_GUILESS_MAIN(TestSbctlStores)
#include "tst_sbctl_stores.moc"
