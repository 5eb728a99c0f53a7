// Compares two secrets or two folders. The server stores nothing about a comparison: start() has
// agents read the secrets, and get() only uses what they have read since then.
#pragma once

#include "server/inventory/plain_settings.h"
#include "server/platform/transactions/unit_of_work.h"
#include "shared/api/comparison.h"

namespace sb::services {

struct ComparisonProgress
{
    api::Comparison comparison = {};
    /// The secrets that agents still have to read.
    QSet<QUuid> awaited = {};
};

/// Both calls take a constant number of queries, and fail like resolveSides().
class Comparisons
{
public:
    Comparisons(const UnitOfWork &unitOfWork, const PlainSettings &plainSettings)
        : m_unitOfWork(unitOfWork), m_plainSettings(plainSettings)
    {}

    /// Also succeeds if no agent can be asked. get() then says why.
    [[nodiscard]] core::Result<api::StartedComparison>
    start(const domain::CallContext &call, const api::ComparisonInput &input) const;
    [[nodiscard]] core::Result<ComparisonProgress> get(const domain::CallContext &call,
                                                       const api::ComparisonInput &input,
                                                       core::Timestamp since) const;
    /// A cheap check of whether get() would still be waiting for one of these secrets.
    [[nodiscard]] bool isAnyAwaited(const QSet<QUuid> &ids, core::Timestamp since) const;

private:
    const UnitOfWork &m_unitOfWork;
    const PlainSettings &m_plainSettings;
};

} // namespace sb::services
