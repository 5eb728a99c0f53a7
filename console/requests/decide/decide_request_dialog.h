// Dialog to approve or reject a request. It shows the request and the decision's effect, and stays
// current while others vote. Input intended for another window can never trigger the decision.
#pragma once

#include "console/locks/order_view.h"
#include "console/requests/decide/decision_dialog.h"
#include "console/requests/view/request_view.h"
#include "console/session/session.h"

#include <QPlainTextEdit>
#include <QTimer>

namespace sb::console {

class DecideRequestDialog final : public DecisionDialog
{
    Q_OBJECT

public:
    enum class Decision { Approve, Reject };

    /// `session` must outlive the dialog. Without `projectName`, the project is shown by its ID.
    DecideRequestDialog(Session &session, const api::AccessRequest &request, Decision decision,
                        QWidget *parent = nullptr, const NameOf &projectName = {});

Q_SIGNALS:
    /// Carries the request as the server returned it.
    void decided(const sb::api::AccessRequest &request);

protected:
    [[nodiscard]] bool isReady() const override;
    void send() override;

private:
    void showFacts();
    void makeApprove();
    void makeReject();
    /// Disables the button briefly again, and scrolls the unread part into view.
    void pointOut(QWidget &unread);
    /// Fetches the request. If it was decided elsewhere, the user can no longer vote in this
    /// dialog.
    void fetchRequest();
    void showLoadError(const client::ApiError &error);
    void follow(const api::AccessRequest &request);
    void showOutcome(const QString &text);
    /// True if the user is rejecting a request that is already approved, which stops it.
    [[nodiscard]] bool isStop() const;

    Session &m_session;
    api::AccessRequest m_request;
    Decision m_decision;
    RequestBrief *m_brief;
    Banner *m_effect;
    QPlainTextEdit *m_text;
    client::CallSlot m_fetchCall{this};
    /// Delays the next fetch while an agent is still looking up the secret's keys, or after the
    /// first fetch has failed.
    QTimer m_fetchPause;
    /// True once the request's current state has been fetched. For a rejection, a failed attempt is
    /// enough.
    bool m_hasFetched = false;
    /// The server's reason for refusing to stop or approve the request.
    QString m_refusal;
    bool m_isOver = false;
    OrderToApprove *m_order =
        new OrderToApprove(m_session, lock::Role::Approve, sendButton(), this);
};

} // namespace sb::console
