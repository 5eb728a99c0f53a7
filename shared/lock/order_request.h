// What an order says in the fields of a request.
#pragma once

#include "shared/api/access_request.h"
#include "shared/lock/order.h"

namespace sb::lock {

inline constexpr QStringView notPossibleText = u"%1 is not supported for locked secrets.";

/// Sets the fields that follow from the order. An undo gets no keys: they are those of the undone
/// order.
[[nodiscard]] api::AccessRequest requestOf(const Order &order);

/// Returns the place that people see for a request.
[[nodiscard]] api::Location shownLocationOf(const api::AccessRequest &request);

/// Returns the name of the request's secret. If that has another store than the request's order,
/// returns the name with the order's store: no lock file can tell whether a store was renamed.
[[nodiscard]] QString titleNameOf(const api::AccessRequest &request);

/// Returns InvalidValue with the first field in which the request differs from the order.
[[nodiscard]] core::Result<void> checkMatchesOrder(const api::AccessRequest &unverified,
                                                   const Order &order);

} // namespace sb::lock
