// The store of a request that names none, if its type has several.
#include "server/requests/submit/store_choice.h"

#include <QTest>

using sb::domain::Holding;

class TestStoreChoice : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    /// A store has the secret (h), has never had it (n), or may have it (m).
    void storeIsChosenOnlyIfUnambiguous_data()
    {
        QTest::addColumn<QByteArray>("stores");
        QTest::addColumn<int>("chosen");
        const auto row = [](const char *what, const char *stores, int chosen) {
            QTest::newRow(what) << QByteArray(stores) << chosen;
        };
        row("the others have never had it", "nhn", 1);
        row("another may have it", "hm", -1);
        row("two have it", "hh", -1);
        row("none has it", "nn", -1);
        row("the caller's only store has it", "h", 0);
        row("the caller's only store may have it", "m", -1);
    }

    void storeIsChosenOnlyIfUnambiguous()
    {
        QFETCH(const QByteArray, stores);
        std::vector<sb::domain::StoreCandidate> candidates;
        for (const char letter : stores)
            candidates.push_back({.holding = letter == 'h'   ? Holding::Has
                                             : letter == 'n' ? Holding::NeverHad
                                                             : Holding::NotKnown});
        const auto chosen = sb::domain::chooseStore(candidates);
        QTEST(chosen ? static_cast<int>(*chosen) : -1, "chosen");
    }
};

QTEST_GUILESS_MAIN(TestStoreChoice)
#include "tst_store_resolution.moc"
