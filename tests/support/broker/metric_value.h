// For tests that count what a server does.
#pragma once

#include "tests/support/broker/broker_fixture.h"
#include "tests/support/deadline.h"

#include <QRegularExpression>
#include <QTest>

namespace sb::test {

/// Returns the value of a series without labels, or -1 if /metrics lacks it.
[[nodiscard]] inline int metricValue(BrokerFixture &fixture, const QString &series)
{
    const QRegularExpression line(QStringLiteral("^%1 (\\d+)").arg(series),
                                  QRegularExpression::MultilineOption);
    const Reply metrics = fixture.get(QStringLiteral("/metrics"), {});
    const QRegularExpressionMatch match = line.match(QString::fromUtf8(metrics.body));
    return match.hasMatch() ? match.captured(1).toInt() : -1;
}

[[nodiscard]] inline int roundTripsOf(BrokerFixture &fixture)
{
    return metricValue(fixture, QStringLiteral("sb_database_round_trips_total"));
}

[[nodiscard]] inline int statementsOf(BrokerFixture &fixture)
{
    return metricValue(fixture, QStringLiteral("sb_database_statements_total"));
}

/// Waits until exactly so many claims and streams wait. Those that run do not count.
[[nodiscard]] inline bool awaitWaitingCalls(BrokerFixture &fixture, int count)
{
    return waitUntil(
        [&] { return metricValue(fixture, QStringLiteral("sb_http_waiting_calls")) == count; });
}

} // namespace sb::test
