// Blocks the calling thread until an asynchronous call is done. For programs and threads that have
// no other work.
#pragma once

#include "shared/client/api_error.h"

#include <chrono>
#include <optional>
#include <stop_token>

#include <QEventLoop>
#include <QObject>

namespace sb::client {

/// Calls `start(context, callback)` and runs a local event loop until the callback has run. A stop
/// request through `stop` ends the call and returns Kind::Cancelled. T is the value's type.
template <typename T, typename Start>
ApiResult<T> await(Start &&start, const std::stop_token &stop = {})
{
    QEventLoop loop;
    std::optional<ApiResult<T>> result;
    QObject context;
    std::forward<Start>(start)(&context, [&](ApiResult<T> given) {
        result.emplace(std::move(given));
        loop.quit();
    });
    // onStop's destructor waits for a running stop callback to finish, so the callback can't
    // outlive `loop`.
    const std::stop_callback onStop(stop, [&loop] {
        QMetaObject::invokeMethod(&loop, &QEventLoop::quit, Qt::QueuedConnection);
    });
    if (!result)
        loop.exec();
    if (!result)
        return apiFailure(ApiError::cancelled());
    return std::move(*result);
}

/// Sleeps for `time`. Returns false as soon as `stop` is requested.
[[nodiscard]] bool pauseFor(std::chrono::milliseconds time, const std::stop_token &stop);

} // namespace sb::client
