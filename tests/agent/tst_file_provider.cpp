// Secrets as files: never outside the root, never partly written, and never over a concurrent
// change.
#include "agent/file/file_provider.h"

#include <array>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <thread>
#include <unistd.h>
#include <vector>

#include <QDir>
#include <QFile>
#include <QJsonObject>
#include <QScopedValueRollback>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using agent::FileProvider;
using agent::Target;
using core::ErrorCode;
using core::SecretBytes;

namespace {

constexpr auto ownersFile = QFile::ReadOwner | QFile::WriteOwner;

/// While this is true, directories cannot be synced, as if their file system had become read-only.
bool isSyncBroken = false;
/// While this is true, a rename takes no flags, as on NFS.
bool isRenamePlain = false;

QFile::Permissions rightsOf(const QString &path)
{
    return QFile::permissions(path) & QFile::Permissions::fromInt(0x7077);
}

QByteArray contentOf(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : "there is no file"_ba;
}

void write(const QString &path, const QByteArray &content)
{
    QFile file(path);
    if (!file.open(QIODevice::WriteOnly) || file.write(content) != content.size())
        qFatal("cannot write %s", qPrintable(path));
}

QByteArray textOf(const SecretBytes &bytes)
{
    return QByteArray::fromStdString(std::string(bytes.view()));
}

/// Increments the number in the secret and retries after each conflict.
void count(FileProvider &provider, const Target &target)
{
    for (;;) {
        const auto before = provider.read(target, {});
        if (!before)
            return;
        const QByteArray next = QByteArray::number(textOf(before->content).toInt() + 1);
        const auto written =
            provider.write(target, *before, SecretBytes::copyOf(next.toStdString()), {});
        if (written || written.error().code != ErrorCode::Conflict)
            return;
    }
}

/// While this object exists, the process runs as a user who can read `root` but not write there.
class ForeignUser
{
public:
    explicit ForeignUser(const QString &root)
    {
        constexpr uid_t nobody = 65534;
        ::chmod(QFile::encodeName(root).constData(), m_user == 0 ? 0755 : 0555);
        if (m_user == 0 && ::seteuid(nobody) != 0)
            qFatal("cannot become another user");
        m_root = root;
    }

    ForeignUser(const ForeignUser &) = delete;
    ForeignUser &operator=(const ForeignUser &) = delete;

    ~ForeignUser()
    {
        if (m_user == 0 && ::seteuid(m_user) != 0)
            qFatal("cannot become root again");
        ::chmod(QFile::encodeName(m_root).constData(), 0755);
    }

private:
    const uid_t m_user = ::geteuid();
    QString m_root;
};

} // namespace

/// Replaces the function of the C library in this program.
extern "C" int fsync(int file)
{
    struct stat facts = {};
    if (isSyncBroken && ::fstat(file, &facts) == 0 && S_ISDIR(facts.st_mode)) {
        errno = EROFS;
        return -1;
    }
    return static_cast<int>(::syscall(SYS_fsync, file));
}

/// Replaces the function of the C library in this program.
extern "C" int renameat2(int from, const char *oldName, int to, const char *newName,
                         unsigned flags) noexcept
{
    if (isRenamePlain && flags != 0) {
        errno = EINVAL;
        return -1;
    }
    return static_cast<int>(::syscall(SYS_renameat2, from, oldName, to, newName, flags));
}

class TestFileProvider : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<QTemporaryDir> m_root;

    [[nodiscard]] QString path(const QString &name) const { return m_root->filePath(name); }

    /// Lists as the agent's user, who cannot read everything.
    [[nodiscard]] core::Result<std::vector<agent::ListedSecret>>
    listed(const agent::ListTarget &target = {}) const
    {
        const ForeignUser nobody(m_root->path());
        return FileProvider(m_root->path()).list(target, {});
    }

    void makeShutDirectory(const QString &name) const
    {
        const QByteArray made = QFile::encodeName(path(name));
        if (!QDir(m_root->path()).mkpath(name) || ::chmod(made.constData(), 0) != 0)
            qFatal("cannot make %s", made.constData());
    }

private Q_SLOTS:

    void init() { m_root = std::make_unique<QTemporaryDir>(); }

    /// The application that reads the file runs as another user.
    void writePreservesOwnerAndMode()
    {
        FileProvider provider(m_root->path());
        const Target target{.secretRef = u"app"_s};
        const QByteArray file = QFile::encodeName(path(u"app.json"_s));
        QVERIFY(provider.write(target, {}, SecretBytes::copyOf("{}"), {}).has_value());
        QCOMPARE(::chmod(file.constData(), 0644), 0);
        constexpr uid_t other = 65534;
        const bool mayGive = ::geteuid() == 0;
        if (mayGive)
            QCOMPARE(::chown(file.constData(), other, other), 0);
        const auto before = provider.read(target, {});
        QVERIFY(provider.write(target, *before, SecretBytes::copyOf("[]"), {}).has_value());
        struct stat facts = {};
        QCOMPARE(::stat(file.constData(), &facts), 0);
        QCOMPARE(int(facts.st_mode & 07777), 0644);
        QCOMPARE(facts.st_uid, mayGive ? other : ::geteuid());
    }

    void secretOverReadSizeLimitIsNotWritten()
    {
        FileProvider provider(m_root->path());
        const auto written =
            provider.write({.secretRef = u"huge"_s}, {}, SecretBytes(64 * 1024 * 1024 + 1), {});
        QVERIFY(!written && !written.error().mayHaveWritten);
        QCOMPARE(written.error().code, ErrorCode::InvalidValue);
        QVERIFY(!QFile::exists(path(u"huge.json"_s)));
    }

    void deletedFileIsHiddenAndKeepsItsPermissions()
    {
        FileProvider provider(m_root->path());
        const Target target{.secretRef = u"app/db"_s, .deleteRequestId = QUuid::createUuid()};
        const QString deleted =
            u"app/.deleted-"_s + target.deleteRequestId.toString(QUuid::WithoutBraces);
        QVERIFY(provider.write(target, {}, SecretBytes::copyOf("[1]"), {}).has_value());
        const auto rights = ownersFile | QFile::ReadGroup;
        QVERIFY(QFile::setPermissions(path(u"app/db.json"_s), rights));
        QVERIFY(provider.remove(target, provider.read(target, {}).value(), {}).has_value());
        QCOMPARE(rightsOf(path(deleted)), rights);

        const auto found = provider.list(
            {.leaveOut = [](const QString &ref, const QString &) { QFAIL(qPrintable(ref)); }}, {});
        QVERIFY(found && found->empty());
        for (const QString &ref :
             {deleted, QString(deleted + u"/x"_s), QString(deleted + QChar(0))}) {
            const auto read = provider.read({.secretRef = ref}, {});
            QVERIFY(!read || !read->exists);
            QCOMPARE(
                provider.write({.secretRef = ref}, {}, SecretBytes::copyOf("{}"), {}).has_value(),
                ref == deleted);
        }
        QCOMPARE(contentOf(path(deleted)), "[1]");
        QVERIFY(provider.restore(target, provider.read(target, {}).value(), {}).has_value());
        QCOMPARE(contentOf(path(u"app/db.json"_s)), "[1]");
        QCOMPARE(rightsOf(path(u"app/db.json"_s)), rights);
        QVERIFY(!QFile::exists(path(deleted)));
    }

    void deleteAndRestorePreserveConcurrentUnlockedWrites_data()
    {
        QTest::addColumn<bool>("isNfs");
        QTest::newRow("local") << false;
        QTest::newRow("NFS") << true;
    }

    void deleteAndRestorePreserveConcurrentUnlockedWrites()
    {
        QFETCH(bool, isNfs);
        const QScopedValueRollback plain(isRenamePlain, isNfs);
        FileProvider provider(m_root->path());
        const QString file = path(u"db.json"_s);
        const Target target{.secretRef = u"db"_s, .deleteRequestId = QUuid::createUuid()};
        const auto writtenAtLastMoment = [&](const QByteArray &content) {
            Target raced = target;
            raced.holdsClaim = [=] {
                write(file, content);
                const std::array<timespec, 2> longAgo{};
                return ::utimensat(AT_FDCWD, qPrintable(file), longAgo.data(), 0) == 0;
            };
            return raced;
        };
        write(file, "[1]");
        const auto removed =
            provider.remove(writtenAtLastMoment("[2]"), provider.read(target, {}).value(), {});
        QVERIFY(!removed && !removed.error().mayHaveWritten);
        QCOMPARE(contentOf(file), "[2]");

        QVERIFY(provider.remove(target, provider.read(target, {}).value(), {}).has_value());
        const auto restored =
            provider.restore(writtenAtLastMoment("[3]"), provider.read(target, {}).value(), {});
        QVERIFY(!restored && !restored.error().mayHaveWritten);
        // The new file has the time of the deleted one, as after `cp -p`.
        QVERIFY(!provider.remove(target, provider.read(target, {}).value(), {}));
        QCOMPARE(contentOf(file), "[3]");
        QVERIFY(QFile::remove(file));
        QVERIFY(provider.restore(target, provider.read(target, {}).value(), {}).has_value());
        QCOMPARE(contentOf(file), "[2]");
    }

    void deleteIsAbortedIfClaimIsLost()
    {
        FileProvider provider(m_root->path());
        const Target target{.secretRef = u"db"_s,
                            .holdsClaim = [] { return false; },
                            .deleteRequestId = QUuid::createUuid()};
        write(path(u"db.json"_s), "[1]");
        QCOMPARE(provider.remove(target, provider.read(target, {}).value(), {}).error().code,
                 ErrorCode::ClaimLost);
        QCOMPARE(contentOf(path(u"db.json"_s)), "[1]");
    }

    /// These names belong to the lock, to bundles and to temporary files.
    void directoryNamesThatCollideWithFileNamesAreRejected()
    {
        FileProvider provider(m_root->path());
        for (const QString &ref : {u".lock/x"_s, u"svc.json/x"_s, u".svc.json.new/x"_s}) {
            const auto written =
                provider.write({.secretRef = ref}, {}, SecretBytes::copyOf("{}"), {});
            QCOMPARE(written.error().code, ErrorCode::InvalidValue);
        }
        for (const QString &ref : {u".lock"_s, u"svc"_s, u".svc.json.new"_s})
            QVERIFY(provider.write({.secretRef = ref}, {}, SecretBytes::copyOf("{}"), {}));
    }

    /// Every file system has this directory at its top. Only root can read it.
    void listingSkipsLostAndFoundDirectory()
    {
        makeShutDirectory(u"lost+found"_s);
        write(path(u"app.json"_s), "{}");
        const auto found = listed();
        QVERIFY2(found.has_value(), found ? "" : qPrintable(found.error().message));
        QCOMPARE(found->size(), 1U);
        QCOMPARE(found->front().secretRef, u"app"_s);
    }

    /// The other secrets are still listed.
    void unreadableDirectoryIsSkippedAndReported()
    {
        makeShutDirectory(u"team/shut"_s);
        write(path(u"team/app.json"_s), "{}");
        ::chmod(QFile::encodeName(path(u"team"_s)).constData(), 0755);
        QStringList leftOut;
        const auto found = listed({.leaveOut = [&](const QString &ref, const QString &why) {
            leftOut.append(ref + u": "_s + why);
        }});
        QVERIFY2(found.has_value(), found ? "" : qPrintable(found.error().message));
        QCOMPARE(found->size(), 1U);
        QCOMPARE(leftOut, QStringList{u"team/shut/: permission denied"_s});
    }

    /// The operator must fix a problem that affects every secret. Approved work waits until then.
    void unusableRootDirectoryIsReportedAsStoreProblem()
    {
        FileProvider provider(m_root->path());
        QVERIFY(provider.probe({}).has_value());
        QVERIFY(provider.probeWriting({}).has_value());
        QCOMPARE(QDir(m_root->path()).entryList(QDir::Files | QDir::Hidden),
                 QStringList{u".lock"_s});
        const Target target{.secretRef = u"team/app"_s};
        const auto isReported = [&](const char *cause) {
            const std::vector<core::Error> troubles{
                provider.probeWriting({}).error(),
                provider.write(target, {}, SecretBytes::copyOf("{}"), {}).error()};
            return std::all_of(troubles.begin(), troubles.end(), [&](const core::Error &error) {
                return agent::isStoreTrouble(error) && error.message.contains(m_root->path()) &&
                       error.message.contains(QLatin1StringView(cause));
            });
        };
        {
            const ForeignUser nobody(m_root->path());
            QVERIFY(isReported("Make that user the owner"));
            QVERIFY(agent::isWriteTrouble(provider.probeWriting({}).error()));
            QVERIFY2(provider.probe({}).has_value(), "it can be read");
        }
        QVERIFY(QDir().rename(m_root->path(), m_root->path() + u".away"_s));
        QVERIFY(isReported("Check its mount"));
        QVERIFY(!agent::isWriteTrouble(provider.probe({}).error()));
        QVERIFY(agent::isStoreTrouble(provider.read(target, {}).error()));
        QVERIFY(agent::isStoreTrouble(provider.list({}, {}).error()));
        QVERIFY(QDir().rename(m_root->path() + u".away"_s, m_root->path()));
        QVERIFY(provider.write(target, {}, SecretBytes::copyOf("{}"), {}).has_value());
    }

    void writeCreatesAndReplacesSecretFile()
    {
        FileProvider provider(m_root->path());
        const Target target{.secretRef = u"team/web/app"_s};
        const auto none = provider.read(target, {});
        QVERIFY(none.has_value() && !none->exists);
        QVERIFY(provider.write(target, *none, SecretBytes::copyOf("{}"), {}).has_value());
        QCOMPARE(rightsOf(path(u"team/web/app.json"_s)), QFile::Permissions(ownersFile));
        QCOMPARE(rightsOf(path(u"team/web"_s)), ownersFile | QFile::ExeOwner);

        const auto some = provider.read(target, {});
        QCOMPARE(textOf(some->content), "{}"_ba);
        QVERIFY(provider.write(target, *some, SecretBytes::copyOf("[]"), {}).has_value());
        QCOMPARE(contentOf(path(u"team/web/app.json"_s)), "[]"_ba);
        // No other file remains in the directory.
        QCOMPARE(QDir(path(u"team/web"_s))
                     .entryList(QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot),
                 QStringList{u"app.json"_s});
    }

    /// A fault is a refusal only as long as the file is the old one.
    void writeErrorReportsWhetherFileMayHaveBeenWritten()
    {
        FileProvider provider(m_root->path());
        const Target target{.secretRef = u"app"_s};
        const int lock =
            ::open(QFile::encodeName(path(u".lock"_s)).constData(), O_RDWR | O_CREAT, 0600);
        QCOMPARE(::flock(lock, LOCK_EX), 0);
        std::stop_source stopped;
        stopped.request_stop();
        const auto refused =
            provider.write(target, {}, SecretBytes::copyOf("{}"), stopped.get_token());
        QCOMPARE(::close(lock), 0);
        QCOMPARE(refused.error().code, ErrorCode::Unavailable);
        QVERIFY(!refused.error().mayHaveWritten);

        isSyncBroken = true;
        const auto lost = provider.write(target, {}, SecretBytes::copyOf("{}"), {});
        isSyncBroken = false;
        QCOMPARE(lost.error().code, ErrorCode::Unavailable);
        QVERIFY(lost.error().mayHaveWritten);
        QCOMPARE(contentOf(path(u"app.json"_s)), "{}"_ba);
    }

    void aChangedSecretIsNotOverwritten_data()
    {
        QTest::addColumn<QByteArray>("seen");
        QTest::addColumn<QByteArray>("now");
        QTest::newRow("another content") << "1"_ba
                                         << "2"_ba;
        QTest::newRow("made meanwhile") << QByteArray() << "2"_ba;
        QTest::newRow("removed meanwhile") << "1"_ba << QByteArray();
    }

    void aChangedSecretIsNotOverwritten()
    {
        QFETCH(QByteArray, seen);
        QFETCH(QByteArray, now);
        const Target target{.secretRef = u"app"_s};
        const QString file = path(u"app.json"_s);
        if (!seen.isNull())
            write(file, seen);
        FileProvider provider(m_root->path());
        const auto before = provider.read(target, {});
        QCOMPARE(before->exists, !seen.isNull());
        QFile::remove(file);
        if (!now.isNull())
            write(file, now);
        const auto written = provider.write(target, *before, SecretBytes::copyOf("3"), {});
        QCOMPARE(written.error().code, ErrorCode::Conflict);
        QCOMPARE(contentOf(file), now.isNull() ? "there is no file"_ba : now);
    }

    void concurrentWritersDoNotLoseUpdates()
    {
        // Threads of one agent, and a second provider with the same root.
        const Target target{.secretRef = u"team/number"_s};
        FileProvider first(m_root->path());
        FileProvider second(m_root->path());
        constexpr int racers = 8;
        constexpr int rounds = 25;
        {
            std::vector<std::jthread> threads;
            for (int racer = 0; racer < racers; ++racer)
                threads.emplace_back([&, racer] {
                    for (int round = 0; round < rounds; ++round)
                        count(racer % 2 == 0 ? first : second, target);
                });
        }
        QCOMPARE(textOf(first.read(target, {})->content).toInt(), racers * rounds);
    }

    void killedWriterLeavesNoPartialFileOrStaleLock()
    {
        const Target target{.secretRef = u"app"_s};
        const std::string big(2'000'000, 'x');
        write(path(u"app.json"_s), QByteArray::fromStdString(big));
        for (int round = 0; round < 20; ++round) {
            const pid_t writer = ::fork();
            if (writer == 0) {
                // It would write for ever if the test were interrupted.
                ::prctl(PR_SET_PDEATHSIG, SIGKILL);
                FileProvider provider(m_root->path());
                for (char letter = 'a';; letter = letter == 'z' ? 'a' : char(letter + 1)) {
                    const auto before = provider.read(target, {});
                    (void)provider.write(target, *before,
                                         SecretBytes::copyOf(std::string(big.size(), letter)), {});
                }
            }
            QTest::qSleep(5 + round % 7 * 3);
            ::kill(writer, SIGKILL);
            ::waitpid(writer, nullptr, 0);
            const QByteArray content = contentOf(path(u"app.json"_s));
            QCOMPARE(content.size(), qsizetype(big.size()));
            QCOMPARE(content, QByteArray(content.size(), content.at(0)));
        }
        FileProvider provider(m_root->path());
        const auto before = provider.read(target, {});
        QVERIFY(provider.write(target, *before, SecretBytes::copyOf("{}"), {}).has_value());
        QCOMPARE(QDir(m_root->path())
                     .entryList(QDir::Files | QDir::Hidden, QDir::Name)
                     .filter(u".new"_s),
                 QStringList());
    }

    void invalidRefsAndPathsOutsideRootAreRejected_data()
    {
        QTest::addColumn<QString>("ref");
        for (const char *ref : {"../outside", "a/../../outside", "/etc/passwd", "..", ".", "",
                                "a//b", "a/", "linked/app", "link", "team/link"})
            QTest::addRow("'%s'", ref) << QString::fromLatin1(ref);
        QTest::newRow("NUL") << u"a"_s + QChar(0) + u"b"_s;
        QTest::newRow("a name too long") << QString(300, u'a');
        QTest::newRow("a directory") << u"directory"_s;
        QTest::newRow("a pipe") << u"pipe"_s;
    }

    void invalidRefsAndPathsOutsideRootAreRejected()
    {
        QFETCH(QString, ref);
        const QTemporaryDir outside;
        const QString prey = outside.filePath(u"app.json"_s);
        write(prey, "outside");
        QVERIFY(QFile::link(outside.path(), path(u"linked"_s)));
        QVERIFY(QFile::link(prey, path(u"link.json"_s)));
        QVERIFY(QDir(m_root->path()).mkdir(u"team"_s));
        QVERIFY(QFile::link(prey, path(u"team/link.json"_s)));
        QVERIFY(QDir(m_root->path()).mkdir(u"directory.json"_s));
        QCOMPARE(::mkfifo(QFile::encodeName(path(u"pipe.json"_s)).constData(), 0600), 0);

        FileProvider provider(m_root->path());
        const Target target{.secretRef = ref};
        const auto read = provider.read(target, {});
        QVERIFY(!read.has_value());
        QCOMPARE(read.error().code, ErrorCode::InvalidValue);
        const auto written = provider.write(target, {}, SecretBytes::copyOf("mine"), {});
        QVERIFY(!written.has_value());
        QCOMPARE(written.error().code, ErrorCode::InvalidValue);
        QCOMPARE(contentOf(prey), "outside"_ba);
        QCOMPARE(QDir(outside.path()).entryList(QDir::Files).size(), 1);
    }

    void providerOptionsInJobAreRejected()
    {
        FileProvider provider(m_root->path());
        const auto read =
            provider.read({.secretRef = u"app"_s, .config = {{u"root"_s, u"/etc"_s}}}, {});
        QCOMPARE(read.error().code, ErrorCode::InvalidValue);
    }

    void cancelledWriteDoesNotCreateFile()
    {
        FileProvider provider(m_root->path());
        std::stop_source stop;
        stop.request_stop();
        QVERIFY(
            !provider.write({.secretRef = u"app"_s}, {}, SecretBytes::copyOf("1"), stop.get_token())
                 .has_value());
        QVERIFY(!QFile::exists(path(u"app.json"_s)));
    }
};

QTEST_GUILESS_MAIN(TestFileProvider)
#include "tst_file_provider.moc"
