// The store of a request that names none, if its type has several.
#include "server/requests/submit/store_choice.h"

#include <QTest>

using sb::domain::Holding;

class TestStoreChoice : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    /// A store has the secret (h), has never had it (n), or may have it (m). A capital letter is
    /// the oldest store, without a name.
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
        row("the usual store has it, too", "Hh", 0);
        row("no other store has it", "Mm", 0);
        row("a new secret", "Nn", 0);
        row("the usual store may have it, and another has it", "Mh", -1);
        row("the usual store has never had it", "Nh", 1);
    }

    void storeIsChosenOnlyIfUnambiguous()
    {
        QFETCH(const QByteArray, stores);
        std::vector<sb::domain::StoreCandidate> candidates;
        for (const char letter : stores) {
            const QChar kind = QChar::fromLatin1(letter);
            candidates.push_back({.holding = kind.toLower() == u'h'   ? Holding::Has
                                             : kind.toLower() == u'n' ? Holding::NeverHad
                                                                      : Holding::NotKnown,
                                  .isUsual = kind.isUpper()});
        }
        const auto chosen = sb::domain::chooseStore(candidates);
        QTEST(chosen ? static_cast<int>(*chosen) : -1, "chosen");
    }
};

QTEST_GUILESS_MAIN(TestStoreChoice)
#include "tst_store_resolution.moc"
