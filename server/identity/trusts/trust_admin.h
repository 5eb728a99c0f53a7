// Creates, lists and deletes the trusts of service accounts, following the same rules as for their
// API tokens.
#pragma once

#include "server/platform/common/page.h"
#include "server/platform/transactions/unit_of_work.h"
#include "shared/api/trust.h"

namespace sb::services {

class TrustAdmin
{
public:
    /// `unitOfWork` must outlive this object. Trusts require SB_PUBLIC_URL, which is the audience
    /// of their tokens.
    TrustAdmin(const UnitOfWork &unitOfWork, bool hasPublicUrl)
        : m_unitOfWork(unitOfWork), m_hasPublicUrl(hasPublicUrl)
    {}

    /// Creates a trust. Its permissions are checked like those of a new API token, and can fail in
    /// the same ways. Returns WrongState if the account is a person's, and Conflict if it already
    /// has a trust with this name.
    [[nodiscard]] core::Result<api::Trust> add(const domain::CallContext &call, const QUuid &userId,
                                               const api::Trust &wanted) const;
    /// Oldest first.
    [[nodiscard]] core::Result<domain::Page<api::Trust>>
    list(const QUuid &userId, const domain::PageRequest &page) const;
    /// Deletes the trust and ends all logins that were made through it.
    [[nodiscard]] core::Result<void> remove(const domain::CallContext &call, const QUuid &userId,
                                            const QUuid &trustId) const;

private:
    const UnitOfWork &m_unitOfWork;
    bool m_hasPublicUrl;
};

} // namespace sb::services
