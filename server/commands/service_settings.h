// Lets a command run with the settings and the user of the service.
#pragma once

#include "server/commands/command_line.h"
#include "server/commands/service_user.h"
#include "shared/core/result.h"

#include <memory>
#include <optional>

namespace sb::app {

/// Returns whether the environment sets `name` or `name`_FILE.
[[nodiscard]] bool isInEnvironment(const QString &name);

/// Decides whether settings come from the environment or from the settings file. Reads the file at
/// most once, because password managers provide it as a pipe.
class ServiceSettings
{
public:
    explicit ServiceSettings(const CommandLine &line);

    [[nodiscard]] const QString &path() const { return m_path; }

    /// Returns whether the user chose the file with --env-file and expects the command to use it.
    [[nodiscard]] bool isNamed() const { return m_isNamed; }

    /// Returns the file's content. Fails like readSettingsFile().
    [[nodiscard]] const core::Result<QByteArray> &content();

    /// Replaces the settings in this process's environment with those in the file, without
    /// switching users. Returns the names of the settings that were removed or changed. Fails with
    /// Unavailable if the file can't be read, and with InvalidValue if a line is malformed.
    [[nodiscard]] core::Result<QStringList> load();

    /// Replaces the settings in this process's environment with those in the file, as systemd
    /// passes them to the service. While the returned object exists, a root process runs as the
    /// service's user.
    ///
    /// Returns nullptr and changes nothing if the environment already sets `needed` or
    /// `needed`_FILE, as in a container, or if the default file is missing. Fails with NotFound if
    /// a file given with `--env-file` is missing, and with InvalidValue if a line is malformed or
    /// if that file and the environment name different databases. Throws the same exceptions as
    /// ServiceUser.
    [[nodiscard]] core::Result<std::unique_ptr<ServiceUser>> becomeService(const QString &needed);

    /// Checks the default file for typos if it names the same database as the environment. The
    /// service will then start with that file, although the command doesn't use it.
    [[nodiscard]] core::Result<void> checkServiceOfSameDatabase();

private:
    [[nodiscard]] core::Result<void> checkNamedFile();

    QString m_path;
    QString m_serviceUser;
    bool m_isNamed;
    std::optional<core::Result<QByteArray>> m_content;
};

} // namespace sb::app
