// Event stream of one client. It contains only events that the client may see at the time of
// delivery.
#pragma once

#include "server/events/event_feed.h"
#include "server/identity/login/authentication.h"
#include "server/requests/access_request_repository.h"

#include <chrono>
#include <optional>

#include <QSet>

namespace sb::services {

/// Dependencies of a listener. All must outlive it.
struct ListenerParts
{
    const UnitOfWork &unitOfWork;
    const Authentication &authentication;
    EventFeed &feed;
};

class EventListener
{
public:
    /// Starts after the given position, or with the next new event if no position is given.
    EventListener(ListenerParts parts, domain::Caller identity,
                  std::optional<domain::EventPosition> after);

    /// Returns the new events that the client may see, oldest first. The list can be empty. The
    /// identity is checked again before events are returned, after each event that may have changed
    /// its permissions, and at least every 12 s. Returns Unauthenticated if the identity is no
    /// longer valid.
    [[nodiscard]] core::Result<std::vector<SharedEvent>> listNew();

    /// Returns the secret ID of an event from `listNew`, if the client may see it.
    [[nodiscard]] std::optional<QUuid> visibleSecretId(const FeedEvent &event) const;

    /// Every event up to this position was delivered or is not visible to this client.
    [[nodiscard]] domain::EventPosition position() const { return m_position; }

    /// Returns whether more events may be available immediately.
    [[nodiscard]] bool isBehind() const { return m_isBehind; }

private:
    [[nodiscard]] std::vector<SharedEvent> visibleOf(const std::vector<SharedEvent> &events) const;
    [[nodiscard]] QSet<QUuid> visibleAmong(const QSet<QUuid> &requests,
                                           const storage::RequestViewer &viewer) const;

    ListenerParts m_parts;
    domain::Caller m_identity;
    domain::EventPosition m_position;
    bool m_isBehind = false;
    /// When the identity was last checked. Initially unset to force a check, because permissions
    /// may have changed between authentication and the listener's start position.
    std::optional<std::chrono::steady_clock::time_point> m_checked;
};

} // namespace sb::services
