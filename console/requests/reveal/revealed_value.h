// One value in the reveal dialog. It can be revealed once, and stays open until it is wiped.
#pragma once

#include "console/locks/sealed_values.h"
#include "console/parts/secret_reveal.h"
#include "console/session/session.h"
#include "shared/client/call_slot.h"

#include <QTimer>

namespace sb::console {

class RevealedValue final : public SecretReveal
{
    Q_OBJECT

public:
    /// `session` must outlive the widget.
    RevealedValue(Session &session, const QUuid &requestId, const api::WrapInfo &wrap,
                  OrderOfValues order, QWidget *parent = nullptr);

    [[nodiscard]] const QUuid &id() const { return m_wrap.id; }

    /// Updates the row from the server's list. A revealed value is kept.
    void update(const api::WrapInfo &wrap);

    /// True when the user can reveal it.
    [[nodiscard]] bool isAvailable() const;

    /// Returns when the value will be wiped if it has been revealed, and otherwise when it expires.
    [[nodiscard]] core::Timestamp end() const { return m_end; }

    [[nodiscard]] bool isLoading() const { return m_call.isRunning(); }

Q_SIGNALS:
    void revealed();
    void failed(const QString &problem);

private:
    /// Fetches the value, which deletes it from the server.
    void fetch();
    void open(core::SecretBytes value);
    void showAbsence();

    Session &m_session;
    QUuid m_requestId;
    api::WrapInfo m_wrap;
    OrderOfValues m_order;
    core::Timestamp m_end = m_wrap.expiresAt;
    client::CallSlot m_call{this};
    QTimer m_clock;
};

} // namespace sb::console
