// Shows orders from their bytes, before the user signs. Hidden for a secret that is not locked.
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

    /// Fails while something is missing that the user must have seen, and after a refusal.
    [[nodiscard]] core::Result<void> checkShown() const;

    [[nodiscard]] const std::optional<lock::Order> &undone() const { return m_undone; }

    /// Says in short what the button signs. It belongs below the form, because the requester's
    /// texts can push the order out of view.
    [[nodiscard]] QWidget &summary() { return *m_summary; }

Q_SIGNALS:
    /// There is more to read.
    void grown();

protected:
    /// `session` and `button`, which signs, must outlive the view.
    OrderView(Session &session, QPushButton &button, QWidget *parent);

    void showOrder(const QString &name, const QString &title, const lock::Order &order,
                   const QString &inShort);
    void showUndone(const lock::Order &order);
    /// Shows the order that `undo` names, when the request with that ID has arrived.
    void fetchUndone(const lock::Order &undo, const QUuid &id);
    /// It is final: the dialog no longer offers to sign.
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

/// For an approval, with a vote or in an emergency.
class OrderToApprove final : public OrderView
{
public:
    OrderToApprove(Session &session, lock::Role role, QPushButton &button, QWidget *parent);

    /// Shows the order of the first request. Refuses if a later one has another.
    void follow(const api::AccessRequest &unverified);

    /// Calls `send` with the signature of the shown order, which is empty for a secret that is not
    /// locked. Otherwise `failed` gets the reason. Either may happen at once.
    void sign(QObject *context, const client::ResponseCallback<api::AccessRequest> &failed,
              const std::function<void(const QString &)> &send);

private:
    [[nodiscard]] core::Result<void> checkMayApprove(const lock::KnownOrder &known) const;

    lock::Role m_role;
    std::optional<QString> m_firstText;
    std::optional<lock::KnownOrder> m_shown;
};

/// For a new undo.
class OrderToUndo final : public OrderView
{
public:
    OrderToUndo(Session &session, QPushButton &button, QWidget *parent);

    void showChange(const api::AccessRequest &change);
    /// `undo` is a result of lock::requestAsOrdered().
    void showChangeOf(const api::AccessRequest &undo);
};

} // namespace sb::console
