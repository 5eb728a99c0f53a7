#include "shared/client/call_slot.h"

namespace sb::client {

namespace {

constexpr std::chrono::milliseconds slowCallThreshold(300);

} // namespace

CallSlot::CallSlot(QObject *parent) : QObject(parent)
{
    m_timeout.setSingleShot(true);
    m_timeout.setInterval(slowCallThreshold);
    connect(&m_timeout, &QTimer::timeout, this, [this] {
        m_isSlow = true;
        Q_EMIT slowChanged(true);
    });
}

CallSlot::~CallSlot() = default;

QObject *CallSlot::start()
{
    const bool wasRunning = m_context != nullptr;
    delete std::exchange(m_context, new QObject(this));
    if (!wasRunning) {
        m_timeout.start();
        Q_EMIT runningChanged(true);
    }
    return m_context;
}

void CallSlot::cancel()
{
    if (m_context)
        finish();
}

void CallSlot::finish()
{
    // Delete the context later, because the callback may currently be running in it.
    std::exchange(m_context, nullptr)->deleteLater();
    m_timeout.stop();
    if (std::exchange(m_isSlow, false))
        Q_EMIT slowChanged(false);
    Q_EMIT runningChanged(false);
}

} // namespace sb::client

#include "moc_call_slot.cpp"
