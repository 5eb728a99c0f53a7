// Confirms any decision on one request, similar requests or a set. It shows the server's preview,
// keeps it current, and sends the decision with the token of what the user has read.
#pragma once

#include "console/locks/order_view.h"
#include "console/requests/decide/decision_view.h"
#include "console/requests/decide/guarded_dialog.h"

#include <QPlainTextEdit>

namespace sb::console {

class DecisionDialog final : public GuardedDialog
{
    Q_OBJECT

public:
    /// The decision covers `requests`, which must not be empty, and whatever `include` adds.
    /// `session` must outlive the dialog. Without `projectName`, the project is shown by its ID.
    DecisionDialog(Session &session, api::DecisionAction action,
                   const std::vector<api::AccessRequest> &requests,
                   api::Inclusion include = api::Inclusion::Set, QWidget *parent = nullptr,
                   const NameOf &projectName = {});

    /// Does nothing while the decision is being sent.
    void reject() override;

Q_SIGNALS:
    /// Carries the requests as the server returned them.
    void decided(const std::vector<sb::api::AccessRequest> &requests);

protected:
    [[nodiscard]] bool isReady() const override;
    void send() override;
    bool event(QEvent *event) override;

private:
    enum class State {
        /// Nothing can be sent before the first preview, or after one has failed.
        Loading,
        Current,
        /// The server refused the decision because of an update, which the next preview shows.
        Refused,
        /// None of the requests can be decided.
        Closed,
    };

    [[nodiscard]] bool isApproval() const;
    void addTextField();
    void fetchPreview();
    void takePreview(api::DecisionPreview preview);
    void showLoadError(const client::ApiError &error);
    void showPreview(const api::DecisionPreview &preview);
    /// Updates the heading, the effect and the buttons, which depend on the selection.
    void showEffect();
    void showChange(const QString &text);
    /// Explains why none of the requests can be decided, and leaves only “Close”.
    void showClosed();
    /// True if the last plain value has been in view, so the user can't have missed that there are
    /// more.
    bool checkValuesSeen();
    void showUnseenValues();
    void takeResponse(const client::ApiResult<client::Page<api::AccessRequest>> &response);

    Session &m_session;
    api::DecisionAction m_action;
    /// Its `seen` is the token of what the user has read.
    api::DecisionPreviewInput m_input;
    State m_state = State::Loading;
    DecisionView *m_view;
    OrderToApprove *m_order;
    QPlainTextEdit *m_text = nullptr;
    Banner *m_effect = new Banner(this);
    QPushButton *m_selectAnyway = new QPushButton(this);
    client::CallSlot m_previewCall{this};
    /// Something changed during a call, so another preview must follow it.
    bool m_isPreviewDue = false;
    bool m_hasSeenValues = false;
    /// Delays the next preview while an agent is looking up a secret's keys, or after an error.
    QTimer m_retry;
    /// Why the server refused to stop an approved request.
    QString m_refusal;
};

} // namespace sb::console
