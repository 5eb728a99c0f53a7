// The detail pane for a request: its summary, the change, the thread, and what happens next. IDs,
// all events and the rule are under “Details”. RequestActions fills the footer.
#pragma once

#include "console/parts/detail.h"
#include "console/requests/inbox/asked_value_banners.h"
#include "console/requests/view/request_policy.h"
#include "console/requests/view/request_rollout.h"
#include "console/requests/view/request_thread.h"
#include "console/requests/view/request_view.h"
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
    /// What the requester can do once the request has finished.
    struct Sequel
    {
        bool reveals = false;
        /// The values must be read from the store again before they can be revealed.
        bool revealsAgain = false;
        bool requestsAgain = false;
    };

    /// `session` must outlive the widget. `projectName` looks up project names, which may load
    /// after the request is shown.
    RequestDetail(Session &session, const NameOf &projectName, QWidget *parent = nullptr);

    /// Shows a request from a list row, and fetches the remaining data unless the row is unchanged.
    void setRequest(const api::AccessRequest &request, const RequestBatch &batch = {});
    /// Shows `batch`, whose first request must be the current one. If `batch` is empty, shows just
    /// the current request.
    void showBatch(const RequestBatch &batch);
    /// Fetches the request by id.
    void showId(const QUuid &id);
    /// Fetches the shown request again.
    void refresh();
    /// Refreshes after a short pause, if the events may have changed the request.
    void followChange(const ReceivedEvents &events);
    /// Shows a request that another call has returned.
    void take(const api::AccessRequest &request);
    void clear();
    /// Adds a link at the left, or a button at the right.
    QPushButton *addToFooter(const QString &name, bool isLink);

    /// Shows the names again after they have changed.
    void refreshNames() { render(); }

    /// Returns a null id when nothing is shown.
    [[nodiscard]] QUuid shownId() const { return m_request.id; }

    [[nodiscard]] const api::AccessRequest &request() const { return m_request; }

    [[nodiscard]] const RequestBatch &batch() const { return m_batch; }

    /// Returns the displayed outcome of a finished request, for tests and screen readers.
    [[nodiscard]] QString outcome() const;

    [[nodiscard]] bool isBatch() const { return !m_batch.requests.empty(); }

    /// True if the page is about a whole set, and not about one of its members.
    [[nodiscard]] bool isSet() const { return isBatch() && m_request.setId; }

    /// The members of the request's set. Empty without a set, and until they have loaded.
    [[nodiscard]] const SetMembers &members() const { return m_members; }

    [[nodiscard]] bool hasArrived() const { return !m_request.requesterId.isNull(); }

    [[nodiscard]] Sequel sequel() const { return m_sequel; }

Q_SIGNALS:
    /// Emitted after each update. The request, the batch or the sequel may have changed.
    void rendered();
    /// The user wants to see a related request, such as the correction or the undo of this one.
    void otherWanted(const QUuid &id);
    void secretWanted();
    /// Emitted when the pane displays the request's outcome.
    void outcomeShown(const QUuid &id);
    void noticeRaised(const sb::console::Notice &notice);

private:
    void makeSections();
    void makeDetails();
    /// Adds a link to another request. `other` returns its id.
    void addRelated(const QString &name, const QString &text, const QString &what,
                    const std::function<std::optional<QUuid>()> &other);
    void render();
    void renderView();
    /// Says what a pending request waits for, or what the user's approval causes.
    void renderNext();
    /// Shows how the request ended, and updates `m_sequel`.
    void renderOutcome();
    /// Shows the outcome banner. `own` is this request's outcome, which follows the set's if it's
    /// in a set of changes.
    void showOutcome(const QString &own);
    void renderMembers();
    void renderDetails();
    void fetch();
    void fetchTimeline();
    void fetchMembers();
    void takeMembers(client::ApiResult<api::DecisionPreview> response);
    void showLoadError(const client::ApiError &error);

    Session &m_session;
    NameOf m_projectName;
    api::AccessRequest m_request;
    /// The request last passed to `setRequest`.
    api::AccessRequest m_row;
    RequestBatch m_batch;
    SetMembers m_members;
    std::vector<api::DecisionConcern> m_setComments;
    QString m_membersProblem;
    /// What the user's approval of the set would do. Empty if they can't approve any member.
    QString m_setEffect;
    client::CallSlot m_membersCall{this};
    /// The set changed while its members were being fetched, so they must be fetched again.
    bool m_areMembersDue = false;
    std::vector<api::TimelineEvent> m_events;
    /// The error from loading the events.
    QString m_threadProblem;
    client::CallSlot m_get{this};
    client::CallSlot m_timelineCall{this};
    ChangeFollower m_changes{m_session, m_get, [this] { refresh(); }};
    /// A refresh was requested during a call. It runs afterwards, because that call's response may
    /// predate the change.
    bool m_isRefreshPending = false;
    /// Delays the next refresh while an agent is still looking up the secret's keys.
    QTimer m_keysPause;
    /// The error from loading the request.
    QString m_problem;
    /// The request that the running call fetches, which may no longer be the displayed one.
    QUuid m_fetched;
    bool m_isFetchSlow = false;
    Banner *m_next;
    Banner *m_outcome;
    ValueLinkBanner *m_valueLink;
    RequestView *m_view;
    QLabel *m_setTitle;
    Card *m_setCard;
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
    QPushButton *m_details = nullptr;
    Sequel m_sequel;
};

} // namespace sb::console
