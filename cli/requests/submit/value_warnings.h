// Runs the value checks locally, so that whoever enters a value is the first to learn about a
// mistake.
#pragma once

#include "cli/requests/submit/patch_values.h"
#include "cli/requests/submit/request_targets.h"

namespace sb::cli {

/// Returns a terminal-safe warning if the value looks like a mistake, or an empty list otherwise.
/// Prints informational findings, such as a certificate's expiration date, to standard error.
/// `name` is the key, or the secret's name if the value is the whole secret.
[[nodiscard]] QStringList valueWarnings(const QString &name, const core::SecretBytes &value);

/// Like valueWarnings(), but also warns if the value may be too large for a store of this type.
[[nodiscard]] QStringList valueMistakes(const QString &providerType, const QString &name,
                                        const core::SecretBytes &value);

/// Returns the secret's name if `key` stands for the whole secret, and the key otherwise.
[[nodiscard]] QString nameOfValue(const RequestTarget &target, const QString &key);

/// Checks the values that were entered on this machine, except empty ones, which the user has
/// already allowed. Ends the command unless the user accepts any problems.
void confirmValues(Session &session, const Invocation &given, const QString &providerType,
                   const PatchValues &values,
                   const std::function<QString(const QString &key)> &nameOf);

} // namespace sb::cli
