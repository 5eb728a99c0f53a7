// Shows a request's policy, and why the other policies don't match. The server has to check every
// policy to explain this, so the explanation is only fetched while part of it is displayed.
#pragma once

#include "console/requests/text/considered_policy_columns.h"
#include "console/session/session.h"
#include "console/widgets/text_block.h"
#include "shared/client/call_slot.h"

#include <optional>

namespace sb::console {

class RequestPolicy final : public QWidget
{
    Q_OBJECT

public:
    /// `session` must outlive the object.
    RequestPolicy(Session &session, const NameOf &projectName, QWidget *parent);

    void fetch(const QUuid &requestId);
    /// Call it before fetching another request.
    void clear();

    [[nodiscard]] const std::optional<api::Explanation> &explanation() const
    {
        return m_explanation;
    }

    /// Asks for the minimum size and lets the table scroll, so that it doesn't take space from the
    /// request list.
    [[nodiscard]] QSize sizeHint() const override { return minimumSizeHint(); }

Q_SIGNALS:
    void explained();

private:
    Session &m_session;
    client::CallSlot m_call{this};
    std::optional<api::Explanation> m_explanation;
    RowTableModel<api::ConsideredPolicy> *m_model;
    TextBlock *m_text;
};

} // namespace sb::console
