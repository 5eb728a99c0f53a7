// The inbox. Its tabs list the requests that are waiting for the user, those that they could
// approve in an emergency, their own, those that they have decided, and all that they may see.
#pragma once

#include "console/pages/table_page.h"
#include "console/requests/inbox/inbox_model.h"
#include "console/requests/inbox/request_actions.h"
#include "console/requests/inbox/request_filters.h"
#include "console/requests/inbox/waiting_list.h"
#include "console/requests/reveal/reveal_dialog.h"
#include "console/session/name_directory.h"

namespace sb::console {

class InboxPage final : public TablePage
{
    Q_OBJECT

public:
    /// In the order of the tabs.
    enum class View { Waiting, Emergency, Mine, Decided, All };

    static PageInfo pageInfo();

    explicit InboxPage(const PageContext &context, QWidget *parent = nullptr);

    [[nodiscard]] bool refreshesInBackground() const override { return m_mayApprove; }

    void refresh() override;
    void refreshAll() override;
    void followChange(const ReceivedEvents &events) override;
    [[nodiscard]] bool needsPolling() const override;

    /// Shows the request with this ID, or its set. `new` opens the request form, `waiting` opens
    /// that tab, and filters such as `status=failed&days=7` open the “All” tab.
    void open(const QString &argument) override;
    void submit();

    [[nodiscard]] View view() const { return m_view; }

    void showView(View view);

    [[nodiscard]] RequestDetail &detail() { return *m_detail; }

    /// Opens the dialog. It reports its result on this page.
    void openSubmit(SubmitRequestDialog *dialog) { m_actions.openSubmit(dialog); }

    void undo(const api::AccessRequest &change, const SetMembers &members = {})
    {
        m_actions.undo(change, members);
    }

protected:
    void fetch(const client::PageRequest &page) override;
    void received() override;

    /// Refreshes only the list, because the detail pane follows changes itself.
    void refreshAfterChange() override;

    /// Fetches the largest page for the queue views, so that the counter includes all waiting
    /// requests.
    [[nodiscard]] int minRows() const override { return isQueue() ? largestPage : 0; }

private:
    /// True if requests leave the view when they are decided.
    [[nodiscard]] bool isQueue() const { return view() <= View::Emergency; }

    /// True if the rows come from `m_waitingList`.
    [[nodiscard]] bool usesWaitingList() const { return view() == View::Waiting && m_foldsSets; }

    /// Returns the row for what the detail pane shows, or -1.
    [[nodiscard]] int shownRow() const;
    [[nodiscard]] client::RequestFilter waiting() const;
    [[nodiscard]] client::RequestFilter filter() const;
    void connectList();
    void connectDetail();
    void addKeys();
    void makeHeading();
    void showTabs();
    /// Clears the list, and loads `view` with its current filters.
    void startView(View view);
    void activateRow();
    void followView();
    void addBatchActions(QMenu &menu);
    void formBatches();
    /// Gives each request of the selected group or set a row of its own.
    void showEach();
    void foldAgain();
    void noteSelection();
    /// Shows the request with that id, even if the list does not contain it.
    void showRequest(const QUuid &id);
    /// Like `showRequest`, but shows the request's set instead if that has a row.
    void showLinked(const QUuid &id);
    /// Selects the row for a link once its request has loaded, in the “All” tab if necessary.
    void followLink();
    void showAll(const QString &filters);
    void exportRows();
    void showSent(const api::AccessRequest &request);
    void rowChosen(int row);
    /// After the list has loaded, reselects the request that the detail pane shows.
    void keepSelection();
    void checkForEmergencies();
    /// Selects the next request after the user has voted on `request`.
    void decided(const api::AccessRequest &request);
    /// Selects the request after the most recently selected one. Returns false if there is no
    /// other.
    bool selectNext();
    void countWaiting();

    NameDirectory m_names;
    InboxModel &m_model;
    RequestDetail *m_detail;
    RequestActions m_actions;
    bool m_mayApprove;
    bool m_maySubmit;
    View m_view;
    RequestFilters *m_filters;
    QPushButton *m_export;
    /// Supplies the rows of the Waiting tab, or its count while another tab is open.
    WaitingList m_waitingList{session()};
    /// True while a refresh is being started by server events. Any other refresh bypasses the cache
    /// in `m_waitingList`.
    bool m_isFollowingEvents = false;
    int m_waiting = 0;
    bool m_hasEmergencies = false;
    /// Requests that the user has taken out of their batch.
    QSet<QUuid> m_apart;
    /// The request that is shown on its own, even if its set has a row.
    QUuid m_openedMember;
    /// The target of a link, until it has loaded.
    QUuid m_linked;
    /// Whether to ask the server for one entry per set.
    bool m_foldsSets = true;
    /// The user wants a row for each member of a set.
    bool m_listsMembers = false;
    /// An export is waiting for those rows.
    bool m_isExportDue = false;
    /// The most recently selected request, and its display position.
    QString m_selected;
    int m_selectedRow = 0;
    /// The user has decided several requests since the list arrived.
    bool m_hasVoted = false;
    /// False while the last response had no emergencies, and no event since can have added one.
    bool m_mayHaveEmergencies = true;
    client::CallSlot m_emergencyCall{this};
    client::CallSlot m_counting{this};
};

} // namespace sb::console
