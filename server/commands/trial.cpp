#include "server/commands/trial.h"

#include "server/agents/agent_enrollment.h"
#include "server/commands/commands.h"
#include "server/commands/dependency_checks.h"
#include "server/commands/service_user.h"
#include "server/identity/login/password_rules.h"
#include "server/identity/users/user_service.h"
#include "server/platform/common/email_rules.h"
#include "server/platform/sweepers/sweeper.h"
#include "shared/codec/json_writer.h"
#include "shared/core/base64_text.h"
#include "shared/core/private_file.h"
#include "shared/core/wording.h"
#include "shared/process/secret_prompt.h"
#include "shared/process/settings_file.h"

#include <cerrno>
#include <pwd.h>
#include <unistd.h>

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>
#include <QProcess>

namespace sb::app {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

const QString trialApprover = u"ben@example.org"_s;
const QString trialAddress = u"127.0.0.1:8080"_s;
const QString agentKeySetting = u"SB_AGENT_PRIVATE_KEY_FILE"_s;
const QString endOfTrial = u"To start over, see “Ending the trial” in docs/install.md."_s;
constexpr std::size_t masterKeyBytes = 32;
constexpr int passwordQuestions = 3;

void setUnlessSet(const char *name, const QByteArray &value)
{
    if (qEnvironmentVariableIsEmpty(name))
        qputenv(name, value);
}

Result<void> checkTrialPassword(const core::SecretBytes &password, const QString &email)
{
    for (const QString &owner : {email, trialApprover}) {
        if (const auto fit = domain::checkPassword(password, owner, QString()); !fit)
            return failure(ErrorCode::InvalidValue, u"The password %1."_s.arg(fit.error().message));
    }
    return {};
}

/// Returns whether the settings file is the one that the packaged services read.
bool isPackaged(const CommandLine &line)
{
    return line.envFile == packagedEnvFile;
}

QString besideSettings(const CommandLine &line, const QString &name)
{
    return QFileInfo(line.envFile).absoluteDir().filePath(name);
}

QString programBeside(const QString &name)
{
    return QDir(QCoreApplication::applicationDirPath()).filePath(name);
}

/// Returns the system user that runs the agent. Outside a package installation, returns an empty
/// string, and the agent runs as the current user.
QString agentUserOf(const CommandLine &line)
{
    return isPackaged(line) ? u"secret-broker-agent"_s : QString();
}

/// Changes the owner of `path` to `user`. Does nothing if `user` is empty.
Result<void> handOver(const QString &path, const QString &user)
{
    const passwd *account = user.isEmpty() ? nullptr : ::getpwnam(user.toUtf8().constData());
    if (user.isEmpty() || (account && ::lchown(QFile::encodeName(path).constData(), account->pw_uid,
                                               account->pw_gid) == 0))
        return {};
    return failure(ErrorCode::Unavailable,
                   u"Cannot change the owner of %1 to %2: %3."_s.arg(
                       path, user, account ? qt_error_string(errno) : u"no such user"_s));
}

/// Creates `state`/secrets and returns its path. The agent's sandboxed service is allowed to write
/// there.
Result<QString> makeFileRoot(const QString &state, const QString &user)
{
    if (!QFileInfo::exists(state)) {
        if (const auto made = core::makePrivateDirectory(state); !made)
            return failure(made);
        if (const auto given = handOver(state, user); !given)
            return failure(given);
    }
    // Switch to the agent's user, so that root doesn't follow symlinks that this user has placed
    // there.
    const ServiceUser agent(user);
    const QString root = state + u"/secrets"_s;
    if (const auto made = core::makePrivateDirectory(root); !made)
        return failure(made);
    return root;
}

Result<void> makeIdentity(const services::UnitOfWork &unitOfWork, const QString &path,
                          const QString &user)
{
    crypto::SystemRandom random;
    const auto agent =
        services::AgentEnrollment(unitOfWork, random)
            .mint(sweepers::systemCall(),
                  {.name = u"trial"_s,
                   .scope = {{u"provider"_s, u"file"_s}, {u"cluster"_s, u"trial"_s}}});
    if (!agent)
        return failure(agent);
    codec::JsonWriter json;
    json.beginObject()
        .field(u"agent_id", agent->id)
        .key(u"agent_secret")
        .utf8(viewOf(agent->secret))
        .endObject();
    QByteArray content = json.take();
    const auto written = core::writePrivateFile(path, content);
    core::wipe(content);
    return written ? handOver(path, user) : written;
}

/// Sets up the trial's agent. If the agent isn't installed or is already configured, prints that
/// and returns false.
Result<bool> makeTrialAgent(const services::UnitOfWork &unitOfWork, const CommandLine &line,
                            const QString &url)
{
    QFile file(besideSettings(line, u"agent.env"_s));
    const QString identity = besideSettings(line, u"identity.json"_s);
    if (!file.exists() || !QFileInfo::exists(programBeside(u"sb-agent"_s))) {
        print(u"No agent was created because the secret-broker-agent package is not installed. "
              u"Approved\nrequests will wait until you add one (docs/agents.md)."_s);
        return false;
    }
    if (!file.open(QIODevice::ReadOnly))
        return failure(ErrorCode::Unavailable, file.fileName() + u": "_s + file.errorString());
    const QByteArray before = file.readAll();
    const auto known = process::settingsIn(before);
    // The agent's package only sets the key file. An agent with additional settings may have access
    // to real secrets, so leave it alone.
    const auto key = known.find(agentKeySetting);
    if (key == known.end() || known.size() > 1 || QFileInfo::exists(identity)) {
        print(
            u"No agent was created because this machine already has agent settings or an identity "
            u"in %1.\nApproved requests will wait until you add an agent (docs/agents.md)."_s.arg(
                QFileInfo(identity).path()));
        return false;
    }
    const auto root = makeFileRoot(QFileInfo(key->second).path(), agentUserOf(line));
    if (!root)
        return failure(root);
    if (const auto made = makeIdentity(unitOfWork, identity, agentUserOf(line)); !made)
        return failure(made);
    const std::map<QString, QString> added{{u"SB_CP_ENDPOINT"_s, url},
                                           {u"SB_INSECURE_TRANSPORT"_s, u"true"_s},
                                           {u"SB_IDENTITY_FILE"_s, identity},
                                           {u"SB_CLUSTER_NAME"_s, u"trial"_s},
                                           {u"SB_FILE_ROOT"_s, *root}};
    QByteArray content = before + "\n# Created by sb-server init --trial.\n";
    for (const auto &[name, value] : added)
        content += process::settingLine(name, value);
    if (const auto written = core::writePrivateFile(file.fileName(), content); !written)
        return failure(written);
    print(u"ok: the agent “trial” serves the files in %1"_s.arg(*root));
    return true;
}

/// Enables and starts the unit, and waits until it's ready.
Result<void> startUnit(const QString &unit)
{
    if (QProcess::execute(u"systemctl"_s, {u"enable"_s, u"--now"_s, u"--quiet"_s, unit}) != 0)
        return failure(ErrorCode::Unavailable,
                       u"%1 did not start. Run “journalctl --unit %1” to see why.\nFix the "
                       u"problem, then run: systemctl enable --now sb-server sb-agent"_s.arg(unit));
    print(u"ok: %1 is running"_s.arg(unit));
    return {};
}

QString shellWord(QString text)
{
    return u'\'' + text.replace(u'\'', uR"('\'')"_s) + u'\'';
}

QString startCommand(const QString &settings, const QString &user, const QString &command)
{
    const QString change = user.isEmpty() ? QString() : u"runuser --user %1 -- "_s.arg(user);
    return u"  (set -a; . %1; exec %2) &"_s.arg(shellWord(settings), change + command);
}

} // namespace

Result<Trial> Trial::prepare(const CommandLine &line)
{
    if (domain::normalisedEmail(line.email) == trialApprover)
        return failure(ErrorCode::InvalidValue,
                       u"%1 is reserved for the approver. Choose a different email address for the "
                       u"administrator."_s.arg(trialApprover));
    setUnlessSet("SB_ENV", "dev");
    setUnlessSet("API_ADDR", trialAddress.toLatin1());
    if (qEnvironmentVariableIsEmpty("SB_WRAP_MASTER_KEY_FILE"))
        setUnlessSet("SB_WRAP_MASTER_KEY",
                     core::toBase64(viewOf(crypto::SystemRandom().bytes(masterKeyBytes))));
    const auto config = readConfiguration();
    if (!config)
        return failure(ErrorCode::InvalidValue, u"Fix or remove these settings."_s);
    if (config->environment == config::Environment::Production || config->tls ||
        !config->listen.isLoopback() || config->listen.port == 0)
        return failure(ErrorCode::InvalidValue,
                       u"A trial uses SB_ENV=dev and plain HTTP on a fixed port on 127.0.0.1. "
                       u"Remove SB_ENV, API_ADDR and SB_TLS_CERT_FILE from the environment and "
                       u"from %1, or run init without --trial."_s.arg(line.envFile));
    if (refusalToListen(config->listen))
        return failure(
            ErrorCode::Conflict,
            u"The address %1 is not available. Nothing was changed. Choose another port, for "
            u"example:\n  API_ADDR=127.0.0.1:8181 sb-server init --trial %2"_s.arg(
                config->listen.toText(), line.email));
    const QString url = u"http://"_s + config->listen.toText();
    setUnlessSet("SB_PUBLIC_URL", url.toLatin1());
    return Trial(line, url);
}

Result<void> Trial::readPassword()
{
    if (m_line.passwordFromStdin) {
        m_password = passwordFromStdin();
        return checkTrialPassword(m_password, m_line.email);
    }
    print(u"Choose a hard-to-guess password of at least 12 characters for %1."_s.arg(m_line.email));
    for (int question = 1;; ++question) {
        auto typed = process::promptTwice(u"New password"_s, u"--password-stdin"_s);
        if (typed)
            m_password = std::move(*typed);
        auto fit =
            typed ? checkTrialPassword(m_password, m_line.email) : Result<void>(failure(typed));
        if (fit || fit.error().code != ErrorCode::InvalidValue || question == passwordQuestions)
            return fit;
        printError(fit.error().message);
    }
}

Result<void> Trial::addAccounts(const QString &databaseUrl) const
{
    const storage::Database database({.url = databaseUrl, .applicationName = u"sb-server init"_s});
    const services::AuditLog auditLog;
    const services::UnitOfWork unitOfWork(database, auditLog);
    for (const auto &[email, role] :
         {std::pair(m_line.email, u"admin"_s), std::pair(trialApprover, u"approver"_s)}) {
        const services::UserService users(unitOfWork);
        const auto known = users.findByPassword(domain::normalisedEmail(email), m_password);
        if (known && !known->isRight)
            return failure(ErrorCode::Conflict,
                           u"A different password was set for %1 during the interrupted run. Run "
                           u"this again with that password.\n%2"_s.arg(email, endOfTrial));
        if (known)
            continue;
        const auto added =
            users.add(sweepers::systemCall(),
                      {.user = {.email = email}, .password = m_password.clone(), .role = role});
        if (!added)
            return failure(added);
    }
    print(
        u"ok: password set for the administrator %1 and for %2"_s.arg(m_line.email, trialApprover));
    return {};
}

Result<void> Trial::finish(const QString &databaseUrl) const
{
    const storage::Database database({.url = databaseUrl, .applicationName = u"sb-server init"_s});
    const services::AuditLog auditLog;
    const auto hasAgent = makeTrialAgent(services::UnitOfWork(database, auditLog), m_line, m_url);
    if (!hasAgent)
        return failure(hasAgent.error().code, core::textOf(hasAgent.error()) + u'\n' + endOfTrial);
    auto started = start(*hasAgent);
    if (started)
        printNext(*hasAgent);
    return started;
}

Result<void> Trial::start(bool hasAgent) const
{
    if (isPackaged(m_line) && QFileInfo::exists(u"/run/systemd/system"_s)) {
        const auto server = startUnit(u"sb-server"_s);
        return server && hasAgent ? startUnit(u"sb-agent"_s) : server;
    }
    print(u"\nThese settings are not used by a systemd service. Start the programs manually:"_s);
    print(startCommand(QFileInfo(m_line.envFile).absoluteFilePath(),
                       isPackaged(m_line) ? u"secret-broker"_s : QString(),
                       shellWord(programBeside(u"sb-server"_s)) + u" serve"_s));
    if (hasAgent)
        print(startCommand(besideSettings(m_line, u"agent.env"_s), agentUserOf(m_line),
                           shellWord(programBeside(u"sb-agent"_s))));
    return {};
}

void Trial::printNext(bool hasAgent) const
{
    print(u"\nThis is a trial: the master key is stored in the settings, and only this machine can "
          u"connect.\nNext:"_s);
    if (m_url != u"http://"_s + trialAddress)
        print(u"  export SB_SERVER="_s + m_url);
    print(u"  sbctl login "_s + m_line.email);
    if (!hasAgent)
        return;
    print(uR"(  sbctl change app/db --key PASSWORD --reason "a first try"
Requesters cannot approve their own requests, so open %1 in a browser
and sign in as %2 with the same password. Or approve it by request ID:
  sbctl login %2
  sbctl approve ID)"_s.arg(m_url, trialApprover));
}

} // namespace sb::app
