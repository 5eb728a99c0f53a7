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
/// Whether client certificates that identify agents are ignored, accepted or required.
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
    /// CA certificates that issue the agents' client certificates. If empty, the server doesn't
    /// request client certificates.
    QString agentIssuersFile = {};
};

struct BootstrapAdmin
{
    /// If empty, no administrator is created.
    QString email = {};
    core::SecretBytes password = {};
    /// This user is granted `admin` if no one has that role.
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
    /// Time between automatic discoveries. If unset, domain::discoveryInterval() chooses it.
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
    /// Timeout for one call to Argo CD.
    std::chrono::milliseconds httpTimeout{15'000};
    /// Time that must pass after a patch before a stable application counts as evidence that it
    /// uses the new value. If unset, a stable application never counts.
    std::optional<std::chrono::seconds> soak = {};
    /// Maximum number of observations per poll.
    int batchSize = 20;
};

/// The mail server. Without a URL, the server sends no email.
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
    /// The secret for signing webhooks. Without it, the server sends no webhooks.
    core::SecretBytes webhookSecret = {};
    /// Adds a second signature during secret rotation, so that receivers can still use the old
    /// secret.
    core::SecretBytes previousWebhookSecret = {};
    MailServer mail = {};
    /// CA certificates in PEM format. If not empty, they replace the system's root certificates for
    /// webhooks and email.
    QByteArray caPem = {};
    std::chrono::milliseconds interval{2'000};
    /// The server gives up on messages older than this.
    std::chrono::seconds maxAge{72 * 3600};
};

/// Settings for logging in with the company's identity provider. This login method is off unless an
/// issuer is set.
struct ProviderLoginSettings
{
    oidc::ClientSettings client = {};
    /// The provider's display name.
    QString name = {};
    /// Separated by spaces.
    QString scopes = {};
    /// The claim that lists the user's groups.
    QString groupsClaim = QStringLiteral("groups");
    /// The claim that matches the user's SCIM externalId.
    QString externalIdClaim = QStringLiteral("sub");
    /// Whether a user's first login creates their account.
    bool createsUsers = true;
    /// Whether to link an existing account with the same email address, if the provider has
    /// verified that address.
    bool linksVerifiedEmail = false;
    /// Maximum lifetime of a session from this provider. The general session lifetime applies if it
    /// is shorter.
    std::chrono::seconds maxSessionAge{31 * 24 * 3600};
    /// How often the server checks that a user can still log in at the provider. 0 means never.
    std::chrono::seconds sessionCheck{300};
};

struct ServerConfig
{
    process::ListenAddress listen = {};
    std::chrono::milliseconds shutdownGrace{15'000};
    /// On shutdown, readiness fails for this long before the listener closes.
    std::chrono::milliseconds drainDelay{3'000};
    /// If set, /metrics is served on a separate listener at this address.
    std::optional<process::ListenAddress> metricsListen = {};
    /// If unset, the server uses plain HTTP.
    std::optional<TlsSettings> tls = {};
    /// Interval at which metrics are read from the database.
    std::chrono::milliseconds metricsRefresh{15'000};
    /// Interval for the metrics that count whole tables. Only tests change it.
    std::chrono::milliseconds metricsTotalsRefresh{600'000};
    /// Whether the server collects database metrics, runs the sweepers in `sweeps` and delivers
    /// notifications. Only tests turn this off.
    bool hasPeriodicWork = true;
    /// Interval at which waiting calls are rechecked even if nothing wakes them. Only tests set it.
    std::optional<std::chrono::milliseconds> waitingCallsRetry = {};
    bool tlsTerminated = false;
    /// The API's URL as users see it, without a trailing slash. Empty if not configured.
    QString publicUrl = {};
    /// Base URL for links to the web app. If empty, no links are generated.
    QString pagesUrl = {};
    /// Whether the server serves the web app and supports cookie sessions.
    bool hasPages = true;
    /// Maximum number of connections to the API listener. Each `GET /events` client holds one, and
    /// the default allows for a thousand of them.
    int maxConnections = 1500;
    /// Maximum number of concurrent `GET /events` connections per user.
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
    /// If false, only `emergencyUsers` may log in with a password.
    bool hasPasswordLogin = true;
    /// Normalized email addresses that may always log in with a password.
    QStringList emergencyUsers = {};
    /// Everybody who logs in with a password needs a second factor.
    bool requiresSecondFactor = false;
    /// How recent a login must be for administrative actions. 0 means that any login will do.
    std::chrono::seconds adminFreshLogin{0};
    int loginsPerMinute = 30;
    /// Maximum number of wrong passwords per email address and hour, counted across all client
    /// addresses.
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
    /// Whether the master key comes from SB_WRAP_MASTER_KEY_FILE, as production requires.
    bool hasMasterKeyFile = false;
    /// A previous master key that is only used for decryption, alongside any backend: 32 bytes, or
    /// empty if not set.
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
