// Rules for what a trust may specify, and for which pipeline tokens it accepts.
#pragma once

#include "shared/api/trust.h"
#include "shared/core/result.h"

#include <cstdint>
#include <optional>

namespace sb::domain {

/// Limited because each login tries all of its account's trusts.
inline constexpr int maxTrustsOfAccount = 100;

/// Validates a trust and returns it in the form in which it is stored. Fails with InvalidValue.
[[nodiscard]] core::Result<api::Trust> checkTrust(api::Trust trust);

/// Returns the subset of an account's permissions that a trust may have.
[[nodiscard]] QStringList permissionsOfTrust(QStringList permissions);

/// Returns whether two URLs are equal, ignoring trailing slashes, a default port, and how the
/// scheme and host are spelled.
[[nodiscard]] bool isSameAddress(const QString &one, const QString &other);

/// Why a token was refused. This is for the audit trail, and is never shown to the caller.
struct TrustRefusal
{
    /// The claim that doesn't match. Empty if the refusal isn't about a claim.
    QString claim = {};
    QString reason = {};
    /// How many checks the token passed. If there are several trusts, the refusal with the highest
    /// count is reported.
    int passed = 0;
};

/// Returns why the trust refuses a token, or nullopt if it accepts the token. The signature must
/// already have been verified. `now` is in seconds since 1970. GitHub events that anyone can
/// trigger are refused unless the trust lists them explicitly.
[[nodiscard]] std::optional<TrustRefusal> refusalBy(const api::Trust &trust,
                                                    const QJsonObject &token,
                                                    const QString &audience, std::int64_t now);

} // namespace sb::domain
