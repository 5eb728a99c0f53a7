// Asks for a secret at the terminal without showing it.
#pragma once

#include "shared/core/result.h"
#include "shared/core/secret_bytes.h"

#include <QString>

namespace sb::process {

/// Prompts for one line at the terminal with echo off. It never reads from a pipe. Fails with
/// Unavailable if there is no terminal, NotFound after Ctrl+D, and PayloadTooLarge if the input
/// doesn't fit on one line. Error messages suggest `otherWay` as the alternative.
[[nodiscard]] core::Result<core::SecretBytes> promptSecret(const QString &question,
                                                           const QString &otherWay);
/// Prompts twice, because the user can't see a typo. Empty input is returned without a second
/// prompt. If the two entries differ, starts over, and fails with InvalidValue after the third
/// attempt.
[[nodiscard]] core::Result<core::SecretBytes> promptTwice(const QString &question,
                                                          const QString &otherWay);

} // namespace sb::process
