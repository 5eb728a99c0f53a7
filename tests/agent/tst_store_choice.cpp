// Which of its stores an agent takes for a job. The server gives out jobs by the same rule.
#include "agent/jobs/store.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::agent;

class TestStoreChoice : public QObject
{
    Q_OBJECT

private:
    /// The stores of SB_STORES_FILE are `us` and `ap`. `name` is SB_CLUSTER_NAME.
    static Stores storesWith(const QString &name)
    {
        Stores stores;
        stores.emplace(u"vault"_s, Store{.type = u"vault"_s, .cluster = name});
        stores.emplace(u"vault/us"_s, Store{.type = u"vault"_s, .cluster = u"us"_s});
        stores.emplace(u"file/ap"_s, Store{.type = u"file"_s, .cluster = u"ap"_s});
        return stores;
    }

private Q_SLOTS:

    void storeIsSelectedByTypeAndName_data()
    {
        QTest::addColumn<QString>("ownName");
        QTest::addColumn<QString>("type");
        QTest::addColumn<QString>("cluster");
        QTest::addColumn<QString>("store");
        const auto row = [](const char *what, const QString &ownName, const QString &type,
                            const QString &cluster, const QString &store) {
            QTest::newRow(what) << ownName << type << cluster << store;
        };
        const QString none;
        const QString eu = u"eu"_s;
        const QString vault = u"vault"_s;
        row("its name", eu, vault, u"us"_s, u"vault/us"_s);
        row("the name of the other one", eu, vault, eu, vault);
        row("an unknown name", eu, vault, u"ap"_s, none);
        row("no cluster, and two stores", eu, vault, none, none);
        row("a store without a name", none, vault, u"ap"_s, vault);
        row("no cluster, and a store without a name", none, vault, none, vault);
        row("its name, beside a store without one", none, vault, u"us"_s, u"vault/us"_s);
        row("no cluster, and one store", eu, u"file"_s, none, u"file/ap"_s);
        row("one store with another name", eu, u"file"_s, u"us"_s, none);
        row("another type", eu, u"kubernetes"_s, u"us"_s, none);
    }

    void storeIsSelectedByTypeAndName()
    {
        QFETCH(QString, ownName);
        QFETCH(QString, type);
        QFETCH(QString, cluster);
        QFETCH(QString, store);
        const Stores stores = storesWith(ownName);
        const auto found = findStore(stores, type, cluster);
        QCOMPARE(found == stores.end() ? QString() : found->first, store);
    }
};

QTEST_GUILESS_MAIN(TestStoreChoice)
#include "tst_store_choice.moc"
