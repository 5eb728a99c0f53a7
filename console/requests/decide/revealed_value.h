// One value in the reveal dialog. It can be revealed once, and stays open until it is wiped.
#pragma once

#include "console/locks/sealed_values.h"
#include "console/session/session.h"
#include "console/widgets/countdown_label.h"
#include "console/widgets/secret_reveal.h"
#include "shared/client/call_slot.h"

namespace sb::console {

class RevealedValue final : public QWidget
{
    Q_OBJECT

public:
    /// `session` must outlive the widget.
    RevealedValue(Session &session, const QUuid &requestId, const api::WrapInfo &wrap,
                  OrderOfValues order, QWidget *parent = nullptr);

    [[nodiscard]] const QUuid &id() const { return m_wrap.id; }

    /// Follows the server's list. An open value stays.
    void update(const api::WrapInfo &wrap);
    void wipe();
    /// Fetches and shows the value. The server deletes it.
    void reveal();

    /// True when the user can reveal it.
    [[nodiscard]] bool isAvailable() const;

    [[nodiscard]] const QString &name() const { return m_name; }

    [[nodiscard]] bool isShown() const { return m_secret->lines().isShown(); }

    void conceal() { m_secret->conceal(); }

    [[nodiscard]] bool isLoading() const { return m_call.isRunning(); }

    /// True when the value would be lost: it was neither copied nor saved.
    [[nodiscard]] bool isUntouched() const { return m_secret->isUntouched(); }

Q_SIGNALS:
    void revealStarted();
    void revealed();
    /// The user has copied or saved the value.
    void kept();
    void failed(const QString &problem);
    /// The console was locked while the value was open.
    void forgotten();

private:
    void followCall(bool isRunning);
    void open(core::SecretBytes value);
    void showState();

    Session &m_session;
    QUuid m_requestId;
    api::WrapInfo m_wrap;
    OrderOfValues m_order;
    QString m_name;
    client::CallSlot m_call{this};
    QLabel *m_state;
    CountdownLabel *m_left;
    QPushButton *m_reveal;
    SecretReveal *m_secret;
    bool m_isOpen = false;
};

} // namespace sb::console
