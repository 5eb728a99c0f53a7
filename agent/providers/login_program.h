// Runs the external programs that supply the agent's credentials.
#pragma once

#include "agent/providers/token_cache.h"

#include <stop_token>

#include <QProcessEnvironment>
#include <QStringList>

namespace sb::process {
class SettingSource;
}

namespace sb::agent {

/// Runs the program and returns its output. It gets the agent's environment plus `variables`, and
/// its standard error goes to the agent's log. A failure's message is a clause, such as `it did not
/// finish in time`.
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

/// Reads a command from the setting `name`, splitting it at spaces outside double quotes.
[[nodiscard]] TokenCommand tokenCommandFrom(process::SettingSource &settings, const QString &name);

/// Returns storeTrouble() if the program prints no token.
[[nodiscard]] core::Result<AccessToken> logInByCommand(const TokenCommand &command,
                                                       const std::stop_token &stop);

} // namespace sb::agent
