#include "server/app/tls_reloader.h"

#include <sys/stat.h>

#include <QFile>
#include <QLoggingCategory>

namespace sb::app {

using namespace Qt::StringLiterals;

namespace {

Q_LOGGING_CATEGORY(tlsLog, "sb.tls")

/// Returns a stamp of the file. It changes when the file is written, replaced (also through a
/// symbolic link), or gets another owner or mode.
QString stampOf(const QString &path)
{
    struct stat facts = {};
    if (path.isEmpty() || ::stat(QFile::encodeName(path).constData(), &facts) != 0)
        return {};
    return u"%1.%2 %3 %4"_s.arg(facts.st_ctim.tv_sec)
        .arg(facts.st_ctim.tv_nsec)
        .arg(facts.st_ino)
        .arg(facts.st_size);
}

} // namespace

TlsReloader::TlsReloader(const config::TlsSettings &settings, metrics::Metrics &metrics,
                         std::chrono::milliseconds interval)
    : m_settings(settings), m_metrics(metrics)
{
    connect(&m_timer, &QTimer::timeout, this, &TlsReloader::reloadIfNeeded);
    m_timer.start(interval);
}

core::Result<QSslConfiguration> TlsReloader::load()
{
    m_stamps = stamps();
    const auto loaded = config::loadTls(m_settings);
    if (!loaded)
        return core::failure(loaded);
    m_metrics.setCertificateEnd(static_cast<double>(loaded->notAfter.toSecsSinceEpoch()));
    return loaded->configuration;
}

void TlsReloader::reload()
{
    const auto tls = load();
    m_isFailing = !tls;
    m_metrics.countTlsReload(tls.has_value());
    if (!tls) {
        qCCritical(tlsLog, "The new certificate cannot be used, so the old one is still in use: %s",
                   qPrintable(tls.error().message));
        return;
    }
    for (http::Server *server : m_servers)
        server->setTls(*tls);
    qCInfo(tlsLog, "Reloaded the certificate and key.");
}

void TlsReloader::reloadIfNeeded()
{
    // After a failure, retry even if the files are unchanged, because a certificate that wasn't
    // valid yet may have become valid.
    if (stamps() != m_stamps || (m_isFailing && config::loadTls(m_settings)))
        reload();
}

QStringList TlsReloader::stamps() const
{
    return {stampOf(m_settings.certificateFile), stampOf(m_settings.keyFile),
            stampOf(m_settings.agentIssuersFile)};
}

} // namespace sb::app

#include "moc_tls_reloader.cpp"
