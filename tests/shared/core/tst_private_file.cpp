// Files that only their owner can access, written completely or not at all.
#include "shared/core/private_file.h"

#include <array>
#include <csignal>
#include <sys/resource.h>
#include <sys/stat.h>
#include <thread>
#include <unistd.h>

#include <QDir>
#include <QFile>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using core::ErrorCode;
using core::makePrivateDirectory;
using core::probePrivateFile;
using core::readPrivateFile;
using core::writePrivateFile;

namespace {

constexpr auto ownersFile = QFile::ReadOwner | QFile::WriteOwner;

QFile::Permissions rightsOf(const QString &path)
{
    return QFile::permissions(path) & QFile::Permissions::fromInt(0x7077);
}

} // namespace

class TestPrivateFile : public QObject
{
    Q_OBJECT

private:
    QTemporaryDir m_directory;

private Q_SLOTS:

    void contentRoundTripsWithOwnerOnlyPermissions_data()
    {
        QTest::addColumn<QByteArray>("content");
        QTest::newRow("text") << "s3cret"_ba;
        QTest::newRow("empty") << QByteArray();
        QTest::newRow("bytes") << QByteArray("\0\xff\n", 3);
        QTest::newRow("long") << QByteArray(1'000'000, 'x');
    }

    void contentRoundTripsWithOwnerOnlyPermissions()
    {
        QFETCH(QByteArray, content);
        const QString path = m_directory.filePath(u"secret"_s);
        QVERIFY(writePrivateFile(path, content).has_value());
        QCOMPARE(rightsOf(path), QFile::Permissions(ownersFile));
        const auto read = readPrivateFile(path);
        QVERIFY(read.has_value());
        QCOMPARE(QByteArray::fromStdString(std::string(read->view())), content);
        QCOMPARE(QDir(m_directory.path()).entryList(QDir::Files | QDir::Hidden).size(), 1);
    }

    void linksPipesAndDirectoriesAreNotReplaced_data()
    {
        QTest::addColumn<QByteArray>("kind");
        for (const char *kind : {"link", "dangling", "pipe", "directory"})
            QTest::newRow(kind) << QByteArray(kind);
    }

    void linksPipesAndDirectoriesAreNotReplaced()
    {
        QFETCH(QByteArray, kind);
        const QTemporaryDir other;
        const QString prey = other.filePath(u"prey"_s);
        QVERIFY(writePrivateFile(prey, "old").has_value());
        const QString path = other.filePath(u"path"_s);
        if (kind == "link")
            QVERIFY(QFile::link(prey, path));
        else if (kind == "dangling")
            QVERIFY(QFile::link(other.filePath(u"nothing"_s), path));
        else if (kind == "pipe")
            QCOMPARE(::mkfifo(QFile::encodeName(path).constData(), 0600), 0);
        else
            QVERIFY(QDir().mkdir(path));
        const auto before = QDir(other.path()).entryInfoList(QDir::AllEntries | QDir::System);
        QCOMPARE(probePrivateFile(path).error().code, ErrorCode::Unavailable);
        QCOMPARE(writePrivateFile(path, "new").error().code, ErrorCode::Unavailable);
        QCOMPARE(readPrivateFile(prey)->view(), std::string_view("old"));
        QCOMPARE(QDir(other.path()).entryInfoList(QDir::AllEntries | QDir::System), before);
        struct stat facts = {};
        QCOMPARE(::lstat(QFile::encodeName(path).constData(), &facts), 0);
        QVERIFY(!S_ISREG(facts.st_mode));
    }

    void writabilityCheckLeavesFolderUnchanged()
    {
        const QTemporaryDir other;
        const QString path = other.filePath(u"secret"_s);
        QVERIFY(probePrivateFile(path).has_value());
        QVERIFY(QDir(other.path()).isEmpty());
        QVERIFY(writePrivateFile(path, "the only copy").has_value());
        QVERIFY(probePrivateFile(path).has_value());
        QCOMPARE(readPrivateFile(path)->view(), std::string_view("the only copy"));
        QCOMPARE(QDir(other.path()).entryList(QDir::Files | QDir::Hidden).size(), 1);
        QVERIFY(!probePrivateFile(other.filePath(u"no/such/place"_s)).has_value());
    }

    void probeFailsWithoutEnoughSpace()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"values"_s);
        rlimit before = {};
        QCOMPARE(::getrlimit(RLIMIT_FSIZE, &before), 0);
        const rlimit small{.rlim_cur = 100'001, .rlim_max = before.rlim_max};
        std::signal(SIGXFSZ, SIG_IGN);
        QCOMPARE(::setrlimit(RLIMIT_FSIZE, &small), 0);
        const auto fitting = probePrivateFile(path, 100'001);
        const auto tooLarge = probePrivateFile(path, 100'002);
        QCOMPARE(::setrlimit(RLIMIT_FSIZE, &before), 0);
        QVERIFY(fitting.has_value());
        QVERIFY(!tooLarge.has_value());
        QCOMPARE(tooLarge.error().message, path + u" could not be stored: File too large."_s);
        QVERIFY(QDir(folder.path()).isEmpty());
    }

    void fileWithLoosePermissionsIsRefused_data()
    {
        QTest::addColumn<QFile::Permissions>("more");
        for (const auto more :
             {QFile::WriteGroup, QFile::ReadOther, QFile::WriteOther, QFile::ExeOther})
            QTest::addRow("%x", static_cast<uint>(more)) << QFile::Permissions(more);
    }

    void fileWithLoosePermissionsIsRefused()
    {
        QFETCH(QFile::Permissions, more);
        const QString path = m_directory.filePath(u"open"_s);
        QVERIFY(writePrivateFile(path, "s3cret").has_value());
        QVERIFY(QFile::setPermissions(path, ownersFile | more));
        const auto read = readPrivateFile(path);
        QVERIFY(!read.has_value());
        QCOMPARE(read.error().code, ErrorCode::Forbidden);
        QVERIFY(read.error().message.contains("600"_L1));
    }

    void mountedSecretsMayBeGroupReadableButNotMore_data()
    {
        QTest::addColumn<uid_t>("owner");
        QTest::addColumn<mode_t>("mode");
        QTest::addColumn<bool>("isRead");
        const auto row = [](const char *name, uid_t owner, mode_t mode, bool isRead) {
            QTest::newRow(name) << owner << mode << isRead;
        };
        // The group bits also represent the access control list, because they show its mask.
        row("systemd's credentials", 0, 0440, true);
        row("Kubernetes with fsGroup", 0, 0440, true);
        row("Vault Agent, another user", 4711, 0640, true);
        row("Vault Agent, the same user", 65534, 0640, true);
        row("Kubernetes' default", 0, 0644, false);
        row("the group may write", 0, 0460, false);
    }

    /// Read as the service user, who is not root and not always the owner.
    void mountedSecretsMayBeGroupReadableButNotMore()
    {
        QFETCH(uid_t, owner);
        QFETCH(mode_t, mode);
        QFETCH(bool, isRead);
        if (::geteuid() != 0)
            QSKIP("gives a file away");
        constexpr id_t service = 65534;
        const QTemporaryDir other(u"/tmp/sbt-XXXXXX"_s);
        const QByteArray path = QFile::encodeName(other.filePath(u"secret"_s));
        QVERIFY(writePrivateFile(other.filePath(u"secret"_s), "s3cret").has_value());
        QCOMPARE(::chown(path.constData(), owner, service), 0);
        QCOMPARE(::chmod(path.constData(), mode), 0);
        QCOMPARE(::chmod(QFile::encodeName(other.path()).constData(), 0711), 0);
        QVERIFY(::setegid(service) == 0 && ::seteuid(service) == 0);
        const auto read = readPrivateFile(other.filePath(u"secret"_s));
        QVERIFY(::seteuid(0) == 0 && ::setegid(0) == 0);
        QVERIFY2(read.has_value() == isRead, read ? "" : qPrintable(read.error().message));
        if (!isRead)
            QCOMPARE(read.error().code, ErrorCode::Forbidden);
    }

    void rootCanReadPrivateFileOfServiceUser()
    {
        if (::geteuid() != 0)
            QSKIP("gives a file away");
        const QString path = m_directory.filePath(u"service"_s);
        QVERIFY(writePrivateFile(path, "s3cret").has_value());
        QCOMPARE(::chown(QFile::encodeName(path).constData(), 65534, 65534), 0);
        QCOMPARE(readPrivateFile(path)->view(), std::string_view("s3cret"));
        QVERIFY(QFile::setPermissions(path, ownersFile | QFile::ReadOther));
        QCOMPARE(readPrivateFile(path).error().code, ErrorCode::Forbidden);
    }

    /// Such as bash's `<(…)`.
    void aPipeIsReadToItsEnd()
    {
        std::array<int, 2> ends = {};
        QCOMPARE(::pipe(ends.data()), 0);
        const QString path = u"/dev/fd/%1"_s.arg(ends[0]);
        std::thread writer([end = ends[1]] {
            for (const std::string_view part : {"s3", "cret"}) {
                (void)!::write(end, part.data(), part.size());
                std::this_thread::sleep_for(std::chrono::milliseconds(20));
            }
            ::close(end);
        });
        const auto read = readPrivateFile(path);
        writer.join();
        QVERIFY2(read, read ? "" : qPrintable(read.error().message));
        QCOMPARE(read->view(), std::string_view("s3cret"));
        // A second reader must not wait for a writer.
        QVERIFY(readPrivateFile(path)->isEmpty());
        ::close(ends[0]);
    }

    void missingAndUnreadableFilesAreDistinguished()
    {
        QCOMPARE(readPrivateFile(m_directory.filePath(u"none"_s)).error().code,
                 ErrorCode::NotFound);
        QCOMPARE(readPrivateFile(m_directory.path()).error().code, ErrorCode::Unavailable);
        QCOMPARE(writePrivateFile(m_directory.filePath(u"no/such/place"_s), "x").error().code,
                 ErrorCode::Unavailable);
    }

    void aDirectoryIsMadePrivate()
    {
        const QString path = m_directory.filePath(u"private"_s);
        QVERIFY(makePrivateDirectory(path).has_value());
        QCOMPARE(rightsOf(path), ownersFile | QFile::ExeOwner);
        QVERIFY(QFile::setPermissions(path, rightsOf(path) | QFile::ReadOther | QFile::ExeOther));
        QVERIFY(makePrivateDirectory(path).has_value());
        QCOMPARE(rightsOf(path), ownersFile | QFile::ExeOwner);
        QVERIFY(!makePrivateDirectory(m_directory.filePath(u"a/b"_s)).has_value());
    }
};

QTEST_APPLESS_MAIN(TestPrivateFile)
#include "tst_private_file.moc"
