// Shows orders before the user signs, rendered from the order's own bytes. Hidden if the secret
// isn't locked.
#pragma once

#include "console/session/session.h"
#include "console/widgets/banner.h"
#include "console/widgets/text_block.h"
#include "shared/lock/new_order.h"

#include <QVBoxLayout>

namespace sb::console {

class OrderView : public QWidget
{
    Q_OBJECT

public:
    [[nodiscard]] bool isLocked() const { return m_isLocked; }

    /// Fails if something that the user must review is still loading, or if `refuse` was called.
    [[nodiscard]] core::Result<void> checkShown() const;

    [[nodiscard]] const std::optional<lock::Order> &undone() const { return m_undone; }

    /// A short summary of what the button signs. Place it below the form, because the requester's
    /// text can push the full order out of view.
    [[nodiscard]] QWidget &summary() { return *m_summary; }

Q_SIGNALS:
    /// Emitted when an order is added to the view.
    void grown();

protected:
    /// `button` is the one that signs. It and `session` must outlive the view.
    OrderView(Session &session, QPushButton &button, QWidget *parent);

    void showOrder(const QString &name, const QString &title, const lock::Order &order,
                   const QString &inShort);
    void showUndone(const lock::Order &order);
    /// Fetches the request `id`, and then shows its order, which the order `undo` would revert.
    void fetchUndone(const lock::Order &undo, const QUuid &id);
    /// Shows why the order can't be signed, and hides the button. This is final for this dialog.
    void refuse(const QString &why);

    [[nodiscard]] bool hasRefused() const { return !m_refusal->text().isEmpty(); }

    [[nodiscard]] QPushButton &button() { return m_button; }

private:
    Session &m_session;
    QPushButton &m_button;
    QVBoxLayout *m_orders = new QVBoxLayout;
    Banner *m_refusal = new Banner(this);
    QFrame *m_summary = new QFrame(this);
    TextBlock *m_summaryText = new TextBlock(tr("What you are signing"), m_summary);
    client::CallSlot m_fetch{this};
    std::optional<lock::Order> m_undone;
    bool m_isLocked = false;
};

/// Shows and signs the order for an approval, whether by vote or in an emergency.
class OrderToApprove final : public OrderView
{
public:
    OrderToApprove(Session &session, lock::Role role, QPushButton &button, QWidget *parent);

    /// Shows the request's order on the first call. Refuses to sign if a later call has a different
    /// order.
    void follow(const api::AccessRequest &unverified);

    /// Signs the displayed order and passes the signature to `send`. The signature is empty if the
    /// secret isn't locked. On failure, calls `failed` with the reason instead. Either callback may
    /// run synchronously.
    void sign(QObject *context, const client::ResponseCallback<api::AccessRequest> &failed,
              const std::function<void(const QString &)> &send);

private:
    [[nodiscard]] core::Result<void> checkMayApprove(const lock::KnownOrder &known) const;

    lock::Role m_role;
    std::optional<QString> m_firstText;
    std::optional<lock::KnownOrder> m_shown;
};

/// Shows the signed change that a new undo request would revert.
class OrderToUndo final : public OrderView
{
public:
    OrderToUndo(Session &session, QPushButton &button, QWidget *parent);

    void showChange(const api::AccessRequest &change);
    /// Shows the signed change that the existing request `undo` reverts. `undo` must come from
    /// lock::requestAsOrdered().
    void showChangeOf(const api::AccessRequest &undo);
};

} // namespace sb::console
