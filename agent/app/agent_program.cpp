#include "agent/app/agent_program.h"

#include "agent/app/agent.h"
#include "agent/app/local_server.h"
#include "agent/aws/aws_provider.h"
#include "agent/aws/parameter_provider.h"
#include "agent/azure/azure_provider.h"
#include "agent/config/key_pair.h"
#include "agent/config/own_identity.h"
#include "agent/file/file_provider.h"
#include "agent/google/google_provider.h"
#include "agent/kubernetes/kubernetes_provider.h"
#include "agent/vault/vault_database.h"
#include "agent/vault/vault_provider.h"
#include "shared/core/build_version.h"
#include "shared/core/wording.h"
#include "shared/process/process_signals.h"
#include "shared/process/service_notifier.h"
#include "shared/process/settings_file.h"

#include <algorithm>
#include <cstdio>

#include <QCoreApplication>
#include <QFile>

namespace sb::agent {

using namespace Qt::StringLiterals;

namespace {

constexpr int exitFailed = 1;
constexpr int wrongUsage = 2;

void print(std::FILE *stream, const QString &text)
{
    const QByteArray line = text.toUtf8() + '\n';
    std::fwrite(line.constData(), 1, static_cast<std::size_t>(line.size()), stream);
    std::fflush(stream);
}

void printError(const QString &text)
{
    print(stderr, u"sb-agent: "_s + text);
}

QString helpText()
{
    QString text =
        uR"(sb-agent - reads and writes secrets in a secret store on behalf of Secret Broker

  sb-agent [--flag value]…

Configure the agent with environment variables. These settings are also available as flags:
)"_s;
    const QMap<QString, QString> &flags = variablesByFlag();
    for (auto flag = flags.begin(); flag != flags.end(); ++flag)
        text += u"  %1 %2\n"_s.arg(flag.key(), -32).arg(flag.value());
    return text + uR"(
Secrets cannot be passed as flags: SB_AGENT_SECRET, SB_ENROLLMENT_TOKEN, SB_AGENT_PRIVATE_KEY,
SB_VAULT_TOKEN, SB_VAULT_APPROLE_ROLE_ID, SB_VAULT_APPROLE_SECRET_ID, SB_AZURE_CLIENT_SECRET
and SB_OUTBOUND_PROXY.
Set NAME_FILE to read the value of NAME from a file. Unlike the others, SB_AGENT_PRIVATE_KEY_FILE
contains the raw 32-byte key, not base64.

For locked secrets:
  --lock FILE                      Only do what this lock file allows
  --journal FILE                   Record signed orders in this file
  --print-key                      Print the public key for the lock file and exit.
                                   Creates the key if its file does not exist

To check a settings file for typos without starting the agent:
  --check-env-file FILE            Check its lines, names and values, and the stores file.
                                   Use - for standard input
  --syntax-only                    Only report lines that would be silently ignored

Exit codes: 0 stopped on request, 1 failure, 2 invalid command line or settings.
)"_s;
}

const QString lockFlag = u"--lock"_s;
const QString journalFlag = u"--journal"_s;
const QString printKeyFlag = u"--print-key"_s;
const QString checkFlag = u"--check-env-file"_s;
const QString syntaxOnlyFlag = u"--syntax-only"_s;

struct CommandLine
{
    /// The process environment, with the settings from flags applied on top.
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    /// The flags that have no corresponding environment variable.
    QMap<QString, QString> flags = {};
};

/// Parses the arguments. On a usage error, prints it and returns nullopt.
std::optional<CommandLine> commandLineFrom(const QStringList &arguments)
{
    CommandLine given;
    for (qsizetype at = 0; at < arguments.size(); ++at) {
        if (arguments[at] == printKeyFlag || arguments[at] == syntaxOnlyFlag) {
            given.flags.insert(arguments[at], {});
            continue;
        }
        const QString name = arguments[at].section(u'=', 0, 0);
        const bool hasValue = arguments[at].contains(u'=');
        const bool takesPath = name == lockFlag || name == journalFlag || name == checkFlag;
        const QString variable = variablesByFlag().value(name);
        if (variable.isEmpty() && !takesPath) {
            printError(u"Unknown flag %1. See sb-agent --help."_s.arg(core::quoted(name)));
            return std::nullopt;
        }
        const QString value = hasValue ? arguments[at].section(u'=', 1) : arguments.value(++at);
        const bool isMissing = at == arguments.size() || (!hasValue && value.startsWith("--"_L1));
        // Reject an empty --lock or --journal, so that an unset variable in a script can't start
        // the agent without its lock.
        if (isMissing || (takesPath && value.isEmpty())) {
            printError(u"The %1 flag requires a value.%2"_s.arg(
                name, takesPath ? QString() : u" Boolean flags take true or false."_s));
            return std::nullopt;
        }
        if (takesPath)
            given.flags.insert(name, value);
        else
            given.environment.insert(variable, value);
    }
    return given;
}

int printKey(const QProcessEnvironment &environment)
{
    const AgentReading reading = readKeyConfig(environment);
    if (!reading.problems.isEmpty()) {
        printError(reading.problems.front());
        return wrongUsage;
    }
    const QString &path = reading.config.privateKeyFile;
    const bool isNew = reading.config.privateKey.isEmpty() && !QFile::exists(path);
    crypto::SystemRandom random;
    const auto keys = keyPairFrom(reading.config, random);
    if (!keys) {
        printError(keys.error().message);
        return wrongUsage;
    }
    if (isNew)
        printError(u"Created a new key in %1 because the file did not exist. If the agent already "
                   u"has a key, delete this file and check the path."_s.arg(path));
    print(stdout, QString::fromLatin1(keys->publicKey.toBase64()));
    return 0;
}

core::Result<QByteArray> settingsFromStandardInput()
{
    QFile input;
    if (!input.open(stdin, QIODevice::ReadOnly))
        return core::failure(core::ErrorCode::Unavailable, u"Cannot read standard input."_s);
    return input.readAll();
}

/// Reports only typos, because a systemd drop-in may provide settings that the file lacks.
int checkEnvFile(const QString &path, bool isSyntaxOnly)
{
    const bool isPiped = path == "-"_L1;
    const auto content = isPiped ? settingsFromStandardInput() : process::readSettingsFile(path);
    QStringList problems =
        content ? process::settingsFileProblems(*content, isPiped ? u"the settings file"_s : path,
                                                settingNames())
                : QStringList{content.error().message};
    if (content && !isSyntaxOnly)
        problems += readAgentConfig(process::environmentIn(*content)).typos;
    for (const QString &problem : problems)
        printError(problem);
    return problems.isEmpty() ? 0 : wrongUsage;
}

std::unique_ptr<Provider> providerOf(const QString &type, StoreSettings &settings,
                                     crypto::RandomSource &random)
{
    if (type == "file"_L1)
        return std::make_unique<FileProvider>(settings.fileRoot);
    if (type == "vault"_L1)
        return std::make_unique<VaultProvider>(std::move(settings.vault), random);
    if (type == "vault-db"_L1)
        return std::make_unique<VaultDatabase>(std::move(settings.vault));
    if (type == "aws-sm"_L1)
        return std::make_unique<AwsProvider>(std::move(settings.aws), random);
    if (type == "aws-params"_L1)
        return std::make_unique<ParameterProvider>(std::move(settings.parameters), random);
    if (type == "azure-kv"_L1)
        return std::make_unique<AzureProvider>(std::move(settings.azure), random);
    if (type == "gcp-sm"_L1)
        return std::make_unique<GoogleProvider>(std::move(settings.google), random);
    return std::make_unique<KubernetesProvider>(settings.kubernetes, random);
}

Stores storesFrom(AgentConfig &config, crypto::RandomSource &random)
{
    Stores stores;
    for (const QString &type : config.types())
        stores.emplace(type, Store{.type = type,
                                   .cluster = config.clusterName,
                                   .provider = providerOf(type, config, random)});
    for (StoreSettings &more : config.more) {
        for (const QString &type : more.types())
            stores.emplace(type + u'/' + more.clusterName,
                           Store{.type = type,
                                 .cluster = more.clusterName,
                                 .provider = providerOf(type, more, random)});
    }
    return stores;
}

int run(AgentConfig config)
{
    process::installJsonLog(config.logLevel);
    crypto::SystemRandom random;
    if (!config.enrollmentToken.isEmpty()) {
        if (const auto enrolled = OwnIdentity::enroll(config, random); !enrolled) {
            printError(enrolled.error().message);
            return wrongUsage;
        }
    }
    const auto keys = keyPairFrom(config, random);
    if (!keys) {
        printError(keys.error().message);
        return wrongUsage;
    }
    Stores stores = storesFrom(config, random);
    if (stores.empty()) {
        printError(u"No provider is configured. Set %1."_s.arg(
            core::alternatives(storeSettingNames() << u"SB_STORES_FILE"_s)));
        return wrongUsage;
    }
    if (!config.lockFile.isEmpty() && hasDatabaseUsers(stores)) {
        printError(u"An agent with a lock file can't serve temporary database users. Use a "
                   "separate agent for SB_VAULT_DB_MOUNT."_s);
        return wrongUsage;
    }
    process::ProcessSignals signals_;
    process::ServiceNotifier notifier;
    notifier.setStopTime(config.shutdownGrace + std::chrono::seconds(30));
    Agent agent(config, *keys, std::move(stores), random);
    LocalServer local(agent, LocalServer::Paths::All);
    const auto port = local.listen(config.localAddress);
    if (!port) {
        printError(port.error().message);
        return exitFailed;
    }
    LocalServer metrics(agent, LocalServer::Paths::OnlyMetrics);
    if (config.metricsAddress) {
        if (const auto listening = metrics.listen(*config.metricsAddress); !listening) {
            printError(listening.error().message);
            return exitFailed;
        }
    }
    QObject::connect(&signals_, &process::ProcessSignals::stopRequested, &agent, &Agent::stop);
    QObject::connect(&signals_, &process::ProcessSignals::stopRequested, &notifier,
                     &process::ServiceNotifier::stopping);
    QObject::connect(&agent, &Agent::stopped, qApp, &QCoreApplication::quit);
    print(stdout,
          u"sb-agent's probes are on http://%1:%2"_s.arg(config.localAddress.host.toString())
              .arg(*port));
    agent.start();
    // The service is ready even if the server is unreachable, because a restart would not help.
    // /readyz reports that state.
    notifier.ready();
    return QCoreApplication::exec();
}

} // namespace

int runAgent(const QStringList &arguments)
{
    if (arguments.contains(u"--help"_s)) {
        print(stdout, helpText());
        return 0;
    }
    if (arguments.contains(u"--version"_s)) {
        print(stdout, u"sb-agent "_s + core::versionText());
        return 0;
    }
    const auto given = commandLineFrom(arguments);
    if (!given)
        return wrongUsage;
    if (given->flags.contains(checkFlag))
        return checkEnvFile(given->flags.value(checkFlag), given->flags.contains(syntaxOnlyFlag));
    if (given->flags.contains(syntaxOnlyFlag)) {
        printError(u"The --syntax-only flag requires --check-env-file."_s);
        return wrongUsage;
    }
    if (given->flags.contains(printKeyFlag))
        return printKey(given->environment);
    AgentReading reading = readAgentConfig(given->environment);
    reading.config.lockFile = given->flags.value(lockFlag);
    reading.config.journalFile = given->flags.value(journalFlag);
    if (given->flags.contains(journalFlag) && !given->flags.contains(lockFlag))
        reading.problems.append(u"The --journal flag requires --lock."_s);
    for (const QString &warning : reading.warnings)
        printError(u"Warning: "_s + warning);
    for (const QString &problem : reading.problems)
        printError(problem);
    if (!reading.problems.isEmpty())
        return wrongUsage;
    for (const char *name :
         {"SB_AGENT_SECRET", "SB_ENROLLMENT_TOKEN", "SB_AGENT_PRIVATE_KEY", "SB_VAULT_TOKEN",
          "SB_VAULT_APPROLE_ROLE_ID", "SB_VAULT_APPROLE_SECRET_ID", "SB_AZURE_CLIENT_SECRET",
          "SB_OUTBOUND_PROXY"})
        qunsetenv(name);
    outbound::useProxy(reading.proxy);
    // Keep the AWS credentials in the environment if there is a kubeconfig, because its credential
    // plugin may need them.
    const auto &more = reading.config.more;
    const bool isForOthers = !reading.config.kubernetes.config.isEmpty() ||
                             std::any_of(more.begin(), more.end(), [](const StoreSettings &store) {
                                 return !store.kubernetes.config.isEmpty();
                             });
    for (const char *name :
         {"AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN", "AWS_CONTAINER_AUTHORIZATION_TOKEN"}) {
        if (!isForOthers)
            qunsetenv(name);
    }
    return run(std::move(reading.config));
}

} // namespace sb::agent
