// Sends several calls to two servers at the same time.
#pragma once

#include "tests/server/requests/sets/set_broker.h"
#include "tests/support/deadline.h"

#include <atomic>
#include <barrier>
#include <thread>

namespace sb::test::set_broker {

struct RacingCall
{
    QString path = {};
    QString who = {};
    QJsonObject body = {};
    QByteArray method = "POST";
};

/// Sends the calls to the two servers in turn, all at once. Returns their statuses.
inline QList<int> raceOnTwoServers(SetBroker &broker, app::Application &other,
                                   const std::vector<RacingCall> &calls)
{
    std::vector<int> statuses(calls.size());
    std::atomic<std::size_t> finished = 0;
    std::barrier start(std::ssize(calls));
    std::vector<std::jthread> threads;
    for (std::size_t at = 0; at < calls.size(); ++at) {
        const QUrl url(at % 2 == 0 ? broker.application->url() : other.url());
        const Call call{.method = calls[at].method,
                        .path = u"/api/v1"_s + calls[at].path,
                        .body = calls[at].method == "GET" ? QByteArray() : jsonText(calls[at].body),
                        .headers = bearer(broker.tokenOf(calls[at].who))};
        threads.emplace_back([&, at, url, call] {
            HttpCaller caller(url);
            start.arrive_and_wait();
            statuses[at] = caller.send(call).status;
            ++finished;
        });
    }
    // The servers accept connections in this thread.
    if (!waitUntil([&] { return finished == calls.size(); }))
        qFatal("a call hangs");
    return {statuses.begin(), statuses.end()};
}

} // namespace sb::test::set_broker
