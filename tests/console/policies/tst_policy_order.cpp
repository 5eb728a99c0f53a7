// Reordering of policies through priorities, without passing another policy on the way.
#include "console/policies/policy_order.h"

#include <algorithm>

#include <QRandomGenerator>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using api::Policy;

namespace {

Policy aPolicy(int number, int priority)
{
    return {.id = QUuid::createUuidV5(QUuid(), QString::number(number)),
            .priority = priority,
            .createdAt = {number * 1'000'000LL}};
}

/// Sorts in the server's evaluation order (policy_rule_repository).
void putInOrder(std::vector<Policy> &policies)
{
    std::sort(policies.begin(), policies.end(), [](const Policy &left, const Policy &right) {
        return std::tuple(-left.priority, left.createdAt) <
               std::tuple(-right.priority, right.createdAt);
    });
}

std::vector<QUuid> idsOf(const std::vector<Policy> &policies, const QUuid &without = {})
{
    std::vector<QUuid> ids;
    for (const Policy &policy : policies) {
        if (policy.id != without)
            ids.push_back(policy.id);
    }
    return ids;
}

} // namespace

class TestPolicyOrder : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void moveIntoPriorityGapChangesOnlyMovedPolicy()
    {
        const std::vector<Policy> policies{aPolicy(1, 300), aPolicy(2, 200), aPolicy(3, 100)};
        const auto changes = console::movedPolicy(policies, 2, 1);
        QCOMPARE(changes.size(), std::size_t{1});
        QCOMPARE(changes.front().policyId, policies[2].id);
        QVERIFY(changes.front().priority > 200 && changes.front().priority < 300);
        QVERIFY(console::movedPolicy(policies, 1, 1).empty());
        QVERIFY(console::movedPolicy(policies, 1, 2).empty());
    }

    void moveNeverReordersOtherPolicies()
    {
        auto &random = *QRandomGenerator::global();
        for (int round = 0; round < 2000; ++round) {
            std::vector<Policy> policies;
            const int count = random.bounded(2, 9);
            const int range = random.bounded(1, 12);
            // Some rounds use the ends of the priority range.
            const int base = round % 5 == 0   ? 1'000'000 - range + 1
                             : round % 7 == 0 ? -1'000'000
                                              : 0;
            for (int number = 0; number < count; ++number)
                policies.push_back(aPolicy(number, base + random.bounded(range)));
            putInOrder(policies);
            const auto from = static_cast<std::size_t>(random.bounded(count));
            const auto before = static_cast<std::size_t>(random.bounded(count + 1));
            const QUuid moved = policies[from].id;
            std::vector<QUuid> wanted = idsOf(policies, moved);
            wanted.insert(wanted.begin() +
                              static_cast<std::ptrdiff_t>(before > from ? before - 1 : before),
                          moved);
            const std::vector<QUuid> others = idsOf(policies, moved);
            for (const auto &change : console::movedPolicy(policies, from, before)) {
                QVERIFY(std::abs(change.priority) <= 1'000'000);
                const auto changed =
                    std::find_if(policies.begin(), policies.end(), [&](const Policy &policy) {
                        return policy.id == change.policyId;
                    });
                changed->priority = change.priority;
                putInOrder(policies);
                QVERIFY(idsOf(policies, moved) == others);
            }
            QVERIFY(idsOf(policies) == wanted);
        }
    }
};

QTEST_MAIN(TestPolicyOrder)
#include "tst_policy_order.moc"
