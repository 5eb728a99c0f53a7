// What has happened to a request and what people have said, and whom it still waits for.
#pragma once

#include "console/parts/timeline.h"
#include "console/session/session.h"
#include "console/widgets/notice_bar.h"
#include "console/widgets/text_block.h"
#include "shared/client/call_slot.h"

#include <QPushButton>

namespace sb::console {

class RequestThread : public QWidget
{
    Q_OBJECT

public:
    /// `session` must outlive the widget.
    explicit RequestThread(Session &session, QWidget *parent = nullptr);

    void setRequest(const api::AccessRequest &request,
                    const std::vector<api::TimelineEvent> &events);

Q_SIGNALS:
    /// The user has tried to reach the approvers or those on call.
    void changed();
    void noticeRaised(const sb::console::Notice &notice);

private:
    void renderEvents();
    /// For older servers, whose events lack the comments.
    void fetchComments();
    void remind();
    void confirmCall();

    Session &m_session;
    api::AccessRequest m_request;
    std::vector<api::TimelineEvent> m_events;
    /// The steps that have not happened yet.
    std::vector<TimelineEntry> m_coming;
    std::vector<api::Comment> m_comments;
    client::CallSlot m_commentCall{this};
    client::CallSlot m_remindCall{this};
    Timeline *m_entries;
    TextBlock *m_reminder;
    TextBlock *m_onCall;
    QPushButton *m_remind;
    QPushButton *m_call;
};

} // namespace sb::console
