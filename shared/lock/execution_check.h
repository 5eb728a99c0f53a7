// Checks, on the user's machine, a change to a locked secret that the server reports as executed.
#pragma once

#include "shared/api/access_request.h"

#include <optional>

namespace sb::lock {

inline constexpr QStringView confirmedText = u"Executed and confirmed by the agent.";
inline constexpr QStringView unconfirmedText =
    u"The server reports this as executed, but the agent has not confirmed it. Check the secret.";
inline constexpr QStringView withoutOrderText =
    u"The server reports this as executed, but the secret is locked and the request had no signed "
    u"order. Unless the request predates the lock, check the secret.";
/// Shown on a machine that didn't create the order.
inline constexpr QStringView uncheckedText =
    u"The server reports this as executed. Only the requester's machine can verify that.";

enum class Execution { Confirmed, Unchecked, WithoutOrder, Unconfirmed };

struct ExecutionCheck
{
    Execution result = Execution::Unconfirmed;
    QString text = {};
    /// When the confirmed order was created. This matters because a server could present an earlier
    /// request, with its genuine receipt, in place of a new one.
    std::optional<core::Timestamp> orderedAt = {};
};

/// Checks an executed change to a locked secret, and returns nullopt for any other request. The
/// caller must make sure that `unverified.id` is the ID that the user asked about.
[[nodiscard]] std::optional<ExecutionCheck> checkExecution(const api::AccessRequest &unverified);

} // namespace sb::lock
