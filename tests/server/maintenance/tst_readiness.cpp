// A readiness probe that arrives during the server's first check.
#include "server/maintenance/readiness.h"
#include "server/platform/database/embedded_migrations.h"
#include "tests/support/services/fake_kms.h"
#include "tests/support/services/postgres_fixture.h"

#include <latch>
#include <thread>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using services::Readiness;

namespace {

/// Blocks the first call until `mayRespond`.
class HeldKms final : public crypto::Kms
{
public:
    std::latch isAsked{1};
    std::latch mayRespond{1};

    [[nodiscard]] core::Result<crypto::DataKey> generateDataKey() override
    {
        if (!std::exchange(m_wasAsked, true))
            isAsked.count_down();
        mayRespond.wait();
        return m_kms.generateDataKey();
    }

    [[nodiscard]] core::Result<core::SecretBytes> decryptDataKey(const QByteArray &wrapped,
                                                                 const QString &keyId) override
    {
        return m_kms.decryptDataKey(wrapped, keyId);
    }

    [[nodiscard]] QString currentKeyId() const override { return m_kms.currentKeyId(); }

private:
    test::FakeKms m_kms;
    bool m_wasAsked = false;
};

} // namespace

class TestReadiness : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void concurrentProbeReceivesResultOfFirstReadinessCheck()
    {
        test::TestDatabase db;
        const storage::Migrator migrator(db.database, storage::embeddedMigrations());
        HeldKms kms;
        Readiness readiness(db.database, migrator, kms, 1min);
        Readiness::Failures first{{u"not"_s, u"asked"_s}};
        Readiness::Failures second = first;
        {
            const std::jthread firstProbe([&] { first = readiness.check(); });
            kms.isAsked.wait();
            const std::jthread secondProbe([&] { second = readiness.check(); });
            // Gives the second probe time to start. If it starts later, the test still passes but
            // proves less.
            std::this_thread::sleep_for(200ms);
            kms.mayRespond.count_down();
        }
        QCOMPARE(first, Readiness::Failures());
        QCOMPARE(second, Readiness::Failures());
    }
};

QTEST_GUILESS_MAIN(TestReadiness)
#include "tst_readiness.moc"
