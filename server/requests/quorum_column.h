// Approval progress for each group of a request. Adds no cost for requests with one group.
#pragma once

#include "server/platform/database/row.h"
#include "server/policies/group_rules.h"

#include <optional>

namespace sb::storage {

/// SQL column for a row `r` of access_requests. Fetches one more name than a response includes, to
/// detect whether there are more.
inline const QString quorumColumn =
    QStringLiteral("CASE WHEN r.further_groups <> '[]' THEN sb_quorum(r, %1) END AS quorum")
        .arg(domain::maxNamedOfGroup + 1);

/// Parses `quorumColumn`. Returns nullopt for a request with one approver group.
[[nodiscard]] std::optional<api::Quorum> quorumFrom(const Row &row, bool isPending);

} // namespace sb::storage
