#include "server/commands/private_cluster.h"

#include "server/commands/postgres_programs.h"

#include <cerrno>
#include <csignal>
#include <cstring>
#include <fcntl.h>
#include <grp.h>
#include <libpq-fe.h>
#include <memory>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <thread>
#include <unistd.h>

#include <QDeadlineTimer>
#include <QDir>
#include <QFile>
#include <QLoggingCategory>
#include <QTimer>
#include <QUrl>

namespace sb::cluster {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// The child process has the cluster directory open under this descriptor.
constexpr int childDescriptor = 64;
/// A socket path is limited to 107 bytes, and the socket's file name needs 16 of them.
constexpr qsizetype maxSocketDirectoryLength = 88;
constexpr auto startDeadline = 60s;
constexpr auto restartPause = 1s;
/// PostgreSQL reserves some files for itself and needs about 48 for tables.
constexpr rlim_t minFiles = 128;

Q_LOGGING_CATEGORY(clusterLog, "sb.cluster")

QString childPath(const QString &name)
{
    return u"/proc/self/fd/%1/%2"_s.arg(childDescriptor).arg(name);
}

} // namespace

PrivateCluster::PrivateCluster(QString directory) : m_directory(std::move(directory))
{}

PrivateCluster::~PrivateCluster()
{
    stop();
    if (m_descriptor >= 0)
        ::close(m_descriptor);
}

const QString &PrivateCluster::owner()
{
    static const QString name = u"sb_owner"_s;
    return name;
}

void PrivateCluster::start()
{
    rlimit files = {};
    if (::getrlimit(RLIMIT_NOFILE, &files) == 0 && files.rlim_cur < minFiles)
        throw ClusterError(
            u"PostgreSQL needs %1 open files, but the limit is %2 (ulimit -n)."_s.arg(minFiles).arg(
                files.rlim_cur));
    prepareDirectory();
    if (!QFile::exists(m_directory + u"/data/PG_VERSION"_s))
        initialise();
    chooseSocketPath();

    // Retry, because after a server crash, the old PostgreSQL process needs a moment to exit.
    const QDeadlineTimer deadline(startDeadline);
    do {
        launch();
        if (waitUntilReady())
            return;
        std::this_thread::sleep_for(200ms);
    } while (!deadline.hasExpired());
    throw ClusterError(u"PostgreSQL failed to start:\n"_s + logTail());
}

void PrivateCluster::keepRunning()
{
    QObject::connect(&m_server, &QProcess::finished, &m_server, [this] {
        qCWarning(clusterLog, "PostgreSQL exited and is being restarted. See its log: %s",
                  qUtf8Printable(m_directory + u"/log"_s));
        QTimer::singleShot(restartPause, &m_server, [this] { launch(); });
    });
}

void PrivateCluster::prepareDirectory()
{
    const auto fail = [this](const char *what) {
        throw ClusterError(u"%1 %2: %3"_s.arg(QString::fromUtf8(what), m_directory,
                                              QString::fromUtf8(std::strerror(errno))));
    };
    const QByteArray path = QFile::encodeName(m_directory);
    if (::mkdir(path.constData(), 0700) != 0 && errno != EEXIST)
        fail("cannot create");
    if (m_descriptor >= 0)
        ::close(m_descriptor);
    m_descriptor = ::open(path.constData(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (m_descriptor < 0)
        fail("cannot open");
    const auto user = unprivilegedUser();
    if (user && ::fchown(m_descriptor, user->uid, user->gid) != 0)
        fail("cannot change the owner of");
    if (::fchmod(m_descriptor, 0700) != 0)
        fail("cannot set the mode of");
    if (::mkdirat(m_descriptor, "socket", 0700) != 0 && errno != EEXIST)
        fail("cannot create the socket directory in");
    if (user && ::fchownat(m_descriptor, "socket", user->uid, user->gid, AT_SYMLINK_NOFOLLOW) != 0)
        fail("cannot change the owner of the socket directory in");
}

void PrivateCluster::initialise()
{
    // An interrupted initdb leaves an incomplete cluster. So initdb writes to data.new, which is
    // renamed when it is complete.
    QDir(m_directory + u"/data.new"_s).removeRecursively();
    QProcess initdb;
    confine(initdb);
    initdb.setProcessChannelMode(QProcess::MergedChannels);
    initdb.start(postgresProgram(u"initdb"_s),
                 {u"-D"_s, childPath(u"data.new"_s), u"-U"_s, owner(), u"-A"_s, u"trust"_s, u"-E"_s,
                  u"UTF8"_s, u"--no-locale"_s, u"--data-checksums"_s});
    if (!initdb.waitForFinished(120'000) || initdb.exitStatus() != QProcess::NormalExit ||
        initdb.exitCode() != 0)
        throw ClusterError(u"initdb failed: "_s + QString::fromUtf8(initdb.readAll()));
    if (::renameat(m_descriptor, "data.new", m_descriptor, "data") != 0)
        throw ClusterError(u"cannot rename the new cluster: "_s +
                           QString::fromUtf8(std::strerror(errno)));
}

void PrivateCluster::launch()
{
    if (m_server.state() != QProcess::NotRunning)
        return;
    // PostgreSQL replaces a dead process's lock files, unless the process died before writing to
    // them. So we remove empty ones ourselves.
    for (const char *name : {"data/postmaster.pid", "socket/.s.PGSQL.5432.lock"}) {
        struct stat status = {};
        if (::fstatat(m_descriptor, name, &status, AT_SYMLINK_NOFOLLOW) == 0 &&
            status.st_size == 0 && ::unlinkat(m_descriptor, name, 0) != 0)
            qCWarning(clusterLog, "cannot remove the empty %s: %s", name, std::strerror(errno));
    }
    confine(m_server);
    m_server.setStandardOutputFile(QProcess::nullDevice());
    m_server.setStandardErrorFile(m_directory + u"/log"_s);
    m_server.start(postgresProgram(u"postgres"_s),
                   {u"-D"_s, childPath(u"data"_s), u"-k"_s, childPath(u"socket"_s), u"-c"_s,
                    u"listen_addresses="_s, u"-c"_s, u"max_connections=100"_s, u"-c"_s,
                    u"shared_buffers=64MB"_s, u"-c"_s, u"log_statement=none"_s, u"-c"_s,
                    u"log_min_error_statement=panic"_s, u"-c"_s, u"log_parameter_max_length=0"_s});
    m_server.waitForStarted();
}

bool PrivateCluster::waitUntilReady()
{
    const QByteArray target = url(owner(), u"postgres"_s).toUtf8();
    const QDeadlineTimer deadline(startDeadline);
    while (m_server.state() != QProcess::NotRunning && !deadline.hasExpired()) {
        const std::unique_ptr<PGconn, decltype(&PQfinish)> connection(
            PQconnectdb(target.constData()), &PQfinish);
        // An old postmaster may still accept connections on the socket while the new one fails to
        // get its lock, so also check that our process keeps running.
        if (PQstatus(connection.get()) == CONNECTION_OK && !m_server.waitForFinished(100))
            return true;
        m_server.waitForFinished(50);
    }
    return false;
}

void PrivateCluster::stop()
{
    QObject::disconnect(&m_server, &QProcess::finished, nullptr, nullptr);
    if (m_server.state() == QProcess::NotRunning)
        return;
    // SIGINT is PostgreSQL's fast shutdown: it disconnects clients and closes its files.
    ::kill(static_cast<pid_t>(m_server.processId()), SIGINT);
    if (!m_server.waitForFinished(10'000)) {
        m_server.kill();
        m_server.waitForFinished(5'000);
    }
}

void PrivateCluster::chooseSocketPath()
{
    m_socketPath = m_directory + u"/socket"_s;
    // libpq treats a comma as a separator between hosts.
    if (QFile::encodeName(m_socketPath).size() <= maxSocketDirectoryLength &&
        !m_socketPath.contains(u','))
        return;
    const QString link = m_link.filePath(u"s"_s);
    QFile::remove(link); // left by an earlier start
    if (!m_link.isValid() || !QFile::link(m_socketPath, link))
        throw ClusterError(u"cannot create a short link to %1"_s.arg(m_socketPath));
    m_socketPath = link;
}

QString PrivateCluster::url(const QString &role, const QString &database) const
{
    const QString host = QString::fromLatin1(QUrl::toPercentEncoding(m_socketPath));
    return u"postgresql://%1@/%2?host=%3"_s.arg(role, database, host);
}

/// Runs the child as the unprivileged user with a minimal environment. The child ends when this
/// program ends, even after a crash.
void PrivateCluster::confine(QProcess &process) const
{
    QProcessEnvironment environment;
    environment.insert(u"PATH"_s, u"/usr/bin:/bin"_s);
    environment.insert(u"LC_ALL"_s, u"C"_s);
    environment.insert(u"TZ"_s, u"UTC"_s);
    process.setProcessEnvironment(environment);
    process.setWorkingDirectory(u"/"_s);
    const auto user = unprivilegedUser();
    process.setChildProcessModifier([user, descriptor = m_descriptor] {
        if (::dup2(descriptor, childDescriptor) < 0)
            ::_exit(126);
        if (user &&
            (::setgroups(0, nullptr) != 0 || ::setgid(user->gid) != 0 || ::setuid(user->uid) != 0))
            ::_exit(126);
        ::prctl(PR_SET_PDEATHSIG, SIGQUIT);
        // Ctrl+C in the terminal must reach only the server, which then stops the cluster itself.
        ::setpgid(0, 0);
        ::umask(077);
    });
}

QString PrivateCluster::logTail() const
{
    QFile log(m_directory + u"/log"_s);
    if (!log.open(QIODevice::ReadOnly))
        return log.errorString();
    return QString::fromUtf8(log.readAll().right(2000));
}

} // namespace sb::cluster
