// Memory budget for large bodies: an upload that needs less returns the rest to waiting uploads.
#include "server/platform/http/body_budget.h"
#include "server/platform/http/route.h"

#include <array>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::http;

class TestBodyBudget : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void unusedBudgetIsReleasedToWaitingUploads()
    {
        constexpr qint64 all = 4'000;
        Limits limits;
        limits.userBodyBytes = all;
        BodyBudget budget(limits);
        const Route route{};
        int served = 0;
        const auto count = [&] { ++served; };
        const int first = 0;
        const int second = 0;
        const int third = 0;
        budget.ask(&first, u"ada"_s, route, all, count);
        budget.ask(&second, u"bo"_s, route, 1'000, count);
        budget.ask(&third, u"cy"_s, route, 3'000, count);
        QCOMPARE(served, 1);
        budget.keep(&first, 500);
        QCOMPARE(served, 2);
        QCOMPARE(budget.taken(), 1'500);
        // An upload cannot keep more than it holds. Keeping 0 bytes returns everything.
        budget.keep(&first, all);
        QCOMPARE(budget.taken(), 1'500);
        budget.keep(&first, 0);
        QCOMPARE(served, 3);
        budget.leave(&first);
        budget.leave(&second);
        budget.leave(&third);
        QCOMPARE(budget.taken(), 0);
    }

    /// A small chunked body has reserved much, and gives it back as soon as it gets it.
    void budgetCanBeReleasedInsideGrantCallback()
    {
        Limits limits;
        limits.userBodyBytes = 4'000;
        BodyBudget budget(limits);
        const Route route{};
        const std::array<int, 5> connections{};
        QStringList served;
        budget.ask(&connections[0], u"first"_s, route, 4'000, [] {});
        budget.ask(&connections[1], u"small"_s, route, 1'000,
                   [&] { budget.leave(&connections[1]); });
        for (std::size_t at = 2; at < connections.size(); ++at) {
            const QString name = QString::number(at);
            budget.ask(&connections.at(at), name, route, 2'000, [&, name] { served.append(name); });
        }
        budget.leave(&connections[0]);
        served.sort();
        QCOMPARE(served, QStringList({u"2"_s, u"3"_s}));
        QCOMPARE(budget.taken(), 4'000);
    }
};

QTEST_APPLESS_MAIN(TestBodyBudget)
#include "tst_body_budget.moc"
