// The lifetime of a Vault token, and warnings for operators about its expiry.
#pragma once

#include "shared/codec/json_reader.h"
#include "shared/core/timestamp.h"

#include <chrono>
#include <optional>

namespace sb::vault {

struct TokenLife
{
    /// nullopt if the token never expires.
    std::optional<std::chrono::seconds> left = {};
    bool isRenewable = false;
    /// The lifetime that a renewal grants, unless a limit shortens it.
    std::chrono::seconds span = {};
    /// When the token will expire even if it's renewed. Unset if Vault reports no such limit.
    std::optional<core::Timestamp> lastDay = {};
};

/// Reads `data` of `auth/token/lookup-self`. Returns nullopt if it is not an object.
[[nodiscard]] std::optional<TokenLife> lifeFromLookUp(const codec::JsonNode &data,
                                                      core::Timestamp now);
/// Reads `auth` of `auth/token/renew-self`. `before` is the result of the lookup.
[[nodiscard]] std::optional<TokenLife>
lifeFromRenewal(const codec::JsonNode &auth, const TokenLife &before, core::Timestamp now);

/// Returns a warning about the expiry of the token in `setting`, or an empty string. During the
/// last week, the text changes daily, so that it's logged again.
[[nodiscard]] QString warningOf(const TokenLife &life, const QString &setting, core::Timestamp now);

} // namespace sb::vault
