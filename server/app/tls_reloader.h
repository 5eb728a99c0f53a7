// Loads the certificate and key of the listeners, and reloads them when the files change or on
// request. Open connections are not affected.
#pragma once

#include "server/config/server_config.h"
#include "server/config/tls_configuration.h"
#include "server/platform/http/server.h"
#include "server/platform/metrics/metrics.h"

#include <chrono>
#include <vector>

#include <QObject>
#include <QStringList>
#include <QTimer>

namespace sb::app {

class TlsReloader : public QObject
{
    Q_OBJECT

public:
    /// `metrics` must outlive this object. The files are checked for changes every `interval`.
    TlsReloader(const config::TlsSettings &settings, metrics::Metrics &metrics,
                std::chrono::milliseconds interval = std::chrono::seconds(5));

    /// Returns the TLS configuration for new listeners. Pass the listeners to keep() for later
    /// updates.
    [[nodiscard]] core::Result<QSslConfiguration> load();

    /// Updates `server` on every reload. `server` must outlive the last reload.
    void keep(http::Server &server) { m_servers.push_back(&server); }

    /// Reads the files and updates the listeners. An unusable certificate is logged and counted,
    /// and the old one stays active.
    void reload();

private:
    void reloadIfNeeded();
    [[nodiscard]] QStringList stamps() const;

    config::TlsSettings m_settings;
    metrics::Metrics &m_metrics;
    std::vector<http::Server *> m_servers;
    /// State of the files when they were last read.
    QStringList m_stamps;
    bool m_isFailing = false;
    QTimer m_timer;
};

} // namespace sb::app
