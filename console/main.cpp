// sb-console: desktop console for requesters, approvers and administrators.
#include "console/app/console_application.h"
#include "console/app/deep_link.h"
#include "console/app/single_instance.h"
#include "shared/core/build_version.h"

#include <cstdio>
#include <sys/prctl.h>

#include <QApplication>
#include <QCommandLineParser>

namespace {

/// Returns false when there is no display, because Qt would abort. Help needs no display.
bool findDisplay(int argc, char *argv[])
{
    if (!qEnvironmentVariableIsEmpty("QT_QPA_PLATFORM"))
        return true;
    for (int at = 1; at < argc; ++at) {
        const QByteArrayView word(argv[at]);
        if (word == "--help" || word == "-h" || word == "--help-all")
            return qputenv("QT_QPA_PLATFORM", "offscreen");
        if (word == "-platform" || word == "--platform")
            return true;
    }
    if (!qEnvironmentVariableIsEmpty("DISPLAY") || !qEnvironmentVariableIsEmpty("WAYLAND_DISPLAY"))
        return true;
    std::fprintf(stderr, "sb-console: no display found (DISPLAY, WAYLAND_DISPLAY). Use sbctl in a "
                         "terminal.\n");
    return false;
}

} // namespace

int main(int argc, char *argv[])
{
    using namespace Qt::StringLiterals;
    // Memory holds secret values and tokens. This disables core dumps and debuggers of the same
    // user.
    ::prctl(PR_SET_DUMPABLE, 0);
    for (int at = 1; at < argc; ++at) {
        if (qstrcmp(argv[at], "--version") == 0) {
            std::printf("sb-console %s\n", qPrintable(sb::core::versionText()));
            return 0;
        }
    }
    if (!findDisplay(argc, argv))
        return 1;
    const QApplication application(argc, argv);
    QApplication::setApplicationName(u"sb-console"_s);
    QApplication::setDesktopFileName(u"sb-console"_s);
    QCommandLineParser parser;
    parser.setApplicationDescription(
        QApplication::translate("main", "Desktop console of Secret Broker"));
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
        u"email"_s, QApplication::translate("main", "Sign in with this e-mail address."),
        u"EMAIL"_s);
    parser.addOption(email);
    parser.addPositionalArgument(
        u"link"_s,
        QApplication::translate("main", "Open the request of a link sbroker://request/<id>."),
        u"[LINK]"_s);
    parser.process(application);
    const sb::console::StartOptions options{.settingsPath = parser.value(settings),
                                            .server = parser.value(server),
                                            .email = parser.value(email)};
    const QString link = parser.positionalArguments().value(0);
    if (!link.isEmpty()) {
        if (const auto request = sb::console::requestOfLink(link); !request) {
            std::fprintf(stderr, "sb-console: %s\n", qPrintable(request.error().message));
            return 2;
        }
    }
    using sb::console::SingleInstance;
    SingleInstance instance(sb::console::settingsPathOf(options));
    switch (instance.begin(link)) {
    case SingleInstance::Role::First:
        break;
    case SingleInstance::Role::Second:
        if (!options.server.isEmpty() || !options.email.isEmpty())
            std::fprintf(stderr, "sb-console: The running console was opened. It ignores "
                                 "--server and --email.\n");
        return 0;
    case SingleInstance::Role::Unanswered:
        std::fprintf(stderr, "sb-console: Another console is running, but it does not respond.\n");
        return 1;
    }
    sb::console::ConsoleApplication console(options);
    if (const auto chosen = console.chooseServer(options); !chosen) {
        std::fprintf(stderr, "sb-console: --server: %s\n", qPrintable(chosen.error().message));
        return 2;
    }
    console.window().show();
    console.window().begin();
    if (!link.isEmpty())
        console.follow(link);
    QObject::connect(&instance, &SingleInstance::messageReceived, &console.window(),
                     [&console](const QString &message) { console.follow(message); });
    return QApplication::exec();
}
