// What a person's machine can say about a change of a locked secret that the server calls executed.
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
/// For a machine that has not made the order.
inline constexpr QStringView uncheckedText =
    u"The server reports this as executed. Only the requester's machine can verify that.";

enum class Execution { Confirmed, Unchecked, WithoutOrder, Unconfirmed };

struct ExecutionCheck
{
    Execution result = Execution::Unconfirmed;
    QString text = {};
    /// When the confirmed order was made. A server can show an earlier request in place of a new
    /// one, with its true receipt.
    std::optional<core::Timestamp> orderedAt = {};
};

/// Returns nullopt for any other request. Its `id` must be the one that the person means.
[[nodiscard]] std::optional<ExecutionCheck> checkExecution(const api::AccessRequest &unverified);

} // namespace sb::lock
