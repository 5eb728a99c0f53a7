// A merge keeps the older store. Apart from the ID, the result must not depend on which one that
// is.
#include "server/agents/job_repository.h"
#include "server/inventory/automatic_discovery.h"
#include "server/platform/database/database.h"
#include "tests/support/broker/secret_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::PlayedAgent;
using test::secretWith;
using test::servedVault;

namespace {

/// One Vault under the names “idle” and “served”. The agent of “idle” is revoked before the merge.
struct SplitStore : test::SecretFixture
{
    explicit SplitStore(const QString &idleMount = u"kv"_s)
    {
        QFETCH_GLOBAL(bool, isServedOlder);
        if (isServedOlder)
            current.emplace(*this, servedVault(u"served"_s, u"kv"_s));
        former.emplace(*this, servedVault(u"idle"_s, idleMount));
        if (!isServedOlder)
            current.emplace(*this, servedVault(u"served"_s, u"kv"_s));
        olderId = storeId(isServedOlder ? "served" : "idle");
    }

    [[nodiscard]] QString storeId(const QByteArray &name) const
    {
        return value("SELECT id FROM stores WHERE name = '" + name + "'");
    }

    static QJsonObject changeIn(const QString &store)
    {
        return patchOf(u"shop/db"_s, {u"K"_s}, {{u"cluster_name"_s, store}});
    }

    void revokeFormer()
    {
        QCOMPARE(send("POST", u"/agents/%1/revoke"_s.arg(former->id()), {}).status, 204);
    }

    QJsonObject merge(const QByteArray &store = "idle", const QString &name = u"served"_s)
    {
        const test::Reply reply = send("PUT", u"/stores/%1/name"_s.arg(storeId(store)),
                                       {{u"name"_s, name}, {u"merge"_s, true}});
        if (reply.status != 200)
            qFatal("no merge: %s", reply.body.constData());
        return reply.object();
    }

    auto inTransaction(const auto &work) const
    {
        const storage::Database database({.url = db.url});
        storage::Transaction tx(database.connection(), storage::Access::ReadWrite);
        const auto result = work(tx);
        tx.commit();
        return result;
    }

    /// Returns the number of automatic discoveries that were due.
    [[nodiscard]] qsizetype schedule() const
    {
        return inTransaction([](storage::Transaction &tx) {
            return std::ssize(services::discoverDueStores(tx, std::nullopt));
        });
    }

    std::optional<PlayedAgent> former;
    std::optional<PlayedAgent> current;
    QString olderId;
};

} // namespace

class TestStoreMerges : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void initTestCase_data()
    {
        QTest::addColumn<bool>("isServedOlder");
        QTest::newRow("the newer store has the agent") << false;
        QTest::newRow("the older store has the agent") << true;
    }

    void mergeDoesNotRewriteOlderStoresHistory()
    {
        for (const bool keepsServedName : {true, false}) {
            SplitStore split;
            split.change(*split.former, SplitStore::changeIn(u"idle"_s), test::noSecret(),
                         secretWith(1, {u"K"_s}));
            split.change(*split.current, SplitStore::changeIn(u"served"_s), secretWith(1, {u"K"_s}),
                         secretWith(2, {u"K"_s}));
            split.revokeFormer();
            const QString request = split.value(
                "SELECT id FROM access_requests WHERE store_id = '" + split.olderId.toUtf8() + "'");
            // Each update gives a row another xmin.
            const QByteArray versions = "SELECT r.xmin || ' ' || j.xmin FROM access_requests r "
                                        "JOIN sync_jobs j ON j.id = r.job_id WHERE r.id = '" +
                                        request.toUtf8() + "'";
            const QString before = split.value(versions);

            const QJsonObject store =
                keepsServedName ? split.merge() : split.merge("served", u"idle"_s);
            QCOMPARE(split.value(versions), before);
            QCOMPARE(store[u"id"], split.olderId);
            QCOMPARE(store[u"aliases"], QJsonArray{keepsServedName ? u"idle"_s : u"served"_s});
            QCOMPARE(split.read(u"/secrets/%1/history"_s.arg(split.secretId(u"shop/db"_s)))
                         .toArray()
                         .size(),
                     2);
            split.submitApproved(SplitStore::changeIn(u"idle"_s));
            QCOMPARE(QJsonValue(split.current->claim(u"patch"_s))[u"payload"][u"cluster_name"],
                     u"served"_s);
        }
    }

    void claimedChangeCompletesInMergedStore()
    {
        SplitStore split;
        split.former->discover({{u"shop/db"_s, 1}});
        split.revokeFormer();
        const QString claimed = split.submitApproved(SplitStore::changeIn(u"served"_s));
        const QJsonObject job = split.current->claim(u"patch"_s);
        const QString waiting = split.submitApproved(SplitStore::changeIn(u"idle"_s));
        const QJsonObject store = split.merge();

        QVERIFY(split.current->claim().value(u"job_type") != "patch"_L1);
        split.current->write(job, secretWith(1, {u"K"_s}), secretWith(2, {u"K"_s}));
        QCOMPARE(split.statusOf(claimed), u"executed"_s);
        QCOMPARE(split.request(claimed).value(u"store_id"), store[u"id"]);
        QCOMPARE(split.value("SELECT version FROM secrets WHERE merged_into IS NULL"), u"2"_s);
        QCOMPARE(QJsonValue(split.current->claim(u"patch"_s))[u"payload"][u"request_id"], waiting);
    }

    void claimedDiscoveryCompletesInMergedStore()
    {
        SplitStore split;
        split.former->discover({{u"shop/db"_s, 1}, {u"shop/gone"_s, 1}});
        QCOMPARE(split.schedule(), 2);
        split.revokeFormer();
        const QJsonObject job = split.current->claim(u"discover"_s);
        split.current->list(job, {{u"shop/db"_s, 1}});
        split.merge();

        QCOMPARE(split.schedule(), 0);
        split.current->complete(job);
        QCOMPARE(split.count("secrets WHERE status = 'present'"), 1);
        QCOMPARE(split.count("secrets WHERE status = 'missing' AND secret_ref = 'shop/gone'"), 1);
        QCOMPARE(split.schedule(), 0);
    }

    void mergeKeepsDiscoveryScheduleOfAdditionalMount()
    {
        SplitStore split;
        split.watchShop({});
        split.sql("UPDATE environment_targets SET kv_mount = 'infra'");
        QCOMPARE(split.schedule(), 2);
        split.former->complete(split.former->claim(u"discover"_s));
        split.current->complete(split.current->claim(u"discover"_s));
        QCOMPARE(split.schedule(), 2);
        const QJsonObject job = split.current->claim(u"discover"_s);
        split.revokeFormer();
        split.merge();

        QCOMPARE(
            split.value(
                "SELECT string_agg(id::text, ' ') FROM sync_jobs WHERE discover_target = 'store:" +
                split.olderId.toUtf8() + "/infra'"),
            job[u"id"].toString());
        QCOMPARE(split.schedule(), 0);
    }

    void jobIsNotScheduledForStoreRemovedByMerge()
    {
        SplitStore split;
        const QUuid newer(split.value("SELECT id FROM stores ORDER BY created_at DESC LIMIT 1"));
        split.revokeFormer();
        split.merge();
        const QUuid id = QUuid::createUuid();
        const api::Job job{
            .id = id, .type = api::JobType::Discover, .storeId = newer, .correlationId = id};
        QVERIFY(!split.inTransaction([&](storage::Transaction &tx) {
            return storage::jobs::insertScheduled(tx, job, {.target = u"late"_s});
        }));
    }

    void mergeKeepsOriginalMountsOfSecretsAndRequests()
    {
        SplitStore split(u"legacy"_s);
        split.former->discover({{u"shop/db"_s, 5}});
        split.current->discover({{u"shop/db"_s, 1}});
        split.submitApproved(SplitStore::changeIn(u"idle"_s));
        split.revokeFormer();
        const auto nextMount = [&] {
            return QJsonValue(split.current->claim(
                u"patch"_s))[u"payload"][u"target_provider_config"][u"kvMount"]
                .toString();
        };

        QCOMPARE(split.merge().value(u"default_mount"), u"kv"_s);
        QCOMPARE(split.value(
                     "SELECT string_agg(kv_mount || version, ' ' ORDER BY kv_mount) FROM secrets"),
                 u"kv1 legacy5"_s);
        QCOMPARE(nextMount(), u"legacy"_s);
        split.submitApproved(SplitStore::changeIn(u"idle"_s));
        QCOMPARE(nextMount(), u"kv"_s);
    }

    void mergeKeepsSettingsOfStoreWithActiveAgent()
    {
        for (const bool isForgotten : {false, true}) {
            SplitStore split;
            split.former->discover({{u"shop/db"_s, 1}});
            split.current->discover({{u"shop/db"_s, 1}});
            split.revokeFormer();
            split.sql("UPDATE stores SET auto_discover = false, discover_interval_seconds = 600, "
                      "discovery_note = 'sealed' WHERE name = 'idle'");
            if (isForgotten)
                QCOMPARE(split.send("DELETE", u"/stores/"_s + split.storeId("idle"), {}).status,
                         204);
            // Has all columns, so that a merge cannot overlook a new one.
            const QByteArray settings =
                "SELECT (to_jsonb(s) || to_jsonb(d)) - '{id,store_id,created_at}'::text[] FROM "
                "stores s JOIN discoveries d ON d.store_id = s.id WHERE s.name = 'served'";
            const QString before = split.value(settings);
            split.merge();
            QCOMPARE(split.value(settings), before);
        }
    }

    void mergeDoesNotReactivateFormerAgents()
    {
        SplitStore split;
        const QJsonObject idle = servedVault(u"idle"_s, u"kv"_s);
        const QJsonObject served = servedVault(u"served"_s, u"kv"_s);
        const QJsonObject files{{u"provider_type"_s, u"file"_s}};
        PlayedAgent leftIdle(split, idle);
        leftIdle.serve(files);
        PlayedAgent leftServed(split, served);
        leftServed.serve(files);
        split.current->serveAll({served, idle});
        split.current->serve(served);
        split.revokeFormer();

        QCOMPARE(test::eachOf(split.merge().value(u"agents"), u"id"_s),
                 QStringList{split.current->id()});
        QCOMPARE(split.count("store_agents l JOIN stores s ON s.id = l.store_id WHERE s.name = "
                             "'served' AND NOT l.is_current"),
                 3);
        split.submitApproved(SplitStore::changeIn(u"idle"_s));
        QCOMPARE(leftIdle.claim(), QJsonObject());
        QCOMPARE(leftServed.claim(), QJsonObject());
        QCOMPARE(QJsonValue(split.current->claim(u"patch"_s))[u"payload"][u"cluster_name"],
                 u"served"_s);
    }
};

QTEST_GUILESS_MAIN(TestStoreMerges)
#include "tst_store_merges.moc"
