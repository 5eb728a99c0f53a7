#include "server/events/event_listener.h"

#include "server/requests/request_visibility.h"
#include "shared/model/permission.h"

#include <algorithm>

#include <QSet>

namespace sb::services {

using core::failure;
using core::Result;
using storage::Transaction;

namespace {

constexpr int batchSize = 200;
constexpr std::chrono::seconds checkInterval{12};

/// Returns whether the event might be visible to the identity, or might have changed the identity's
/// permissions.
bool mayConcern(const domain::Caller &identity, const FeedEvent &event)
{
    if (event.audience)
        return domain::maySee(identity, *event.audience);
    const auto isAbout = [&](QStringView type) { return event.audit.resource.startsWith(type); };
    const bool keepsRights =
        isAbout(u"job:") || isAbout(u"cluster:") || isAbout(u"secret:") || isAbout(u"agent:");
    return !keepsRights || domain::mayReceive(identity, event);
}

} // namespace

EventListener::EventListener(ListenerParts parts, domain::Caller identity,
                             std::optional<domain::EventPosition> after)
    : m_parts(parts), m_identity(std::move(identity)),
      m_position(after ? *after : m_parts.feed.newest())
{}

Result<std::vector<SharedEvent>> EventListener::listNew()
{
    const EventBatch batch = m_parts.feed.listAfter(m_position, batchSize);
    const auto now = std::chrono::steady_clock::now();
    // Most events are about other teams' requests, so skip those without querying the database.
    const bool isConcerned = std::ranges::any_of(
        batch.events, [&](const SharedEvent &event) { return mayConcern(m_identity, *event); });
    std::vector<SharedEvent> visible;
    if (isConcerned || !m_checked || now - *m_checked >= checkInterval) {
        auto identity = m_parts.authentication.renewed(m_identity);
        if (!identity)
            return failure(identity);
        m_identity = std::move(*identity);
        m_checked = now;
        visible = visibleOf(batch.events);
    }
    m_position = batch.upTo;
    m_isBehind = batch.hasMore;
    return visible;
}

std::optional<QUuid> EventListener::visibleSecretId(const FeedEvent &event) const
{
    // For events without a request, such as inspections, only privileged users get the secret ID,
    // because it would reveal what someone has just requested.
    const bool isVisible = event.accessRequest ||
                           m_identity.holdsGlobally(model::permissions::requestReadAll) ||
                           m_identity.holdsGlobally(model::permissions::secretApprove);
    return isVisible ? event.secretId : std::nullopt;
}

std::vector<SharedEvent> EventListener::visibleOf(const std::vector<SharedEvent> &events) const
{
    QSet<QUuid> asked;
    QSet<QUuid> rollouts;
    for (const SharedEvent &event : events) {
        if (event->accessRequest && mayConcern(m_identity, *event))
            (domain::isAboutRollout(event->audit) ? rollouts : asked).insert(*event->accessRequest);
    }
    const QSet<QUuid> seen = visibleAmong(asked, viewerOf(m_identity));
    const QSet<QUuid> own = visibleAmong(rollouts, rolloutViewerOf(m_identity));
    std::vector<SharedEvent> visible;
    std::copy_if(events.begin(), events.end(), std::back_inserter(visible),
                 [&](const SharedEvent &event) {
                     if (!event->accessRequest)
                         return domain::mayReceive(m_identity, *event);
                     return (domain::isAboutRollout(event->audit) ? own : seen)
                         .contains(*event->accessRequest);
                 });
    return visible;
}

QSet<QUuid> EventListener::visibleAmong(const QSet<QUuid> &requests,
                                        const storage::RequestViewer &viewer) const
{
    if (requests.isEmpty())
        return {};
    return m_parts.unitOfWork.readOnce(
        [&](Transaction &tx) { return storage::requests::visibleAmong(tx, requests, viewer); });
}

} // namespace sb::services
