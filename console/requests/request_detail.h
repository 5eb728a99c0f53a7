// A request: its sentence, what happens next, the change, one thread, and the actions that are
// possible now. IDs, all events and the policy are behind “Details”.
#pragma once

#include "console/parts/detail.h"
#include "console/requests/asked_value_banners.h"
#include "console/requests/request_policy.h"
#include "console/requests/request_rollout.h"
#include "console/requests/request_story.h"
#include "console/requests/request_thread.h"
#include "console/session/change_follower.h"
#include "console/session/session.h"
#include "console/widgets/fact_list.h"
#include "shared/client/call_slot.h"

#include <QTabWidget>

namespace sb::console {

class RequestDetail : public Detail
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
    /// Refreshes after a rest, if the events can have changed the request.
    void followChange(const HeardEvents &events);
    /// Shows a request that another call has returned.
    void take(const api::AccessRequest &request);
    void clear();
    /// Disables the decisions for a moment, because the user has not chosen this request.
    void settle();

    [[nodiscard]] bool isSettling() const { return m_settling.isActive(); }

    void copyLink(const api::AccessRequest &request);

    /// Shows the names again after they have changed.
    void refreshNames() { render(); }

    /// Returns a null id when nothing is shown.
    [[nodiscard]] QUuid shownId() const { return m_request.id; }

    [[nodiscard]] const api::AccessRequest &request() const { return m_request; }

    [[nodiscard]] const RequestSet &set() const { return m_set; }

    /// Returns the displayed outcome of a finished request, for tests and screen readers.
    [[nodiscard]] QString outcome() const;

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

private:
    [[nodiscard]] bool isSet() const { return !m_set.requests.empty(); }

    [[nodiscard]] bool hasArrived() const { return !m_request.requesterId.isNull(); }

    [[nodiscard]] bool isReachable() const;
    /// True if a click on the button would work, also while a narrow window shows only the list.
    [[nodiscard]] bool offers(const QPushButton &button) const;
    void makeFooter();
    void makeSections();
    void makeDetails();
    /// Adds a link to another request. `other` returns its id.
    void addRelated(const QString &name, const QString &text, const QString &what,
                    const std::function<std::optional<QUuid>()> &other);
    void render();
    void renderStory();
    /// Says what a pending request waits for, or what the user's approval causes.
    void renderNext();
    void renderLinks();
    void renderEmergency();
    /// Shows how the request has ended, and offers the next step.
    void renderOutcome();
    /// Offers to correct the request, or to send it again.
    void renderAgain(bool mayRepeat);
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
    client::CallSlot m_get{this};
    client::CallSlot m_timelineCall{this};
    ChangeFollower m_changes{m_session, m_get, [this] { refresh(); }};
    /// A refresh was requested during a call, whose reply may be older than the change.
    bool m_isAskedAgain = false;
    QTimer m_settling;
    /// Runs while an agent is asked for the keys.
    QTimer m_keysPause;
    /// Why the request did not arrive.
    QString m_problem;
    /// The request of the running call, which may no longer be the shown one.
    QUuid m_fetched;
    bool m_isFetchSlow = false;
    Banner *m_next;
    Banner *m_outcome;
    ValueLinkBanner *m_valueLink;
    RequestStory *m_story;
    /// Links to other requests, each with the function that returns its id.
    QVBoxLayout *m_relatedLinks;
    std::vector<std::pair<QPushButton *, std::function<std::optional<QUuid>()>>> m_related;
    Banner *m_threadNote;
    RequestThread *m_thread;
    QTabWidget *m_tabs;
    FactList *m_further;
    Timeline *m_timeline;
    RequestPolicy *m_policy;
    RequestRollout *m_rollout;
    QPushButton *m_each = nullptr;
    QPushButton *m_comment = nullptr;
    QPushButton *m_link = nullptr;
    QPushButton *m_details = nullptr;
    QPushButton *m_withdraw = nullptr;
    QPushButton *m_endAccess = nullptr;
    QPushButton *m_undo = nullptr;
    QPushButton *m_again = nullptr;
    QPushButton *m_emergency = nullptr;
    QPushButton *m_reject = nullptr;
    QPushButton *m_reveal = nullptr;
    QPushButton *m_approve = nullptr;
    /// The button to reveal asks for a repeat reveal.
    bool m_revealsAgain = false;
};

} // namespace sb::console
