// Creates, lists and deletes the trusts of service accounts, under the rules for their API tokens.
#pragma once

#include "server/platform/common/page.h"
#include "server/platform/transactions/unit_of_work.h"
#include "shared/api/trust.h"

namespace sb::services {

class TrustAdmin
{
public:
    /// `unitOfWork` must outlive this object. Trusts need SB_PUBLIC_URL, their audience.
    TrustAdmin(const UnitOfWork &unitOfWork, bool hasPublicUrl)
        : m_unitOfWork(unitOfWork), m_hasPublicUrl(hasPublicUrl)
    {}

    /// The trust keeps permissions as a new API token does, with the same errors. Returns
    /// WrongState for a person, and Conflict for a name that the account has.
    [[nodiscard]] core::Result<api::Trust> add(const domain::CallContext &call, const QUuid &userId,
                                               const api::Trust &wanted) const;
    /// Oldest first.
    [[nodiscard]] core::Result<domain::Page<api::Trust>>
    list(const QUuid &userId, const domain::PageRequest &page) const;
    /// Also ends the logins of the trust.
    [[nodiscard]] core::Result<void> remove(const domain::CallContext &call, const QUuid &userId,
                                            const QUuid &trustId) const;

private:
    const UnitOfWork &m_unitOfWork;
    bool m_hasPublicUrl;
};

} // namespace sb::services
