// Guards against a value being typed in place of a key. Anything that might be a value is neither
// sent nor printed.
#pragma once

#include "cli/requests/submit/request_targets.h"

namespace sb::cli {

inline const QString typedValueAdvice = QStringLiteral(
    "The argument was not sent anywhere, and nothing was requested. Values cannot be passed as "
    "arguments. If you typed a value, remove it from your shell history.");

/// Returns the secret's preview. Waits briefly for an agent to report the keys while any key in
/// `wanted` is missing from the preview.
[[nodiscard]] api::RequestPreview previewWithKeys(Session &session, const RequestTarget &target,
                                                  const QStringList &wanted);

/// Ends the command if a key looks like `KEY=value`, unless it's in `known`.
void refuseValuesInKeys(const QStringList &keys, const QStringList &known);

/// Like refuseValuesInKeys(), using the secret's known keys. Call this before sending or printing
/// any key of a new request.
void checkTypedKeys(Session &session, const Invocation &given, const RequestTarget &target,
                    QStringList keys);

/// Adds the `key` arguments to `--key`. Ends the command unless each is a known key of the secret,
/// because any other word may be a value.
[[nodiscard]] Invocation withKeyArguments(Session &session, Invocation given,
                                          const RequestTarget &target);

} // namespace sb::cli
