#include "cli/app/program.h"

#include "cli/app/help_commands.h"
#include "cli/app/server_names.h"
#include "cli/core/arguments.h"
#include "cli/core/remembered_server.h"
#include "cli/requests/submit/request_prompt.h"
#include "cli/terminal/secret_input.h"
#include "cli/terminal/terminal_text.h"
#include "shared/core/build_version.h"
#include "shared/core/setting_quotes.h"
#include "shared/process/terminal.h"

#include <algorithm>

namespace sb::cli {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

const QString defaultServer = u"http://127.0.0.1:8080"_s;

/// Returns the trimmed value of an environment variable. Fails if the value is quoted.
Result<QString> settingOf(const QString &name, const QProcessEnvironment &environment,
                          const QString &fallback = {})
{
    const QString value = environment.value(name, fallback).trimmed();
    const QString quotes = core::validateQuotes(name, value);
    return quotes.isEmpty() ? Result<QString>(value) : failure(ErrorCode::InvalidValue, quotes);
}

Result<QUrl> serverFrom(const Invocation &given, const QProcessEnvironment &environment)
{
    QString text = given.value(u"--server"_s);
    if (text.isEmpty()) {
        const auto setting = settingOf(u"SB_SERVER"_s, environment, defaultServer);
        if (!setting)
            return failure(setting);
        text = *setting;
    }
    const QUrl url(text.trimmed(), QUrl::StrictMode);
    const bool isHttp = url.scheme() == "http"_L1 || url.scheme() == "https"_L1;
    if (!url.isValid() || !isHttp || url.host().isEmpty() || !url.userInfo().isEmpty() ||
        url.hasQuery() || url.hasFragment())
        return failure(
            ErrorCode::InvalidValue,
            u"“%1” is not a valid server address. Use a URL like https://broker.example.org."_s.arg(
                text));
    if (url.scheme() == "http"_L1 && !client::isThisMachine(url.host()) &&
        !given.has(u"--insecure-transport"_s))
        return failure(ErrorCode::InvalidValue,
                       u"Plain HTTP would send passwords unencrypted to %1. Use https, or add "
                       u"--insecure-transport."_s.arg(url.host()));
    return url;
}

Result<SessionSettings> settingsFrom(const Invocation &given,
                                     const QProcessEnvironment &environment)
{
    SessionSettings settings;
    const auto server = serverFrom(given, environment);
    if (!server)
        return failure(server);
    settings.server = *server;
    settings.isDefaultServer =
        given.value(u"--server"_s).isEmpty() && !environment.contains(u"SB_SERVER"_s);
    QString caFile = given.value(u"--ca-file"_s);
    if (caFile.isEmpty()) {
        const auto setting = settingOf(u"SB_CA_FILE"_s, environment);
        if (!setting)
            return failure(setting);
        caFile = *setting;
    }
    if (!caFile.isEmpty()) {
        const auto certificates = client::caCertificatesFrom(caFile);
        if (!certificates) {
            // A lowercase message continues a sentence that starts with the file's name.
            const QString &fault = certificates.error().message;
            return failure(
                ErrorCode::InvalidValue,
                (fault.front().isLower() ? u"%1 %2."_s : u"%1: %2."_s).arg(caFile, fault));
        }
        settings.transport.caCertificates = *certificates;
    }
    settings.transport.settingNames.authorities = u"--ca-file or SB_CA_FILE"_s;
    settings.transport.userAgent = client::userAgentOf("sbctl");
    settings.form = given.value(u"-o"_s) == "json"_L1 ? OutputForm::Json : OutputForm::Table;
    settings.runtimeDirectory = environment.value(u"XDG_RUNTIME_DIR"_s);
    const auto tokenFile = settingOf(u"SB_TOKEN_FILE"_s, environment);
    if (!tokenFile)
        return failure(tokenFile);
    settings.tokenFile = *tokenFile;
    const auto account = settingOf(u"SB_SERVICE_ACCOUNT"_s, environment);
    if (!account)
        return failure(account);
    const auto idTokenFile = settingOf(u"SB_ID_TOKEN_FILE"_s, environment);
    if (!idTokenFile)
        return failure(idTokenFile);
    if (!account->isEmpty() && !tokenFile->isEmpty())
        return failure(ErrorCode::InvalidValue,
                       u"SB_SERVICE_ACCOUNT and SB_TOKEN_FILE are both set. Unset one of them."_s);
    settings.pipeline = {
        .account = *account, .idTokenFile = *idTokenFile, .environment = environment};
    return settings;
}

/// Adds the remembered server to the options and returns it. Does nothing and returns an empty
/// string if the server is already specified, a token variable is set, or a script is logging in.
/// In the last two cases, the token or password might belong to a different server.
QString addRememberedServer(Invocation &given, const QProcessEnvironment &environment,
                            bool isScriptLogin = false)
{
    const auto isSet = [&](const QString &name) { return environment.contains(name); };
    if (given.has(u"--server"_s) || isSet(u"SB_SERVER"_s) || isScriptLogin ||
        std::ranges::any_of(tokenVariables(), isSet))
        return {};
    QString server = rememberedServer();
    if (!server.isEmpty())
        given.options.insert(u"--server"_s, QStringList{server});
    return server;
}

/// Extracts the options from `words` without validating them.
Invocation optionsIn(const QStringList &words)
{
    Invocation given;
    for (const auto &[name, value] : splitWords(words).options)
        given.options[name].append(value.value_or(QString()));
    return given;
}

/// Returns the interactive request command if `words` is just `request` plus any global options,
/// and prompting is possible. Returns nullptr otherwise.
const Command *questionsFor(const QStringList &words)
{
    static const Command request{
        .run = [](Session &session, const Invocation &) { return askForRequest(session); }};
    const SplitWords parts = splitWords(words);
    const bool hasOnlyGlobalOptions =
        std::all_of(parts.options.begin(), parts.options.end(),
                    [](const auto &option) { return findOption(nullptr, option.first); });
    return parts.plain == QStringList{u"request"_s} && hasOnlyGlobalOptions && canAsk() ? &request
                                                                                        : nullptr;
}

/// Prints the completions for the last word, or nothing if they can't be determined.
int complete(const QStringList &words, const QProcessEnvironment &environment)
{
    Invocation given = optionsIn(words);
    const NameSource names = [&](const NameQuery &query) {
        // The shell captures standard output, so check standard input to see whether a person is
        // typing.
        if (process::isTerminal(process::standardInput))
            (void)addRememberedServer(given, environment);
        const auto settings = settingsFrom(given, environment);
        if (!settings)
            return std::vector<Candidate>();
        Session session(*settings);
        return serverNames(session, query);
    };
    (void)writeOutput(completionText(completionOf(words, names)).toUtf8());
    return exit_codes::done;
}

int run(const QStringList &words, const QProcessEnvironment &environment)
{
    if (words.value(0) == "__complete"_L1)
        return complete(words.mid(1), environment);
    const auto parsed = parseArguments(words);
    if (!parsed)
        stop(parsed.error().message);
    Invocation given = parsed->invocation;
    if (given.has(u"--version"_s)) {
        print(u"sbctl "_s + core::versionText());
        return exit_codes::done;
    }
    const Command *command = parsed->command;
    if (!command && !given.has(u"--help"_s)) {
        command = questionsFor(words);
        given = optionsIn(words);
    }
    if (!command) {
        const int code = showHelp(splitWords(words).plain);
        return given.has(u"--help"_s) ? code : exit_codes::usage;
    }
    if (command->runAlone)
        return command->runAlone(given);
    if (hasPersonAtTerminal()) {
        const bool isLogin = command->words == QStringList{u"login"_s};
        const QString server =
            addRememberedServer(given, environment, isLogin && given.has(passwordFromStdin));
        // Name the remembered server, so that the user knows where the password is going.
        if (isLogin && !server.isEmpty())
            printError(u"Logging in to %1."_s.arg(terminalSafe(server)));
    }
    Session session(orStop(settingsFrom(given, environment)));
    return command->run(session, given);
}

} // namespace

int runProgram(const QStringList &words, const QProcessEnvironment &environment)
{
    try {
        return run(words, environment);
    } catch (const Stop &stop) {
        return exitCodeOfFailure(words, stop.exitCode);
    }
}

int exitCodeOfFailure(const QStringList &words, int usual)
{
    const Command *command = findCommand(splitWords(words).plain);
    return command && command->takesProgram ? exit_codes::notStarted : usual;
}

} // namespace sb::cli
