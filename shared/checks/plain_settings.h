// Decides which values are shown as plain settings. The agent and the server each apply these
// rules, so that neither relies on the other.
#pragma once

#include "shared/api/plain_value.h"

#include <string_view>

namespace sb::checks {

/// Returns whether a workflow's `plainKeys` cover this key of a secret. A secret that is a single
/// value is matched by the last part of its path instead, so `shop/log-level` matches `LOG_LEVEL`.
[[nodiscard]] bool isListedKey(const QStringList &plainKeys, const QString &key,
                               const QString &secretRef, bool isOneValue);

/// The safety net for the value of a listed key. Returns nullopt if the value must stay hidden,
/// because it's binary, is too long, or contains a PEM block or a URL with a password. A value of
/// another type than a string is returned as compact JSON, and stays hidden if it isn't of that
/// type.
[[nodiscard]] std::optional<api::PlainValue> plainValueOf(std::string_view bytes,
                                                          api::ValueType type);

} // namespace sb::checks
