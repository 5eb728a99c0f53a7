// How far the groups of a request are. Requests with one group cost nothing here.
#pragma once

#include "server/platform/database/row.h"
#include "server/policies/group_rules.h"

#include <optional>

namespace sb::storage {

/// SQL column for a row `r` of access_requests. It asks for one name more than answers have, which
/// tells whether there are others.
inline const QString quorumColumn =
    QStringLiteral("CASE WHEN r.further_groups <> '[]' THEN sb_quorum(r, %1) END AS quorum")
        .arg(domain::maxNamedOfGroup + 1);

/// Reads that column. Returns nothing for a request with one group.
[[nodiscard]] std::optional<api::Quorum> quorumFrom(const Row &row, bool isPending);

} // namespace sb::storage
