// The identity provider got another address, and with it another issuer. People would count as
// strangers until their accounts are linked to the new one.
#pragma once

#include "server/platform/transactions/unit_of_work.h"

#include <QStringList>

namespace sb::services {

struct MovedLinks
{
    int moved = 0;
    /// Addresses of accounts that stay with the old issuer, because the person or the account has
    /// another link at the new one.
    QStringList left = {};
};

/// Moves all links of accounts from one issuer to another. The provider must have kept its IDs of
/// the people. Returns NotFound, with the issuers that have links, if `from` has none.
[[nodiscard]] core::Result<MovedLinks> moveLinks(const UnitOfWork &unitOfWork,
                                                 const domain::CallContext &system,
                                                 const QString &from, const QString &to);

} // namespace sb::services
