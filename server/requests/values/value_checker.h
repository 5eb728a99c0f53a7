// Runs the value checks on new values, and shows the results to approvers. A result reveals a
// little about its value, so it's stored encrypted.
#pragma once

#include "server/platform/common/caller.h"
#include "server/platform/database/transaction.h"
#include "server/requests/access_request.h"
#include "server/requests/values/secret_wrap.h"
#include "shared/checks/value_checks.h"
#include "shared/core/result.h"

#include <span>

#include <QHash>

namespace sb::services {

class FingerprintKey;

/// A value from the request body.
struct SentValue
{
    const core::SecretBytes &value;
    /// The JSON pointer to the value.
    QString pointer = {};
    /// The value is a private key that doesn't match the certificate in another request of its set.
    bool isMismatchedInSet = false;
};

class ValueChecker
{
public:
    /// Turns the checks off: nothing is checked, stored, shown or refused.
    ValueChecker() = default;

    explicit ValueChecker(const FingerprintKey &key) : m_key(&key) {}

    /// Checks the value of a new wrap, and adds the encrypted result to the wrap. For a value that
    /// a correction keeps, uses the `known` result instead, so that the call's duration reveals
    /// nothing about the value.
    void addResult(domain::SecretWrap &wrap, const core::SecretBytes &value,
                   const std::optional<checks::CheckResult> &known = {}) const;
    /// Returns nullopt if the value wasn't checked, or if its result can't be decrypted.
    [[nodiscard]] std::optional<checks::CheckResult> resultOf(const domain::SecretWrap &wrap) const;

    /// Returns PreconditionFailed with one detail for each problem in the values.
    [[nodiscard]] core::Result<void> refuseProblems(std::span<const SentValue> values) const;

    /// Returns the results that the caller may see, by request ID. Use it only for responses to
    /// GET, because other responses are stored for replay.
    [[nodiscard]] QHash<QUuid, api::ValueChecks>
    resultsFor(storage::Transaction &tx, const domain::Caller &caller,
               std::span<const domain::AccessRequest *const> requests, core::Timestamp now) const;

private:
    const FingerprintKey *m_key = nullptr;
};

} // namespace sb::services
