// A request: one sentence, the change, one thread, and the actions that are possible now. IDs,
// policy and raw object are behind “Details”.
#pragma once

#include "console/requests/asked_value_banners.h"
#include "console/requests/request_access.h"
#include "console/requests/request_columns.h"
#include "console/requests/request_policy.h"
#include "console/requests/request_rollout.h"
#include "console/requests/request_thread.h"
#include "console/session/call_slot.h"
#include "console/session/change_follower.h"
#include "console/session/session.h"
#include "console/widgets/banner.h"
#include "console/widgets/countdown_label.h"
#include "console/widgets/fact_list.h"
#include "console/widgets/icon_label.h"
#include "console/widgets/line_label.h"

#include <QBoxLayout>
#include <QPushButton>
#include <QStackedWidget>
#include <QTabWidget>

namespace sb::console {

class RequestDetail : public QWidget
{
    Q_OBJECT

public:
    /// `session` must outlive the widget. `projectName` returns names that are known later.
    RequestDetail(Session &session, const NameOf &projectName, QWidget *parent = nullptr);

    /// Shows the data from a list. Fetches the rest, unless the row is the same as last time.
    void show(const api::AccessRequest &request, const RequestSet &set = {});
    /// Shows the set instead of its first request, which is the shown one. Empty: only that.
    void showSet(const RequestSet &set);
    /// Fetches the request by id.
    void showId(const QUuid &id);
    /// Fetches the shown request again.
    void refresh();
    /// Also fetches who can approve it.
    void refreshAll();
    /// Refreshes after a rest, if the events can have changed the request.
    void followChange(const HeardEvents &events);
    /// Shows a request that another call has returned.
    void take(const api::AccessRequest &request);
    void clear();
    /// Disables the decisions for a moment, because the user has not chosen this request.
    void settle();
    void copyLink(const api::AccessRequest &request);

    /// Shows the names again after they have changed.
    void refreshNames() { render(); }

    /// Returns a null id when nothing is shown.
    [[nodiscard]] QUuid shownId() const { return m_request.id; }

    [[nodiscard]] const api::AccessRequest &request() const { return m_request; }

    [[nodiscard]] const RequestSet &set() const { return m_set; }

    /// Returns the displayed outcome of a finished request, for tests and screen readers.
    [[nodiscard]] QString outcome() const;

    /// The height is the same for all requests, so that the buttons never move. The rest scrolls.
    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

public Q_SLOTS:
    /// Ask the page for the dialog if the user may do this with the request now.
    void approve();
    void reject();
    void reveal();
    void comment();
    void emergency();
    void showSecret();

Q_SIGNALS:
    void approveWanted(const sb::api::AccessRequest &request);
    void rejectWanted(const sb::api::AccessRequest &request);
    void withdrawWanted(const sb::api::AccessRequest &request);
    void revealWanted(const sb::api::AccessRequest &request);
    void commentWanted(const sb::api::AccessRequest &request);
    /// The user wants to approve in an emergency, or to close the review of one.
    void emergencyWanted(const sb::api::AccessRequest &request);
    /// The user wants to see a related request, such as the correction or the undo of this one.
    void otherWanted(const QUuid &id);
    void secretWanted(const sb::api::AccessRequest &request);
    /// The user wants a new request like this one, which replaces it if it is still open.
    void againWanted(const sb::api::AccessRequest &request);
    void revealAgainWanted(const sb::api::AccessRequest &request);
    /// The user wants the keys of this executed change as they were before it.
    void undoWanted(const sb::api::AccessRequest &request);
    /// The details say what has become of the request.
    void outcomeShown(const QUuid &id);
    /// The user wants to see the requests of the set one by one.
    void eachWanted();
    void told(const sb::console::Notice &notice);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    [[nodiscard]] bool isSet() const { return !m_set.requests.empty(); }

    void makeHead();
    void makeUndo();
    void makeButtons();
    void makeOverview();
    void makeDetails();
    void render();
    void renderHead();
    /// Shows the named time and the link to a correction.
    void renderTalk();
    void renderEmergency();
    /// Shows how the request has ended, and offers the next step.
    void renderOutcome();
    /// Offers to correct the request, or to send it again.
    void renderAgain(bool mayRepeat);
    /// Updates relative times, and what depends on the time.
    void renewTimes();
    void renderFacts();
    void renderSet();
    void renderDetails();
    void fetch();
    void fetchTimeline();

    Session &m_session;
    NameOf m_projectName;
    api::AccessRequest m_request;
    /// What `show` got last.
    api::AccessRequest m_row;
    RequestSet m_set;
    std::vector<api::TimelineEvent> m_events;
    /// Why the events did not arrive.
    QString m_threadProblem;
    CallSlot m_get{this};
    CallSlot m_timelineCall{this};
    ChangeFollower m_changes{m_session, m_get, [this] { refresh(); }};
    /// A refresh was requested during a call, whose reply may be older than the change.
    bool m_isAskedAgain = false;
    QTimer m_settling;
    /// Runs while an agent is asked for the keys.
    QTimer m_keysPause;
    IconLabel *m_icon;
    TextBlock *m_title;
    QLabel *m_production;
    CountdownLabel *m_deadline;
    QPushButton *m_withdraw;
    QPushButton *m_again;
    QPushButton *m_emergency;
    QPushButton *m_reveal;
    QPushButton *m_reject;
    QPushButton *m_approve;
    LineLabel *m_history;
    Banner *m_outcome;
    ValueLinkBanner *m_valueLink = nullptr;
    QPushButton *m_link;
    QPushButton *m_details;
    QPushButton *m_each;
    QStackedWidget *m_body;
    /// The change and the thread, side by side if there is room.
    QBoxLayout *m_halves = nullptr;
    FactList *m_facts;
    RequestThread *m_thread;
    FactList *m_further;
    StateTimeline *m_timeline;
    RequestPolicy *m_policy;
    RequestRollout *m_rollout;
    QLabel *m_later;
    QPushButton *m_comment;
    QPushButton *m_other;
    RequestAccess *m_access = new RequestAccess(m_session, this);
    /// The button to reveal asks for a repeat reveal.
    bool m_revealsAgain = false;
    QPushButton *m_undo = nullptr;
    QPushButton *m_undone = nullptr;
    QPushButton *m_itsUndo = nullptr;
};

} // namespace sb::console
