// Memory for secrets: locked, zeroed and never shared by two of them.
#include "shared/core/secret_bytes.h"
#include "tests/support/sanitized.h"

#include <algorithm>
#include <atomic>
#include <string>
#include <thread>
#include <vector>

#include <QFile>
#include <QTest>

using namespace sb;
using namespace sb::core;

class TestSecretBytes : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void newMemoryIsZeroed_data()
    {
        QTest::addColumn<int>("size");
        for (const int size : {1, 31, 32, 33, 4096, 4097, 100'000})
            QTest::addRow("%d bytes", size) << size;
    }

    void newMemoryIsZeroed()
    {
        QFETCH(int, size);
        for (int round = 0; round < 3; ++round) {
            SecretBytes secret(static_cast<std::size_t>(size));
            QVERIFY(std::all_of(secret.span().begin(), secret.span().end(),
                                [](unsigned char byte) { return byte == 0; }));
            std::fill(secret.span().begin(), secret.span().end(), static_cast<unsigned char>('x'));
        }
    }

    void concurrentAllocationsDoNotCorruptSecrets()
    {
        std::vector<std::thread> threads;
        std::atomic<int> wrong = 0;
        for (int thread = 0; thread < 4; ++thread) {
            threads.emplace_back([&wrong, thread] {
                const std::string own(static_cast<std::size_t>(40 + thread), char('a' + thread));
                std::vector<SecretBytes> held;
                for (int count = 0; count < 5'000; ++count) {
                    held.push_back(SecretBytes::copyOf(own));
                    if (held.size() == 50) {
                        wrong += static_cast<int>(
                            std::count_if(held.begin(), held.end(), [&](const SecretBytes &one) {
                                return one.view() != own;
                            }));
                        held.clear();
                    }
                }
            });
        }
        for (std::thread &thread : threads)
            thread.join();
        QCOMPARE(wrong.load(), 0);
    }

    /// The system locks whole pages, so the end of one secret must not unlock another.
    void freeingOneSecretKeepsOthersLockedInMemory()
    {
        const auto lockedKib = [] {
            QFile status(QStringLiteral("/proc/self/status"));
            if (!status.open(QIODevice::ReadOnly))
                return -1;
            for (const QByteArray &line : status.readAll().split('\n')) {
                if (line.startsWith("VmLck:"))
                    return line.simplified().split(' ').value(1).toInt();
            }
            return -1;
        };
        const SecretBytes kept = SecretBytes::copyOf(std::string_view("kept"));
        const SecretBytes large(10'000);
        const int before = lockedKib();
        if (test::isSanitized)
            QSKIP("a sanitizer ignores mlock");
        QVERIFY2(before > 0, "RLIMIT_MEMLOCK allows no locked memory");
        {
            const SecretBytes neighbour = SecretBytes::copyOf(std::string_view("neighbour"));
            const SecretBytes other(10'000);
            QVERIFY(lockedKib() > before);
        }
        QCOMPARE(lockedKib(), before);
    }
};

QTEST_GUILESS_MAIN(TestSecretBytes)
#include "tst_secret_bytes.moc"
