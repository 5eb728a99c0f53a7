// `sbctl change` with --secret: different keys in several secrets, as one set.
#pragma once

#include "cli/core/command_table.h"
#include "cli/core/session.h"

namespace sb::cli {

inline const QString nextSecretOption = QStringLiteral("--secret");

/// Returns the options for each secret that the command names, with that secret as the `name`
/// argument. Options for keys belong to the secret before them, and the others apply to all.
[[nodiscard]] std::vector<Invocation> optionsPerSecret(const Invocation &given);

/// Requests the changes, given the result of optionsPerSecret(). Returns the exit code.
[[nodiscard]] int changeTogether(Session &session, const Invocation &given,
                                 const std::vector<Invocation> &perSecret);

} // namespace sb::cli
