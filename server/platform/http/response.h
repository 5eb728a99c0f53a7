#pragma once

#include "server/platform/http/stream_source.h"
#include "server/platform/http/worker_pool.h"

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

/// Signals that the handler has no result yet. The handler runs again whenever new work may be
/// available, until `timeout` expires (`Prefer: wait`, RFC 7240).
struct Wait
{
    std::chrono::milliseconds timeout{0};
    /// A cheap check that runs on a worker after each wake-up, and at intervals of
    /// WorkerSettings::parkedRetry. If it returns false, the handler is skipped.
    std::function<bool()> mayHaveResult = {};
    /// Set for a watcher: a user's call that waits for a change. There can be thousands, so one run
    /// of this function does the database work for all their checks, and every watcher must pass
    /// the same one. A watcher's handler also runs when the timeout expires.
    std::function<void()> prepareChecks = {};
};

struct Response;

/// The rest of a call, which continues in another worker pool.
struct NextStep
{
    WorkerPool workerPool = WorkerPool::Normal;
    /// May use the call's Request, and may throw like a handler.
    std::function<Response()> work = {};
};

struct Response
{
    int status = 200;
    QByteArray body = {};
    QByteArray contentType = "application/json";
    std::vector<std::pair<QByteArray, QByteArray>> headers = {};
    /// If `wait.timeout` is greater than 0, this response is only sent if nothing changes within
    /// that time. See Wait.
    Wait wait = {};
    /// If set, the call continues with this step, and this response is only sent if the step's pool
    /// is too busy. Not supported for idempotent routes or inner calls.
    NextStep next = {};
    /// Delays sending the response by this long, without tying up a thread.
    std::chrono::milliseconds pause{0};
    /// ID of the resource that the call created or decided. It's used for the Location header. If
    /// the response can't be stored for replay, it's also included in the error that a repeated
    /// call gets.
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
