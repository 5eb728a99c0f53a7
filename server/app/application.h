// The running server. This class creates and connects all its components.
#pragma once

#include "server/app/audit_metrics.h"
#include "server/app/change_signal.h"
#include "server/app/metrics_collector.h"
#include "server/app/service_set.h"
#include "server/app/tls_reloader.h"
#include "server/notifications/notification_outbox.h"
#include "server/notifications/notifier.h"
#include "server/platform/metrics/metrics.h"
#include "server/platform/sweepers/sweeper_runner.h"

#include <memory>
#include <stop_token>

#include <QObject>

namespace sb::app {

class Application : public QObject
{
    Q_OBJECT

public:
    /// `config` must be complete and valid. `config.databaseUrl` must use the server's own role.
    explicit Application(config::ServerConfig config);
    ~Application() override;

    /// Checks schema and keys, creates the first administrator if one is configured, listens, and
    /// starts the sweepers. Returns an error for the operator when the server cannot start. Throws
    /// StorageError when the database is unavailable.
    [[nodiscard]] core::Result<void> start();
    /// Returns a URL such as `http://127.0.0.1:8080`. Only valid after start().
    [[nodiscard]] QString url() const;

    [[nodiscard]] const services::UserService &users() const { return m_users; }

    /// Only valid after start(). For tests that visit every route.
    [[nodiscard]] const http::RouteTable &routes() const { return m_routes; }

    /// Starts the shutdown. /readyz reports not ready for SB_DRAIN_DELAY. Then the listener closes,
    /// and running requests have API_SHUTDOWN_GRACE to finish. A second call skips the delay.
    void stop();

    /// Reads the certificate and key files again, if TLS is configured.
    void reloadTls();

Q_SIGNALS:
    void stopped();

private:
    [[nodiscard]] core::Result<void> prepareSchema();
    [[nodiscard]] core::Result<void> makeFirstAdmin();
    [[nodiscard]] core::Result<void> listen();
    [[nodiscard]] core::Result<void> loadTls();
    [[nodiscard]] core::Result<void> listenForMetrics();
    [[nodiscard]] http::ServerOptions serverOptions(const process::ListenAddress &address) const;
    void startSweepers();
    void startGitopsSweepers();
    void startSessionChecks();
    void countSweep(const sweepers::SweepReport &report);
    void startDeliveries();
    void drain();
    [[nodiscard]] QByteArray metricsText();

    config::ServerConfig m_config;
    crypto::SystemRandom m_random;
    storage::Database m_database;
    storage::Migrator m_migrator;
    ChangeSignal m_changes;
    metrics::Metrics m_metrics;
    AuditMetrics m_auditMetrics{m_metrics};
    services::AuditLog m_auditLog{&m_auditMetrics};
    services::UnitOfWork m_unitOfWork;
    services::UserService m_users;
    std::unique_ptr<crypto::Kms> m_kms;
    std::unique_ptr<ServiceSet> m_services;
    http::RouteTable m_routes;
    /// The same routes, also at their paths of earlier versions.
    http::RouteTable m_servedRoutes;
    http::RouteTable m_metricsRoutes;
    MetricsCollector m_figures;
    std::unique_ptr<sweepers::SweeperRunner> m_sweepers;
    /// Has its own thread, because it waits for other servers. Null when GitOps is off.
    std::unique_ptr<sweepers::SweeperRunner> m_gitopsSweepers;
    /// The same for the identity provider. Null without one.
    std::unique_ptr<sweepers::SweeperRunner> m_sessionChecks;
    std::unique_ptr<TlsReloader> m_tlsReloader;
    std::optional<QSslConfiguration> m_tls;
    notify::Notifier m_notifier;
    services::NotificationOutbox m_outbox;
    /// Aborts running calls to receivers.
    std::stop_source m_deliveryStop;
    std::unique_ptr<sweepers::SweeperRunner> m_deliveries;
    std::unique_ptr<http::Server> m_server;
    std::unique_ptr<http::Server> m_metricsServer;
    bool m_isStopping = false;
    bool m_isDraining = false;
};

} // namespace sb::app
