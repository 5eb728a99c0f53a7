// A dialog for approving a request without votes, or for completing the review of such an approval.
#pragma once

#include "console/locks/order_view.h"
#include "console/requests/decide/decision_dialog.h"
#include "console/requests/view/request_view.h"
#include "console/session/session.h"

#include <QPlainTextEdit>
#include <QTimer>

namespace sb::console {

class EmergencyDialog final : public DecisionDialog
{
    Q_OBJECT

public:
    /// If `request` already has an emergency approval, the dialog is for completing its review.
    /// `session` must outlive the dialog.
    EmergencyDialog(Session &session, const api::AccessRequest &request, QWidget *parent = nullptr,
                    const NameOf &projectName = {});

Q_SIGNALS:
    /// Carries the request as the server returned it.
    void approved(const sb::api::AccessRequest &request);

protected:
    [[nodiscard]] bool isReady() const override;
    void send() override;

private:
    void showRequest(const api::AccessRequest &request);
    /// Fetches the request, because lists lack its warnings and new ones can arise.
    void fetchRequest();
    void take(const client::ApiResult<api::AccessRequest> &response);

    Session &m_session;
    api::AccessRequest m_request;
    bool m_isReview;
    QString m_pointer;
    RequestBrief *m_brief;
    Banner *m_effect;
    QPlainTextEdit *m_text;
    client::CallSlot m_fetchCall{this};
    /// Delays the next fetch while an agent is still looking up the secret's keys, or after the
    /// first fetch has failed.
    QTimer m_fetchPause;
    /// An approval waits for the first fetch, because the page's data can be five minutes old.
    bool m_awaitsRequest = !m_isReview;
    OrderToApprove *m_order =
        new OrderToApprove(m_session, lock::Role::Emergency, sendButton(), this);
};

} // namespace sb::console
