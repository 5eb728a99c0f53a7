// The trial-only part of `sb-server init`: it adds settings that aren't allowed in production,
// creates two accounts with a chosen password and an agent, and starts the services.
#pragma once

#include "server/commands/command_line.h"
#include "shared/core/result.h"
#include "shared/core/secret_bytes.h"

namespace sb::app {

class Trial
{
public:
    /// Adds the trial settings to this process's environment, keeping any that are already set.
    /// Returns InvalidValue if the existing settings are unsuitable for a trial, and Conflict if
    /// the port is in use.
    [[nodiscard]] static core::Result<Trial> prepare(const CommandLine &line);

    /// Reads the password for both accounts. At a terminal, prompts again if the password is
    /// rejected.
    [[nodiscard]] core::Result<void> readPassword();
    /// Creates the accounts, skipping any that an interrupted run already created. Throws
    /// StorageError.
    [[nodiscard]] core::Result<void> addAccounts(const QString &databaseUrl) const;
    /// Creates the agent, starts the services and prints the commands to run next. The database and
    /// the settings file must exist. Throws StorageError.
    [[nodiscard]] core::Result<void> finish(const QString &databaseUrl) const;

private:
    Trial(CommandLine line, QString url) : m_line(std::move(line)), m_url(std::move(url)) {}

    [[nodiscard]] core::Result<void> start(bool hasAgent) const;
    void printNext(bool hasAgent) const;

    CommandLine m_line;
    /// Where the server will listen.
    QString m_url;
    core::SecretBytes m_password;
};

} // namespace sb::app
