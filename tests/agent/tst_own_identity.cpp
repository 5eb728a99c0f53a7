// The identity that an agent has made itself survives lost answers and restored backups.
#include "agent/config/own_identity.h"
#include "shared/core/private_file.h"
#include "shared/crypto/random_source.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using agent::OwnIdentity;

namespace {

const QByteArray agentId = "0a000000-0000-4000-8000-0000000000a1";

} // namespace

class TestOwnIdentity : public QObject
{
    Q_OBJECT

private:
    QTemporaryDir m_dir;

    [[nodiscard]] QString path() const { return m_dir.filePath(u"identity.json"_s); }

    /// `more` has further members of the file.
    void write(const QByteArray &more) const
    {
        const QByteArray text = R"({"agent_id":")" + agentId +
                                R"(","agent_secret":"present","made_at":"2026-01-01T00:00:00Z")" +
                                more + '}';
        QVERIFY(core::writePrivateFile(path(), text));
    }

    [[nodiscard]] OwnIdentity opened() const
    {
        return std::move(OwnIdentity::open(path()).value());
    }

private Q_SLOTS:

    void nextSecretIsUsedIfRotationResponseWasLost()
    {
        write(R"(,"next_agent_secret":"next")");
        OwnIdentity identity = opened();
        QVERIFY(identity.isDue());
        QVERIFY(identity.takeOther());
        QCOMPARE(identity.secret().view(), "next");
        // The 401 had another cause, such as an expired certificate.
        QVERIFY(identity.takeOther());
        QCOMPARE(identity.secret().view(), "present");
        QVERIFY(identity.takeOther());
        QVERIFY(identity.keep());
        identity = opened();
        QCOMPARE(identity.secret().view(), "next");
        QVERIFY(!identity.hasNext());
        QVERIFY(!identity.isDue());
    }

    void previousSecretIsUsedAfterBackupRestore()
    {
        write({});
        OwnIdentity identity = opened();
        QVERIFY(!identity.takeOther());
        crypto::SystemRandom random;
        QVERIFY(identity.prepareNext(random));
        QVERIFY(identity.adoptNext());
        identity = opened();
        QVERIFY(identity.secret().view() != "present");
        QVERIFY(identity.takeOther());
        QCOMPARE(identity.secret().view(), "present");
        QVERIFY(identity.keep());
        QCOMPARE(opened().secret().view(), "present");
    }
};

QTEST_GUILESS_MAIN(TestOwnIdentity)
#include "tst_own_identity.moc"
