#include "tests/support/fakes/event_thread.h"

#include <future>

#include <QEventLoop>

namespace sb::test {

EventThread::EventThread()
{
    std::promise<QEventLoop *> made;
    std::future<QEventLoop *> loop = made.get_future();
    m_thread = std::thread([this, made = std::move(made)]() mutable {
        QEventLoop events;
        made.set_value(&events);
        events.exec();
        m_mayEnd.wait();
    });
    m_loop = loop.get();
}

EventThread::~EventThread()
{
    QMetaObject::invokeMethod(m_loop, &QEventLoop::quit, Qt::QueuedConnection);
    m_mayEnd.count_down();
    m_thread.join();
}

void EventThread::run(const std::function<void()> &task) const
{
    // The lambda puts this function's name in TSan's stack traces, for its suppression.
    const auto call = [&task] { task(); };
    QMetaObject::invokeMethod(m_loop, call, Qt::BlockingQueuedConnection);
}

} // namespace sb::test
