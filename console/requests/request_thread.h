// What has happened to a request and what people have said, and whom it still waits for.
#pragma once

#include "console/requests/state_timeline.h"
#include "console/session/call_slot.h"
#include "console/session/session.h"
#include "console/widgets/fact_list.h"
#include "console/widgets/notice_bar.h"

#include <QPushButton>

namespace sb::console {

class RequestThread : public QWidget
{
    Q_OBJECT

public:
    /// `session` must outlive the widget.
    explicit RequestThread(Session &session, QWidget *parent = nullptr);

    /// `explanation` is empty until it has arrived.
    void show(const api::AccessRequest &request, const std::vector<api::TimelineEvent> &events,
              const std::optional<api::Explanation> &explanation);
    /// Lists the requests of a set instead.
    void showSet(const std::vector<api::AccessRequest> &requests);

Q_SIGNALS:
    /// The user has tried to reach the approvers or those on call.
    void changed();
    void told(const sb::console::Notice &notice);

private:
    void renderEvents();
    /// For older servers, whose events lack the comments.
    void fetchComments();
    void remind();
    void confirmCall();

    Session &m_session;
    api::AccessRequest m_request;
    std::vector<api::TimelineEvent> m_events;
    std::vector<api::Comment> m_comments;
    CallSlot m_commentCall{this};
    CallSlot m_remindCall{this};
    StateTimeline *m_entries;
    FactList *m_next;
    QPushButton *m_remind;
    QPushButton *m_call;
};

} // namespace sb::console
