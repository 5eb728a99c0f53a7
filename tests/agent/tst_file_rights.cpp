// Replacing a secret keeps the set of users who can read it, even if the agent cannot change the
// owner.
#include "agent/file/file_rights.h"

#include <array>
#include <fcntl.h>
#include <grp.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using sb::agent::keepReaders;

namespace {

constexpr uid_t agent = 5000;
constexpr gid_t shared = 6000;
constexpr gid_t foreign = 7000;
constexpr uid_t nobody = 65534;
constexpr gid_t nogroup = 65534;

/// Entry of an access control list (linux/posix_acl_xattr.h).
struct Entry
{
    quint16 tag;
    quint16 rights;
    quint32 id;
};

/// The user 7000 can read, the owner's group cannot.
struct AccessList
{
    quint32 version = 2;
    std::array<Entry, 5> entries{{{.tag = 1, .rights = 6, .id = ~0U},
                                  {.tag = 2, .rights = 4, .id = foreign},
                                  {.tag = 4, .rights = 0, .id = ~0U},
                                  {.tag = 0x10, .rights = 4, .id = ~0U},
                                  {.tag = 0x20, .rights = 0, .id = ~0U}}};
};

constexpr const char *accessList = "system.posix_acl_access";

/// Runs as a process of user 5000 that is also in the groups 6000 and 65534.
bool keptByAgent(int made, int directory)
{
    const pid_t child = ::fork();
    if (child == 0) {
        const std::array groups{shared, nogroup};
        const bool isAgent = ::setgroups(groups.size(), groups.data()) == 0 &&
                             ::setgid(agent) == 0 && ::setuid(agent) == 0;
        ::_exit(isAgent && keepReaders(made, directory, "old") ? 0 : 1);
    }
    int status = -1;
    return ::waitpid(child, &status, 0) == child && status == 0;
}

} // namespace

class TestFileRights : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<QTemporaryDir> m_dir;
    int m_directory = -1;
    int m_made = -1;

    int makeFile(const char *name, uid_t owner, gid_t group, mode_t mode) const
    {
        const int file = ::openat(m_directory, name, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
        if (::fchown(file, owner, group) != 0 || ::fchmod(file, mode) != 0)
            qFatal("cannot prepare %s", name);
        return file;
    }

private Q_SLOTS:

    void init()
    {
        if (::geteuid() != 0)
            QSKIP("needs root, to make files of others");
        m_dir = std::make_unique<QTemporaryDir>();
        ::chmod(QFile::encodeName(m_dir->path()).constData(), 0755);
        m_directory = ::open(QFile::encodeName(m_dir->path()).constData(),
                             O_RDONLY | O_DIRECTORY | O_CLOEXEC);
        m_made = makeFile("made", agent, agent, 0600);
    }

    void cleanup()
    {
        ::close(m_made);
        ::close(m_directory);
    }

    void groupAndModeArePreservedWherePossible_data()
    {
        QTest::addColumn<uint>("owner");
        QTest::addColumn<uint>("group");
        QTest::addColumn<int>("mode");
        QTest::addColumn<bool>("isKept");
        QTest::addColumn<int>("newMode");
        QTest::newRow("its own") << agent << agent << 0600 << true << 0600;
        QTest::newRow("a group it belongs to") << agent << shared << 0640 << true << 0640;
        QTest::newRow("another's, for the group") << 0U << shared << 0640 << true << 0640;
        QTest::newRow("everybody's") << 0U << foreign << 0664 << true << 0644;
        QTest::newRow("a strange group's") << agent << foreign << 0640 << false << 0600;
        QTest::newRow("an owner outside the group") << nobody << shared << 0640 << false << 0600;
        QTest::newRow("an owner in the group") << nobody << nogroup << 0640 << true << 0640;
        QTest::newRow("an unknown owner") << foreign << agent << 0640 << false << 0600;
        QTest::newRow("an unknown owner's own group") << shared << shared << 0640 << true << 0640;
        QTest::newRow("an unknown owner, for everybody")
            << foreign << agent << 0644 << true << 0644;
    }

    void groupAndModeArePreservedWherePossible()
    {
        QFETCH(uint, owner);
        QFETCH(uint, group);
        QFETCH(int, mode);
        QFETCH(bool, isKept);
        QFETCH(int, newMode);
        ::close(makeFile("old", owner, group, static_cast<mode_t>(mode)));
        QCOMPARE(keptByAgent(m_made, m_directory), isKept);
        struct stat facts = {};
        QCOMPARE(::fstat(m_made, &facts), 0);
        QCOMPARE(static_cast<int>(facts.st_mode & 07777), newMode);
        QCOMPARE(facts.st_uid, agent);
        if (isKept)
            QCOMPARE(facts.st_gid, group == foreign ? agent : group);
    }

    void aclIsPreserved()
    {
        const int old = makeFile("old", agent, agent, 0600);
        const AccessList list;
        if (::fsetxattr(old, accessList, &list, sizeof list, 0) != 0)
            QSKIP("this file system keeps no access lists");
        QVERIFY(keptByAgent(m_made, m_directory));
        AccessList kept{.version = 0, .entries = {}};
        QCOMPARE(::fgetxattr(m_made, accessList, &kept, sizeof kept), ssize_t{sizeof kept});
        QCOMPARE(std::memcmp(&kept, &list, sizeof list), 0);
        ::close(old);
    }

    void newFileIsAccessibleOnlyToOwner()
    {
        QVERIFY(keptByAgent(m_made, m_directory));
        struct stat facts = {};
        QCOMPARE(::fstat(m_made, &facts), 0);
        QCOMPARE(static_cast<int>(facts.st_mode & 07777), 0600);
    }
};

QTEST_GUILESS_MAIN(TestFileRights)
#include "tst_file_rights.moc"
