// The part of `sb-server init` that only a trial has: settings that production refuses, two
// accounts with a chosen password, an agent, and the start of the services.
#pragma once

#include "server/commands/command_line.h"
#include "shared/core/result.h"
#include "shared/core/secret_bytes.h"

namespace sb::app {

class Trial
{
public:
    /// Adds the settings of a trial to the environment of this process, unless it has its own.
    /// Returns InvalidValue if those do not suit a trial, and Conflict if the port is in use.
    [[nodiscard]] static core::Result<Trial> prepare(const CommandLine &line);

    /// Reads the password of both accounts. At a terminal, it asks again for one that is refused.
    [[nodiscard]] core::Result<void> readPassword();
    /// Creates the accounts that an interrupted run has not created. Throws StorageError.
    [[nodiscard]] core::Result<void> addAccounts(const QString &databaseUrl) const;
    /// Creates the agent, starts the services and prints the next commands. The
    /// database and the settings file must exist. Throws StorageError.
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
