// Asks for a secret at the terminal without showing it.
#pragma once

#include "shared/core/result.h"
#include "shared/core/secret_bytes.h"

#include <QString>

namespace sb::process {

/// Prompts for one line at the terminal with echo off, never on a pipe. Returns Unavailable without
/// a terminal, NotFound after Ctrl+D, and PayloadTooLarge for input that one line cannot hold. The
/// message names `otherWay`, which supports it.
[[nodiscard]] core::Result<core::SecretBytes> promptSecret(const QString &question,
                                                           const QString &otherWay);
/// Prompts twice, because the user cannot see a typing error. Empty input is not repeated. Starts
/// again if the two inputs differ, and returns InvalidValue after the third time.
[[nodiscard]] core::Result<core::SecretBytes> promptTwice(const QString &question,
                                                          const QString &otherWay);

} // namespace sb::process
