// Runs the programs from which the agent gets credentials.
#pragma once

#include "agent/providers/token_cache.h"

#include <stop_token>

#include <QProcessEnvironment>
#include <QStringList>

namespace sb::process {
class SettingSource;
}

namespace sb::agent {

/// Returns what the program prints. It gets the agent's environment and `variables`, and writes its
/// errors to the agent's log. The message of a failure is a clause, such as `it does not end`.
[[nodiscard]] core::Result<core::SecretBytes>
outputOfLoginProgram(const QString &program, const QStringList &arguments,
                     const QProcessEnvironment &variables, const std::stop_token &stop);

/// A program that prints an access token and nothing else.
struct TokenCommand
{
    QString setting = {};
    /// The program and its arguments. Empty if the setting is not set.
    QStringList words = {};
};

/// Splits the setting at spaces outside double quotes.
[[nodiscard]] TokenCommand tokenCommandFrom(process::SettingSource &settings, const QString &name);

/// Returns storeTrouble() if the program prints no token.
[[nodiscard]] core::Result<AccessToken> logInByCommand(const TokenCommand &command,
                                                       const std::stop_token &stop);

} // namespace sb::agent
