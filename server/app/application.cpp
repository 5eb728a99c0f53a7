#include "server/app/application.h"

#include "server/agents/sweepers.h"
#include "server/app/audit_metrics.h"
#include "server/app/browser_pages.h"
#include "server/app/change_signal.h"
#include "server/app/exception_response.h"
#include "server/app/kms_factory.h"
#include "server/app/log_setup.h"
#include "server/app/metered_kms.h"
#include "server/app/metrics_collector.h"
#include "server/app/notifier_settings.h"
#include "server/app/route_table.h"
#include "server/app/service_set.h"
#include "server/app/tls_reloader.h"
#include "server/app/upgrade_notes.h"
#include "server/execution/sweepers.h"
#include "server/gitops/sweepers.h"
#include "server/identity/login/signing_secret_watch.h"
#include "server/identity/sweepers.h"
#include "server/identity/users/user_service.h"
#include "server/inventory/sweepers.h"
#include "server/kms/previous_key_kms.h"
#include "server/kms/vault_transit_kms.h"
#include "server/maintenance/recovery.h"
#include "server/maintenance/rewind_watch.h"
#include "server/maintenance/routes.h"
#include "server/maintenance/sweepers.h"
#include "server/notifications/notification_delivery.h"
#include "server/notifications/notification_outbox.h"
#include "server/notifications/notifier.h"
#include "server/notifications/sweepers.h"
#include "server/platform/database/embedded_migrations.h"
#include "server/platform/database/full_disk.h"
#include "server/platform/http/error_mapping.h"
#include "server/platform/metrics/metrics.h"
#include "server/platform/sweepers/sweeper_runner.h"
#include "server/policies/coverage/rule_change.h"
#include "server/requests/sweepers.h"
#include "shared/core/wording.h"
#include "shared/process/json_log.h"

#include <algorithm>
#include <stop_token>

#include <QTimer>

namespace sb::app {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

/// Database connections that aren't used by request workers: two for password hashing, two for
/// streams, and one each for sweepers, deliveries, the change channel, metrics and startup.
constexpr int otherConnections = 9;
constexpr int maxWorkers = 16;

storage::DatabaseOptions databaseOptions(const config::ServerConfig &config)
{
    return {.url = config.databaseUrl, .connectionLifetime = config.databaseConnectionLifetime};
}

kms::VaultTransitKms *vaultIn(crypto::Kms &service)
{
    auto *both = dynamic_cast<kms::PreviousKeyKms *>(&service);
    return dynamic_cast<kms::VaultTransitKms *>(both ? &both->current() : &service);
}

QString outcomeName(sweepers::SweepOutcome outcome)
{
    switch (outcome) {
    case sweepers::SweepOutcome::Success:
        return u"success"_s;
    case sweepers::SweepOutcome::Failure:
        return u"failure"_s;
    case sweepers::SweepOutcome::SkippedLock:
        break;
    }
    return u"skipped_lock"_s;
}

} // namespace

class Application::Parts
{
public:
    Parts(Application &owner, config::ServerConfig config);
    ~Parts();

    [[nodiscard]] Result<void> start();
    void stop();
    void reloadTls();

private:
    friend Application;

    [[nodiscard]] Result<void> prepareSchema();
    [[nodiscard]] Result<void> makeFirstAdmin();
    [[nodiscard]] Result<void> listen();
    [[nodiscard]] Result<void> loadTls();
    [[nodiscard]] Result<void> listenForMetrics();
    [[nodiscard]] http::ServerOptions serverOptions(const process::ListenAddress &address) const;
    void startSweepers();
    void startSlowSweepers();
    void run(sweepers::Sweepers all);
    void drain();
    [[nodiscard]] QByteArray metricsText();

    Application &m_owner;
    config::ServerConfig m_config;
    crypto::SystemRandom m_random;
    storage::Database m_database;
    services::RewindWatch m_rewindWatch{m_database, sweepers::systemCall};
    storage::Migrator m_migrator;
    ChangeSignal m_changes;
    metrics::Metrics m_metrics;
    AuditMetrics m_auditMetrics{m_metrics};
    services::AuditLog m_auditLog{&m_auditMetrics};
    services::UnitOfWork m_unitOfWork;
    services::UserService m_users;
    std::unique_ptr<crypto::Kms> m_kms;
    /// Points into m_kms. Null if the key service isn't Vault.
    kms::VaultTransitKms *m_vault = nullptr;
    std::unique_ptr<ServiceSet> m_services;
    handlers::Routes m_routes;
    /// The routes in m_routes, plus the browser pages, which the API description omits.
    handlers::Routes m_servedRoutes;
    handlers::Routes m_metricsRoutes;
    MetricsCollector m_figures;
    std::unique_ptr<TlsReloader> m_tlsReloader;
    std::optional<QSslConfiguration> m_tls;
    notify::Notifier m_notifier;
    services::NotificationOutbox m_outbox;
    /// Aborts notification deliveries that are in progress.
    std::stop_source m_deliveryStop;
    /// Each runner has its own thread.
    std::vector<std::unique_ptr<sweepers::SweeperRunner>> m_runners;
    std::unique_ptr<http::Server> m_server;
    std::unique_ptr<http::Server> m_metricsServer;
    bool m_isStopping = false;
    bool m_isDraining = false;
};

Application::Parts::Parts(Application &owner, config::ServerConfig config)
    : m_owner(owner), m_config(std::move(config)),
      m_database(databaseOptions(m_config), &m_rewindWatch),
      m_migrator(m_database, storage::embeddedMigrations()), m_changes(databaseOptions(m_config)),
      m_unitOfWork(m_database, m_auditLog, &m_changes, services::beginRuleChange),
      m_users(m_unitOfWork),
      m_figures(m_database, m_metrics, m_config.metricsRefresh, m_config.metricsTotalsRefresh),
      m_notifier(notifierSettings(m_config)), m_outbox(m_unitOfWork, m_config.notifications.maxAge)
{}

Application::Parts::~Parts()
{
    // Stop all callers first, then destroy what they use.
    m_deliveryStop.request_stop();
    if (m_services)
        m_services->gitopsPolling.stop();
    // The delivery runner is added last, so it stops first. That lets other servers take over its
    // messages.
    while (!m_runners.empty())
        m_runners.pop_back();
    m_figures.stop();
    m_changes.stop();
    if (m_services)
        m_services->applicationDiscovery.stop();
    m_tlsReloader.reset();
    m_metricsServer.reset();
    m_server.reset();
}

/// Returns RateLimited while Vault rejects the secret ID. In that case it can be called again, and
/// reuses the Vault session, which paces the login attempts.
Result<void> Application::Parts::start()
{
    if (!m_kms) {
        if (const auto ready = prepareSchema(); !ready)
            return ready;
        auto kms = makeKms(m_config, m_random);
        if (!kms)
            return failure(kms);
        m_vault = vaultIn(**kms);
        m_kms = std::make_unique<MeteredKms>(std::move(*kms), m_metrics);
    }
    if (const QString cause = m_vault ? m_vault->trySecretId() : QString(); !cause.isEmpty())
        return failure(ErrorCode::RateLimited, cause);
    auto fingerprints =
        services::FingerprintKey::open(m_unitOfWork, *m_kms, sweepers::systemCall());
    // A faulty HSM may reject every key, so we only blame the configured key if the key service can
    // decrypt a key that it has just generated.
    if (!fingerprints && fingerprints.error().code == ErrorCode::InvalidValue) {
        if (const auto works = crypto::tryKms(*m_kms); !works)
            return failure(ErrorCode::Unavailable,
                           u"The key service cannot decrypt any keys: "_s + works.error().message);
        return failure(ErrorCode::InvalidValue,
                       anotherKeyFault(m_config) + u" ("_s + fingerprints.error().message + u')');
    }
    if (!fingerprints)
        return failure(fingerprints);
    if (const QString fault = missingKeyFault(m_config, m_database); !fault.isEmpty())
        return failure(ErrorCode::InvalidValue, fault);
    m_services =
        std::make_unique<ServiceSet>(Foundation{.config = m_config,
                                                .database = m_database,
                                                .migrator = m_migrator,
                                                .kms = *m_kms,
                                                .random = m_random,
                                                .unitOfWork = m_unitOfWork,
                                                .auditLog = m_auditLog,
                                                .observer = m_changes,
                                                .metricsText = [this] { return metricsText(); }},
                                     std::move(*fingerprints));
    // Without its sweeper, the watch would hold on to an event until that is archived.
    if (m_config.hasPeriodicWork)
        m_rewindWatch.checkAtStart();
    if (const auto made = makeFirstAdmin(); !made)
        return made;
    m_services->workflowAdmin.notifyByDefault(sweepers::systemCall());
    if (const auto loaded = loadTls(); !loaded)
        return loaded;
    if (const auto listening = listen(); !listening)
        return listening;
    m_changes.start(m_services->eventFeed, m_services->queueWatch, *m_server);
    if (m_config.hasPeriodicWork) {
        m_figures.start([this] { return m_services->readiness.check(); });
        startSweepers();
    }
    startSlowSweepers();
    return {};
}

Result<void> Application::Parts::prepareSchema()
{
    m_database.refuseSharedSessions();
    const storage::SchemaState state = m_migrator.state();
    if (state.fit == storage::SchemaFit::Foreign)
        return failure(ErrorCode::WrongState, state.fault);
    if (const QString fault = services::unfinishedRestoreFault(m_database); !fault.isEmpty())
        return failure(ErrorCode::WrongState, fault);
    if (state.fit == storage::SchemaFit::Current)
        return {};
    if (!m_migrator.mayMigrate())
        return failure(ErrorCode::WrongState,
                       state.fault.isEmpty()
                           ? u"The database has pending migrations. Run: sb-server migrate"_s
                           : state.fault);
    m_migrator.apply();
    if (const QString note = manualStepsNote(state.applied); !note.isEmpty())
        process::logLine(process::LogLevel::Warning, u"sb.upgrade", note);
    return {};
}

Result<void> Application::Parts::loadTls()
{
    if (!m_config.tls)
        return {};
    m_tlsReloader = std::make_unique<TlsReloader>(*m_config.tls, m_metrics);
    auto tls = m_tlsReloader->load();
    // File errors can be temporary, so a restart may help.
    if (!tls)
        return failure(ErrorCode::Unavailable, tls.error().message);
    m_tls = std::move(*tls);
    return {};
}

void Application::Parts::reloadTls()
{
    if (m_tlsReloader)
        m_tlsReloader->reload();
}

Result<void> Application::Parts::makeFirstAdmin()
{
    const config::BootstrapAdmin &admin = m_config.bootstrapAdmin;
    const domain::CallContext system = sweepers::systemCall();
    if (admin.userId) {
        if (const auto granted = m_users.grantFirstAdmin(system, *admin.userId); !granted)
            return failure(ErrorCode::NotFound,
                           u"SB_BOOTSTRAP_ADMIN_USER_ID: "_s + granted.error().message);
    }
    if (admin.email.isEmpty() || !m_users.isEmpty())
        return {};
    const auto added =
        m_users.add(system, {.user = {.email = admin.email, .displayName = u"Admin"_s},
                             .password = admin.password.clone(),
                             .role = u"admin"_s});
    // Another server that starts at the same time may have created the administrator.
    if (!added && added.error().code != ErrorCode::Conflict)
        return failure(ErrorCode::InvalidValue,
                       u"SB_BOOTSTRAP_ADMIN_EMAIL or SB_BOOTSTRAP_ADMIN_PASSWORD is not valid. "_s +
                           core::textOf(added.error()));
    return {};
}

http::ServerOptions Application::Parts::serverOptions(const process::ListenAddress &address) const
{
    http::ServerOptions options;
    options.address = address.host;
    options.port = address.port;
    options.memory = m_services->memoryBudget;
    options.isBehindProxy = m_config.tlsTerminated || !m_config.trustedProxies.empty();
    options.workers.workers =
        std::clamp(m_config.databaseMaxConnections - otherConnections -
                       (m_config.gitops.enabled ? 1 : 0) - (m_services->oidcLogin.isOn() ? 1 : 0),
                   1, maxWorkers);
    if (!m_services->oidcLogin.isOn())
        options.workers.identityProviderWorkers = 0;
    if (m_config.waitingCallsRetry)
        options.workers.parkedRetry = *m_config.waitingCallsRetry;
    options.pipeline = [&pipeline = m_services->pipeline](http::Request &request) {
        return pipeline.handle(request);
    };
    options.headCheck = [&pipeline = m_services->pipeline](const http::Request &request) {
        return pipeline.checkHead(request);
    };
    options.senderOf = [&admission = m_services->admission](const http::Request &request) {
        return admission.senderOf(request);
    };
    // The pipeline catches exceptions from handlers. This translates exceptions thrown by the
    // pipeline itself.
    options.translate = [](const std::exception &fault, const QString &requestId) {
        domain::CallContext call = sweepers::systemCall();
        call.requestId = requestId;
        return http::problem(faultResponse(fault, call), requestId);
    };
    options.onThreadEnd = [this] { m_database.closeThreadConnection(); };
    return options;
}

Result<void> Application::Parts::listen()
{
    addApiRoutes(m_routes, *m_services);
    m_servedRoutes.table = m_routes.table;
    if (m_config.hasPages)
        addPages(m_servedRoutes);
    http::ServerOptions options = serverOptions(m_config.listen);
    if (m_config.hasPages)
        options.unknownPath = pageForUnknownPath;
    options.limits.connections = m_config.maxConnections;
    options.accessLog = [this](const http::AccessRecord &record) {
        m_metrics.countRequest(record.method, record.route, record.status,
                               std::chrono::microseconds(record.microseconds));
        logRequest(record);
    };
    options.tls = m_tls;
    m_server = std::make_unique<http::Server>(std::move(options), m_servedRoutes.table);
    if (m_tlsReloader)
        m_tlsReloader->keep(*m_server);
    QObject::connect(m_server.get(), &http::Server::drained, &m_owner, &Application::stopped);
    if (const auto port = m_server->listen(); !port)
        return failure(ErrorCode::Unavailable,
                       u"The server cannot listen on %1 (set by API_ADDR, or by --listen for "
                       u"sb-server dev): %2"_s.arg(m_config.listen.toText(), port.error().message));
    return m_config.metricsListen ? listenForMetrics() : Result<void>();
}

/// Uses plain HTTP on a loopback address, otherwise the TLS settings of the main listener.
Result<void> Application::Parts::listenForMetrics()
{
    addMetricsRoute(m_metricsRoutes, m_services->metricsText, false);
    http::ServerOptions own = serverOptions(*m_config.metricsListen);
    own.workers.workers = 0;
    own.workers.passwordWorkers = 0;
    own.workers.identityProviderWorkers = 0;
    own.workers.streamWorkers = 0;
    if (!m_config.metricsListen->isLoopback())
        own.tls = m_tls;
    const bool isTls = own.tls.has_value();
    m_metricsServer = std::make_unique<http::Server>(std::move(own), m_metricsRoutes.table);
    if (isTls)
        m_tlsReloader->keep(*m_metricsServer);
    if (const auto port = m_metricsServer->listen(); !port)
        return failure(ErrorCode::Unavailable, u"SB_METRICS_ADDR "_s +
                                                   m_config.metricsListen->toText() + u": "_s +
                                                   port.error().message);
    return {};
}

void Application::Parts::run(sweepers::Sweepers all)
{
    const auto count = [this](const sweepers::SweepReport &report) {
        m_metrics.countSweep(report.name, outcomeName(report.outcome), report.took, report.changed);
    };
    m_runners.push_back(
        std::make_unique<sweepers::SweeperRunner>(m_database, std::move(all.list), count));
    m_runners.back()->start();
}

void Application::Parts::startSweepers()
{
    const config::SweepTimes &times = m_config.sweeps;
    const ServiceSet &set = *m_services;
    sweepers::Sweepers all;
    addRequestSweepers(all, set.expiry, set.decision, times.requestsExpired, times.wrapsExpired);
    addApproverReminders(all, m_outbox, times.requestsExpired);
    addWatchMessages(all, m_outbox, times.secretsStale, times.requestsExpired);
    addGrantSweepers(all, set.grantAdmin, times.requestsExpired);
    addJobRecovery(all, set.jobQueue, times.jobsRecovery);
    addDatabaseUserSweeper(all, m_unitOfWork, times.jobsRecovery);
    addAgentSweepers(all, m_unitOfWork, times.agentsStaleAfter, times.agentsStale);
    addInventorySweepers(all, m_unitOfWork, times.secretsStaleAfter, times.secretsStale);
    addPlainValueSweeper(all, m_unitOfWork, set.plainSettings, times.secretsStale);
    addStoreSweeper(all, m_unitOfWork, times.discover);
    addDiscoverSchedule(all, set.jobAdmin, m_config.discoverTargets,
                        times.discover.value_or(std::chrono::hours(1)));
    addHousekeeping(all, m_unitOfWork);
    addRewindWatch(all, m_rewindWatch);
    all.list.push_back(std::make_unique<sweepers::SigningSecretWatch>(
        m_unitOfWork,
        set.fingerprints.ofSigningSecrets(m_config.jwtSecret, m_config.jwtSecretPrevious)));
    run(std::move(all));
}

/// Starts the sweepers that wait for other servers. Each one gets its own thread.
void Application::Parts::startSlowSweepers()
{
    if (m_services->oidcLogin.isOn() && m_config.providerLogin.sessionCheck.count() != 0) {
        sweepers::Sweepers checks;
        addSessionChecks(checks, m_services->oidcRenewal, m_config.providerLogin.sessionCheck);
        run(std::move(checks));
    }
    if (m_config.gitops.enabled) {
        sweepers::Sweepers polls;
        addGitopsSweepers(polls, m_services->gitopsPolling, m_config.gitops.pollInterval,
                          m_config.gitops.timeoutInterval);
        run(std::move(polls));
    }
    if (m_config.hasPeriodicWork) {
        sweepers::Sweepers deliveries;
        deliveries.list.push_back(std::make_unique<sweepers::NotificationDelivery>(
            m_outbox, m_notifier, m_services->fingerprints, m_config.notifications.interval,
            m_deliveryStop.get_token()));
        run(std::move(deliveries));
    }
}

void Application::Parts::stop()
{
    if (!m_server || m_isDraining)
        return;
    if (m_isStopping) {
        drain();
        return;
    }
    m_isStopping = true;
    m_services->readiness.beginDrain();
    QTimer::singleShot(m_config.drainDelay, &m_owner, [this] { drain(); });
}

void Application::Parts::drain()
{
    if (std::exchange(m_isDraining, true))
        return;
    m_services->applicationDiscovery.stop();
    m_server->beginDrain(m_config.shutdownGrace);
}

QByteArray Application::Parts::metricsText()
{
    const http::ServerStats edge = m_server->figures();
    const storage::ConnectionStats pool = m_database.figures();
    return m_metrics.text({.connections = edge.connections,
                           .queuedNormal = edge.queuedNormal,
                           .queuedAsking = edge.queuedAsking,
                           .queuedReserved = edge.queuedReserved,
                           .queuedPassword = edge.queuedPassword,
                           .queuedIdentityProvider = edge.queuedIdentityProvider,
                           .waitingCalls = edge.parked,
                           .bodyBytes = edge.bodyBytesInFlight,
                           .budgetBytes = edge.budgetBytesUsed,
                           .refusedConnections = edge.refusedConnections,
                           .droppedConnections = edge.droppedConnections,
                           .handshakes = edge.handshakes,
                           .failedHandshakes = edge.failedHandshakes},
                          {.open = pool.open,
                           .busy = pool.busy,
                           .opened = pool.opened,
                           .failed = pool.failed,
                           .outOfRoom = storage::fullDiskRefusals,
                           .roundTrips = pool.roundTrips,
                           .statements = pool.statements});
}

Application::Application(config::ServerConfig config)
    : m_parts(std::make_unique<Parts>(*this, std::move(config)))
{}

Application::~Application() = default;

Result<void> Application::start()
{
    return m_parts->start();
}

QString Application::url() const
{
    return m_parts->m_server->url();
}

const services::UserService &Application::users() const
{
    return m_parts->m_users;
}

const http::RouteTable &Application::routes() const
{
    return m_parts->m_routes.table;
}

void Application::stop()
{
    m_parts->stop();
}

void Application::reloadTls()
{
    m_parts->reloadTls();
}

} // namespace sb::app

#include "moc_application.cpp"
