// The few stores that the server reads for a secret give it the same name as all stores would.
#include "server/projects/secret_name_repository.h"
#include "shared/core/uuid_text.h"
#include "tests/support/services/postgres_fixture.h"

#include <optional>
#include <random>
#include <vector>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

namespace {

/// Each type has the same names, each as a store, an alias or not at all. About `currentOfTen` in
/// ten stores are not forgotten.
std::vector<api::NamedStore> someStores(std::mt19937 &dice, unsigned currentOfTen)
{
    std::vector<api::NamedStore> stores;
    for (const QString &type : {u"vault"_s, u"aws-sm"_s, u"azure-kv"_s}) {
        for (const QString &name : {u"eu"_s, u""_s, u"vault"_s, u"us"_s, u"aws-sm"_s, u"old"_s}) {
            const auto roll = dice() % 4;
            if (roll < 2 && name.isEmpty())
                stores.push_back({.id = QUuid::createUuid(),
                                  .providerType = type,
                                  .name = u"default"_s,
                                  .aliases = {name}});
            else if (roll < 2)
                stores.push_back({.id = QUuid::createUuid(),
                                  .providerType = type,
                                  .name = name,
                                  .isForgotten = dice() % 10 >= currentOfTen});
            else if (roll == 2 && !stores.empty() && stores.back().providerType == type)
                stores.back().aliases.append(name);
        }
    }
    return stores;
}

QByteArray sqlFor(const std::vector<api::NamedStore> &stores)
{
    QString sql = u"DELETE FROM stores;"_s;
    for (const api::NamedStore &store : stores) {
        const QString id = core::toText(store.id);
        sql += uR"(INSERT INTO stores (id, provider_type, name, is_forgotten, default_mount)
                   VALUES ('%1', '%2', '%3', %4, 'kv');)"_s.arg(
            id, store.providerType, store.name, store.isForgotten ? u"true"_s : u"false"_s);
        for (const QString &alias : store.aliases)
            sql += uR"(INSERT INTO store_aliases (store_id, provider_type, name)
                       VALUES ('%1', '%2', '%3');)"_s.arg(id, store.providerType, alias);
    }
    return sql.toUtf8();
}

/// Returns each form of the name, for each way to name the store.
QStringList namesIn(const api::NamedStore &store, const api::SecretNames &names)
{
    QStringList typed = store.aliases;
    typed.append(store.name);
    QStringList written;
    for (const QString &name : typed) {
        const api::Location location{.providerType = store.providerType,
                                     .clusterName =
                                         name.isEmpty() ? std::nullopt : std::optional(name),
                                     .kvMount = u"kv"_s,
                                     .effectiveRef = u"shop/db"_s};
        written.append(names.nameOf(location));
        written.append(names.nameOf(location, store.id));
        written.append(names.longNameOf(location));
    }
    return written;
}

} // namespace

class TestNamingStores : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void loadingOneStoreGivesSameSecretNamesAsLoadingAll()
    {
        test::TestDatabase db;
        const QString owner = test::PostgresFixture::ownerUrl(db.url);
        int largeRounds = 0;
        for (unsigned seed = 0; seed < 60; ++seed) {
            std::mt19937 dice(seed);
            const auto stores = someStores(dice, seed % 2 == 0 ? 1U : 8U);
            test::runSql(owner, sqlFor(stores));
            // Up to five stores are always read together.
            largeRounds += stores.size() > 5 ? 1 : 0;

            storage::Transaction tx(db.database.connection(), storage::Access::ReadOnly);
            const api::SecretNames ofAll = storage::secret_names::load(tx);
            for (const api::NamedStore &store : stores)
                QCOMPARE(namesIn(store, storage::secret_names::load(tx, store.id)),
                         namesIn(store, ofAll));
        }
        QVERIFY(largeRounds > 40);
    }

    void storeThatAwaitsAgentIsLoadedWithAnotherOfItsType()
    {
        test::TestDatabase db;
        const QUuid id = QUuid::createUuid();
        test::runSql(test::PostgresFixture::ownerUrl(db.url), uR"(
            INSERT INTO stores (provider_type, name) SELECT 'aws-sm', 'aws-' || n FROM generate_series(1, 20) AS n;
            INSERT INTO stores (provider_type, name) VALUES ('vault', 'eu');
            INSERT INTO stores (id, provider_type, name, awaits_agent) VALUES ('%1', 'vault', 'default', true))"_s
                                                                  .arg(core::toText(id))
                                                                  .toUtf8());
        storage::Transaction tx(db.database.connection(), storage::Access::ReadOnly);
        const api::Location location{
            .providerType = u"vault"_s, .clusterName = u"default"_s, .effectiveRef = u"db"_s};
        QCOMPARE(storage::secret_names::load(tx, id).nameOf(location, id), u"default:db"_s);
    }
};

QTEST_GUILESS_MAIN(TestNamingStores)
#include "tst_naming_stores.moc"
