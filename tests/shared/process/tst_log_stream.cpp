// A log without a reader must not block the program.
#include "shared/process/log_stream.h"

#include <fcntl.h>
#include <memory>
#include <unistd.h>

#include <QTest>

using namespace std::chrono_literals;
using namespace sb;
using process::LogStream;

namespace {

/// Both ends of a pipe. Reading does not block.
class Pipe
{
public:
    Pipe()
    {
        if (::pipe2(m_ends, O_CLOEXEC) != 0 || ::fcntl(m_ends[0], F_SETFL, O_NONBLOCK) != 0)
            qFatal("no pipe");
    }

    ~Pipe()
    {
        closeReader();
        ::close(m_ends[1]);
    }

    [[nodiscard]] int writer() const { return m_ends[1]; }

    void closeReader()
    {
        if (m_ends[0] >= 0)
            ::close(m_ends[0]);
        m_ends[0] = -1;
    }

    [[nodiscard]] QByteArray readAll() const
    {
        QByteArray all;
        char some[4096];
        for (ssize_t got = 0; (got = ::read(m_ends[0], some, sizeof some)) > 0;)
            all.append(some, got);
        return all;
    }

private:
    int m_ends[2]{-1, -1};
};

} // namespace

class TestLogStream : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void linesAreWrittenIntactAndInOrder()
    {
        const Pipe pipe;
        LogStream log(pipe.writer());
        QByteArray written;
        for (int line = 0; line < 1000; ++line) {
            written += "line " + QByteArray::number(line) + '\n';
            QVERIFY(log.write("line " + QByteArray::number(line) + '\n'));
        }
        QVERIFY(log.flush(10s));
        QCOMPARE(pipe.readAll(), written);
        QCOMPARE(log.dropped(), 0U);
    }

    void linesAreDroppedAndCountedWhenBufferIsFull()
    {
        const Pipe pipe;
        constexpr std::size_t room = 100'000;
        LogStream log(pipe.writer(), room);
        const QByteArray line(99, 'x');
        std::uint64_t refused = 0;
        // A pipe holds 64 KiB.
        for (int count = 0; count < 5000; ++count)
            refused += log.write(line + '\n') ? 0U : 1U;
        QVERIFY(refused > 2000);
        QCOMPARE(log.dropped(), refused);
        QVERIFY(!log.flush(10ms));

        // After reading resumes, the queued lines arrive and new lines are accepted.
        QByteArray got;
        QVERIFY(test::waitUntil([&] {
            got += pipe.readAll();
            return log.flush(1ms);
        }));
        got += pipe.readAll();
        QCOMPARE(got.size(), static_cast<qsizetype>(5000 - refused) * 100);
        QVERIFY(log.write("again\n"));
        QVERIFY(log.flush(10s));
        QCOMPARE(pipe.readAll(), "again\n");
        QCOMPARE(log.dropped(), refused);
    }

    void linesLostToAFullDiskAreReportedOnceThereIsRoom()
    {
        const Pipe pipe;
        const int disk = ::open("/dev/full", O_WRONLY | O_CLOEXEC);
        QVERIFY(disk >= 0);
        {
            LogStream log(disk, 1000, [](std::uint64_t missing) {
                return QByteArray::number(qulonglong{missing}) + " missing\n";
            });
            for (int line = 0; line < 3; ++line) {
                QVERIFY(log.write("lost\n"));
                QVERIFY(log.flush(10s));
            }
            QCOMPARE(::dup3(pipe.writer(), disk, O_CLOEXEC), disk);
            QVERIFY(log.write("kept\n"));
            QVERIFY(log.write("more\n"));
            QVERIFY(log.flush(10s));
            QCOMPARE(log.dropped(), 3U);
        }
        ::close(disk);
        const QByteArray got = pipe.readAll();
        QCOMPARE(got.count("3 missing\n"), 1);
        QCOMPARE(got.size(), qsizetype(sizeof "kept\nmore\n3 missing\n" - 1));
    }

    void closedPipeDropsLineWithoutKillingProcess()
    {
        Pipe pipe;
        pipe.closeReader();
        LogStream log(pipe.writer());
        QVERIFY(log.write("to nobody\n"));
        QVERIFY(log.flush(10s));
        QCOMPARE(log.dropped(), 1U);
    }
};

QTEST_GUILESS_MAIN(TestLogStream)
#include "tst_log_stream.moc"
