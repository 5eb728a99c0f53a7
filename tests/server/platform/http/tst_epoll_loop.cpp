// Timers, notifiers and posted events in the event loop of the server. The tests of the HTTP
// server, and those that start sb-server, use that loop too.
#include "server/platform/http/epoll_loop.h"

#include <array>
#include <chrono>
#include <condition_variable>
#include <memory>
#include <mutex>
#include <sys/socket.h>
#include <thread>
#include <unistd.h>
#include <vector>

#include <QElapsedTimer>
#include <QSocketNotifier>
#include <QTest>
#include <QThread>
#include <QTimer>

using namespace std::chrono_literals;
using namespace sb;

namespace {

struct SocketPair
{
    SocketPair() { QCOMPARE(::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()), 0); }

    SocketPair(const SocketPair &) = delete;
    SocketPair &operator=(const SocketPair &) = delete;

    ~SocketPair()
    {
        ::close(ends[0]);
        ::close(ends[1]);
    }

    void send() const { QCOMPARE(::write(ends[1], "x", 1), 1); }

    std::array<int, 2> ends{};
};

/// Ends the loop after so many events. A blocking connection of Qt would be shorter, but TSan
/// cannot see its lock.
class EventCounter : public QObject
{
public:
    EventCounter(QEventLoop &loop, int events) : m_loop(loop), m_events(events) {}

    /// Posts each event when the one before has arrived, so each needs a wake-up.
    void postInTurn()
    {
        std::unique_lock lock(m_mutex);
        for (int sent = 1; sent <= m_events; ++sent) {
            QCoreApplication::postEvent(this, new QEvent(QEvent::User));
            if (!m_arrival.wait_for(lock, test::deadlineTime, [&] { return m_arrived == sent; }))
                return;
        }
    }

protected:
    void customEvent(QEvent *) override
    {
        const std::lock_guard lock(m_mutex);
        if (++m_arrived == m_events)
            m_loop.quit();
        m_arrival.notify_one();
    }

private:
    QEventLoop &m_loop;
    int m_events;
    int m_arrived = 0;
    std::mutex m_mutex;
    std::condition_variable m_arrival;
};

/// Runs the test in a thread with the loop. That is no QThread, because TSan cannot see the lock
/// of QThread::wait.
void inEpollThread(const std::function<void()> &test)
{
    const std::jthread thread([&] {
        auto *loop = new http::EpollLoop;
        QThread::currentThread()->setEventDispatcher(loop);
        QCOMPARE(QAbstractEventDispatcher::instance(), loop);
        test();
    });
}

/// Returns false if nothing has ended the loop within 20 seconds.
bool runs(QEventLoop &loop)
{
    QTimer limit;
    QObject::connect(&limit, &QTimer::timeout, &loop, [&] { loop.exit(1); });
    limit.start(20s);
    return loop.exec() == 0;
}

} // namespace

class TestEpollLoop : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void timersFireInOrderAndNeverEarly()
    {
        inEpollThread([] {
            QEventLoop loop;
            QElapsedTimer clock;
            clock.start();
            QList<int> fired;
            QTimer stopped;
            connect(&stopped, &QTimer::timeout, &loop, [&] { fired.append(-1); });
            stopped.start(1ms);
            stopped.stop();
            for (const int ms : {10, 20, 60}) {
                QTimer::singleShot(ms, &loop, [&, ms] {
                    fired.append(clock.elapsed() >= ms ? ms : 0);
                    if (fired.size() == 3)
                        loop.quit();
                });
            }
            QVERIFY(runs(loop));
            QCOMPARE(fired, (QList{10, 20, 60}));
            stopped.start(1h);
            QVERIFY(stopped.remainingTimeAsDuration() > 59min);
        });
    }

    void timerRepeatsButNotWithinItsOwnHandler()
    {
        inEpollThread([] {
            QEventLoop loop;
            QTimer timer;
            int count = 0;
            connect(&timer, &QTimer::timeout, &loop, [&] {
                const int before = ++count;
                QCoreApplication::processEvents();
                QCOMPARE(count, before);
                if (count == 5)
                    loop.quit();
            });
            timer.start(0ms);
            QVERIFY(runs(loop));
        });
    }

    void timerHandlerCanDeleteAnotherDueTimer()
    {
        inEpollThread([] {
            std::array timers{std::make_unique<QTimer>(), std::make_unique<QTimer>()};
            int count = 0;
            for (std::size_t at = 0; at < 2; ++at) {
                connect(timers.at(at).get(), &QTimer::timeout, timers.at(at).get(), [&, at] {
                    ++count;
                    timers.at(1 - at).reset();
                });
                timers.at(at)->start(0ms);
            }
            QCoreApplication::processEvents();
            QCOMPARE(count, 1);
        });
    }

    void readAndWriteNotifiersOnSameSocketAreIndependent()
    {
        inEpollThread([] {
            const SocketPair pair;
            QSocketNotifier reader(pair.ends[0], QSocketNotifier::Read);
            QSocketNotifier writer(pair.ends[0], QSocketNotifier::Write);
            QByteArray activated;
            connect(&reader, &QSocketNotifier::activated, &reader, [&] { activated += 'r'; });
            connect(&writer, &QSocketNotifier::activated, &writer, [&] { activated += 'w'; });
            const auto round = [&] {
                QCoreApplication::processEvents();
                return std::exchange(activated, {});
            };
            QCOMPARE(round(), "w");
            pair.send();
            QCOMPARE(round(), "rw");
            writer.setEnabled(false);
            QCOMPARE(round(), "r");
            reader.setEnabled(false);
            QCOMPARE(round(), "");
            reader.setEnabled(true);
            QCOMPARE(round(), "r");
        });
    }

    void notifierHandlerCanDeleteAnotherReadyNotifier()
    {
        inEpollThread([] {
            const std::array<SocketPair, 2> pairs;
            std::array<std::unique_ptr<QSocketNotifier>, 2> readers;
            int count = 0;
            for (std::size_t at = 0; at < 2; ++at) {
                readers.at(at) =
                    std::make_unique<QSocketNotifier>(pairs.at(at).ends[0], QSocketNotifier::Read);
                connect(readers.at(at).get(), &QSocketNotifier::activated, readers.at(at).get(),
                        [&, at] {
                            ++count;
                            readers.at(1 - at).reset();
                        });
                pairs.at(at).send();
            }
            QCoreApplication::processEvents();
            QCOMPARE(count, 1);
        });
    }

    void socketsThatStayReadyDoNotHideOthers()
    {
        inEpollThread([] {
            // More than one round takes.
            const std::vector<SocketPair> pairs(300);
            QEventLoop loop;
            QSet<int> activated;
            std::vector<std::unique_ptr<QSocketNotifier>> readers;
            for (const SocketPair &pair : pairs) {
                readers.push_back(
                    std::make_unique<QSocketNotifier>(pair.ends[0], QSocketNotifier::Read));
                connect(readers.back().get(), &QSocketNotifier::activated, &loop,
                        [&, socket = pair.ends[0]] {
                            activated.insert(socket);
                            if (activated.size() == std::ssize(pairs))
                                loop.quit();
                        });
                pair.send();
            }
            QVERIFY(runs(loop));
        });
    }

    void eventsPostedFromAnotherThreadAreNotLost()
    {
        inEpollThread([] {
            QEventLoop loop;
            EventCounter counter(loop, 2000);
            const std::jthread other([&] { counter.postInTurn(); });
            QVERIFY(runs(loop));
        });
    }

    void eventPostedInNestedLoopIsNotLost()
    {
        inEpollThread([] {
            QEventLoop loop;
            const auto post = [&](const auto &task) {
                QMetaObject::invokeMethod(&loop, task, Qt::QueuedConnection);
            };
            post([&] {
                post([&] { post([&] { loop.quit(); }); });
                QCoreApplication::processEvents();
            });
            QVERIFY(runs(loop));
        });
    }

    void descriptorMayBeClosedBeforeItsNotifier()
    {
        inEpollThread([] {
            const SocketPair replaced;
            const int number = replaced.ends[0];
            QSocketNotifier stale(number, QSocketNotifier::Read);
            const SocketPair pair;
            QCOMPARE(::dup2(pair.ends[0], number), number);
            QEventLoop loop;
            QSocketNotifier writer(number, QSocketNotifier::Write);
            connect(&writer, &QSocketNotifier::activated, &loop, &QEventLoop::quit);
            QVERIFY(runs(loop));
        });
    }

    void deleteLaterDestroysObject()
    {
        inEpollThread([] {
            QEventLoop loop;
            auto *object = new QObject;
            connect(object, &QObject::destroyed, &loop, &QEventLoop::quit);
            QTimer::singleShot(1ms, object, &QObject::deleteLater);
            QVERIFY(runs(loop));
        });
    }
};

QTEST_GUILESS_MAIN(TestEpollLoop)
#include "tst_epoll_loop.moc"
