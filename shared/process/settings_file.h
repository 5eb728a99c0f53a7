// Settings file of a service, in the format of systemd's EnvironmentFile= (systemd.exec(5)).
#pragma once

#include "shared/core/result.h"

#include <map>

#include <QByteArray>
#include <QProcessEnvironment>
#include <QString>
#include <QStringList>

namespace sb::process {

/// Returns the file's content. Fails with NotFound if it doesn't exist, and otherwise with
/// Unavailable. Call it only once per file, because the file may be a pipe.
[[nodiscard]] core::Result<QByteArray> readSettingsFile(const QString &path);

/// Returns the line `NAME="value"`, quoted for both systemd and a shell.
[[nodiscard]] QByteArray settingLine(const QString &name, const QString &value);

/// Returns the settings in the file by name, as systemd reads them. If a name is repeated, the last
/// value wins. Unlike a shell, this doesn't interpret an unquoted `&`, `$` or space.
[[nodiscard]] std::map<QString, QString> settingsIn(const QByteArray &content);

/// Returns a message for each line that systemd would ignore or misread, other than comments and
/// blank lines. Also reports names that resemble one of the `known` settings but lack its prefix,
/// which the program would take for another program's variables. The messages never quote a line,
/// because it may contain a secret.
[[nodiscard]] QStringList settingsFileProblems(const QByteArray &content, const QString &path,
                                               const QStringList &known);

/// Returns the settings in the file as an environment.
[[nodiscard]] QProcessEnvironment environmentIn(const QByteArray &content);

/// Returns whether the environment variable's name has the prefix of one of our settings.
[[nodiscard]] bool isSetting(const QString &name);

} // namespace sb::process
