// An agent that asks for work again and again without a pause must not keep the server busy.
#include "server/execution/idle_agents.h"

#include <algorithm>
#include <vector>

#include <QTest>

using namespace sb;

class TestIdleAgents : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void pollDelayGrowsWithNumberOfIdleAgents()
    {
        using std::chrono::milliseconds;
        services::IdleAgents idle;
        const auto start = services::IdleAgents::Clock::now();
        for (int number = 0; number < 1'200; ++number) {
            QCOMPARE(idle.pauseFor(QUuid::createUuid(), start),
                     milliseconds(std::min(5 * number, 5'000)));
        }
        // The others have stopped asking.
        const QUuid agent = QUuid::createUuid();
        QCOMPARE(idle.pauseFor(agent, start + milliseconds(6'000)), milliseconds(0));
        QCOMPARE(idle.pauseFor(agent, start + milliseconds(6'010)), milliseconds(1'000));
        QCOMPARE(idle.pauseFor(agent, start + milliseconds(9'000)), milliseconds(0));
    }

    /// The server needs 2 ms for each call, so each agent's next call is handled after 2 s.
    void pollDelayAlsoAppliesWhenCallsAreHandledSlowly()
    {
        using std::chrono::milliseconds;
        services::IdleAgents idle;
        std::vector<QUuid> agents(1'000);
        std::ranges::generate(agents, QUuid::createUuid);
        auto now = services::IdleAgents::Clock::now();
        milliseconds pause{0};
        for (const QUuid &agent : agents)
            pause = idle.pauseFor(agent, now += milliseconds(2));
        QCOMPARE(pause, milliseconds(3 * 999));
    }
};

QTEST_GUILESS_MAIN(TestIdleAgents)
#include "tst_idle_agents.moc"
