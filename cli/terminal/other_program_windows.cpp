#include "cli/terminal/other_program.h"

#include <QProcess>
#include <qt_windows.h>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

/// Ignores Ctrl+C and Ctrl+Break. The child receives them too, and decides whether to exit.
BOOL WINAPI leaveToChild(DWORD event)
{
    return event == CTRL_C_EVENT || event == CTRL_BREAK_EVENT ? TRUE : FALSE;
}

} // namespace

/// There's nothing to save on Windows, where sbctl doesn't change its arguments, environment or
/// signals, and Qt's strings are lossless.
void rememberStart(int /*argc*/, char * /*argv*/[])
{}

/// Windows goes by the file extension, which the search for the command has already checked.
QString validateStart(const QString & /*path*/)
{
    return {};
}

core::Result<int> runInstead(const OtherProgram &program)
{
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    for (const QString &name : program.without)
        environment.remove(name);
    for (const auto &[name, value] : program.variables) {
        if (!core::viewOf(value).isValidUtf8())
            return core::failure(core::ErrorCode::InvalidValue,
                                 u"Windows requires the value for %1 to be valid text"_s.arg(name));
        environment.insert(name, core::toText(value));
    }
    QProcess child;
    child.setProcessEnvironment(environment);
    child.setProcessChannelMode(QProcess::ForwardedChannels);
    child.setInputChannelMode(QProcess::ForwardedInputChannel);
    ::SetConsoleCtrlHandler(leaveToChild, TRUE);
    child.start(program.path, program.words.mid(1));
    if (!child.waitForStarted(-1))
        return core::failure(core::ErrorCode::Unavailable, child.errorString());
    child.waitForFinished(-1);
    return child.exitCode();
}

} // namespace sb::cli
