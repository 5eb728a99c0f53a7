// Requests that the user may decide now, and emergencies that they may review.
#pragma once

#include "console/requests/request_list_page.h"

namespace sb::console {

class InboxPage final : public RequestListPage
{
    Q_OBJECT

public:
    static PageInfo pageInfo();

    explicit InboxPage(const PageContext &context, QWidget *parent = nullptr);

    [[nodiscard]] bool refreshesInBackground() const override { return true; }

protected:
    [[nodiscard]] client::RequestFilter filter() const override;
    void fetch(const client::PageRequest &page) override;
    void received() override;
    /// Selects the next request.
    void decided(const api::AccessRequest &request) override;

    /// A full page, so that the counter includes all waiting requests.
    [[nodiscard]] int minRows() const override { return largestPage; }

private:
    void notePlace();
    /// Adds the button and the key that decide the selected request with those that are alike.
    QPushButton *addAlikeAction(api::Decision decision, const QKeySequence &key);
    /// Returns these requests. Only those count that the filters show.
    [[nodiscard]] std::vector<api::AccessRequest> alike();
    void offerAlike();
    void decideAlike(api::Decision decision);
    /// Selects the request after the one that was selected last. False if there is no other.
    bool selectNext();
    /// Tells why the request has left the inbox.
    void tellWhyGone(const QUuid &id);

    /// The request that was selected last, and its row on the screen.
    QString m_selected;
    int m_place = 0;
    /// False once the server has refused that, because it is too old for emergencies.
    bool m_asksForReviews = true;
    CallSlot m_gone{this};
    QTimer m_counting{this};
    QPushButton *m_rejectAlike = nullptr;
    QPushButton *m_approveAlike = nullptr;
};

} // namespace sb::console
