// Settings file of the service, in the format of systemd's EnvironmentFile= (systemd.exec(5)).
#pragma once

#include <map>
#include <vector>

#include <QByteArray>
#include <QString>
#include <QStringList>

namespace sb::app {

/// Returns the line `NAME="value"`, quoted for both systemd and a shell.
[[nodiscard]] QByteArray settingLine(const QString &name, const QString &value);

/// Returns the settings in the file by name, as systemd reads them. The last one of a name counts.
/// A shell would interpret an unquoted `&`, `$` or blank.
[[nodiscard]] std::map<QString, QString> settingsIn(const QByteArray &content);

/// Returns invalid variable names, such as `export SB_ENV`, which only a shell accepts. systemd
/// ignores such lines and writes them to its journal.
[[nodiscard]] QStringList namesThatAreNone(const QByteArray &content);

/// Returns the line numbers of comments that end with a backslash. systemd before version 254
/// treats the next line as part of the comment. settingsIn() does not.
[[nodiscard]] std::vector<qsizetype> openComments(const QByteArray &content);

/// Returns whether the environment variable is a setting of the server.
[[nodiscard]] bool isSetting(const QString &name);

} // namespace sb::app
