#include "console/locks/order_view.h"

#include "console/locks/known_locks.h"
#include "console/locks/signing_key.h"
#include "console/session/error_text.h"
#include "console/style/text_style.h"
#include "shared/core/clock.h"
#include "shared/lock/distrust.h"
#include "shared/lock/order_text.h"

namespace sb::console {

using namespace Qt::StringLiterals;
using api::AccessRequest;
using core::Result;

OrderView::OrderView(Session &session, QPushButton &button, QWidget *parent)
    : QWidget(parent), m_session(session), m_button(button)
{
    m_refusal->setObjectName(u"orderRefusal"_s);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(spacing::one);
    column->addWidget(m_refusal);
    column->addLayout(m_orders);
    column->addSpacing(spacing::one);
    column->addWidget(makeLabel(TextRole::Section, tr("Reported by the server (unsigned)"), this));
    hide();
    m_summary->setProperty("role", u"banner"_s);
    setTone(*m_summary, toneName(Tone::Info));
    m_summaryText->setIsName(true);
    auto *inside = new QVBoxLayout(m_summary);
    inside->setContentsMargins(spacing::three, spacing::half, spacing::three, spacing::half);
    inside->addWidget(m_summaryText);
    m_summary->hide();
}

Result<void> OrderView::checkShown() const
{
    if (hasRefused())
        return lock::notInLock(m_refusal->text());
    if (m_fetch.isRunning())
        return lock::notInLock(tr("The change you are undoing is still loading. Review it first."));
    return {};
}

void OrderView::showOrder(const QString &name, const QString &title, const lock::Order &order,
                          const QString &inShort)
{
    auto *card = new QFrame(this);
    card->setProperty("role", u"card"_s);
    auto *lines = new TextBlock(title, card);
    lines->setObjectName(name);
    lines->setIsName(true);
    lines->setSentence(lock::linesOf(order).join(u'\n'));
    auto *inside = new QVBoxLayout(card);
    inside->setContentsMargins(spacing::two, spacing::one, spacing::two, spacing::one);
    inside->setSpacing(spacing::half);
    inside->addWidget(makeLabel(TextRole::Section, title, card));
    inside->addWidget(lines);
    m_orders->addWidget(card);
    m_summaryText->setSentence(QString(m_summaryText->toPlainText() + u'\n' + inShort).trimmed());
    m_summary->setVisible(!hasRefused());
    m_isLocked = true;
    show();
    Q_EMIT grown();
}

void OrderView::showUndone(const lock::Order &order)
{
    m_undone = order;
    showOrder(u"undoneOrder"_s, tr("Signed change to undo"), order, lock::summaryOfUndone(order));
}

void OrderView::fetchUndone(const lock::Order &undo, const QUuid &id)
{
    m_isLocked = true;
    const auto take = [this, undo](const client::ApiResult<AccessRequest> &response) {
        if (!response)
            return refuse(tr("Could not show the change you are undoing. %1")
                              .arg(problemText(response.error())));
        const auto order = lock::undoneOrderOf(undo, *response);
        if (!order)
            return refuse(order.error().message);
        showUndone(*order);
    };
    m_session.requests().get(id, m_fetch, take);
}

void OrderView::refuse(const QString &why)
{
    m_isLocked = true;
    m_refusal->showMessage(Tone::Bad, why);
    m_button.hide();
    m_summary->hide();
    show();
}

OrderToApprove::OrderToApprove(Session &session, lock::Role role, QPushButton &button,
                               QWidget *parent)
    : OrderView(session, button, parent), m_role(role)
{}

Result<void> OrderToApprove::checkMayApprove(const lock::KnownOrder &known) const
{
    return ownKey().andThen([&](const lock::SshKey &key) {
        // Use the system clock, because the server controls currentTime().
        return lock::checkMaySign(known, key, m_role, core::SystemClock().now());
    });
}

void OrderToApprove::follow(const AccessRequest &unverified)
{
    if (hasRefused())
        return;
    if (m_firstText.value_or(unverified.order) != unverified.order)
        return refuse(tr("The order changed while this window was open, so it cannot be signed. "
                         "Report this to your security team."));
    m_firstText = unverified.order;
    const auto found = lock::readOwnLocks().andThen(
        [&](const lock::OwnLocks &locks) { return lock::knownOrderOf(locks, unverified); });
    if (!found)
        return refuse(found.error().message);
    const std::optional<lock::KnownOrder> &known = *found;
    if (!known)
        return;
    if (!m_shown) {
        m_shown = known;
        button().setText(tr("Sign and &approve"));
        showOrder(u"order"_s, tr("Locked. You are signing this order"), known->order,
                  tr("You are signing: %1").arg(lock::summaryOf(known->order)));
        if (!known->order.undo.isEmpty())
            fetchUndone(known->order, unverified.undoesId.value_or(QUuid()));
    }
    if (const auto may = checkMayApprove(*known); !may)
        refuse(may.error().message);
}

void OrderToApprove::sign(QObject *context, const client::ResponseCallback<AccessRequest> &failed,
                          const std::function<void(const QString &)> &send)
{
    if (const auto shown = checkShown(); !shown)
        return failed(notSent(shown.error()));
    if (!m_shown)
        return send({});
    readSigningKey(context, [this, known = *m_shown, failed,
                             send](const Result<core::SecretBytes> &key) {
        if (!key)
            return failed(notSent(key.error()));
        // Check again, because the keychain may have waited for the user in the meantime.
        if (const auto may = hasRefused() ? checkShown() : checkMayApprove(known); !may)
            return failed(notSent(may.error()));
        send(lock::makeSshSignature(*key, lock::nameSpaceOf(m_role), lock::toText(known.order)));
    });
}

OrderToUndo::OrderToUndo(Session &session, QPushButton &button, QWidget *parent)
    : OrderView(session, button, parent)
{
    connect(this, &OrderView::grown, &button,
            [&button] { button.setText(tr("Sign and &request undo")); });
}

void OrderToUndo::showChange(const AccessRequest &change)
{
    const auto trusted = withOwnFiles(lock::orderToUndo, change);
    if (!trusted)
        return refuse(trusted.error().message);
    if (const auto &order = *trusted)
        showUndone(*order);
}

void OrderToUndo::showChangeOf(const AccessRequest &undo)
{
    if (!undo.isSigned())
        return;
    const auto order = lock::orderFrom(undo.order.toUtf8());
    if (!order)
        return refuse(order.error().message);
    fetchUndone(*order, undo.undoesId.value_or(QUuid()));
}

} // namespace sb::console

#include "moc_order_view.cpp"
