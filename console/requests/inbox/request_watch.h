// Follows the requests that the user has sent or approved, until nothing more happens to them.
#pragma once

#include "console/session/session.h"
#include "shared/client/call_slot.h"

#include <vector>

namespace sb::console {

class RequestWatch final : public QObject
{
    Q_OBJECT

public:
    /// `session` must outlive the watch.
    explicit RequestWatch(Session &session, QObject *parent = nullptr);

    /// Starts following `request`, whose state is what the user last saw. One member represents a
    /// whole set of changes.
    void follow(const api::AccessRequest &request);

    /// True while the request waits for approvers, for an agent, or for the user to reveal it.
    [[nodiscard]] bool isGoingOn(const api::AccessRequest &request) const;

Q_SIGNALS:
    /// Emitted when the request's status or number of approvals has changed, or its values are
    /// gone.
    void changed(const sb::api::AccessRequest &before, const sb::api::AccessRequest &now);

private:
    struct Followed
    {
        api::AccessRequest known = {};
        bool isDue = true;
    };

    /// Fetches the request with this ID again. A null ID refetches all followed requests.
    void refetch(const QUuid &id);
    void fetchNext();
    void take(const QUuid &id, const client::ApiResult<api::AccessRequest> &response);

    Session &m_session;
    std::vector<Followed> m_followed;
    client::CallSlot m_call{this};
    /// A call has failed, so the next refresh must fetch everything. No event would report the
    /// missed change.
    bool m_isBehind = false;
};

} // namespace sb::console
