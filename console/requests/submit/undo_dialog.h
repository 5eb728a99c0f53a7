// Requests that the keys of an executed change be restored to their previous state.
#pragma once

#include "console/locks/order_view.h"
#include "console/requests/fields/schedule_field.h"
#include "console/requests/submit/request_form.h"
#include "console/session/session.h"
#include "console/widgets/banner.h"

namespace sb::console {

/// Returns the text for one of the preview's warning codes.
[[nodiscard]] QString undoWarningText(const api::UndoPreview &preview, const QString &code);

class UndoDialog final : public RequestForm
{
    Q_OBJECT

public:
    enum class Start {
        /// The request is the change to undo.
        FromChange,
        /// The request is an earlier undo request, as returned by lock::requestAsOrdered(). If it's
        /// still open, the new undo replaces it.
        FromUndo,
    };

    /// `session` must outlive the dialog.
    UndoDialog(Session &session, const api::AccessRequest &request, Start start,
               QWidget *parent = nullptr);

    void reject() override;

Q_SIGNALS:
    void submitted(const sb::api::AccessRequest &request);

protected:
    void send() override;

private:
    void fetchWarnings();

    Session &m_session;
    QUuid m_undoneId;
    std::optional<QUuid> m_correctedId;
    /// The preview whose warnings the user has seen. Nothing is sent until it has arrived.
    std::optional<api::UndoPreview> m_shown;
    client::CallSlot m_preview{this};
    Banner *m_warnings;
    ScheduleField *m_later;
    OrderToUndo *m_order = new OrderToUndo(m_session, sendButton(), this);
};

} // namespace sb::console
