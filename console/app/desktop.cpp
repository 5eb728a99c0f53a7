#include "console/app/desktop.h"

#include <QGuiApplication>
#include <QStyleHints>

namespace sb::console {

using namespace Qt::StringLiterals;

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
    report(stderr,
           u"sb-console: no display found (DISPLAY, WAYLAND_DISPLAY). Use sbctl in a terminal."_s);
    return false;
}

void report(std::FILE *stream, const QString &line)
{
    std::fprintf(stream, "%s\n", qPrintable(line));
}

/// On Linux, the window manager decides who gets the focus.
void yieldFocus()
{}

std::optional<bool> isDesktopDark()
{
#if QT_VERSION >= QT_VERSION_CHECK(6, 5, 0)
    return QGuiApplication::styleHints()->colorScheme() == Qt::ColorScheme::Dark;
#else
    return std::nullopt;
#endif
}

void watchDesktopTheme([[maybe_unused]] QObject *context,
                       [[maybe_unused]] const std::function<void()> &onChange)
{
#if QT_VERSION >= QT_VERSION_CHECK(6, 5, 0)
    QObject::connect(QGuiApplication::styleHints(), &QStyleHints::colorSchemeChanged, context,
                     onChange);
#endif
}

} // namespace sb::console
