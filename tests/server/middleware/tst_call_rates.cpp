// The rate limit of a user across all servers.
#include "server/middleware/call_rates.h"
#include "tests/support/services/request_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::RequestFixture;

class TestCallRates : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    /// Otherwise a client that calls slightly too often would never be admitted again.
    void refusedCallsDoNotConsumeQuota()
    {
        constexpr int perMinute = 60;
        RequestFixture fixture;
        services::CallRates one(fixture.unitOfWork, perMinute);
        services::CallRates other(fixture.unitOfWork, perMinute);
        const domain::CallContext call = fixture.as(fixture.addUser(u"Dora"_s, {u"developer"_s}));
        for (int used = 0; used < perMinute; ++used)
            QVERIFY(one.take(call).isAdmitted);
        // The other server has seen none of these calls and must read the shared count.
        int refused = 0;
        for (int tries = 0; tries < 5; ++tries)
            refused += other.take(call).isAdmitted ? 0 : 1;
        QVERIFY2(refused >= 4, qPrintable(QString::number(refused)));
        QCOMPARE(
            fixture.value("SELECT full_again_at <= now() + interval '60 seconds' FROM call_rates"),
            u"t"_s);
    }
};

QTEST_GUILESS_MAIN(TestCallRates)
#include "tst_call_rates.moc"
