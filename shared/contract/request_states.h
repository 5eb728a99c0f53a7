// Waiting for requests and sets to change (docs/reference/requests.md).
#pragma once

#include <QString>
#include <QUuid>

namespace sb::contract {

/// The request or set that a call waits for.
struct WaitTarget
{
    QUuid id = {};
    /// A set has the same ID as its first request, so the ID alone is ambiguous.
    bool isSet = false;

    bool operator==(const WaitTarget &) const = default;

    bool operator<(const WaitTarget &other) const
    {
        return id == other.id ? !isSet && other.isSet : id < other.id;
    }
};

/// The maximum number of requests and sets in one call to `requestStates`.
inline constexpr std::size_t maxWaitTargets = 100;

namespace routes {
inline constexpr char requestStates[] = "/api/v1/request-states";
} // namespace routes

namespace query_names {
inline const QString requestIds = QStringLiteral("request_ids");
inline const QString setIds = QStringLiteral("set_ids");
} // namespace query_names

} // namespace sb::contract
