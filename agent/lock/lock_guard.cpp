#include "agent/lock/lock_guard.h"

#include "agent/providers/provider.h"
#include "shared/lock/lock_yaml.h"

#include <algorithm>

#include <QDir>
#include <QFileInfo>
#include <QScopeGuard>

namespace sb::agent {

using namespace Qt::StringLiterals;
using core::Result;

namespace {

/// True if `path` is inside `root`. For a link, both its own location and its target count.
bool isInside(const QString &path, const QString &root)
{
    QString folder = QDir(root).canonicalPath();
    if (path.isEmpty() || root.isEmpty() || folder.isEmpty())
        return false;
    if (!folder.endsWith(u'/'))
        folder += u'/';
    const QFileInfo file(path);
    return QString(file.absoluteDir().canonicalPath() + u'/').startsWith(folder) ||
           file.canonicalFilePath().startsWith(folder);
}

} // namespace

LockGuard::LockGuard(const AgentConfig &config, QByteArray publicKey)
    : m_config(config), m_publicKey(std::move(publicKey)),
      m_journal(config.journalFile.isEmpty() ? nullptr
                                             : std::make_unique<Journal>(config.journalFile))
{}

Result<void> LockGuard::checkOutsideFileRoots() const
{
    QStringList roots{m_config.fileRoot};
    for (const StoreSettings &store : m_config.more)
        roots.append(store.fileRoot);
    for (const QString &root : std::as_const(roots)) {
        for (const QString &path :
             {m_config.lockFile, m_config.journalFile, m_config.privateKeyFile}) {
            if (isInside(path, root))
                return placeTrouble(
                    u"%1 is inside SB_FILE_ROOT, where jobs read and write. Move it out of %2."_s
                        .arg(path, root));
        }
    }
    return {};
}

Result<lock::LockFile> LockGuard::current()
{
    if (const auto outside = checkOutsideFileRoots(); !outside)
        return core::failure(outside);
    auto file = lock::readLockFile(m_config.lockFile);
    if (!file)
        return placeTrouble(file.error().message);
    if (!file->agent.isEmpty() && file->agent != m_publicKey)
        return placeTrouble(
            u"“agent” in %1 does not match this agent's key. Set SB_AGENT_PRIVATE_KEY_FILE and use "
            u"the output of “sb-agent --print-key”."_s.arg(m_config.lockFile));
    if (!m_journal && file->hasLockedPlace())
        return placeTrouble(
            u"%1 contains a locked location, so the agent requires --journal FILE."_s.arg(
                m_config.lockFile));
    if (const auto working = m_journal ? m_journal->check() : Result<void>(); !working)
        return core::failure(working);
    return file;
}

void LockGuard::runAlone(const api::Location &secret, const std::stop_token &stop,
                         const std::function<void()> &work)
{
    std::unique_lock held(m_mutex);
    if (!m_freed.wait(held, stop, [&] { return !std::ranges::contains(m_busy, secret); }))
        return;
    m_busy.push_back(secret);
    held.unlock();
    const auto freeSecret = qScopeGuard([&] {
        held.lock();
        std::erase(m_busy, secret);
        m_freed.notify_all();
    });
    work();
}

} // namespace sb::agent
