// sb-console: desktop console for requesters, approvers and administrators.
#include "console/app/console_application.h"
#include "console/app/deep_link.h"
#include "console/app/desktop.h"
#include "console/app/single_instance.h"
#include "shared/core/build_version.h"
#include "shared/core/system.h"

#include <algorithm>

#include <QApplication>
#include <QCommandLineParser>

namespace {

using namespace Qt::StringLiterals;
using sb::console::report;
using sb::console::SingleInstance;

/// The message that a second instance sends, instead of a link, to make the running console quit.
const QString quitMessage = u"quit"_s;

/// Passes `message` to the running console, if there is one. Returns the exit code if this process
/// should exit, or std::nullopt if it should start the console.
std::optional<int> handOver(SingleInstance &instance, const QString &message,
                            const sb::console::StartOptions &options)
{
    sb::console::yieldFocus();
    switch (instance.begin(message)) {
    case SingleInstance::Role::First:
        return message == quitMessage ? std::optional(0) : std::nullopt;
    case SingleInstance::Role::Second:
        if (!options.server.isEmpty() || !options.email.isEmpty())
            report(stderr, u"sb-console: Switched to the console that is already running. --server "
                           u"and --email were ignored."_s);
        return 0;
    case SingleInstance::Role::Unresponsive:
        break;
    }
    // Stay silent for --quit on Windows, where the installer shows its own message.
    if (message != quitMessage || !sb::core::isWindows)
        report(stderr, u"sb-console: Another console is running but is not responding."_s);
    return 1;
}

} // namespace

int main(int argc, char *argv[])
{
    sb::core::forbidMemoryDumps();
    // Windows runs `sb-console -- "LINK"`. Quotes in a link could inject more arguments, and Qt
    // honours options such as -platformpluginpath even after the two dashes, so we drop everything
    // after the link.
    if (argc > 1 && qstrcmp(argv[1], "--") == 0)
        argc = std::min(argc, 3);
    for (int at = 1; at < argc; ++at) {
        if (qstrcmp(argv[at], "--version") == 0) {
            report(stdout, u"sb-console "_s + sb::core::versionText());
            return 0;
        }
    }
    if (!sb::console::findDisplay(argc, argv))
        return 1;
    const QApplication application(argc, argv);
    QApplication::setApplicationName(u"sb-console"_s);
    QApplication::setDesktopFileName(u"sb-console"_s);
    QCommandLineParser parser;
    parser.setApplicationDescription(
        QApplication::translate("main", "Secret Broker desktop console"));
    parser.addHelpOption();
    parser.addOption({u"version"_s, QApplication::translate("main", "Show the version.")});
    const QCommandLineOption settings(
        u"settings"_s, QApplication::translate("main", "Store connections and layouts in FILE."),
        u"FILE"_s);
    parser.addOption(settings);
    const QCommandLineOption server(
        u"server"_s, QApplication::translate("main", "Sign in to this server."), u"URL"_s);
    parser.addOption(server);
    const QCommandLineOption email(
        u"email"_s, QApplication::translate("main", "Sign in with this email address."),
        u"EMAIL"_s);
    parser.addOption(email);
    const QCommandLineOption quit(
        u"quit"_s, QApplication::translate("main", "Ask the running console to quit."));
    parser.addOption(quit);
    parser.addPositionalArgument(
        u"link"_s, QApplication::translate("main", "Open a request link (sbroker://request/<id>)."),
        u"[LINK]"_s);
    parser.process(application);
    const sb::console::StartOptions options{.settingsPath = parser.value(settings),
                                            .server = parser.value(server),
                                            .email = parser.value(email)};
    const QString link = parser.positionalArguments().value(0);
    if (!link.isEmpty()) {
        if (const auto request = sb::console::requestOfLink(link); !request) {
            report(stderr, u"sb-console: "_s + request.error().message);
            return 2;
        }
    }
    SingleInstance instance(sb::console::settingsPathOf(options));
    if (const auto code = handOver(instance, parser.isSet(quit) ? quitMessage : link, options))
        return *code;
    sb::console::ConsoleApplication console(options);
    if (const auto chosen = console.chooseServer(options); !chosen) {
        report(stderr, u"sb-console: --server: "_s + chosen.error().message);
        return 2;
    }
    console.window().show();
    console.window().begin();
    if (!link.isEmpty())
        console.follow(link);
    QObject::connect(&instance, &SingleInstance::messageReceived, &console.window(),
                     [&console](const QString &message) {
                         // A dialog with an unsent draft may ask for confirmation before quitting.
                         if (message == quitMessage)
                             console.window().quit();
                         else
                             console.follow(message);
                     });
    return QApplication::exec();
}
