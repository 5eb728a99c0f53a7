// All settings of the agent, read and validated together (docs/configuration.md).
#pragma once

#include "agent/config/store_config.h"
#include "shared/client/http_client.h"
#include "shared/core/secret_bytes.h"
#include "shared/outbound/proxy.h"
#include "shared/process/json_log.h"
#include "shared/process/listen_address.h"

#include <chrono>
#include <vector>

#include <QProcessEnvironment>
#include <QStringList>
#include <QUrl>
#include <QUuid>

namespace sb::agent {

/// The base class holds the stores that are configured by variables such as SB_FILE_ROOT and
/// SB_VAULT_ADDR.
struct AgentConfig : StoreSettings
{
    QUrl endpoint = {};
    client::TransportSettings transport = {};
    /// Files of the client certificate and its key in `transport`. Empty without a certificate.
    QString certificateFile = {};
    QString certificateKeyFile = {};

    QUuid agentId = {};
    core::SecretBytes agentSecret = {};
    /// Path of the identity file, if the agent generated its own identity or is about to. Renewed
    /// secrets are stored there.
    QString identityFile = {};
    /// Used on the first start to enroll. Until then, the agent has no ID.
    core::SecretBytes enrollmentToken = {};
    /// The 32-byte private key. If it is empty, the key comes from `privateKeyFile`, which is
    /// created if it is missing. Without either, each start generates a new key.
    core::SecretBytes privateKey = {};
    QString privateKeyFile = {};

    /// These two can only be set by command-line flags, because an agent that doesn't know a flag
    /// refuses to start. It would ignore an unknown environment variable and run unlocked.
    QString lockFile = {};
    QString journalFile = {};

    process::ListenAddress localAddress = {};
    std::optional<process::ListenAddress> metricsAddress = {};
    std::chrono::milliseconds heartbeatInterval{30'000};
    /// Pause after a claim for which the server returned no job without waiting.
    std::chrono::milliseconds claimInterval{5'000};
    int concurrency = 16;
    /// How many of the concurrent jobs may be changes. Stores limit writes more strictly than
    /// reads.
    int writeConcurrency = 4;
    std::chrono::milliseconds shutdownGrace{15'000};
    process::LogLevel logLevel = process::LogLevel::Info;
    /// If true, the agent reports key names to the server, which may also ask for the key names of
    /// any secret.
    bool reportsKeyNames = true;

    /// The additional stores from SB_STORES_FILE. Each has a name.
    std::vector<StoreSettings> more = {};
};

struct AgentReading
{
    AgentConfig config = {};
    /// The outbound proxy, to be passed to outbound::useProxy().
    std::shared_ptr<const outbound::Proxy> proxy = {};
    /// One sentence per problem, naming the variable. The agent must not start if there are any.
    QStringList problems = {};
    /// The problems that are typos: unknown names, malformed values and a malformed stores file.
    QStringList typos = {};
    /// Settings that are valid but probably mistakes.
    QStringList warnings = {};
};

[[nodiscard]] AgentReading readAgentConfig(const QProcessEnvironment &environment);

/// Returns the names of the agent's settings. Opens no file.
[[nodiscard]] QStringList settingNames();

/// Reads only the settings of the private key.
[[nodiscard]] AgentReading readKeyConfig(const QProcessEnvironment &environment);

/// Maps each `--kebab-case` flag to its environment variable. Credentials have no flag.
[[nodiscard]] const QMap<QString, QString> &variablesByFlag();

} // namespace sb::agent
