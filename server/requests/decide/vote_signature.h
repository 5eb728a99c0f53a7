// The signature that an approval needs if the request has a signed order.
#pragma once

#include "server/locks/reported_locks.h"
#include "server/requests/access_request.h"

namespace sb::services {

/// Adds the signature to the locked request, both in memory and in the database. Does nothing if
/// the request has no order and the vote has no signature. Returns SignatureRequired, NotInLock,
/// InvalidValue, or WrongState if the order was removed.
[[nodiscard]] core::Result<void> addVoteSignature(storage::Transaction &tx,
                                                  const domain::Caller &voter,
                                                  domain::AccessRequest &request,
                                                  const QString &signature, lock::Role role);

} // namespace sb::services
