#include "tests/console/support/settle.h"

#include "tests/console/support/console_fixture.h"

#include <algorithm>

#include <QCoreApplication>
#include <QNetworkReply>

namespace sb::test {

using namespace Qt::StringLiterals;

namespace {

bool hasRunningCall(const console::Session &session)
{
    // Before the first sign-in, the session has no client.
    if (session.user().id.isNull())
        return false;
    const auto replies = session.apis().http.findChildren<QNetworkReply *>();
    return std::any_of(replies.begin(), replies.end(), [](const QNetworkReply *reply) {
        // The stream of events never ends.
        return !reply->isFinished() && !reply->url().path().endsWith("/v1/events"_L1);
    });
}

} // namespace

void settle()
{
    // An event may post another one. A layout request goes up by one widget in each round.
    constexpr int rounds = 20;
    for (int round = 0; round < rounds; ++round)
        QCoreApplication::processEvents();
}

void settle(const console::Session &session)
{
    const bool hasSettled = ConsoleFixture::waitFor([&session] {
        const bool wasRunning = hasRunningCall(session);
        settle();
        return !wasRunning && !hasRunningCall(session);
    });
    if (!hasSettled)
        qFatal("the calls of the console do not end");
}

} // namespace sb::test
