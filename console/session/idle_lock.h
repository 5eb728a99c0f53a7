// Detects when there has been no user input for some time. Time spent asleep counts too.
#pragma once

#include "shared/core/system.h"

#include <chrono>
#include <functional>

#include <QObject>
#include <QTimer>

namespace sb::console {

class IdleLock : public QObject
{
    Q_OBJECT

public:
    using Clock = std::function<std::chrono::milliseconds()>;

    /// Watches keyboard and mouse events in the whole application. Use `noteInput` to report input
    /// in other programs.
    explicit IdleLock(QObject *parent = nullptr, Clock clock = core::timeSinceBoot);

    /// Zero disables the lock.
    void setLimit(std::chrono::milliseconds limit);

    [[nodiscard]] bool isWatching() const { return m_timer.isActive(); }

    /// Reports that another program received input `ago` milliseconds ago.
    void noteInput(std::chrono::milliseconds ago);

    [[nodiscard]] bool eventFilter(QObject *watched, QEvent *event) override;

Q_SIGNALS:
    void idled();
    /// Emitted every few seconds. A receiver that knows about input in other programs should call
    /// `noteInput`.
    void inputWanted();

private:
    /// Checks the idle time. If the limit has passed, emits `idled` and returns false. The caller
    /// must then ignore any input, which may come from someone else.
    bool check();

    Clock m_clock;
    QTimer m_timer;
    std::chrono::milliseconds m_limit{0};
    std::chrono::milliseconds m_lastTouch{0};
};

} // namespace sb::console
