// A request's thread: what has happened, what people have said, and who it's still waiting for.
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
    /// Emitted after the user has tried to notify the approvers or emergency approvers.
    void changed();
    void noticeRaised(const sb::console::Notice &notice);

private:
    void renderEvents();
    void remind();
    void confirmCall();

    Session &m_session;
    api::AccessRequest m_request;
    std::vector<api::TimelineEvent> m_events;
    /// The steps that have not happened yet.
    std::vector<TimelineEntry> m_coming;
    client::CallSlot m_remindCall{this};
    Timeline *m_entries;
    TextBlock *m_reminder;
    TextBlock *m_onCall;
    QPushButton *m_remind;
    QPushButton *m_call;
};

} // namespace sb::console
