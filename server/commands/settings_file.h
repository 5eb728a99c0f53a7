// Settings file of the service, in the format of systemd's EnvironmentFile= (systemd.exec(5)).
#pragma once

#include "shared/core/result.h"

#include <map>
#include <vector>

#include <QByteArray>
#include <QString>
#include <QStringList>

namespace sb::app {

/// Returns the file's content. Fails with NotFound if it doesn't exist, and otherwise with
/// Unavailable. Call it only once per file, because the file may be a pipe.
[[nodiscard]] core::Result<QByteArray> readSettingsFile(const QString &path);

/// Returns the line `NAME="value"`, quoted for both systemd and a shell.
[[nodiscard]] QByteArray settingLine(const QString &name, const QString &value);

/// Returns the settings in the file by name, as systemd reads them. If a name is repeated, the last
/// value wins. Unlike a shell, this doesn't interpret an unquoted `&`, `$` or space.
[[nodiscard]] std::map<QString, QString> settingsIn(const QByteArray &content);

struct NamedLine
{
    qsizetype number = 0;
    /// Everything before the `=`. It may contain part of a secret if it isn't a valid name.
    QString name = {};
};

/// Returns the lines with invalid variable names, such as `export SB_ENV`, which only a shell
/// accepts. systemd ignores such lines and writes them to its journal.
[[nodiscard]] std::vector<NamedLine> invalidNames(const QByteArray &content);

/// Returns a warning for each line that starts with a setting's name but doesn't set it. The
/// warnings never quote the line.
[[nodiscard]] QStringList ineffectiveLineWarnings(const QByteArray &content, const QString &path);

/// Returns whether any line has an invalid name or doesn't set the setting that it starts with.
[[nodiscard]] bool hasMalformedLines(const QByteArray &content);

/// Returns the line numbers of comments that end with a backslash. systemd before version 254
/// treats the next line as part of the comment. settingsIn() does not.
[[nodiscard]] std::vector<qsizetype> openComments(const QByteArray &content);

/// Returns whether the environment variable is a setting of the server.
[[nodiscard]] bool isSetting(const QString &name);

} // namespace sb::app
