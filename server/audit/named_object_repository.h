// Finds the names of the objects in audit events.
#pragma once

#include "server/audit/named_objects.h"
#include "server/platform/database/transaction.h"

#include <QSet>

namespace sb::storage {

/// The names that not every reader of the audit trail may learn.
struct NameRights
{
    bool requests = false;
    bool secrets = false;
};

namespace named_objects {

/// Leaves out the IDs of objects that are gone, or that `rights` hides.
[[nodiscard]] domain::NamedObjects find(Transaction &tx, const QSet<QUuid> &ids, NameRights rights);

} // namespace named_objects

} // namespace sb::storage
