// Who may see the results of the value checks, and how they're presented.
#pragma once

#include "server/platform/common/caller.h"
#include "server/requests/access_request.h"
#include "shared/checks/value_checks.h"

#include <QHash>

namespace sb::domain {

/// True if the caller may approve the request, normally or in an emergency. Always false for the
/// requester and for colleagues who supply a value, so that someone who steals their login learns
/// nothing about a value that is already stored.
[[nodiscard]] bool isIndependentApprover(const Caller &caller, const AccessRequest &request);

/// True for an independent approver of a pending change that has values to check.
[[nodiscard]] bool maySeeValueChecks(const Caller &caller, const AccessRequest &request,
                                     core::Timestamp now);

/// Builds the display form of `results`, which is keyed by key name. The summary accounts for
/// values without a result, so that they don't appear to have passed.
[[nodiscard]] api::ValueChecks valueChecksOf(const api::AccessRequest &request,
                                             const QHash<QString, checks::CheckResult> &results,
                                             core::Timestamp now);

/// Returns e.g. `2 of 3 values were checked for common mistakes.`
[[nodiscard]] QString checkedValuesText(qsizetype checked, qsizetype total);

} // namespace sb::domain
