// Warns of what a removal of access leaves behind: rules with too few approvers, and timed accesses
// that go on. It reads outside the change's transaction, whose lock logins need. So a warning can
// also be about a colleague's change of the same moment.
#pragma once

#include "server/platform/transactions/unit_of_work.h"
#include "shared/api/access_result.h"

namespace sb::services {

/// Returns the lint's findings about too few approvers. server/policies works them out, but stands
/// above this folder.
using FindShortages = std::vector<api::LintFinding> (*)(storage::Transaction &);

/// Who can lose access: a user, the holder of a grant, or else anybody.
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

    /// Runs `remove` and adds the warnings to its response. A failed read also becomes a warning,
    /// because it must neither block the removal nor make a saved removal appear to have failed.
    [[nodiscard]] api::AccessResponse
    around(const domain::Caller &caller, const RemovalTarget &target, const Removal &remove) const;

private:
    const UnitOfWork &m_unitOfWork;
    FindShortages m_findShortages;
};

} // namespace sb::services
