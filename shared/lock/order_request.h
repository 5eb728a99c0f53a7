// Maps an order to the fields of a request.
#pragma once

#include "shared/api/access_request.h"
#include "shared/lock/order.h"

namespace sb::lock {

inline constexpr QStringView notPossibleText = u"%1 is not supported for locked secrets.";

/// Returns a request with the fields that can be derived from the order. An undo has no keys,
/// because its keys are those of the undone order.
[[nodiscard]] api::AccessRequest requestOf(const Order &order);

/// Returns the location that is displayed for a request.
[[nodiscard]] api::Location shownLocationOf(const api::AccessRequest &request);

/// Returns the name of the request's secret for a title. If the name's store differs from the one
/// in the signed order, uses the order's store instead, because a lock file can't confirm that a
/// store was renamed.
[[nodiscard]] QString titleNameOf(const api::AccessRequest &request);

/// Checks that the request matches the order. Fails with InvalidValue and names the first field
/// that differs.
[[nodiscard]] core::Result<void> checkMatchesOrder(const api::AccessRequest &unverified,
                                                   const Order &order);

} // namespace sb::lock
