// Runs the value checks on this machine, so that whoever enters a value hears of a mistake first.
#pragma once

#include "cli/requests/patch_values.h"
#include "cli/requests/request_targets.h"

namespace sb::cli {

/// Returns a terminal-safe warning if the value looks like a mistake, or no lines. Prints plain
/// facts, such as a certificate's expiry date, on standard error. `name` is the key, or the secret
/// if the value is all of it.
[[nodiscard]] QStringList valueWarnings(const QString &name, const core::SecretBytes &value);

/// Only warns, because the value has already been revealed and nobody can retype it.
void warnOfCopiedValue(const QString &name, const core::SecretBytes &value);

/// Returns the secret's name if `key` stands for the whole secret, and the key otherwise.
[[nodiscard]] QString nameOfValue(const RequestTarget &target, const QString &key);

/// Checks the values that were entered on this machine, except empty ones, which the user has
/// already allowed. At a terminal, ends the command unless they accept any problems.
void confirmValues(Session &session, const Invocation &given, const QString &providerType,
                   const PatchValues &values,
                   const std::function<QString(const QString &key)> &nameOf);

} // namespace sb::cli
