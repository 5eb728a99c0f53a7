// Migrates account links after the identity provider's URL, and therefore its issuer, has changed.
// Until their accounts are linked to the new issuer, people wouldn't be recognized when they log
// in.
#pragma once

#include "server/platform/transactions/unit_of_work.h"

#include <QStringList>

namespace sb::services {

struct MovedLinks
{
    int moved = 0;
    /// Email addresses of the accounts that stay with the old issuer, because the person or the
    /// account already has a link at the new one.
    QStringList left = {};
};

/// Moves all account links from one issuer to another. The provider must have kept the same IDs for
/// its users. If `from` has no links, returns NotFound with a message that lists the issuers that
/// do.
[[nodiscard]] core::Result<MovedLinks> moveLinks(const UnitOfWork &unitOfWork,
                                                 const domain::CallContext &system,
                                                 const QString &from, const QString &to);

} // namespace sb::services
