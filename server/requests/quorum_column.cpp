#include "server/requests/quorum_column.h"

#include <QJsonArray>

namespace sb::storage {

using namespace Qt::StringLiterals;

std::optional<api::Quorum> quorumFrom(const Row &row, bool isPending)
{
    if (row.isNull("quorum"_L1))
        return std::nullopt;
    const QJsonObject stored = row.jsonObject("quorum"_L1);
    domain::QuorumCount count{.missing = stored["missing"_L1].toInt(),
                              .open = static_cast<domain::GroupSet>(stored["open"_L1].toInt()),
                              .unreachable =
                                  static_cast<domain::GroupSet>(stored["unreachable"_L1].toInt())};
    for (const QJsonValue &one : stored["groups"_L1].toArray())
        count.groups.push_back({.group = {.roleId = QUuid(one["role_id"_L1].toString()),
                                          .roleName = one["role_name"_L1].toString(),
                                          .minApprovers = one["needed"_L1].toInt()},
                                .approvals = one["approvals"_L1].toInt(),
                                .people = one["people"_L1].toVariant().toStringList()});
    return domain::quorumOf(count, isPending);
}

} // namespace sb::storage
