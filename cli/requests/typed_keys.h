// Keeps a value that was typed in place of a key on this machine. Such a word is neither sent nor
// printed.
#pragma once

#include "cli/requests/request_targets.h"

namespace sb::cli {

inline const QString typedValueAdvice = QStringLiteral(
    "The argument was not sent anywhere, and nothing was requested. Values cannot be passed as "
    "arguments. If you typed a value, remove it from your shell history.");

/// Returns the preview of the secret. Waits for an agent while its keys lack one of `wanted`.
[[nodiscard]] api::RequestPreview previewWithKeys(Session &session, const RequestTarget &target,
                                                  const QStringList &wanted);

/// Ends the command at `KEY=value`, unless it is one of the `known` keys.
void refuseValuesInKeys(const QStringList &keys, const QStringList &known);

/// The same with the keys of the secret. Call it before a key of a new request is sent or printed.
void checkTypedKeys(Session &session, const Invocation &given, const RequestTarget &target,
                    QStringList keys);

/// Adds the arguments `key` to `--key`. Ends the command unless each is a known key of the secret,
/// because any other word may be a value.
[[nodiscard]] Invocation withKeyArguments(Session &session, Invocation given,
                                          const RequestTarget &target);

} // namespace sb::cli
