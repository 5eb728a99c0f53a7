// The column secrets.plain_values, which has the encrypted current values of plain keys.
#pragma once

#include "server/inventory/current_values.h"
#include "server/platform/database/transaction.h"

#include <QHash>
#include <QSet>

namespace sb::storage {

struct StoredValues
{
    /// Without `plainKeys`, `values`, and the place's project and environment.
    domain::CurrentValues current = {};
    /// Empty if no values are stored.
    QByteArray sealed = {};
    /// False for binary content, and for malformed JSON, which can hold hidden keys.
    bool mayShowValues = true;
};

namespace plain_values {

/// An SQL condition that is true if any workflow lists a key. Add it to a query that runs anyway,
/// so that plain settings cost no round trip where nobody uses them.
inline constexpr QStringView isInUse =
    u"EXISTS (SELECT FROM workflow_definitions WHERE plain_keys <> '[]')";

/// Returns the secrets by the given IDs, which may also be those of merged rows.
[[nodiscard]] QHash<QUuid, StoredValues> find(Transaction &tx, const QSet<QUuid> &ids);
/// Replaces the secret's values, unless they're no longer `expected`. Empty means none.
void replace(Transaction &tx, const QUuid &id, const QByteArray &expected,
             const QByteArray &sealed);
/// Lists the IDs after `after` of the secrets that have values, in order.
[[nodiscard]] QList<QUuid> listIds(Transaction &tx, const QUuid &after, int limit);

} // namespace plain_values

} // namespace sb::storage
