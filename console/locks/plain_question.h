// Notices and confirmations for secrets that aren't locked, as required by
// lock::secretsToConfirm(). Without a lock file, none are needed.
#pragma once

#include "shared/lock/plain_values.h"

#include <functional>

#include <QWidget>

namespace sb::console {

/// Calls lock::secretsToConfirm() with this machine's lock files.
[[nodiscard]] core::Result<lock::Secrets> secretsToConfirm(const lock::Secrets &secrets,
                                                           const lock::Secrets &intended);

/// Returns the notice for a secret that needs confirmation, or an error message if that can't be
/// determined. Otherwise, returns an empty string.
[[nodiscard]] QString plainNotice(const api::Location &secret, const lock::Secrets &intended = {});

/// Asks the user to confirm that these secrets aren't locked, and calls `agreed` if they continue.
void confirmPlain(const lock::Secrets &secrets, QWidget *parent,
                  const std::function<void()> &agreed);

} // namespace sb::console
