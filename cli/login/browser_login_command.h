// `sbctl login --sso`: the login with the company's identity provider.
#pragma once

#include "cli/core/command_table.h"
#include "cli/core/session.h"

namespace sb::cli {

[[nodiscard]] std::vector<Option> browserLoginOptions();

/// Returns the new login, or ends the command.
[[nodiscard]] client::LoginSession logInWithBrowser(Session &session, const Invocation &given);

/// Lets the person log in again at the identity provider, unless that was at most `maxAgeSeconds`
/// ago. Returns false after printing why it failed.
[[nodiscard]] bool proveWithBrowser(const Session &session, int maxAgeSeconds);

} // namespace sb::cli
