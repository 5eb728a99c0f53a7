// Which later orders stop an earlier one. tests/e2e/test_dishonest_server.py has the real agent.
#include "agent/lock/journal_rules.h"
#include "tests/support/signed_orders.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

class TestJournalRules : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void orderIsRejectedIfLaterOrderMayHaveWrittenSameKey_data()
    {
        QTest::addColumn<QString>("provider");
        QTest::addColumn<QString>("key");
        QTest::addColumn<QString>("state");
        QTest::addColumn<bool>("mayRun");
        QTest::newRow("executed") << u"vault"_s << u"K"_s << u"executed"_s << false;
        QTest::newRow("unknown outcome") << u"vault"_s << u"K"_s << u"unknown"_s << false;
        QTest::newRow("killed in its write") << u"vault"_s << u"K"_s << u"writing"_s << false;
        QTest::newRow("killed before its write") << u"vault"_s << u"K"_s << u"begun"_s << true;
        QTest::newRow("failed") << u"vault"_s << u"K"_s << u"failed"_s << true;
        QTest::newRow("another key") << u"vault"_s << u"value"_s << u"executed"_s << true;
        QTest::newRow("whole secret") << u"azure-kv"_s << u"value"_s << u"executed"_s << false;
    }

    void orderIsRejectedIfLaterOrderMayHaveWrittenSameKey()
    {
        QFETCH(QString, provider);
        QFETCH(QString, key);
        QFETCH(QString, state);
        QFETCH(bool, mayRun);
        lock::Order order = test::orderBy(u"carl"_s);
        order.secret.providerType = provider;
        agent::JournalEntry later{.order = order, .keys = {key}};
        later.order.from = order.from.plusSeconds(1);
        if (state == "writing"_L1)
            later.write.emplace();
        else if (state != "begun"_L1)
            later.ending = agent::Ending{.outcome = state};
        QCOMPARE(agent::checkNoLaterPatch(order, {u"K"_s}, {later}).has_value(), mayRun);
    }
};

QTEST_GUILESS_MAIN(TestJournalRules)
#include "tst_journal_rules.moc"
