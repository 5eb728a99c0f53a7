#include "agent/config/agent_config.h"

#include "agent/config/own_identity.h"
#include "agent/providers/setting_forms.h"
#include "shared/api/provider_types.h"
#include "shared/codec/file_text.h"
#include "shared/codec/json_reader.h"
#include "shared/core/base64_text.h"
#include "shared/core/private_file.h"
#include "shared/core/uuid_text.h"
#include "shared/core/version.h"
#include "shared/core/wording.h"
#include "shared/process/setting_source.h"

#include <algorithm>
#include <cctype>

#include <QFileInfo>
#include <QMap>
#include <QSet>

namespace sb::agent {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using process::SettingSource;

namespace {

constexpr std::size_t keyBytes = 32;
const QString defaultIdentityFile = u"/etc/secret-broker/identity.json"_s;
/// The identity file that the agent writes itself, so it lives in the service's state directory.
/// Secret files may be stored there too, but their names end in `.json`, so no request can refer to
/// this file.
const QString ownIdentityFile = u"/var/lib/secret-broker-agent/agent.identity"_s;

/// Reads the client certificate. A server requires one if it runs with SB_AGENT_MTLS.
void readClientCertificate(SettingSource &settings, AgentConfig &config)
{
    const auto certificatePath = settings.text(u"SB_AGENT_TLS_CERT_FILE"_s);
    const auto keyPath = settings.text(u"SB_AGENT_TLS_KEY_FILE"_s);
    if (certificatePath.has_value() != keyPath.has_value())
        settings.addProblem(u"SB_AGENT_TLS_CERT_FILE"_s,
                            u"and SB_AGENT_TLS_KEY_FILE must be set together"_s);
    if (!certificatePath || !keyPath)
        return;
    config.certificateFile = *certificatePath;
    config.certificateKeyFile = *keyPath;
    config.transport.clientCertificates = certificatesFrom(settings, u"SB_AGENT_TLS_CERT_FILE"_s);
    auto key = client::privateKeyFrom(*keyPath);
    if (!key)
        settings.addProblem(u"SB_AGENT_TLS_KEY_FILE"_s, validateFile(key.error()));
    else
        config.transport.clientKey = std::move(*key);
}

/// Extracts the agent secret, which is 43 characters of base64url. Tolerates the encodings and
/// whitespace that editors and shells add to files.
std::optional<core::SecretBytes> agentSecretIn(const core::SecretBytes &given)
{
    constexpr std::size_t characters = 43;
    const auto text =
        codec::fileTextFrom(QByteArrayView(given.data(), static_cast<qsizetype>(given.size())));
    if (!text)
        return std::nullopt;
    const std::string_view all = text->utf8.view();
    const std::size_t begin = std::min(all.find_first_not_of(" \t\n"), all.size());
    const std::string_view secret = all.substr(begin, all.find_last_not_of(" \t\n") + 1 - begin);
    const bool isSecret =
        secret.size() == characters && std::all_of(secret.begin(), secret.end(), [](char c) {
            return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '-' || c == '_';
        });
    return isSecret ? std::optional(core::SecretBytes::copyOf(secret)) : std::nullopt;
}

/// Reads the agent's ID and secret into `config`. Returns an error message, or an empty string on
/// success.
QString validateIdentity(const core::SecretBytes &content, AgentConfig &config)
{
    const auto text =
        codec::fileTextFrom(QByteArrayView(content.data(), static_cast<qsizetype>(content.size())));
    if (!text)
        return text.error().message;
    const auto body = codec::JsonDocument::parseObject(
        QByteArrayView(text->utf8.data(), static_cast<qsizetype>(text->utf8.size())));
    if (!body)
        return body.error().message;
    codec::ObjectReader reader(body->root(), codec::Strictness::Lenient);
    config.agentId = reader.requiredUuid(u"agent_id");
    const auto given = reader.secret(u"agent_secret");
    if (!reader.finish() || !given)
        return u"agent_id and agent_secret are required."_s;
    auto secret = agentSecretIn(*given);
    if (!secret)
        return u"its agent_secret is not valid."_s;
    config.agentSecret = std::move(*secret);
    return {};
}

void readIdentityFile(SettingSource &settings, const QString &path, AgentConfig &config)
{
    const auto content = core::readPrivateFile(path);
    if (!content) {
        settings.addProblem(u"SB_IDENTITY_FILE"_s, u"cannot be used. "_s + content.error().message);
        return;
    }
    if (const QString fault = validateIdentity(*content, config); !fault.isEmpty())
        settings.addProblem(u"SB_IDENTITY_FILE"_s,
                            u"must point to a file created by “sbctl agent create "
                            u"--identity-file”, but %1 is not one: %2"_s.arg(path, fault));
}

/// Reads an identity that the agent generated itself, or the enrollment token for creating one.
/// Returns false if there is neither. The token isn't read once the agent is enrolled, because it
/// may be gone by then.
bool readOwnIdentity(SettingSource &settings, const QString &path, bool hasToken,
                     AgentConfig &config)
{
    const auto known = OwnIdentity::open(path);
    const bool isWhole = known && !known->agentId().isNull();
    if (isWhole && (hasToken || known->isRenewable() || path == ownIdentityFile)) {
        config.identityFile = path;
        config.agentId = known->agentId();
        config.agentSecret = known->secret().clone();
        return true;
    }
    if (!hasToken)
        return false;
    config.identityFile = path;
    config.enrollmentToken = settings.secret(u"SB_ENROLLMENT_TOKEN"_s);
    return true;
}

/// True if the default identity file is newer than the agent's own, in which case it wins. “sbctl
/// agent rotate” and “agent create” write the default file even on a machine whose agent has
/// generated its own identity.
bool isInstalledLater()
{
    const QFileInfo installed(defaultIdentityFile);
    const QFileInfo own(ownIdentityFile);
    return installed.exists() && own.exists() && installed.lastModified() > own.lastModified();
}

void readIdentity(SettingSource &settings, AgentConfig &config)
{
    const auto id = settings.text(u"SB_AGENT_ID"_s);
    config.agentSecret = settings.secret(u"SB_AGENT_SECRET"_s);
    const auto file = settings.text(u"SB_IDENTITY_FILE"_s);
    // Always read both variables, so that neither is reported as unknown.
    const auto tokenFile = settings.text(u"SB_ENROLLMENT_TOKEN_FILE"_s);
    const bool hasToken = settings.text(u"SB_ENROLLMENT_TOKEN"_s) || tokenFile;
    if (!id && config.agentSecret.isEmpty()) {
        const bool isReplaced = !file && isInstalledLater();
        if (!isReplaced &&
            readOwnIdentity(settings, file.value_or(ownIdentityFile), hasToken, config))
            return;
        const QString path = file.value_or(defaultIdentityFile);
        if (file || QFileInfo::exists(path))
            readIdentityFile(settings, path, config);
        else
            settings.addProblem(u"SB_AGENT_ID"_s, u"and SB_AGENT_SECRET must be set, unless you "
                                                  u"use SB_IDENTITY_FILE or SB_ENROLLMENT_TOKEN"_s);
        return;
    }
    const auto uuid = core::uuidFromText(id.value_or(QString()));
    const QString idRule = u"must be the agent's UUID"_s;
    if (!id)
        settings.addProblem(u"SB_AGENT_ID"_s, idRule);
    else if (!uuid)
        settings.addMalformed(u"SB_AGENT_ID"_s, idRule);
    config.agentId = uuid.value_or(QUuid());
    if (config.agentSecret.isEmpty()) {
        settings.addProblem(u"SB_AGENT_SECRET"_s, u"must be set together with SB_AGENT_ID"_s);
        return;
    }
    auto secret = agentSecretIn(config.agentSecret);
    if (!secret)
        settings.addProblem(settings.text(u"SB_AGENT_SECRET_FILE"_s) ? u"SB_AGENT_SECRET_FILE"_s
                                                                     : u"SB_AGENT_SECRET"_s,
                            u"must be an agent secret as printed by “sbctl agent create”: 43 "
                            u"characters (letters, digits, “-” and “_”) on one line"_s);
    config.agentSecret = secret ? std::move(*secret) : core::SecretBytes();
}

/// Reads the private key settings. We can't use SettingSource::secret(), because it expects the
/// file to contain the variable's text, and SB_AGENT_PRIVATE_KEY_FILE contains 32 raw bytes.
void readKey(SettingSource &settings, AgentConfig &config)
{
    config.privateKeyFile = settings.text(u"SB_AGENT_PRIVATE_KEY_FILE"_s).value_or(QString());
    auto text = settings.text(u"SB_AGENT_PRIVATE_KEY"_s);
    if (!text)
        return;
    QByteArray encoded = text->toLatin1();
    core::wipe(*text);
    auto key = core::bytesFromBase64(
        std::string_view(encoded.constData(), static_cast<std::size_t>(encoded.size())));
    core::wipe(encoded);
    if (!key || key->size() != keyBytes)
        settings.addMalformed(u"SB_AGENT_PRIVATE_KEY"_s,
                              u"must be exactly 32 bytes, base64-encoded"_s);
    else
        config.privateKey = std::move(*key);
}

void readCadence(SettingSource &settings, AgentConfig &config)
{
    config.localAddress = settings.address(u"SB_LOCAL_ADDR"_s)
                              .value_or(process::ListenAddress{
                                  .host = QHostAddress(QHostAddress::LocalHost), .port = 8090});
    if (!config.localAddress.isLoopback())
        settings.addMalformed(u"SB_LOCAL_ADDR"_s, u"must be a loopback address"_s);
    config.metricsAddress = settings.address(u"SB_AGENT_METRICS_ADDR"_s);
    config.heartbeatInterval =
        settings.duration(u"SB_HEARTBEAT_INTERVAL"_s, config.heartbeatInterval, 100ms, 10min);
    config.claimInterval =
        settings.duration(u"SB_CLAIM_INTERVAL"_s, config.claimInterval, 10ms, 10min);
    config.concurrency = settings.number(u"SB_CLAIM_CONCURRENCY"_s, config.concurrency, 1, 64);
    config.writeConcurrency =
        settings.number(u"SB_WRITE_CONCURRENCY"_s, config.writeConcurrency, 1, 64);
    config.shutdownGrace = settings.duration(u"SB_SHUTDOWN_GRACE"_s, config.shutdownGrace, 0s, 1h);
    config.logLevel = static_cast<process::LogLevel>(
        settings.oneOf(u"LOG_LEVEL"_s, {u"debug"_s, u"info"_s, u"warn"_s, u"error"_s}, 1));
}

/// Checks that no two stores have the same type and cluster name, because jobs identify their store
/// by those two.
void checkNames(SettingSource &settings, const AgentConfig &config)
{
    QSet<QString> known;
    for (const QString &type : config.types()) {
        known.insert(type + u'/' + config.clusterName);
        const bool hasOthers =
            std::any_of(config.more.begin(), config.more.end(),
                        [&](const StoreSettings &store) { return store.types().contains(type); });
        if (hasOthers && config.clusterName.isEmpty())
            settings.addProblem(
                u"SB_CLUSTER_NAME"_s,
                u"must be set because SB_STORES_FILE contains another %1 store"_s.arg(type));
    }
    for (const StoreSettings &store : config.more) {
        for (const QString &type : store.types()) {
            const QString name = type + u'/' + store.clusterName;
            if (known.contains(name))
                settings.addProblem(u"SB_STORES_FILE"_s,
                                    u"must not contain two %2 stores named %1"_s.arg(
                                        core::quoted(store.clusterName), type));
            known.insert(name);
        }
    }
}

/// Checks that stores of different types don't share a name, which would make `STORE:PATH`
/// ambiguous. Older store types are still allowed to.
void checkSharedNames(SettingSource &settings, const AgentConfig &config)
{
    QMap<QString, QStringList> typesByName{{config.clusterName, config.types()}};
    for (const StoreSettings &store : config.more)
        typesByName[store.clusterName] += store.types();
    for (auto [name, types] : typesByName.asKeyValueRange()) {
        types.removeDuplicates();
        for (const QString &type : std::as_const(types)) {
            const api::ProviderType &facts = api::factsOf(type);
            if (!facts.needsOwnStoreName || types.size() == 1)
                continue;
            QStringList others = types;
            others.removeOne(type);
            settings.addProblem(
                facts.agentSetting.toString().section(u'=', 0, 0),
                u"needs its own store name. Sharing one with %1 would make names like STORE:PATH "
                "ambiguous. Put this store in the stores file (SB_STORES_FILE), with a different "
                "cluster_name"_s.arg(core::enumeration(others)));
        }
    }
}

/// Reads all settings. The problems stay in `settings`.
AgentReading readSettings(SettingSource &settings, const QProcessEnvironment &environment)
{
    AgentReading reading;
    AgentConfig &config = reading.config;
    const bool mayBePlain = settings.flag(u"SB_INSECURE_TRANSPORT"_s, false);
    config.endpoint = endpointFrom(settings, u"SB_CP_ENDPOINT"_s, true, mayBePlain);
    config.transport.caCertificates = certificatesFrom(settings, u"SB_CP_CA_FILE"_s);
    config.transport.tlsServerName = settings.text(u"SB_CP_TLS_SERVER_NAME"_s).value_or(QString());
    readClientCertificate(settings, config);
    config.transport.settingNames = {.authorities = u"SB_CP_CA_FILE"_s,
                                     .serverName = u"SB_CP_TLS_SERVER_NAME"_s};
    config.transport.userAgent = QByteArray("sb-agent/") + core::version;
    readIdentity(settings, config);
    readKey(settings, config);
    readCadence(settings, config);
    config.reportsKeyNames = settings.flag(u"SB_REPORT_KEY_NAMES"_s, config.reportsKeyNames);
    readStores(settings, mayBePlain, config);
    config.more = storesFromFile(settings, environment, mayBePlain);
    checkNames(settings, config);
    checkSharedNames(settings, config);
    reading.proxy = outbound::readProxy(settings);
    return reading;
}

} // namespace

AgentReading readAgentConfig(const QProcessEnvironment &environment)
{
    SettingSource settings(environment);
    AgentReading reading = readSettings(settings, environment);
    const QStringList unknown = settings.unknownNames();
    reading.problems = settings.problems() + unknown;
    reading.typos = settings.malformed() + unknown;
    reading.warnings = settings.quoteWarnings();
    // Several stores may share a kubeconfig or a CA file, and would report the same problem.
    reading.problems.removeDuplicates();
    return reading;
}

QStringList settingNames()
{
    // With an ID, the default identity files aren't opened.
    QProcessEnvironment environment;
    environment.insert(u"SB_AGENT_ID"_s, u"none"_s);
    SettingSource settings(environment);
    readSettings(settings, environment);
    return settings.knownNames();
}

AgentReading readKeyConfig(const QProcessEnvironment &environment)
{
    SettingSource settings(environment);
    AgentReading reading;
    readKey(settings, reading.config);
    if (reading.config.privateKey.isEmpty() && reading.config.privateKeyFile.isEmpty())
        settings.addProblem(u"SB_AGENT_PRIVATE_KEY_FILE"_s,
                            u"must be set. Otherwise, a new key is generated on every start"_s);
    reading.problems = settings.problems();
    return reading;
}

const QMap<QString, QString> &variablesByFlag()
{
    static const QMap<QString, QString> flags = [] {
        QMap<QString, QString> made;
        for (const QString &variable : {u"SB_CP_ENDPOINT"_s,
                                        u"SB_CP_CA_FILE"_s,
                                        u"SB_CP_TLS_SERVER_NAME"_s,
                                        u"SB_AGENT_TLS_CERT_FILE"_s,
                                        u"SB_AGENT_TLS_KEY_FILE"_s,
                                        u"SB_INSECURE_TRANSPORT"_s,
                                        u"SB_AGENT_ID"_s,
                                        u"SB_IDENTITY_FILE"_s,
                                        u"SB_AGENT_PRIVATE_KEY_FILE"_s,
                                        u"SB_LOCAL_ADDR"_s,
                                        u"SB_AGENT_METRICS_ADDR"_s,
                                        u"SB_HEARTBEAT_INTERVAL"_s,
                                        u"SB_CLAIM_INTERVAL"_s,
                                        u"SB_CLAIM_CONCURRENCY"_s,
                                        u"SB_WRITE_CONCURRENCY"_s,
                                        u"SB_SHUTDOWN_GRACE"_s,
                                        u"SB_OUTBOUND_NO_PROXY"_s,
                                        u"SB_OUTBOUND_PROXY_NAMES"_s,
                                        u"SB_CLUSTER_NAME"_s,
                                        u"SB_REPORT_KEY_NAMES"_s,
                                        u"LOG_LEVEL"_s,
                                        u"SB_STORES_FILE"_s,
                                        u"SB_FILE_ROOT"_s,
                                        u"SB_VAULT_ADDR"_s,
                                        u"SB_VAULT_APPROLE_MOUNT_PATH"_s,
                                        u"SB_VAULT_KUBERNETES_ROLE"_s,
                                        u"SB_VAULT_KUBERNETES_MOUNT_PATH"_s,
                                        u"SB_VAULT_KUBERNETES_TOKEN_PATH"_s,
                                        u"SB_VAULT_NAMESPACE"_s,
                                        u"SB_VAULT_KV_MOUNT"_s,
                                        u"SB_VAULT_KV_PREFIX"_s,
                                        u"SB_VAULT_REFUSE_OTHER_MOUNTS"_s,
                                        u"SB_VAULT_CA_FILE"_s,
                                        u"SB_VAULT_DB_MOUNT"_s,
                                        u"SB_VAULT_DB_TOKEN_ROLE"_s,
                                        u"SB_AWS_REGION"_s,
                                        u"SB_AWS_ENDPOINT"_s,
                                        u"SB_AWS_CA_FILE"_s,
                                        u"SB_AWS_PARAMS_REGION"_s,
                                        u"SB_AWS_PARAMS_ENDPOINT"_s,
                                        u"SB_AWS_PARAMS_KMS_KEY"_s,
                                        u"SB_AZURE_VAULT_URL"_s,
                                        u"SB_AZURE_CA_FILE"_s,
                                        u"SB_AZURE_MANAGED_IDENTITY"_s,
                                        u"SB_AZURE_TOKEN_COMMAND"_s,
                                        u"SB_AZURE_NEW_SECRETS_VALID"_s,
                                        u"SB_GCP_PROJECT"_s,
                                        u"SB_GCP_LOCATION"_s,
                                        u"SB_GCP_REPLICAS"_s,
                                        u"SB_GCP_ENDPOINT"_s,
                                        u"SB_GCP_CA_FILE"_s,
                                        u"SB_GCP_METADATA"_s,
                                        u"SB_GCP_TOKEN_COMMAND"_s,
                                        u"SB_KUBERNETES_CONFIG"_s,
                                        u"SB_KUBERNETES_CONTEXT"_s,
                                        u"SB_KUBERNETES_REFUSE_OTHER_NAMESPACES"_s,
                                        u"SB_KUBERNETES_NAMESPACES"_s}) {
            QString flag = variable.startsWith("SB_"_L1) ? variable.mid(3) : variable;
            made.insert(u"--"_s + flag.toLower().replace(u'_', u'-'), variable);
        }
        return made;
    }();
    return flags;
}

} // namespace sb::agent
