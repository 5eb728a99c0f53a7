// Runs `sb-server` commands as in a shell, and reads the settings file that `init` writes.
#pragma once

#include <map>

#include <QByteArray>
#include <QProcessEnvironment>
#include <QString>
#include <QStringList>

namespace sb::test {

using Settings = std::map<QString, QString>;

struct Ended
{
    int exitCode = -1;
    QByteArray out = {};
    QByteArray error = {};
};

/// Returns an environment with these settings and the few variables that programs need to run.
[[nodiscard]] QProcessEnvironment environmentOf(const Settings &settings);
/// Runs `sb-server` until it ends, with an empty standard input.
[[nodiscard]] Ended runServer(const QStringList &arguments, const Settings &settings);
/// Reads the file with systemd's rules.
[[nodiscard]] Settings settingsFrom(const QString &path);

} // namespace sb::test
