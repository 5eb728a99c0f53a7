// What waits for the user, what they could approve in an emergency, their own requests, those that
// they have decided, and all that they may see.
#pragma once

#include "console/requests/request_filters.h"
#include "console/requests/request_list_page.h"

namespace sb::console {

class InboxPage final : public RequestListPage
{
    Q_OBJECT

public:
    /// In the order of the tabs.
    enum class View { Waiting, Emergency, Mine, Decided, All };

    static PageInfo pageInfo();

    explicit InboxPage(const PageContext &context, QWidget *parent = nullptr);

    [[nodiscard]] bool refreshesInBackground() const override { return m_mayApprove; }

    [[nodiscard]] bool needsPolling() const override;

    /// Shows the request with that id in a row of its own. `new` opens the form for a request,
    /// `waiting` that tab, and filters such as `status=failed&days=7` lead to the tab “All”.
    void open(const QString &argument) override;
    void submit();

    [[nodiscard]] View view() const { return m_view; }

    void showView(View view);

protected:
    [[nodiscard]] client::RequestFilter filter() const override;
    void fetch(const client::PageRequest &page) override;
    void received() override;
    [[nodiscard]] bool mayChangeRows(const HeardEvents &events) const override;
    /// Decides the whole set if the request stands for one.
    void decide(const api::AccessRequest &request, DecideRequestDialog::Decision decision) override;
    /// Selects the next request.
    void decided(const api::AccessRequest &request) override;
    void offerEmergencies(bool areThere) override;
    void showOwn() override;
    void showRequest(const QUuid &id) override;

    /// A full page, so that the counter includes all waiting requests.
    [[nodiscard]] int minRows() const override { return isQueue() ? largestPage : 0; }

private:
    /// True if requests leave the view when they are decided.
    [[nodiscard]] bool isQueue() const { return view() <= View::Emergency; }

    [[nodiscard]] client::RequestFilter waiting() const;
    void makeHeading();
    void showTabs();
    /// Empties the list, and fetches that view with its present filters.
    void startView(View view);
    void activateRow();
    void followView();
    void addSetActions(QMenu &menu);
    void formSets();
    /// Gives each request of the selected set a row of its own.
    void showEach();
    void foldAgain();
    void notePlace();
    /// Returns the selected request, and all of its requester for its environment that the filter
    /// shows. Unlike a set, they include reads, removals and requests with a warning.
    [[nodiscard]] std::vector<api::AccessRequest> alike();
    void decideSeveral(const std::vector<api::AccessRequest> &requests, api::Decision decision);
    /// Selects the request after the one that was selected last. False if there is no other.
    bool selectNext();
    void countWaiting();

    bool m_mayApprove;
    bool m_maySubmit;
    View m_view;
    RequestFilters *m_filters;
    QPushButton *m_export;
    int m_waiting = 0;
    bool m_hasEmergencies = false;
    /// Requests that the user has taken out of their set.
    QSet<QUuid> m_apart;
    /// The request that was selected last, and its row on the screen.
    QString m_selected;
    int m_place = 0;
    /// The user has decided several requests since the list arrived.
    bool m_hasVoted = false;
    /// False once the server has refused that, because it is too old for emergencies.
    bool m_asksForReviews = true;
    client::CallSlot m_counting{this};
};

} // namespace sb::console
