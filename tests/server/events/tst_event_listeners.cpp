// GET /events with many listeners: no thread per listener, and bounded memory.
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/broker/event_reader.h"
#include "tests/support/long_run.h"
#include "tests/support/programs/process_memory.h"
#include "tests/support/services/own_cluster.h"

#include <sys/resource.h>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::EventReader;

namespace {
const int listeners = test::isLongRun() ? 1000 : 250;
// Sanitizers keep freed memory and need shadow memory for all of it.
#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
constexpr qint64 maxKibEach = 1024;
#else
constexpr qint64 maxKibEach = 100;
#endif
} // namespace

class TestEventListeners : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void initTestCase()
    {
        // Events wait for open transactions of the whole cluster.
        test::useOwnCluster();
        rlimit files{};
        QCOMPARE(::getrlimit(RLIMIT_NOFILE, &files), 0);
        files.rlim_cur = std::max<rlim_t>(files.rlim_cur, std::min<rlim_t>(files.rlim_max, 4096));
        QCOMPARE(::setrlimit(RLIMIT_NOFILE, &files), 0);
        QVERIFY(files.rlim_cur > static_cast<rlim_t>(2 * listeners + 200));
    }

    void manyListenersNeedNoExtraThreads()
    {
        // All listeners are the same user here, so only the limit per user must be raised.
        BrokerFixture fixture(
            [](config::ServerConfig &config) { config.listenersPerUser = listeners; });
        const QByteArray token = fixture.tokenOf(u"developer"_s);
        const int threads = test::threadCount();
        const qint64 memory = test::residentKib();
        std::vector<std::unique_ptr<EventReader>> readers;
        for (int i = 0; i < listeners; ++i) {
            readers.push_back(std::make_unique<EventReader>(fixture.application->url(), token));
            QVERIFY(readers.back()->isOpen());
        }
        QCOMPARE(test::threadCount(), threads);
        // The memory includes both ends of each connection, because they are in this process.
        const qint64 grown = test::residentKib() - memory;
        qInfo("%d listeners: %lld KiB, both ends", listeners, static_cast<long long>(grown));
        QVERIFY2(grown < listeners * maxKibEach, QByteArray::number(grown).constData());
        // Other requests still work, and every listener receives the event.
        QElapsedTimer timer;
        timer.start();
        const QString id = fixture.submitRead(R"(["K"])");
        qInfo("a submit among them took %lld ms", static_cast<long long>(timer.elapsed()));
        timer.restart();
        for (const auto &reader : readers) {
            const auto event = reader->next();
            QVERIFY(event);
            QCOMPARE(event->data.value("request_id"_L1).toString(), id);
        }
        qInfo("all had heard after %lld ms", static_cast<long long>(timer.elapsed()));
        QCOMPARE(test::threadCount(), threads);
    }
};

QTEST_GUILESS_MAIN(TestEventListeners)
#include "tst_event_listeners.moc"
