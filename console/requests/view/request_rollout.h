// Shows whether the applications that use a changed secret have picked up the change. Only the
// requester sees this widget, and only if the server has GitOps enabled.
#pragma once

#include "console/requests/text/rollout_columns.h"
#include "console/session/session.h"
#include "console/tables/table_view.h"
#include "console/widgets/text_block.h"
#include "shared/client/call_slot.h"

namespace sb::console {

class RequestRollout final : public QWidget
{
    Q_OBJECT

public:
    /// `session` must outlive the object.
    explicit RequestRollout(Session &session, QWidget *parent = nullptr);

    /// Fetches the rollout if the request can have one. `offered` reports whether it does.
    void setRequest(const api::AccessRequest &request);
    void clear();

    /// Asks for the minimum size and lets the table scroll, so that it doesn't take space from the
    /// request list.
    [[nodiscard]] QSize sizeHint() const override { return minimumSizeHint(); }

Q_SIGNALS:
    void offered(bool isOffered);

private:
    Session &m_session;
    client::CallSlot m_call{this};
    QUuid m_shown;
    /// The server has GitOps disabled, so no further calls are made.
    bool m_isSwitchedOff = false;
    RowTableModel<api::GitopsObservation> *m_model;
    TextBlock *m_text;
    TableView *m_table;
};

} // namespace sb::console
