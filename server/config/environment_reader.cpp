#include "server/config/environment_reader.h"

#include "server/config/kms_reader.h"
#include "server/config/provider_login_reader.h"
#include "server/platform/common/email_rules.h"
#include "server/platform/crypto/jwt.h"
#include "shared/codec/json_reader.h"
#include "shared/core/base64_text.h"
#include "shared/core/wording.h"
#include "shared/process/setting_source.h"

#include <string_view>
#include <utility>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace sb::config {

using process::SettingSource;

namespace {

constexpr std::size_t minWebhookSecret = 24;
constexpr std::size_t masterKeySize = 32;

core::SecretBytes jwtSecret(SettingSource &settings, const QString &name)
{
    const core::SecretBytes text = settings.secret(name);
    if (text.isEmpty())
        return {};
    auto secret = crypto::jwtSecretFrom(text);
    if (!secret) {
        settings.addMalformed(name, secret.error().message);
        return {};
    }
    return std::move(*secret);
}

core::SecretBytes masterKey(SettingSource &settings, const QString &name)
{
    const core::SecretBytes text = settings.secret(name);
    if (text.isEmpty())
        return {};
    const QByteArrayView encoded = QByteArrayView(text.view()).trimmed();
    auto key = core::bytesFromBase64(std::string_view(encoded.begin(), encoded.end()));
    if (!key || key->size() != masterKeySize) {
        const QString fileVariable = name + u"_FILE"_s;
        if (settings.text(fileVariable))
            settings.addMalformed(
                fileVariable,
                u"must point to a file containing exactly %1 bytes, base64-encoded"_s.arg(
                    masterKeySize));
        else
            settings.addMalformed(name,
                                  u"must be exactly %1 bytes, base64-encoded"_s.arg(masterKeySize));
        return {};
    }
    return std::move(*key);
}

QString databaseUrl(SettingSource &settings)
{
    const QString name = u"DATABASE_URL"_s;
    const QString url = core::toText(settings.secret(name));
    if (url.startsWith(u'"') || url.startsWith(u'\''))
        settings.addMalformed(name,
                              u"must be a URL or key=value pairs, without surrounding quotes"_s);
    return url;
}

std::vector<std::pair<QHostAddress, int>> networks(SettingSource &settings, const QString &name)
{
    std::vector<std::pair<QHostAddress, int>> found;
    const QStringList entries =
        settings.text(name).value_or(QString()).split(u',', Qt::SkipEmptyParts);
    for (const QString &entry : entries) {
        const auto [address, bits] = QHostAddress::parseSubnet(entry.trimmed());
        if (address.isNull())
            settings.addMalformed(name, u"must be a comma-separated list of addresses or networks, "
                                        u"such as 10.0.0.1,10.1.0.0/16"_s);
        // Qt parses `10.0.0` as a network, but it may be an incomplete address.
        else if (!entry.contains(u'/') && !entry.contains(u':') && bits < 32)
            settings.addMalformed(name,
                                  u"contains the incomplete address %1. Write it out in "
                                  u"full, or write %2/%3 for the whole network"_s.arg(
                                      entry.trimmed(), address.toString(), QString::number(bits)));
        else
            found.emplace_back(address, bits);
    }
    return found;
}

std::optional<TlsSettings> tlsSettings(SettingSource &settings)
{
    const auto certificate = settings.text(u"SB_TLS_CERT_FILE"_s);
    const auto key = settings.text(u"SB_TLS_KEY_FILE"_s);
    const auto issuers = settings.text(u"SB_AGENT_CA_FILE"_s);
    const auto agents = static_cast<AgentMtls>(
        settings.oneOf(u"SB_AGENT_MTLS"_s, {u"off"_s, u"optional"_s, u"required"_s}, 0));
    if (certificate.has_value() != key.has_value())
        settings.addProblem(u"SB_TLS_CERT_FILE"_s, u"and SB_TLS_KEY_FILE must be set together"_s);
    if (agents != AgentMtls::Off && !certificate)
        settings.addProblem(u"SB_AGENT_MTLS"_s,
                            u"requires TLS. Set SB_TLS_CERT_FILE and SB_TLS_KEY_FILE"_s);
    if ((agents != AgentMtls::Off) != issuers.has_value())
        settings.addProblem(
            u"SB_AGENT_CA_FILE"_s,
            u"must be set when SB_AGENT_MTLS is optional or required, and unset otherwise"_s);
    if (!certificate || !key)
        return std::nullopt;
    return TlsSettings{.certificateFile = *certificate,
                       .keyFile = *key,
                       .agents = agents,
                       .agentIssuersFile = issuers.value_or(QString())};
}

std::vector<domain::DiscoverTarget> discoverTargets(SettingSource &settings)
{
    const QString name = u"SB_DISCOVER_TARGETS_JSON"_s;
    const auto text = settings.text(name);
    if (!text)
        return {};
    const auto document = codec::JsonDocument::parse(text->toUtf8());
    if (!document || !document->root().isArray()) {
        settings.addMalformed(name, u"must be a JSON list of targets"_s);
        return {};
    }
    auto targets = domain::discoverTargetsFrom(document->root().toQJson().toArray());
    if (!targets) {
        settings.addMalformed(name, u"is not valid. "_s + core::textOf(targets.error()));
        return {};
    }
    return std::move(*targets);
}

/// Reads and validates SB_PUBLIC_URL, and removes trailing slashes.
QString publicUrl(SettingSource &settings)
{
    const QString name = u"SB_PUBLIC_URL"_s;
    const QUrl url(settings.text(name).value_or(QString()).trimmed(), QUrl::StrictMode);
    if (url.isEmpty())
        return {};
    const bool isWeb = url.scheme() == "https"_L1 || url.scheme() == "http"_L1;
    if (!isWeb || url.host().isEmpty() || !url.userInfo().isEmpty() || url.hasQuery() ||
        url.hasFragment()) {
        settings.addMalformed(name, u"must be a URL such as https://broker.example.org"_s);
        return {};
    }
    QString text = url.toString(QUrl::FullyEncoded);
    while (text.endsWith(u'/'))
        text.chop(1);
    return text;
}

void readEdge(SettingSource &settings, ServerConfig &config)
{
    if (const auto address = settings.address(u"API_ADDR"_s))
        config.listen = *address;
    config.metricsListen = settings.address(u"SB_METRICS_ADDR"_s);
    config.metricsRefresh =
        settings.duration(u"SB_METRICS_REFRESH"_s, config.metricsRefresh, 100ms, 1h);
    config.shutdownGrace = settings.duration(u"API_SHUTDOWN_GRACE"_s, config.shutdownGrace, 0s, 1h);
    config.drainDelay = settings.duration(u"SB_DRAIN_DELAY"_s, config.drainDelay, 0s, 10min);
    config.tls = tlsSettings(settings);
    config.maxConnections =
        settings.number(u"SB_MAX_CONNECTIONS"_s, config.maxConnections, 10, 20'000);
    config.listenersPerUser =
        settings.number(u"SB_EVENT_LISTENERS_PER_USER"_s, config.listenersPerUser, 1, 20'000);
    config.tlsTerminated = settings.flag(u"SB_TLS_TERMINATED"_s, false);
    config.publicUrl = publicUrl(settings);
    config.hasPages = settings.flag(u"SB_WEB"_s, true);
    config.pagesUrl = config.hasPages ? config.publicUrl : QString();
    config.trustedProxies = networks(settings, u"SB_TRUSTED_PROXIES"_s);
    config.proxyHeader = static_cast<ProxyHeader>(
        settings.oneOf(u"SB_PROXY_HEADER"_s, {u"X-Forwarded-For"_s, u"Forwarded"_s}, 0));
    config.outboundAllow = networks(settings, u"SB_OUTBOUND_ALLOW"_s);
    config.logLevel = static_cast<LogLevel>(
        settings.oneOf(u"LOG_LEVEL"_s, {u"debug"_s, u"info"_s, u"warn"_s, u"error"_s}, 1));
    config.environment =
        static_cast<Environment>(settings.oneOf(u"SB_ENV"_s, {u"production"_s, u"dev"_s}, 0));
}

void readDatabase(SettingSource &settings, ServerConfig &config)
{
    config.databaseUrl = databaseUrl(settings);
    config.databaseMaxConnections =
        settings.number(u"DATABASE_MAX_CONNS"_s, config.databaseMaxConnections, 10, 200);
    config.databaseConnectionLifetime =
        std::chrono::duration_cast<std::chrono::seconds>(settings.duration(
            u"DATABASE_CONN_LIFETIME"_s, config.databaseConnectionLifetime, 1s, 24h * 7));
}

void readIdentity(SettingSource &settings, ServerConfig &config)
{
    config.jwtSecret = jwtSecret(settings, u"SB_JWT_SECRET"_s);
    config.jwtSecretPrevious = jwtSecret(settings, u"SB_JWT_SECRET_PREVIOUS"_s);
    config.tokenLifetime = std::chrono::duration_cast<std::chrono::seconds>(
        settings.duration(u"SB_JWT_TOKEN_TTL"_s, config.tokenLifetime, 1min, 24h * 31));
    config.requiresSecondFactor =
        settings.oneOf(u"SB_SECOND_FACTOR"_s, {u"optional"_s, u"required"_s}, 0) == 1;
    if (settings.text(u"SB_ADMIN_FRESH_LOGIN"_s))
        config.adminFreshLogin = std::chrono::duration_cast<std::chrono::seconds>(
            settings.duration(u"SB_ADMIN_FRESH_LOGIN"_s, 15min, 1min, 24h * 31));
    config.loginsPerMinute =
        settings.number(u"SB_LOGIN_RATE"_s, config.loginsPerMinute, 1, 1'000'000);
    config.loginFailureLimit =
        settings.number(u"SB_LOGIN_FAILURE_LIMIT"_s, config.loginFailureLimit, 10, 1'000'000);
    config.requestsPerMinute =
        settings.number(u"SB_RATE_LIMIT"_s, config.requestsPerMinute, 0, 1'000'000);
    config.allowUserIdParameter = settings.flag(u"SB_ALLOW_USER_ID_PARAM"_s, false);
    config.bootstrapAdmin.email = settings.text(u"SB_BOOTSTRAP_ADMIN_EMAIL"_s).value_or(QString());
    config.bootstrapAdmin.password = settings.secret(u"SB_BOOTSTRAP_ADMIN_PASSWORD"_s);
    if (config.bootstrapAdmin.email.isEmpty() != config.bootstrapAdmin.password.isEmpty())
        settings.addProblem(u"SB_BOOTSTRAP_ADMIN_EMAIL"_s,
                            u"and SB_BOOTSTRAP_ADMIN_PASSWORD must be set together"_s);
    if (const auto userId = settings.text(u"SB_BOOTSTRAP_ADMIN_USER_ID"_s)) {
        const QUuid id = QUuid::fromString(*userId);
        if (id.isNull())
            settings.addMalformed(u"SB_BOOTSTRAP_ADMIN_USER_ID"_s, u"must be a user's UUID"_s);
        else
            config.bootstrapAdmin.userId = id;
    }
    config.devSeedPassword = settings.secret(u"SB_DEV_SEED_PASSWORD"_s);
}

/// Reads a webhook secret. Decodes the Standard Webhooks format (`whsec_` followed by base64), and
/// uses any other string as is.
core::SecretBytes webhookSecret(SettingSource &settings, const QString &name)
{
    core::SecretBytes text = settings.secret(name);
    constexpr std::string_view prefix = "whsec_";
    if (text.view().substr(0, prefix.size()) == prefix) {
        auto decoded = core::bytesFromBase64(text.view().substr(prefix.size()));
        text = decoded ? std::move(*decoded) : core::SecretBytes();
        if (!decoded)
            settings.addMalformed(name, u"must be valid base64 after “whsec_”"_s);
    }
    if (!text.isEmpty() && text.size() < minWebhookSecret) {
        settings.addMalformed(name, u"must be at least %1 bytes"_s.arg(minWebhookSecret));
        return {};
    }
    return text;
}

/// Returns the sender address in the form that mail servers accept. Returns an empty string unless
/// `text` is a single plain address, with no display name.
QString senderFrom(const QString &text)
{
    // Preserve the case, because some servers treat the part before the @ as case-sensitive.
    const QString address = text.trimmed();
    return domain::checkExistingEmail(address, {}) ? domain::mailboxOf(address).value_or(QString())
                                                   : QString();
}

void readMail(SettingSource &settings, MailServer &mail)
{
    const QString name = u"SB_SMTP_URL"_s;
    mail.url = QUrl(settings.text(name).value_or(QString()), QUrl::StrictMode);
    mail.from = senderFrom(settings.text(u"SB_SMTP_FROM"_s).value_or(QString()));
    mail.username = settings.text(u"SB_SMTP_USERNAME"_s).value_or(QString());
    mail.password = settings.secret(u"SB_SMTP_PASSWORD"_s);
    mail.requireTls = settings.flag(u"SB_SMTP_REQUIRE_TLS"_s, true);
    const bool isMail = mail.url.scheme() == "smtp"_L1 || mail.url.scheme() == "smtps"_L1;
    if (mail.url.isEmpty())
        return;
    if (!isMail || mail.url.host().isEmpty() || !mail.url.userInfo().isEmpty()) {
        settings.addMalformed(name, u"must be in the form smtp://HOST:PORT or smtps://HOST:PORT"_s);
        return;
    }
    const QString senderName = u"SB_SMTP_FROM"_s;
    const QString senderRule =
        u"must be a plain email address such as sb@example.org when SB_SMTP_URL is set"_s;
    if (!settings.text(senderName))
        settings.addProblem(senderName, senderRule);
    else if (mail.from.isEmpty())
        settings.addMalformed(senderName, senderRule);
    if (mail.username.isEmpty() != mail.password.isEmpty())
        settings.addProblem(u"SB_SMTP_USERNAME"_s, u"and SB_SMTP_PASSWORD must be set together"_s);
}

void readNotifications(SettingSource &settings, NotificationSettings &notifications)
{
    notifications.webhookSecret = webhookSecret(settings, u"SB_WEBHOOK_SECRET"_s);
    notifications.previousWebhookSecret = webhookSecret(settings, u"SB_WEBHOOK_SECRET_PREVIOUS"_s);
    readMail(settings, notifications.mail);
    notifications.caPem = settings.certificates(u"SB_OUTBOUND_CA_FILE"_s);
    notifications.interval =
        settings.duration(u"SB_WORKER_NOTIFICATIONS_INTERVAL"_s, notifications.interval, 100ms, 1h);
    notifications.maxAge = std::chrono::duration_cast<std::chrono::seconds>(
        settings.duration(u"SB_NOTIFICATIONS_MAX_AGE"_s, notifications.maxAge, 1s, 24h * 30));
}

void readWork(SettingSource &settings, ServerConfig &config)
{
    config.kms = readKmsSettings(settings);
    config.wrapMasterKey = masterKey(settings, u"SB_WRAP_MASTER_KEY"_s);
    config.hasMasterKeyFile = settings.text(u"SB_WRAP_MASTER_KEY_FILE"_s).has_value();
    config.wrapMasterKeyPrevious = masterKey(settings, u"SB_WRAP_MASTER_KEY_PREVIOUS"_s);
    config.checksValues = settings.flag(u"SB_VALUE_CHECKS"_s, config.checksValues);
    config.jobLease = settings.duration(u"SB_JOB_LEASE"_s, config.jobLease, 1s, 15min);
    config.jobMaxAttempts =
        settings.number(u"SB_JOB_MAX_ATTEMPTS"_s, config.jobMaxAttempts, 1, 100);
    SweepTimes &sweeps = config.sweeps;
    const auto interval = [&](const QString &name, std::chrono::milliseconds &value) {
        value = settings.duration(name, value, 100ms, 24h);
    };
    interval(u"SB_WORKER_WRAPS_EXPIRED_INTERVAL"_s, sweeps.wrapsExpired);
    interval(u"SB_WORKER_REQUESTS_EXPIRED_INTERVAL"_s, sweeps.requestsExpired);
    interval(u"SB_WORKER_AGENTS_STALE_INTERVAL"_s, sweeps.agentsStale);
    interval(u"SB_WORKER_JOBS_RECOVERY_INTERVAL"_s, sweeps.jobsRecovery);
    interval(u"SB_WORKER_SECRETS_STALE_INTERVAL"_s, sweeps.secretsStale);
    if (const QString name = u"SB_WORKER_DISCOVER_INTERVAL"_s; settings.text(name))
        interval(name, sweeps.discover.emplace(1h));
    sweeps.agentsStaleAfter = std::chrono::duration_cast<std::chrono::seconds>(settings.duration(
        u"SB_WORKER_AGENTS_STALE_AFTER"_s, sweeps.agentsStaleAfter, 1s, 24h * 31));
    sweeps.secretsStaleAfter = std::chrono::duration_cast<std::chrono::seconds>(settings.duration(
        u"SB_WORKER_SECRETS_STALE_AFTER"_s, sweeps.secretsStaleAfter, 1s, 24h * 366));
    config.discoverTargets = discoverTargets(settings);
}

void readGitops(SettingSource &settings, ServerConfig &config)
{
    GitopsSettings &gitops = config.gitops;
    gitops.enabled = settings.flag(u"SB_GITOPS_ENABLED"_s, gitops.enabled);
    gitops.pollInterval =
        settings.duration(u"SB_WORKER_GITOPS_POLL_INTERVAL"_s, gitops.pollInterval, 100ms, 1h);
    gitops.timeoutInterval = settings.duration(u"SB_WORKER_GITOPS_TIMEOUT_INTERVAL"_s,
                                               gitops.timeoutInterval, 100ms, 1h);
    gitops.httpTimeout =
        settings.duration(u"SB_WORKER_GITOPS_HTTP_TIMEOUT"_s, gitops.httpTimeout, 100ms, 1min);
    if (settings.text(u"SB_GITOPS_SOAK"_s))
        gitops.soak = std::chrono::duration_cast<std::chrono::seconds>(
            settings.duration(u"SB_GITOPS_SOAK"_s, 5min, 5min, 25min));
    gitops.batchSize = settings.number(u"SB_WORKER_GITOPS_BATCH_SIZE"_s, gitops.batchSize, 1, 200);
    // The GitOps sweepers use a separate database connection.
    if (gitops.enabled && config.databaseMaxConnections < 11)
        settings.addProblem(u"DATABASE_MAX_CONNS"_s,
                            u"must be at least 11 if SB_GITOPS_ENABLED is true"_s);
}

/// Reads all settings. The problems stay in `settings`.
EnvironmentReading readSettings(SettingSource &settings)
{
    EnvironmentReading reading;
    readEdge(settings, reading.config);
    readDatabase(settings, reading.config);
    readIdentity(settings, reading.config);
    reading.config.providerLogin =
        readProviderLoginSettings(settings, !reading.config.publicUrl.isEmpty());
    readPasswordLogin(settings, reading.config);
    readWork(settings, reading.config);
    readGitops(settings, reading.config);
    readNotifications(settings, reading.config.notifications);
    reading.proxy = outbound::readProxy(settings);
    return reading;
}

/// Adds the unknown names to the problems or, with SB_ENV=dev, to the warnings.
void addUnknownNames(const SettingSource &settings, EnvironmentReading &reading)
{
    // These prefixes are narrow, because other programs also use names such as DATABASE_HOST and
    // API_KEY.
    const QStringList unknown =
        settings.unknownNames({u"DATABASE_URL"_s, u"DATABASE_MAX"_s, u"DATABASE_CONN"_s,
                               u"API_ADDR"_s, u"API_ADR"_s, u"API_SHUT"_s});
    if (reading.config.environment == Environment::Development) {
        reading.warnings += unknown;
    } else if (!unknown.isEmpty()) {
        reading.problems += unknown;
        reading.hasProblemInFile = false;
    }
}

EnvironmentReading readTypos(QProcessEnvironment environment)
{
    // Don't open the real files. One may be a pipe, which can only be read once.
    for (const QString &name : environment.keys()) {
        if (name.endsWith("_FILE"_L1) && !environment.value(name).isEmpty())
            environment.insert(name, u"/dev/null"_s);
    }
    SettingSource settings(environment);
    EnvironmentReading reading;
    reading.config.environment = readSettings(settings).config.environment;
    reading.problems = settings.malformed();
    addUnknownNames(settings, reading);
    return reading;
}

} // namespace

QStringList typosIn(const QProcessEnvironment &environment)
{
    return readTypos(environment).problems;
}

EnvironmentReading readDatabaseSettings(const QProcessEnvironment &environment)
{
    EnvironmentReading reading = readTypos(environment);
    SettingSource settings(environment);
    readDatabase(settings, reading.config);
    reading.problems += settings.problems();
    reading.problems.removeDuplicates();
    return reading;
}

EnvironmentReading readEnvironment(const QProcessEnvironment &environment)
{
    SettingSource settings(environment);
    EnvironmentReading reading = readSettings(settings);
    reading.problems = settings.problems();
    reading.hasProblemInFile = settings.hasProblemInFile();
    addUnknownNames(settings, reading);
    reading.warnings.append(settings.quoteWarnings());
    if (reading.config.tlsTerminated && reading.config.trustedProxies.empty())
        reading.warnings.append(u"SB_TLS_TERMINATED is true, but SB_TRUSTED_PROXIES is not set. "
                                u"Set it to the proxy's address. Otherwise, a few incorrect "
                                u"passwords will lock an account for everyone behind the proxy."_s);
    for (const QString &name : environment.keys()) {
        if (name.startsWith("REDIS_"_L1))
            reading.warnings.append(u"%1 is ignored: this server does not use Redis."_s.arg(name));
    }
    return reading;
}

QStringList settingNames()
{
    const QProcessEnvironment empty;
    SettingSource settings(empty);
    readSettings(settings);
    return settings.knownNames();
}

const QStringList &secretVariables()
{
    static const QStringList names{u"DATABASE_URL"_s,
                                   u"SB_JWT_SECRET"_s,
                                   u"SB_JWT_SECRET_PREVIOUS"_s,
                                   u"SB_WRAP_MASTER_KEY"_s,
                                   u"SB_WRAP_MASTER_KEY_PREVIOUS"_s,
                                   u"SB_KMS_VAULT_TOKEN"_s,
                                   u"SB_KMS_VAULT_APPROLE_ROLE_ID"_s,
                                   u"SB_KMS_VAULT_APPROLE_SECRET_ID"_s,
                                   u"SB_KMS_PKCS11_PIN"_s,
                                   u"AWS_SECRET_ACCESS_KEY"_s,
                                   u"AWS_SESSION_TOKEN"_s,
                                   u"AWS_CONTAINER_AUTHORIZATION_TOKEN"_s,
                                   u"SB_BOOTSTRAP_ADMIN_PASSWORD"_s,
                                   u"SB_DEV_SEED_PASSWORD"_s,
                                   u"SB_OIDC_CLIENT_SECRET"_s,
                                   u"SB_OUTBOUND_PROXY"_s,
                                   u"SB_WEBHOOK_SECRET"_s,
                                   u"SB_WEBHOOK_SECRET_PREVIOUS"_s,
                                   u"SB_SMTP_PASSWORD"_s};
    return names;
}

} // namespace sb::config
