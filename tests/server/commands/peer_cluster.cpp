#include "tests/server/commands/peer_cluster.h"

#include "server/commands/postgres_programs.h"
#include "tests/support/deadline.h"
#include "tests/support/programs/serve_process.h"

#include <signal.h>
#include <sys/prctl.h>
#include <unistd.h>

#include <QFile>
#include <QTest>

namespace sb::test {

using namespace Qt::StringLiterals;

PeerCluster::PeerCluster() : m_dir(u"/tmp/sbp-XXXXXX"_s), m_port(freePort())
{
    if (const auto user = cluster::unprivilegedUser();
        user && ::chown(qUtf8Printable(m_dir.path()), user->uid, user->gid) != 0)
        qFatal("cannot hand over %s", qPrintable(m_dir.path()));
    QProcess initdb;
    runUnprivileged(initdb);
    initdb.setProcessChannelMode(QProcess::MergedChannels);
    initdb.start(cluster::postgresProgram(u"initdb"_s),
                 {u"-D"_s, m_dir.filePath(u"data"_s), u"--auth-local=peer"_s,
                  u"--auth-host=scram-sha-256"_s, u"-E"_s, u"SQL_ASCII"_s, u"--no-locale"_s,
                  u"--no-sync"_s});
    if (!initdb.waitForFinished(deadlineMs) || initdb.exitCode() != 0)
        qFatal("initdb: %s", initdb.readAll().constData());
}

PeerCluster::~PeerCluster()
{
    stop();
}

/// Runs the process as the user whose name the cluster's first role gets.
void PeerCluster::runUnprivileged(QProcess &process) const
{
    const auto user = cluster::unprivilegedUser();
    process.setChildProcessModifier([user] {
        if (user && (::setgid(user->gid) != 0 || ::setuid(user->uid) != 0))
            ::_exit(126);
        ::prctl(PR_SET_PDEATHSIG, SIGQUIT);
    });
}

void PeerCluster::stop()
{
    if (m_server.state() == QProcess::NotRunning)
        return;
    ::kill(static_cast<pid_t>(m_server.processId()), SIGINT);
    m_server.waitForFinished(deadlineMs);
}

void PeerCluster::start(const QByteArray &firstRule)
{
    stop();
    QFile given(m_dir.filePath(u"data/pg_hba.conf"_s));
    QFile rules(m_dir.filePath(u"rules"_s));
    if (!given.open(QIODevice::ReadOnly) || !rules.open(QIODevice::WriteOnly))
        qFatal("no pg_hba.conf");
    rules.write(firstRule + '\n' + given.readAll());
    rules.close();
    rules.setPermissions(QFile::ReadOwner | QFile::ReadGroup | QFile::ReadOther);
    runUnprivileged(m_server);
    m_server.setStandardOutputFile(QProcess::nullDevice());
    m_server.setStandardErrorFile(m_dir.filePath(u"log"_s));
    m_server.start(cluster::postgresProgram(u"postgres"_s),
                   {u"-D"_s, m_dir.filePath(u"data"_s), u"-k"_s, m_dir.path(), u"-p"_s,
                    QString::number(m_port), u"-c"_s, u"listen_addresses=127.0.0.1"_s, u"-c"_s,
                    u"hba_file="_s + rules.fileName(), u"-c"_s, u"fsync=off"_s});
    // PostgreSQL writes "ready" to this file when it accepts connections.
    const QString postmaster = m_dir.filePath(u"data/postmaster.pid"_s);
    const bool isReady = waitUntil([&] {
        QFile file(postmaster);
        return file.open(QIODevice::ReadOnly) && file.readAll().contains("\nready");
    });
    if (!isReady)
        qFatal("PostgreSQL does not start");
}

} // namespace sb::test
