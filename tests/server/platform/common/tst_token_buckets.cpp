#include "server/platform/common/token_buckets.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace std::chrono_literals;
using services::TokenBuckets;

class TestTokenBuckets : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void admitsBurstUpToBucketSize()
    {
        TokenBuckets::Clock::time_point now{};
        TokenBuckets buckets(30, [&] { return now; });
        for (int left = 29; left >= 0; --left) {
            const auto taken = buckets.take(u"a"_s);
            QVERIFY(taken.isAdmitted);
            QCOMPARE(taken.remaining, left);
            QCOMPARE(taken.secondsToFull, (30 - left) * 2);
            QCOMPARE(taken.secondsToNext, left > 0 ? 0 : 2);
        }
        const auto refused = buckets.take(u"a"_s);
        QVERIFY(!refused.isAdmitted);
        QCOMPARE(refused.remaining, 0);
        QCOMPARE(refused.secondsToNext, 2);
        QCOMPARE(refused.secondsToFull, 60);
        // Each key has its own bucket.
        QVERIFY(buckets.take(u"b"_s).isAdmitted);
    }

    void refillsOverAMinute()
    {
        TokenBuckets::Clock::time_point now{};
        TokenBuckets buckets(30, [&] { return now; });
        while (buckets.take(u"a"_s).isAdmitted) {
        }
        now += 1900ms;
        QVERIFY(!buckets.take(u"a"_s).isAdmitted);
        now += 200ms;
        QVERIFY(buckets.take(u"a"_s).isAdmitted);
        QVERIFY(!buckets.take(u"a"_s).isAdmitted);
        // The bucket never holds more than its size.
        now += 1h;
        int admitted = 0;
        while (buckets.take(u"a"_s).isAdmitted)
            ++admitted;
        QCOMPARE(admitted, 30);
    }

    void supportsLimitOfOnePerMinute()
    {
        TokenBuckets::Clock::time_point now{};
        TokenBuckets buckets(1, [&] { return now; });
        QVERIFY(buckets.take(u"a"_s).isAdmitted);
        QCOMPARE(buckets.take(u"a"_s).secondsToNext, 60);
        now += 60s;
        QVERIFY(buckets.take(u"a"_s).isAdmitted);
    }

    /// Calls admitted by other servers count here too.
    void remainingQuotaReflectsUsageOnOtherServers()
    {
        TokenBuckets::Clock::time_point now{};
        TokenBuckets buckets(120, [&] { return now; });
        QCOMPARE(buckets.take(u"a"_s).toShare, 0);
        QCOMPARE(buckets.take(u"a"_s).toShare, 2);
        QCOMPARE(buckets.take(u"a"_s).toShare, 0);
        // The third call is not part of the shared count yet.
        const auto adopted = buckets.adopt(u"a"_s, 50);
        QVERIFY(adopted.isAdmitted);
        QCOMPARE(adopted.remaining, 69);
        QVERIFY(!buckets.adopt(u"a"_s, 150).isAdmitted);
        QCOMPARE(buckets.take(u"a"_s).secondsToNext, 16);
        now += 16s;
        QVERIFY(buckets.take(u"a"_s).isAdmitted);
        QVERIFY(!buckets.take(u"a"_s).isAdmitted);
    }

    /// Full buckets are deleted to save memory. Used buckets must be kept.
    void limitStillAppliesWithManyKeys()
    {
        TokenBuckets::Clock::time_point now{};
        TokenBuckets buckets(2, [&] { return now; });
        for (int key = 0; key < 25'000; ++key) {
            now += 1ms;
            QVERIFY(buckets.take(QString::number(key)).isAdmitted);
            if (key % 10 == 0) {
                (void)buckets.take(u"greedy"_s);
                QVERIFY(key == 0 || !buckets.take(u"greedy"_s).isAdmitted);
            }
        }
    }
};

QTEST_GUILESS_MAIN(TestTokenBuckets)
#include "tst_token_buckets.moc"
