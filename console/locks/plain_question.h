// Asks and tells what lock::secretsToConfirm() demands. Without a lock file, that is nothing.
#pragma once

#include "shared/lock/plain_values.h"

#include <functional>

#include <QWidget>

namespace sb::console {

/// Applies the rule to this machine's lock files.
[[nodiscard]] core::Result<lock::Secrets> secretsToConfirm(const lock::Secrets &secrets,
                                                           const lock::Secrets &intended);

/// Returns the sentence for a secret that needs a confirmation, or why that is unclear. Otherwise
/// returns nothing.
[[nodiscard]] QString plainNotice(const api::Location &secret, const lock::Secrets &intended = {});

/// Names the secrets in a question, and calls `agreed` if the user goes on.
void confirmPlain(const lock::Secrets &secrets, QWidget *parent,
                  const std::function<void()> &agreed);

} // namespace sb::console
