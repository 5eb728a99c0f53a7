// `sbctl login --sso`: logs in through the company's identity provider.
#pragma once

#include "cli/core/command_table.h"
#include "cli/core/session.h"

namespace sb::cli {

[[nodiscard]] std::vector<Option> browserLoginOptions();

/// Returns the new login, or ends the command.
[[nodiscard]] client::LoginSession logInWithBrowser(Session &session, const Invocation &given);

/// Has the user log in again at the identity provider, unless they did so within the last
/// `maxAgeSeconds`. On failure, prints the reason and returns false.
[[nodiscard]] bool proveWithBrowser(const Session &session, int maxAgeSeconds);

} // namespace sb::cli
