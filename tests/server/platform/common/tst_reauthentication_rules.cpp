#include "server/platform/common/reauthentication_rules.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

class TestReauthenticationRules : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void loginIsFreshOnlyWithinMaxAge_data()
    {
        QTest::addColumn<int>("age");
        QTest::addColumn<int>("wanted");
        QTest::addColumn<bool>("isFresh");
        QTest::newRow("now") << 0 << 900 << true;
        QTest::newRow("just in time") << 900 << 900 << true;
        QTest::newRow("late") << 901 << 900 << false;
        QTest::newRow("not needed") << 100000 << 0 << true;
        QTest::newRow("clocks differ") << -30 << 900 << true;
        QTest::newRow("from the future") << -61 << 900 << false;
    }

    void loginIsFreshOnlyWithinMaxAge()
    {
        QFETCH(int, age);
        QFETCH(int, wanted);
        QFETCH(bool, isFresh);
        const auto now = core::Timestamp::fromSeconds(1'000'000);
        const domain::CallContext call{
            .actor = {.sessionId = QUuid::createUuid(), .provenAt = now.plusSeconds(-age)},
            .startedAt = now};
        const auto checked = domain::checkFreshLogin(call, wanted);
        QCOMPARE(checked.has_value(), isFresh);
        if (!checked)
            QCOMPARE(checked.error().maxAgeSeconds, wanted);
    }

    void freshLoginCheckFailsWithoutLoginTime()
    {
        const domain::CallContext call{.startedAt = core::Timestamp::fromSeconds(100)};
        QVERIFY(domain::checkFreshLogin(call, 0));
        const auto checked = domain::checkFreshLogin(call, 2'678'400);
        QCOMPARE(checked.error().code, core::ErrorCode::FreshLoginRequired);
    }
};

QTEST_APPLESS_MAIN(TestReauthenticationRules)
#include "tst_reauthentication_rules.moc"
