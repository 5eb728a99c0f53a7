#include "agent/providers/login_program.h"

#include "agent/providers/provider.h"
#include "shared/process/setting_source.h"

#include <algorithm>
#include <chrono>

#include <QProcess>

namespace sb::agent {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using core::ErrorCode;
using core::failure;
using core::Result;
using core::SecretBytes;

namespace {

constexpr auto maxRun = 30s;
constexpr auto stopCheck = 100ms;

/// Returns false if the program does not end in time or if `stop` is requested.
bool awaitEnd(QProcess &process, const std::stop_token &stop)
{
    const auto end = std::chrono::steady_clock::now() + maxRun;
    while (
        !process.waitForFinished(static_cast<int>(std::chrono::milliseconds(stopCheck).count()))) {
        if (process.state() == QProcess::NotRunning)
            return process.error() != QProcess::FailedToStart;
        if (stop.stop_requested() || std::chrono::steady_clock::now() > end)
            return false;
    }
    return true;
}

} // namespace

Result<SecretBytes> outputOfLoginProgram(const QString &program, const QStringList &arguments,
                                         const QProcessEnvironment &variables,
                                         const std::stop_token &stop)
{
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    // Turn off gcloud's file logging, which copies its output, tokens included, to world-readable
    // files. We do this for every login program, because some run gcloud indirectly, such as GKE's
    // kubectl plugin.
    environment.insert(u"CLOUDSDK_CORE_DISABLE_FILE_LOGGING"_s, u"true"_s);
    environment.insert(variables);
    QProcess process;
    process.setProcessEnvironment(environment);
    process.setProcessChannelMode(QProcess::ForwardedErrorChannel);
    process.start(program, arguments, QIODevice::ReadOnly);
    if (!awaitEnd(process, stop)) {
        const QString why = process.error() == QProcess::FailedToStart
                                ? process.errorString()
                                : u"it did not finish in time"_s;
        process.kill();
        process.waitForFinished();
        return failure(ErrorCode::Unavailable, why);
    }
    if (process.exitStatus() != QProcess::NormalExit || process.exitCode() != 0)
        return failure(ErrorCode::Unavailable,
                       u"it exited with status %1"_s.arg(process.exitCode()));
    QByteArray output = process.readAllStandardOutput();
    return SecretBytes::takeFrom(output);
}

TokenCommand tokenCommandFrom(process::SettingSource &settings, const QString &name)
{
    const auto text = settings.text(name);
    if (!text)
        return {};
    TokenCommand command{.setting = name, .words = QProcess::splitCommand(*text)};
    if (command.words.isEmpty())
        settings.addProblem(name, u"must specify a program"_s);
    return command;
}

Result<AccessToken> logInByCommand(const TokenCommand &command, const std::stop_token &stop)
{
    const auto failed = [&](const QString &why) {
        return storeTrouble(u"The program %1 in %2 did not return a token: %3."_s.arg(
            command.words.first(), command.setting, why));
    };
    const auto output = outputOfLoginProgram(command.words.first(), command.words.mid(1), {}, stop);
    if (!output)
        return failed(output.error().message);
    const QByteArrayView token = viewOf(*output).trimmed();
    // The token goes into a header, so allow only printable ASCII. A quote suggests that the
    // program printed JSON.
    const auto fits = [](char c) { return c > ' ' && c <= '~' && c != '"'; };
    if (token.isEmpty() || !std::ranges::all_of(token, fits))
        return failed(u"it must print the token and nothing else"_s);
    // The program doesn't report when the token expires, so assume a lifetime. If it expires
    // sooner, the store rejects it and we run the program again.
    return AccessToken{.text = SecretBytes::copyOf(std::string_view(token.begin(), token.end())),
                       .life = 10min};
}

} // namespace sb::agent
