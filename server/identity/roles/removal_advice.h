// Warns about what removing access leaves behind: rules with too few approvers, and timed accesses
// that are still active. It reads outside the change's transaction, because that transaction holds
// a lock that logins also need. As a result, a warning may be caused by someone else's concurrent
// change.
#pragma once

#include "server/platform/transactions/unit_of_work.h"
#include "shared/api/access_result.h"

namespace sb::services {

/// Returns the lint findings about too few approvers. This is a callback because server/policies,
/// which computes them, is in a higher layer than this folder.
using FindShortages = std::vector<api::LintFinding> (*)(storage::Transaction &);

/// Who may lose access: a specific user, the holder of a grant or, if neither is set, anyone.
struct RemovalTarget
{
    std::optional<QUuid> userId = {};
    std::optional<QUuid> grantId = {};
};

class RemovalAdvice
{
public:
    using Removal = std::function<api::AccessResponse()>;

    /// `unitOfWork` must outlive this object.
    RemovalAdvice(const UnitOfWork &unitOfWork, FindShortages findShortages)
        : m_unitOfWork(unitOfWork), m_findShortages(findShortages)
    {}

    /// Runs `remove` and adds the warnings to its response. If the data for the warnings can't be
    /// read, that becomes a warning too: the failure must neither block the removal nor make a
    /// saved removal appear to have failed.
    [[nodiscard]] api::AccessResponse
    around(const domain::Caller &caller, const RemovalTarget &target, const Removal &remove) const;

private:
    const UnitOfWork &m_unitOfWork;
    FindShortages m_findShortages;
};

} // namespace sb::services
