// Runs one call at a time for a view. A new call cancels the previous one. Signals report slow
// calls.
#pragma once

#include "shared/client/broker_client.h"

#include <memory>

#include <QObject>
#include <QTimer>

namespace sb::client {

class CallSlot : public QObject
{
    Q_OBJECT

public:
    explicit CallSlot(QObject *parent);
    ~CallSlot() override;

    /// Cancels the running call and returns the context for the next one. A `Method` that is given
    /// the slot calls `start` and `ending` itself, so you only need them for chains of calls.
    [[nodiscard]] QObject *start();
    /// Cancels the running call. Its callback won't run.
    void cancel();

    [[nodiscard]] bool isRunning() const { return m_context != nullptr; }

    /// Wraps the callback of the call that `start` began. The slot is free again before the
    /// callback runs.
    template <typename T> ResponseCallback<T> ending(ResponseCallback<T> callback)
    {
        return [this, context = m_context, callback = std::move(callback)](ApiResult<T> response) {
            // Ignore the response to a cancelled call.
            if (context != m_context)
                return;
            finish();
            callback(std::move(response));
        };
    }

Q_SIGNALS:
    void runningChanged(bool isRunning);
    /// Emitted when a call has taken 300 ms, and again when it ends.
    void slowChanged(bool isSlow);

private:
    void finish();

    QObject *m_context = nullptr;
    QTimer m_timeout;
    bool m_isSlow = false;
};

} // namespace sb::client
