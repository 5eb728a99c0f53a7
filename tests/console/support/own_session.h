// A private desktop session for a test that needs a keychain.
#pragma once

#include "tests/support/deadline.h"

#include <QCoreApplication>
#include <QDir>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

namespace sb::test {

/// Runs this program again, with a home of its own and no screen for the keychain's dialogs.
inline int runInOwnSession(const QStringList &arguments, bool hasKeychain, int timeoutMs = -1)
{
    using namespace Qt::StringLiterals;
    const QTemporaryDir home;
    // Its path would be empty, which QDir takes for the current folder.
    if (!home.isValid())
        qFatal("cannot create a home: %s", qPrintable(home.errorString()));
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    for (const QString &name : {u"HOME"_s, u"XDG_DATA_HOME"_s, u"XDG_RUNTIME_DIR"_s,
                                u"XDG_CONFIG_HOME"_s, u"XDG_CACHE_HOME"_s})
        environment.insert(name, home.path());
    for (const QString &name : {u"DISPLAY"_s, u"WAYLAND_DISPLAY"_s})
        environment.remove(name);
    environment.insert(u"DBUS_SESSION_BUS_ADDRESS"_s, u"unix:path="_s + home.filePath(u"none"_s));
    environment.insert(u"SB_TEST_SESSION"_s, hasKeychain ? u"keychain"_s : u"bare"_s);
    QProcess session;
    session.setProcessEnvironment(environment);
    session.setProcessChannelMode(QProcess::ForwardedChannels);
    const QString self = QCoreApplication::applicationFilePath();
    const QString script =
        u"printf pass | gnome-keyring-daemon --unlock --components=secrets >/dev/null && \"$@\""_s;
    if (hasKeychain)
        session.start(u"dbus-run-session"_s,
                      QStringList{u"--"_s, u"sh"_s, u"-c"_s, script, u"sh"_s, self} + arguments);
    else
        session.start(self, arguments);
    const bool hasEnded =
        session.waitForFinished(timeoutMs) && session.exitStatus() == QProcess::NormalExit;
    // The session's daemons end a moment after its bus, and remove their sockets meanwhile.
    if (!QTest::qWaitFor([&] { return QDir(home.path()).removeRecursively(); }, deadlineMs))
        qFatal("cannot remove %s", qPrintable(home.path()));
    return hasEnded ? session.exitCode() : 1;
}

} // namespace sb::test
