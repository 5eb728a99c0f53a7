// Detects that there was no user input for some time, including sleep.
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

    /// Watches keyboard and mouse events of the whole application. `noteInput` adds those of other
    /// programs.
    explicit IdleLock(QObject *parent = nullptr, Clock clock = core::timeSinceBoot);

    /// Zero disables the lock.
    void setLimit(std::chrono::milliseconds limit);

    [[nodiscard]] bool isWatching() const { return m_timer.isActive(); }

    /// There was input in another program, that long ago.
    void noteInput(std::chrono::milliseconds ago);

    [[nodiscard]] bool eventFilter(QObject *watched, QEvent *event) override;

Q_SIGNALS:
    void idled();
    /// Emitted every few seconds. Whoever knows of input in other programs calls `noteInput`.
    void inputWanted();

private:
    /// Returns false when the limit has passed, because the next input may come from another
    /// person.
    bool check();

    Clock m_clock;
    QTimer m_timer;
    std::chrono::milliseconds m_limit{0};
    std::chrono::milliseconds m_lastTouch{0};
};

} // namespace sb::console
