// An agent that asks for work again and again without a pause must not keep the server busy.
#include "server/execution/idle_agents.h"
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/time_limit.h"

#include <QElapsedTimer>
#include <QJsonObject>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;

class TestIdleAgents : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void whoComesBackAtOnceWaits()
    {
        BrokerFixture fixture;
        const auto agent = fixture.mintAgent();
        const auto other = fixture.mintAgent();
        const auto claim = [&](const BrokerFixture::BenchAgent &asking) {
            return fixture.asAgent(asking, "POST", u"/jobs/claim"_s).status;
        };
        QCOMPARE(claim(agent), 204);
        QElapsedTimer timer;
        timer.start();
        // Others are not slowed down.
        QCOMPARE(claim(other), 204);
        QVERIFY(test::isInTime(timer.elapsed(), services::IdleAgents::soon.count()));
        timer.restart();
        QCOMPARE(claim(agent), 204);
        QVERIFY(std::chrono::milliseconds(timer.elapsed()) >= services::IdleAgents::soon);
        // Work never waits.
        fixture.approve(fixture.submitPatch());
        timer.restart();
        QCOMPARE(claim(agent), 200);
        QVERIFY(test::isInTime(timer.elapsed(), services::IdleAgents::soon.count()));
    }

    void manyInAHurryWaitLonger()
    {
        using std::chrono::milliseconds;
        services::IdleAgents idle;
        const auto start = services::IdleAgents::Clock::now();
        std::vector<QUuid> agents(600);
        for (QUuid &agent : agents) {
            agent = QUuid::createUuid();
            QCOMPARE(idle.pauseFor(agent, start), milliseconds(0));
        }
        QCOMPARE(idle.pauseFor(agents[0], start + milliseconds(10)), milliseconds(3'000));
        // The others have stopped asking.
        QCOMPARE(idle.pauseFor(agents[0], start + milliseconds(3'020)), milliseconds(1'000));
        QCOMPARE(idle.pauseFor(agents[0], start + milliseconds(9'000)), milliseconds(0));
    }
};

QTEST_GUILESS_MAIN(TestIdleAgents)
#include "tst_idle_agents.moc"
