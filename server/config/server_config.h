// The server's settings after parsing and validation.
#pragma once

#include "server/config/kms_settings.h"
#include "server/inventory/discovery.h"
#include "shared/core/secret_bytes.h"
#include "shared/outbound/oidc/settings.h"
#include "shared/process/listen_address.h"

#include <chrono>
#include <optional>
#include <utility>
#include <vector>

#include <QHostAddress>
#include <QString>
#include <QUrl>
#include <QUuid>

namespace sb::config {

enum class Environment { Production, Development };
enum class LogLevel { Debug, Info, Warning, Error };
/// Client certificates that identify agents: not used, accepted or required.
enum class AgentMtls { Off, Optional, Required };
/// The header in which trusted proxies send the client's address.
enum class ProxyHeader { XForwardedFor, Forwarded };

/// Paths of PEM files.
struct TlsSettings
{
    /// The server's certificate first, then its issuers up to the root.
    QString certificateFile = {};
    /// RSA or EC, not encrypted, readable by the owner only.
    QString keyFile = {};
    AgentMtls agents = AgentMtls::Off;
    /// CA certificates that issue the agents' client certificates. If empty, the server asks for
    /// none.
    QString agentIssuersFile = {};
};

struct BootstrapAdmin
{
    /// Empty: no administrator is created.
    QString email = {};
    core::SecretBytes password = {};
    /// This user is granted `admin` if no user has it.
    std::optional<QUuid> userId = {};
};

/// Intervals of the sweepers, and the age at which agents and discovered secrets become stale.
struct SweepTimes
{
    std::chrono::milliseconds wrapsExpired{60'000};
    std::chrono::milliseconds requestsExpired{10'000};
    std::chrono::milliseconds agentsStale{60'000};
    std::chrono::milliseconds jobsRecovery{30'000};
    std::chrono::milliseconds secretsStale{300'000};
    /// Unset: see domain::discoveryInterval().
    std::optional<std::chrono::milliseconds> discover = {};
    std::chrono::seconds agentsStaleAfter{300};
    std::chrono::seconds secretsStaleAfter{24 * 3600};
};

/// SB_GITOPS_ENABLED and related settings.
struct GitopsSettings
{
    bool enabled = false;
    std::chrono::milliseconds pollInterval{15'000};
    std::chrono::milliseconds timeoutInterval{60'000};
    /// Limit for one call to ArgoCD.
    std::chrono::milliseconds httpTimeout{15'000};
    /// Time after a patch from which a stable application counts as evidence that it uses the new
    /// value. Unset: it never does.
    std::optional<std::chrono::seconds> soak = {};
    /// Observations per poll.
    int batchSize = 20;
};

/// The mail server. Without a URL the server sends no mail.
struct MailServer
{
    /// `smtp` or `smtps`.
    QUrl url = {};
    QString from = {};
    QString username = {};
    core::SecretBytes password = {};
    bool requireTls = true;
};

/// Delivery settings for workflow notifications.
struct NotificationSettings
{
    /// Signs webhooks. Without it the server sends none.
    core::SecretBytes webhookSecret = {};
    /// A second signature during secret rotation, so that receivers may still use the old secret.
    core::SecretBytes previousWebhookSecret = {};
    MailServer mail = {};
    /// PEM. Replaces the system's root certificates for webhooks and mail. Empty: the system's are
    /// used.
    QByteArray caPem = {};
    std::chrono::milliseconds interval{2'000};
    /// The server gives up on messages older than this.
    std::chrono::seconds maxAge{72 * 3600};
};

/// Logins with the company's identity provider. Off without an issuer.
struct ProviderLoginSettings
{
    oidc::ClientSettings client = {};
    /// Name of the provider for people.
    QString name = {};
    /// Separated by spaces.
    QString scopes = {};
    /// Claim with the person's groups.
    QString groupsClaim = QStringLiteral("groups");
    /// Claim that is the externalId of the person in SCIM.
    QString externalIdClaim = QStringLiteral("sub");
    /// The first login of a person creates the account.
    bool createsUsers = true;
    /// Links an account with the same e-mail address if the provider has verified the address.
    bool linksVerifiedEmail = false;
    /// Lifetime of these sessions, unless that of all sessions is shorter.
    std::chrono::seconds maxSessionAge{31 * 24 * 3600};
    /// How often the server asks whether a person may still log in there. 0: never.
    std::chrono::seconds sessionCheck{300};
};

struct ServerConfig
{
    process::ListenAddress listen = {};
    std::chrono::milliseconds shutdownGrace{15'000};
    /// On shutdown, readiness fails for this long before the listener closes.
    std::chrono::milliseconds drainDelay{3'000};
    /// Serves /metrics on a separate listener.
    std::optional<process::ListenAddress> metricsListen = {};
    /// Unset: plain HTTP.
    std::optional<TlsSettings> tls = {};
    /// Interval at which metrics are read from the database.
    std::chrono::milliseconds metricsRefresh{15'000};
    /// The same for the metrics that count whole tables. Only tests change it.
    std::chrono::milliseconds metricsTotalsRefresh{600'000};
    /// Whether the server reads these metrics, runs the sweepers of `sweeps` and delivers
    /// notifications. Only tests turn this off.
    bool hasPeriodicWork = true;
    /// Interval at which waiting calls are checked without a wake-up. Only tests set it.
    std::optional<std::chrono::milliseconds> waitingCallsRetry = {};
    bool tlsTerminated = false;
    /// The API's URL as users see it, without a trailing slash. Empty if not configured.
    QString publicUrl = {};
    /// Where the pages for browsers are, for links to them. Empty: no links.
    QString pagesUrl = {};
    /// Whether the server has pages for browsers, and logins in a cookie.
    bool hasPages = true;
    /// Connections to the API listener. Each `GET /events` client holds one; the default allows for
    /// a thousand of them.
    int maxConnections = 1500;
    /// Concurrent `GET /events` connections of one user.
    int listenersPerUser = 20;
    std::vector<std::pair<QHostAddress, int>> trustedProxies = {};
    ProxyHeader proxyHeader = ProxyHeader::XForwardedFor;
    /// Non-public networks that the server may connect to for addresses set through the API, such
    /// as webhooks.
    std::vector<std::pair<QHostAddress, int>> outboundAllow = {};

    LogLevel logLevel = LogLevel::Info;
    Environment environment = Environment::Production;

    /// May contain a password. Never log it.
    QString databaseUrl = {};
    int databaseMaxConnections = 16;
    std::chrono::seconds databaseConnectionLifetime{1800};

    /// The decoded secret: at least 32 bytes, or empty if not set.
    core::SecretBytes jwtSecret = {};
    /// Tokens signed with this secret stay valid during secret rotation.
    core::SecretBytes jwtSecretPrevious = {};
    std::chrono::seconds tokenLifetime{8 * 3600};
    /// Normalised e-mail addresses that may log in with a password. nullopt: all.
    std::optional<QStringList> passwordLoginOnlyFor = {};
    /// Everybody who logs in with a password needs a second factor.
    bool requiresSecondFactor = false;
    /// For acts of administrators. 0: every login is enough.
    std::chrono::seconds adminFreshLogin{0};
    int loginsPerMinute = 30;
    /// Wrong passwords for one e-mail address within an hour, counted over all client addresses.
    int loginFailureLimit = 100;
    /// Rate limit for each identity. 0: no limit.
    int requestsPerMinute = 6'000;
    bool allowUserIdParameter = false;
    /// Whether the server checks new values for common mistakes.
    bool checksValues = true;

    ProviderLoginSettings providerLogin = {};

    KmsSettings kms = {};
    /// Master key of the `local` KMS: 32 bytes, or empty if not set.
    core::SecretBytes wrapMasterKey = {};
    /// It comes from SB_WRAP_MASTER_KEY_FILE, as production demands.
    bool hasMasterKeyFile = false;
    /// A master key that only decrypts, beside any back end: 32 bytes, or empty if not set.
    core::SecretBytes wrapMasterKeyPrevious = {};

    std::chrono::milliseconds jobLease{120'000};
    int jobMaxAttempts = 3;
    SweepTimes sweeps = {};
    GitopsSettings gitops = {};
    NotificationSettings notifications = {};
    std::vector<domain::DiscoverTarget> discoverTargets = {};

    BootstrapAdmin bootstrapAdmin = {};
    core::SecretBytes devSeedPassword = {};
};

} // namespace sb::config
