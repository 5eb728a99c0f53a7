#pragma once

#include "server/platform/http/stream_source.h"

#include <chrono>
#include <functional>
#include <utility>
#include <vector>

#include <QByteArray>
#include <QString>

namespace sb::http {

/// For the access log only. nginx uses this status when the client disconnected before the
/// response.
constexpr int clientClosed = 499;

/// The handler has no result yet. It runs again when work may have appeared, at most until
/// `timeout` is over (`Prefer: wait`, RFC 7240).
struct Wait
{
    std::chrono::milliseconds timeout{0};
    /// A cheap test that runs on a worker after a wake-up, and every WorkerSettings::parkedRetry.
    /// If it returns false, the handler does not run.
    std::function<bool()> mayHaveResult = {};
};

struct Response
{
    int status = 200;
    QByteArray body = {};
    QByteArray contentType = "application/json";
    std::vector<std::pair<QByteArray, QByteArray>> headers = {};
    /// If greater than 0, this response is sent only if nothing changes within that time. See Wait.
    Wait wait = {};
    /// The client gets the response only after this time. It takes no thread until then.
    std::chrono::milliseconds pause{0};
    /// Id of the resource that the call created or decided. A repeated call whose response may not
    /// be stored is refused with this id. Also used for the Location header.
    QString resourceId = {};
    /// The body holds a secret value. The connection wipes it after sending.
    bool secretBody = false;
    /// Replaces `body`. See StreamSource.
    Stream stream = {};

    static Response json(QByteArray body, int status = 200)
    {
        return {.status = status, .body = std::move(body)};
    }

    static Response noContent() { return {.status = 204, .contentType = {}}; }
};

} // namespace sb::http
