#include "console/requests/inbox/request_watch.h"

#include "console/requests/text/set_text.h"
#include "shared/core/uuid_text.h"

#include <algorithm>

namespace sb::console {

namespace {

/// Limit the number of followed requests, because without events each refresh fetches all of them.
constexpr std::size_t maxFollowed = 50;

bool hasProgressed(const api::AccessRequest &before, const api::AccessRequest &now)
{
    return before.status.text() != now.status.text() || before.approveCount != now.approveCount ||
           before.isReadyToReveal() != now.isReadyToReveal() ||
           (now.isPatch() && before.set != now.set);
}

} // namespace

RequestWatch::RequestWatch(Session &session, QObject *parent) : QObject(parent), m_session(session)
{
    connect(&m_session, &Session::happened, this, [this](const client::ChangeNotice &notice) {
        const auto id = core::uuidFromText(notice.requestId());
        if (!id || isStep(notice) || isOwnAction(notice, m_session.user().id))
            return;
        const auto setId = setIdOf(notice);
        for (Followed &each : m_followed)
            each.isDue = each.isDue || (setId && each.known.isPatch() && each.known.setId == setId);
        refetch(*id);
    });
    connect(&m_session, &Session::refreshDue, this, [this](const ReceivedEvents &events) {
        if (std::exchange(m_isBehind, false) || events.empty())
            refetch({});
    });
    // Refetch everything, because no events arrive while the console is locked.
    connect(&m_session, &Session::stateChanged, this, [this] { refetch({}); });
}

bool RequestWatch::isGoingOn(const api::AccessRequest &request) const
{
    if (request.set && isInSetOfChanges(request))
        return request.set->counts.open() > 0;
    return request.isPending() || request.status == api::RequestStatus::Approved ||
           (request.isReadyToReveal() && request.requesterId == m_session.user().id);
}

void RequestWatch::follow(const api::AccessRequest &request)
{
    std::erase_if(m_followed, [&](const Followed &each) {
        return each.known.id == request.id ||
               (isInSetOfChanges(request) && each.known.setId == request.setId);
    });
    if (!isGoingOn(request))
        return;
    if (m_followed.size() == maxFollowed)
        m_followed.erase(m_followed.begin());
    // Fetch it right away, because an agent may have finished before the server's response arrived.
    m_followed.push_back({.known = request});
    fetchNext();
}

void RequestWatch::refetch(const QUuid &id)
{
    for (Followed &each : m_followed)
        each.isDue = each.isDue || id.isNull() || each.known.id == id;
    fetchNext();
}

void RequestWatch::fetchNext()
{
    const auto due = std::find_if(m_followed.rbegin(), m_followed.rend(),
                                  [](const Followed &each) { return each.isDue; });
    if (due == m_followed.rend() || m_call.isRunning() || !m_session.isSignedIn())
        return;
    due->isDue = false;
    const QUuid id = due->known.id;
    m_session.requests().get(id, m_call, [this, id](const auto &response) {
        take(id, response);
        fetchNext();
    });
}

void RequestWatch::take(const QUuid &id, const client::ApiResult<api::AccessRequest> &response)
{
    const auto followed = std::find_if(m_followed.begin(), m_followed.end(),
                                       [&id](const Followed &each) { return each.known.id == id; });
    if (followed == m_followed.end())
        return;
    if (!response) {
        // Stop following a request that the user can no longer see. Other errors are reported by
        // the page.
        if (response.error().status == 403 || response.error().status == 404)
            m_followed.erase(followed);
        else
            m_isBehind = true;
        return;
    }
    // Ignore a response for another request, so that its receipt can't be mistaken for this one's.
    if (response->id != id)
        return;
    const api::AccessRequest before = std::exchange(followed->known, *response);
    if (!isGoingOn(*response))
        m_followed.erase(followed);
    if (hasProgressed(before, *response))
        Q_EMIT changed(before, *response);
}

} // namespace sb::console

#include "moc_request_watch.cpp"
