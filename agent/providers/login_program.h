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

/// Returns the program's output. The program gets the agent's environment plus `variables`, and its
/// errors go to the agent's log. A failure's message is a clause, such as `it does not end`.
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
