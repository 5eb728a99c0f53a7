// Stores, their default mounts and their discoveries.
#include "server/inventory/automatic_discovery.h"
#include "server/inventory/secret_state_repository.h"
#include "server/platform/database/database.h"
#include "tests/support/broker/secret_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::PlayedAgent;
using test::SecretFixture;
using test::servedVault;

namespace {

QJsonObject firstStore(SecretFixture &fixture)
{
    return fixture.read(u"/stores"_s)[0].toObject();
}

QString pathOfFirstStore(SecretFixture &fixture)
{
    return u"/stores/"_s + firstStore(fixture).value("id"_L1).toString();
}

QString mountOfNewRequest(SecretFixture &fixture)
{
    return QJsonValue(fixture.submit(
        SecretFixture::patchOf(u"app/db"_s, {u"K"_s})))["location"_L1]["kv_mount"_L1]
        .toString();
}

void withQuickDiscoveries(config::ServerConfig &config)
{
    config.hasPeriodicWork = true;
    config.sweeps.discover = std::chrono::milliseconds(200);
}

/// A Vault with the default mount `secret`, and a watched folder in the mount `infra`.
struct TwoMounts : SecretFixture
{
    TwoMounts()
    {
        watchShop({{u"outside_changes"_s, true}});
        sql("UPDATE environment_targets SET kv_mount = 'infra', cluster_name = 'eu'");
    }

    /// Runs the scheduler and claims the next job. Returns its mount, followed by `//` and its
    /// scope if it has one, or "none" without a job.
    QString claimNext()
    {
        storage::Transaction tx(scheduler.connection(), storage::Access::ReadWrite);
        (void)services::discoverDueStores(tx, std::nullopt);
        tx.commit();
        const QJsonValue claimed = agent.claim();
        if (claimed[u"id"].isUndefined())
            return u"none"_s;
        job = claimed.toObject();
        const QJsonValue payload = claimed[u"payload"];
        const QString mount = payload[u"target_provider_config"][u"kvMount"].toString();
        return payload[u"scope"].isString() ? u"%1//%2"_s.arg(mount, payload[u"scope"].toString())
                                            : mount;
    }

    /// Runs all due discoveries, and denies those of these places. Returns the places, sorted.
    QStringList discoverAllBut(const QStringList &denied, int version = 1)
    {
        skipInterval();
        QStringList places;
        for (QString place = claimNext(); place != "none"_L1; place = claimNext()) {
            places.append(place);
            if (denied.contains(place))
                agent.fail(job, u"Denied (403) for %1."_s.arg(place));
            else if (place.endsWith("crm/"_L1))
                succeedWith({});
            else
                succeed(version);
        }
        places.sort();
        return places;
    }

    QString state()
    {
        const QJsonObject store = firstStore(*this);
        return u"%1: %2"_s.arg(store[u"health"].toString(), store[u"discovery_note"].toString());
    }

    void addTarget(const QByteArray &prefix)
    {
        sql("INSERT INTO environment_targets (environment_id, provider_type, cluster_name, "
            "kv_mount, secret_ref_prefix) SELECT environment_id, provider_type, cluster_name, "
            "kv_mount, '" +
            prefix + "' FROM environment_targets LIMIT 1");
    }

    void succeedWith(const PlayedAgent::Listing &secrets)
    {
        agent.list(
            job, secrets,
            {{u"provider_config"_s, QJsonValue(job)[u"payload"][u"target_provider_config"]}});
        agent.complete(job);
    }

    void succeed(int version = 1) { succeedWith({{u"shop/db"_s, version}}); }

    void skipInterval()
    {
        sql("UPDATE sync_jobs SET created_at = created_at - interval '1 hour' WHERE finished_at IS "
            "NOT NULL");
    }

    storage::Database scheduler{{.url = db.url}};
    PlayedAgent agent{*this, servedVault(u"eu"_s, u"secret"_s)};
    QJsonObject job;
};

} // namespace

class TestStoreRoutes : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aStoreShowsItsAgentsAndSecrets();
    void defaultMountIsNotAppliedUntilAgentsAgree();
    void newDefaultMountAppliesOnlyAfterConfirmation();
    void defaultMountIsUpdatedAutomaticallyOnlyIfUnused();
    void aStoreWithoutAgentsCanBeForgotten();
    void newStoreIsDiscoveredAutomaticallyUntilDisabled();
    void aLargeStoreIsDiscoveredLessOften();
    void perStoreDiscoveryIntervalOverridesServerSetting();
    void throttledDiscoveryWaitsForNextInterval();
    void discoveringUnnamedStoreRequiresNewerAgent();
    void secretsAreMarkedMissingOnlyAfterSuccessfulDiscovery();
    void unlistableFoldersAreReportedAndNotMarkedMissing();
    void oneDiscoveryPerAgentIsScheduledAtATime();
    void mountsNamedByTargetsAreDiscovered();
    void mountsFailIndependently();
    void targetFoldersAreDiscoveredIfListingTheirMountIsDenied();
    void targetsAreDiscoveredIfTheDefaultMountIsDenied();
    void discoveringFolderDoesNotMarkSecretsOutsideItMissing();
    void targetWithoutTrailingSlashIsDiscoveredThroughParentFolder();
    void deniedSubfoldersAreReported();
    void dotfilesSkippedByOlderAgentsAreNotMarkedMissing();
};

void TestStoreRoutes::aStoreShowsItsAgentsAndSecrets()
{
    SecretFixture fixture;
    PlayedAgent agent(fixture, servedVault(u"eu"_s, u"secret"_s));
    QVERIFY(!firstStore(fixture).contains("last_discovery_at"_L1));
    const QJsonValue job = agent.discover({{u"app/db"_s, 1}, {u"app/web"_s, 1}});
    QCOMPARE(job["result"_L1]["text"_L1].toString(), u"Found 2 secrets, 2 of them new."_s);
    // A secret that only a request has named does not count.
    fixture.submit(SecretFixture::patchOf(u"app/new"_s, {u"K"_s}));

    const QJsonValue store = fixture.read(pathOfFirstStore(fixture), u"developer"_s);
    QCOMPARE(store["name"_L1].toString(), u"eu"_s);
    QCOMPARE(store["default_mount"_L1].toString(), u"secret"_s);
    QCOMPARE(store["secret_count"_L1].toInt(), 2);
    QCOMPARE(test::eachOf(store["agents"_L1], u"id"_s), QStringList{agent.id()});
    QVERIFY(store["last_discovery_at"_L1].isString());

    QJsonObject sealed = servedVault(u"eu"_s, u"secret"_s);
    sealed.insert(u"trouble"_s, u"Vault is sealed"_s);
    agent.serve(sealed);
    QCOMPARE(firstStore(fixture).value("trouble"_L1).toString(), u"Vault is sealed"_s);
    const PlayedAgent healthy(fixture, servedVault(u"eu"_s, u"secret"_s));
    QVERIFY(!firstStore(fixture).contains("trouble"_L1));
    QCOMPARE(fixture.count("audit_events WHERE action = 'store.create'"), 1);
}

void TestStoreRoutes::defaultMountIsNotAppliedUntilAgentsAgree()
{
    SecretFixture fixture;
    PlayedAgent older(fixture, servedVault(u"eu"_s, {}));
    const PlayedAgent newer(fixture, servedVault(u"eu"_s, u"secret"_s));
    QVERIFY(firstStore(fixture)
                .value("mount_note"_L1)
                .toString()
                .contains("does not report a default mount"_L1));
    QCOMPARE(mountOfNewRequest(fixture), QString());

    older.serve(servedVault(u"eu"_s, u"kv"_s));
    QVERIFY(firstStore(fixture).value("mount_note"_L1).toString().contains(u"“kv” and “secret”"_s));
    QCOMPARE(mountOfNewRequest(fixture), QString());

    // No request may name this mount.
    older.serve(servedVault(u"eu"_s, u"team/data"_s));
    QVERIFY(firstStore(fixture)
                .value("mount_note"_L1)
                .toString()
                .contains("does not report a default mount"_L1));
    QCOMPARE(mountOfNewRequest(fixture), QString());

    older.serve(servedVault(u"eu"_s, u"secret"_s));
    QVERIFY(!firstStore(fixture).contains("mount_note"_L1));
    QCOMPARE(mountOfNewRequest(fixture), u"secret"_s);
}

void TestStoreRoutes::newDefaultMountAppliesOnlyAfterConfirmation()
{
    SecretFixture fixture;
    PlayedAgent agent(fixture, servedVault(u"eu"_s, u"secret"_s));
    agent.discover({{u"app/db"_s, 1}});
    const QString path = pathOfFirstStore(fixture) + u"/default-mount"_s;
    QCOMPARE(fixture.send("PUT", path, {{u"default_mount"_s, u"hr"_s}}).status, 409);

    agent.serve(servedVault(u"eu"_s, u"hr"_s));
    QCOMPARE(firstStore(fixture).value("reported_mount"_L1).toString(), u"hr"_s);
    QCOMPARE(fixture.count("audit_events WHERE action = 'store.default_mount.report'"), 1);
    fixture.submitApproved(SecretFixture::patchOf(u"app/db"_s, {u"K"_s}));
    QCOMPARE(
        QJsonValue(agent.claim(u"patch"_s))["payload"_L1]["target_provider_config"_L1]["kvMount"_L1]
            .toString(),
        u"secret"_s);

    QCOMPARE(fixture.send("PUT", path, {{u"default_mount"_s, u"hr"_s}}, u"approver"_s).status, 403);
    QCOMPARE(fixture.send("PUT", path, {{u"default_mount"_s, u"other"_s}}).status, 409);
    QCOMPARE(fixture.send("PUT", path, {{u"default_mount"_s, u"hr"_s}}).status, 200);
    QCOMPARE(mountOfNewRequest(fixture), u"hr"_s);
    QCOMPARE(fixture.count("audit_events WHERE metadata ->> 'previous_mount' = 'secret'"), 1);
}

void TestStoreRoutes::defaultMountIsUpdatedAutomaticallyOnlyIfUnused()
{
    SecretFixture fixture;
    PlayedAgent agent(fixture, servedVault(u"eu"_s, u"kv"_s));
    const auto mountAfter = [&](PlayedAgent &who, const QString &reported) {
        who.serve(servedVault(u"eu"_s, reported));
        return firstStore(fixture).value("default_mount"_L1).toString();
    };
    fixture.watchShop({});
    fixture.sql("INSERT INTO group_roles (group_name, role_id) SELECT 'leads', id FROM roles WHERE "
                "name = 'approver';"
                "INSERT INTO policy_rules (name, workflow_id) SELECT 'own', workflow_id FROM "
                "policy_rules LIMIT 1");
    for (
        const QString &naming :
        {uR"(UPDATE policy_rules SET selector = '{"kv_mount":"%1"}' WHERE name = 'own')"_s,
         u"UPDATE environment_targets SET kv_mount = '%1'"_s,
         uR"(UPDATE group_roles SET scope = '{"kv_mount":"%1"}')"_s,
         uR"(UPDATE user_roles SET scope = '{"kv_mount":"%1"}' WHERE role_id IN (SELECT role_id FROM group_roles))"_s}) {
        for (const QString &named : {u"kv"_s, u"secret"_s}) {
            fixture.sql(naming.arg(named).toUtf8());
            QVERIFY2(mountAfter(agent, u"secret"_s) == u"kv", qPrintable(naming.arg(named)));
            mountAfter(agent, u"kv"_s);
        }
        fixture.sql(naming.arg(u"third"_s).toUtf8());
    }

    PlayedAgent second(fixture, servedVault(u"eu"_s, u"kv"_s));
    QCOMPARE(mountAfter(agent, u"secret"_s), u"kv"_s);
    QCOMPARE(mountAfter(second, u"secret"_s), u"secret"_s);
    QCOMPARE(fixture.count("audit_events WHERE action = 'store.default_mount.set' AND actor LIKE "
                           "'agent:%' AND metadata ->> 'previous_mount' = 'kv'"),
             1);

    QCOMPARE(mountOfNewRequest(fixture), u"secret"_s);
    mountAfter(agent, u"hr"_s);
    QCOMPARE(mountAfter(second, u"hr"_s), u"secret"_s);
}

void TestStoreRoutes::aStoreWithoutAgentsCanBeForgotten()
{
    SecretFixture fixture;
    PlayedAgent agent(fixture, servedVault(u"eu"_s, u"secret"_s));
    agent.discover({{u"app/db"_s, 1}});
    const QString request =
        fixture.submit(SecretFixture::patchOf(u"app/db"_s, {u"K"_s})).value("id"_L1).toString();
    const QString path = pathOfFirstStore(fixture);
    QCOMPARE(fixture.send("DELETE", path, {}).status, 409);

    // Another name is another store, and the secrets of the old one are not missing.
    QCOMPARE(fixture.send("POST", u"/agents/%1/revoke"_s.arg(agent.id()), {}).status, 204);
    PlayedAgent next(fixture, servedVault(u"europe"_s, u"secret"_s));
    next.discover({{u"app/db"_s, 1}});
    QCOMPARE(fixture.listed(u"status=present"_s).size(), 2);
    QCOMPARE(fixture.send("DELETE", path, {}).status, 204);
    QCOMPARE(test::eachOf(fixture.read(u"/stores"_s), u"name"_s), QStringList{u"europe"_s});
    QCOMPARE(fixture.listed(), QStringList{u"app/db"_s});
    QCOMPARE(fixture.statusOf(request), u"pending"_s);
    QCOMPARE(fixture.send("PUT", path + u"/discovery"_s, {{u"auto_discover"_s, true}}).status, 404);
    QCOMPARE(
        fixture.send("PUT", path + u"/default-mount"_s, {{u"default_mount"_s, u"hr"_s}}).status,
        404);
}

void TestStoreRoutes::newStoreIsDiscoveredAutomaticallyUntilDisabled()
{
    SecretFixture fixture(withQuickDiscoveries);
    PlayedAgent agent(fixture, servedVault(u"eu"_s, u"secret"_s));
    const auto waiting = [&] { return fixture.count("sync_jobs WHERE status = 'queued'"); };
    QTRY_COMPARE(waiting(), 1);
    const QJsonObject first = agent.claim(u"discover"_s);
    agent.list(first, {{u"app/db"_s, 1}});
    agent.complete(first);
    QCOMPARE(fixture.listed(), QStringList{u"app/db"_s});

    QTRY_COMPARE(waiting(), 1);
    QCOMPARE(
        fixture
            .send("PUT", pathOfFirstStore(fixture) + u"/discovery"_s, {{u"auto_discover"_s, false}})
            .status,
        200);
    QVERIFY(!firstStore(fixture).contains("discover_every_seconds"_L1));
    agent.complete(agent.claim(u"discover"_s));
    fixture.sql("UPDATE sync_jobs SET created_at = created_at - interval '1 day'");
    // The job for another store shows that the sweeper has run since.
    const PlayedAgent other(fixture, servedVault(u"us"_s, u"secret"_s));
    QTRY_COMPARE(fixture.count("sync_jobs WHERE scope_cluster = 'us'"), 1);
    QCOMPARE(waiting(), 1);
}

void TestStoreRoutes::aLargeStoreIsDiscoveredLessOften()
{
    SecretFixture fixture([](config::ServerConfig &config) { config.hasPeriodicWork = true; });
    PlayedAgent large(fixture, servedVault(u"eu"_s, u"secret"_s));
    PlayedAgent small(fixture, servedVault(u"us"_s, u"secret"_s));
    const auto waiting = [&] { return fixture.count("sync_jobs WHERE status = 'queued'"); };
    QTRY_COMPARE(waiting(), 2);
    PlayedAgent::Listing many;
    for (int number = 0; number < 501; ++number)
        many.emplace(QString::number(number), 1);
    const QJsonObject job = large.claim(u"discover"_s);
    large.list(job, many);
    large.complete(job);
    small.complete(small.claim(u"discover"_s));
    QCOMPARE(firstStore(fixture).value("discover_every_seconds"_L1).toInt(), 7200);

    fixture.sql("UPDATE sync_jobs SET created_at = created_at - interval '90 minutes'");
    QTRY_COMPARE(fixture.count("sync_jobs WHERE scope_cluster = 'us'"), 2);
    QCOMPARE(waiting(), 1);
}

void TestStoreRoutes::perStoreDiscoveryIntervalOverridesServerSetting()
{
    SecretFixture fixture(withQuickDiscoveries);
    PlayedAgent agent(fixture, servedVault(u"eu"_s, u"secret"_s));
    const auto set = [&](const QJsonValue &seconds) {
        return fixture.send(
            "PUT", pathOfFirstStore(fixture) + u"/discovery"_s,
            {{u"auto_discover"_s, true}, {u"discover_interval_seconds"_s, seconds}});
    };
    const auto jobs = [&] { return fixture.count("sync_jobs WHERE scope_cluster = 'eu'"); };
    for (const int seconds : {-1, 59, 86'401})
        QCOMPARE(set(seconds).status, 422);
    QCOMPARE(set(600).object().value("discover_every_seconds"_L1).toInt(), 600);
    // Older clients send no interval.
    QCOMPARE(set(QJsonValue::Null).object().value("discover_interval_seconds"_L1).toInt(), 600);
    QCOMPARE(fixture.count("audit_events WHERE action = 'store.discovery.set'"), 1);
    QTRY_COMPARE(jobs(), 1);
    agent.complete(agent.claim(u"discover"_s));
    fixture.sql("UPDATE sync_jobs SET created_at = created_at - interval '5 minutes'");
    // The job for another store shows that the sweeper has run since.
    const PlayedAgent other(fixture, servedVault(u"us"_s, u"secret"_s));
    QTRY_COMPARE(fixture.count("sync_jobs WHERE scope_cluster = 'us'"), 1);
    QCOMPARE(jobs(), 1);

    QVERIFY(!set(0).object().contains("discover_interval_seconds"_L1));
    QTRY_COMPARE(jobs(), 2);
}

void TestStoreRoutes::throttledDiscoveryWaitsForNextInterval()
{
    SecretFixture fixture([](config::ServerConfig &config) { config.hasPeriodicWork = true; });
    PlayedAgent throttled(fixture, servedVault(u"eu"_s, u"secret"_s));
    const PlayedAgent busy(fixture, servedVault(u"us"_s, u"secret"_s));
    QTRY_COMPARE(fixture.count("sync_jobs"), 2);
    QCOMPARE(throttled
                 .call(throttled.claim(u"discover"_s), u"release"_s,
                       {{u"store_trouble"_s, u"Too many calls."_s}})
                 .status,
             204);

    fixture.sql("UPDATE sync_jobs SET created_at = created_at - interval '30 minutes'");
    // No agent has tried the job of this store, so the next one follows at once.
    QTRY_COMPARE(fixture.count("sync_jobs WHERE scope_cluster = 'us'"), 2);
    QCOMPARE(fixture.count("sync_jobs WHERE scope_cluster = 'eu' AND status <> 'expired'"), 0);
}

void TestStoreRoutes::discoveringUnnamedStoreRequiresNewerAgent()
{
    SecretFixture fixture(withQuickDiscoveries);
    PlayedAgent older(fixture, servedVault({}, u"secret"_s), {u"versions"_s});
    QVERIFY(firstStore(fixture).value("discovery_note"_L1).toString().contains("Upgrade"_L1));
    PlayedAgent newer(fixture, servedVault({}, u"secret"_s));
    QTRY_COMPARE(fixture.count("sync_jobs"), 1);
    QCOMPARE(older.claim(), QJsonObject());
    const QJsonObject job = newer.claim(u"discover"_s);
    newer.list(job, {{u"app/db"_s, 1}});
    newer.complete(job);

    const QJsonValue secret = fixture.read(u"/secrets"_s)["items"_L1][0];
    QCOMPARE(secret["cluster_name"_L1], u"default"_s);
    const QJsonObject request = fixture.submit(
        SecretFixture::patchOf(u"app/db"_s, {u"K"_s}, {{u"cluster_name"_s, QString()}}));
    QCOMPARE(request["secret_id"_L1], secret["id"_L1]);
    QCOMPARE(request["cluster_name"_L1], u"default"_s);
}

void TestStoreRoutes::secretsAreMarkedMissingOnlyAfterSuccessfulDiscovery()
{
    SecretFixture fixture;
    PlayedAgent agent(fixture, servedVault(u"eu"_s, u"secret"_s));
    const QString request =
        fixture.submit(SecretFixture::patchOf(u"app/dv"_s, {u"K"_s})).value("id"_L1).toString();
    const auto isUnseen = [&] {
        return test::textsOf(fixture.request(request).value("warnings"_L1))
            .contains(u"unseen_secret"_s);
    };
    QJsonObject job = agent.beginDiscovery();
    agent.list(job, {{u"app/db"_s, 1}, {u"app/web"_s, 1}});
    QVERIFY(!isUnseen());
    agent.complete(job);
    QVERIFY(isUnseen());

    job = agent.beginDiscovery();
    agent.list(job, {{u"app/db"_s, 1}});
    agent.fail(job, u"Vault is sealed"_s);
    QCOMPARE(fixture.listed(u"status=missing"_s), QStringList());
    QVERIFY(
        firstStore(fixture).value("discovery_note"_L1).toString().contains("Vault is sealed"_L1));

    const QJsonValue done = agent.discover({{u"app/db"_s, 1}});
    QCOMPARE(done["result"_L1]["text"_L1].toString(),
             u"Found 1 secret. 1 secret is now missing."_s);
    QCOMPARE(fixture.listed(u"status=missing"_s), QStringList{u"app/web"_s});
    QVERIFY(!firstStore(fixture).contains("discovery_note"_L1));
}

void TestStoreRoutes::unlistableFoldersAreReportedAndNotMarkedMissing()
{
    SecretFixture fixture;
    PlayedAgent agent(fixture, servedVault(u"eu"_s, u"secret"_s));
    agent.discover({{u"app/db"_s, 1}, {u"hr/pay"_s, 1}, {u"ops/ca"_s, 1}});
    agent.discover({{u"app/db"_s, 1}}, {{u"listed_only"_s, QJsonArray{u"app/"_s}}});
    agent.discover({{u"app/db"_s, 1}, {u"ops/ca"_s, 1}}, {{u"not_listed"_s, QJsonArray{u"hr/"_s}}});
    QCOMPARE(fixture.listed(u"status=missing"_s), QStringList());
    QCOMPARE(firstStore(fixture).value("discovery_note"_L1).toString(),
             u"The agent cannot list 1 location."_s);
    const QJsonObject request = fixture.submit(SecretFixture::patchOf(u"hr/other"_s, {u"K"_s}));
    QVERIFY(!test::textsOf(request["warnings"_L1]).contains(u"unseen_secret"_s));
}

void TestStoreRoutes::oneDiscoveryPerAgentIsScheduledAtATime()
{
    SecretFixture fixture(withQuickDiscoveries);
    PlayedAgent agent(fixture, servedVault(u"eu"_s, u"secret"_s));
    agent.serveAll({servedVault(u"eu"_s, u"secret"_s), servedVault(u"us"_s, u"secret"_s)});
    QTRY_COMPARE(fixture.count("sync_jobs"), 1);
    const QJsonObject first = agent.claim(u"discover"_s);
    // The job for another agent shows that the sweeper has run since.
    const PlayedAgent other(fixture, servedVault(u"asia"_s, u"secret"_s));
    QTRY_COMPARE(fixture.count("sync_jobs WHERE scope_cluster = 'asia'"), 1);
    QCOMPARE(fixture.count("sync_jobs"), 2);
    agent.complete(first);
    QTRY_COMPARE(fixture.value("SELECT count(DISTINCT scope_cluster) FROM sync_jobs"), u"3"_s);
}

void TestStoreRoutes::mountsNamedByTargetsAreDiscovered()
{
    TwoMounts vault;
    for (const int version : {1, 2}) {
        QCOMPARE(vault.claimNext(), u"secret"_s);
        QCOMPARE(vault.claimNext(), u"none"_s);
        vault.succeed();
        QCOMPARE(vault.claimNext(), u"infra"_s);
        vault.succeed(version);
        QCOMPARE(vault.claimNext(), u"none"_s);
        vault.skipInterval();
    }
    QCOMPARE(vault.count("audit_events WHERE action = 'secret.changed_outside'"), 1);
    QCOMPARE(vault.count("secrets WHERE status = 'present'"), 2);
    QCOMPARE(vault.count("watch_gaps"), 0);

    vault.sql("UPDATE stores SET auto_discover = false");
    QCOMPARE(vault.claimNext(), u"none"_s);
    vault.sql("UPDATE stores SET auto_discover = true");
    QCOMPARE(vault.claimNext(), u"secret"_s);
    vault.succeed();

    vault.sql("UPDATE environment_targets SET cluster_name = 'us'");
    QCOMPARE(vault.claimNext(), u"none"_s);
    vault.sql("UPDATE environment_targets SET cluster_name = NULL, kv_mount = 'secret'");
    QCOMPARE(vault.claimNext(), u"none"_s);
    vault.sql("UPDATE environment_targets SET kv_mount = 'teams/net'");
    QCOMPARE(vault.claimNext(), u"teams/net"_s);
    // The default mount is due again, but the agent is busy.
    vault.skipInterval();
    QCOMPARE(vault.claimNext(), u"none"_s);
}

void TestStoreRoutes::mountsFailIndependently()
{
    TwoMounts vault;
    QCOMPARE(vault.claimNext(), u"secret"_s);
    vault.succeed();
    QCOMPARE(vault.claimNext(), u"infra"_s);
    vault.agent.fail(vault.job, u"Permission denied"_s);
    QCOMPARE(vault.state(), u"working: Discovery of mount “infra” failed: Permission denied."_s);
    QCOMPARE(vault.claimNext(), u"none"_s);

    vault.skipInterval();
    QCOMPARE(vault.claimNext(), u"secret"_s);
    vault.agent.fail(vault.job, u"No such mount."_s);
    QCOMPARE(vault.claimNext(), u"infra"_s);
    vault.succeed();
    QCOMPARE(vault.state(), u"failing: The last discovery has failed: No such mount."_s);

    // A mount that keeps being retried doesn't hold up the default mount.
    vault.skipInterval();
    QCOMPARE(vault.claimNext(), u"secret"_s);
    vault.succeed();
    QCOMPARE(vault.claimNext(), u"infra"_s);
    QCOMPARE(vault.agent.call(vault.job, u"release"_s, {{u"store_trouble"_s, u"Too many calls."_s}})
                 .status,
             204);
    vault.sql(
        "UPDATE sync_jobs SET not_before = now() + interval '1 hour' WHERE status = 'queued'");
    vault.skipInterval();
    QCOMPARE(vault.claimNext(), u"secret"_s);
    vault.succeed();
    vault.sql("UPDATE sync_jobs SET created_at = created_at - interval '30 minutes'");
    QCOMPARE(vault.claimNext(), u"none"_s);
    QCOMPARE(vault.state(), u"working: Discovery of mount “infra” failed: Too many calls."_s);
}

void TestStoreRoutes::targetFoldersAreDiscoveredIfListingTheirMountIsDenied()
{
    TwoMounts vault;
    const QStringList all{u"infra"_s, u"infra//shop/"_s, u"secret"_s};
    for (const int version : {1, 2}) {
        QCOMPARE(vault.discoverAllBut({u"infra"_s}, version), all);
        QCOMPARE(vault.state(), u"working: "_s);
    }
    QCOMPARE(vault.count("audit_events WHERE action = 'secret.changed_outside'"), 1);
    QCOMPARE(vault.count("watch_gaps"), 0);

    QCOMPARE(vault.discoverAllBut({u"infra"_s, u"infra//shop/"_s}), all);
    QCOMPARE(vault.state(),
             u"working: Discovery of mount “infra” failed: Denied (403) for infra//shop/."_s);

    // A target for the whole mount needs the root.
    vault.addTarget("");
    QCOMPARE(vault.discoverAllBut({u"infra"_s}), all);
    QCOMPARE(vault.state(),
             u"working: Discovery of mount “infra” failed: Denied (403) for infra."_s);

    QCOMPARE(vault.discoverAllBut({}), QStringList({u"infra"_s, u"secret"_s}));
    QCOMPARE(vault.state(), u"working: "_s);
}

void TestStoreRoutes::targetsAreDiscoveredIfTheDefaultMountIsDenied()
{
    TwoMounts vault;
    vault.sql("UPDATE environment_targets SET kv_mount = NULL, secret_ref_prefix = 'crm/'");
    const QString note =
        u"The agent isn't allowed to list the whole mount, so only folders that belong to "
        u"an environment are discovered."_s;
    // The folder is empty, which is no failure.
    QCOMPARE(vault.discoverAllBut({u"secret"_s}), QStringList({u"secret"_s, u"secret//crm/"_s}));
    QCOMPARE(vault.state(), u"working: "_s + note);
    vault.skipInterval();
    QCOMPARE(vault.claimNext(), u"secret"_s);
    vault.agent.fail(vault.job, u"Denied (403)."_s);
    QCOMPARE(vault.state(), u"working: "_s + note);

    vault.addTarget("shop/");
    QCOMPARE(vault.discoverAllBut({u"secret"_s, u"secret//crm/"_s}).size(), 3);
    QCOMPARE(vault.state(),
             u"working: Discovery of mount “secret” failed: Denied (403) for secret//crm/. "_s +
                 note);
    QCOMPARE(vault.listed(), QStringList{u"shop/db"_s});

    vault.discoverAllBut({u"secret"_s, u"secret//crm/"_s, u"secret//shop/"_s});
    QVERIFY2(vault.state().startsWith("failing: The last discovery has failed: Denied"_L1),
             qPrintable(vault.state()));

    vault.discoverAllBut({});
    QCOMPARE(vault.discoverAllBut({}), QStringList{u"secret"_s});
    QCOMPARE(vault.state(), u"working: "_s);
}

void TestStoreRoutes::discoveringFolderDoesNotMarkSecretsOutsideItMissing()
{
    TwoMounts vault;
    vault.sql("UPDATE environment_targets SET kv_mount = 'secret'");
    QCOMPARE(vault.claimNext(), u"secret"_s);
    vault.succeedWith({{u"shop/db"_s, 1}, {u"shop/old"_s, 1}, {u"shopping"_s, 1}, {u"hr/db"_s, 1}});
    QCOMPARE(vault.discoverAllBut({u"secret"_s}).size(), 2);
    storage::Transaction tx(vault.scheduler.connection(), storage::Access::ReadWrite);
    (void)storage::secret_states::markStale(tx, 0, 100);
    tx.commit();
    QCOMPARE(vault.listed(u"status=missing"_s), QStringList{u"shop/old"_s});
}

void TestStoreRoutes::targetWithoutTrailingSlashIsDiscoveredThroughParentFolder()
{
    TwoMounts vault;
    vault.sql("UPDATE environment_targets SET secret_ref_prefix = 'shop/db'");
    vault.addTarget("shop/mail");
    QCOMPARE(vault.discoverAllBut({u"infra"_s}),
             QStringList({u"infra"_s, u"infra//shop/"_s, u"secret"_s}));
    QCOMPARE(vault.count("watch_gaps"), 0);

    // This one also matches `billing-2/`, which only the root shows.
    vault.addTarget("billing");
    QCOMPARE(vault.discoverAllBut({u"infra"_s}).size(), 3);
    QCOMPARE(vault.state(),
             u"working: Discovery of mount “infra” failed: Denied (403) for infra."_s);
}

void TestStoreRoutes::deniedSubfoldersAreReported()
{
    TwoMounts vault;
    vault.sql("UPDATE environment_targets SET kv_mount = NULL");
    vault.addTarget("crm/");
    QCOMPARE(vault.claimNext(), u"secret"_s);
    vault.agent.fail(vault.job, u"Denied (403)."_s);
    // The second folder's success must not erase what the first one left out.
    for (const bool isPartial : {true, false}) {
        const QString folder = vault.claimNext().section(u"//"_s, 1);
        QVERIFY(!folder.isEmpty());
        vault.agent.list(vault.job, {},
                         {{u"not_listed"_s,
                           isPartial ? QJsonArray{QString(folder + u"prod/"_s)} : QJsonArray()}});
        vault.agent.complete(vault.job);
        const QString state = vault.state();
        QVERIFY2(state.startsWith("failing: "_L1) && state.endsWith("cannot list 1 location."_L1),
                 qPrintable(state));
    }
}

void TestStoreRoutes::dotfilesSkippedByOlderAgentsAreNotMarkedMissing()
{
    SecretFixture fixture;
    PlayedAgent agent(fixture, {{u"provider_type"_s, u"file"_s}, {u"cluster_name"_s, u"eu"_s}});
    for (const QString &name : {u"app/.env"_s, u"app/db"_s}) {
        QJsonObject body = SecretFixture::patchOf(name, {u"K"_s});
        body.insert(u"target_provider_type"_s, u"file"_s);
        fixture.change(agent, body, test::noSecret(), test::secretWith(1, {u"K"_s}));
    }
    agent.discover({});
    QCOMPARE(fixture.listed(u"status=missing"_s), QStringList{u"app/db"_s});
}

QTEST_GUILESS_MAIN(TestStoreRoutes)
#include "tst_store_routes.moc"
