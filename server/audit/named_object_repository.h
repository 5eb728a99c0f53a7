// Finds the names of the objects in audit events.
#pragma once

#include "server/audit/named_objects.h"
#include "server/platform/database/transaction.h"

#include <QSet>

namespace sb::storage {

/// Which names the reader may see. Access to the audit trail alone doesn't grant these.
struct NameRights
{
    bool requests = false;
    bool secrets = false;
};

namespace named_objects {

/// Looks up the objects with these IDs. Omits those that no longer exist or that `rights` hides.
[[nodiscard]] domain::NamedObjects find(Transaction &tx, const QSet<QUuid> &ids, NameRights rights);

} // namespace named_objects

} // namespace sb::storage
