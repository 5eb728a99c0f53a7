#include "console/requests/decide/revealed_value.h"

#include "console/session/error_text.h"
#include "console/style/icon.h"
#include "console/style/text_style.h"
#include "console/style/time_text.h"

#include <QHBoxLayout>
#include <QVBoxLayout>

namespace sb::console {

using namespace Qt::StringLiterals;

RevealedValue::RevealedValue(Session &session, const QUuid &requestId, const api::WrapInfo &wrap,
                             OrderOfValues order, QWidget *parent)
    : QWidget(parent), m_session(session), m_requestId(requestId), m_wrap(wrap),
      m_order(std::move(order)), m_name(wrap.keyName.isEmpty() ? tr("Value") : wrap.keyName),
      m_state(makeLabel(TextRole::Muted, {}, this)),
      m_left(new CountdownLabel(tr("Wiped in %1"), tr("Wiped"), this)),
      m_reveal(new QPushButton(icon(u"reveal"_s), tr("Reveal"), this)),
      m_secret(new SecretReveal(this))
{
    m_reveal->setObjectName(u"reveal-"_s + m_name);
    m_reveal->setAccessibleName(tr("Reveal %1").arg(oneLine(m_name)));
    m_reveal->setToolTip(tr("Shows the value and deletes it from the server"));
    m_reveal->setAutoDefault(false);
    setFocusProxy(m_reveal);
    m_secret->setObjectName(u"secret-"_s + m_name);
    m_secret->setCompact();
    m_secret->hide();
    auto *head = new QHBoxLayout;
    head->setSpacing(spacing::two);
    head->addWidget(makeLabel(TextRole::Mono, oneLine(m_name.left(80)), this), 1);
    head->addWidget(m_state);
    head->addWidget(m_left);
    head->addWidget(m_reveal);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(spacing::half);
    column->addLayout(head);
    column->addWidget(m_secret);
    connect(m_reveal, &QPushButton::clicked, this, &RevealedValue::reveal);
    connect(&m_call, &client::CallSlot::runningChanged, this, &RevealedValue::followCall);
    connect(m_left, &CountdownLabel::ended, this, &RevealedValue::wipe);
    connect(m_secret, &SecretReveal::forgotten, this, [this] {
        wipe();
        Q_EMIT forgotten();
    });
    connect(m_secret, &SecretReveal::copied, this, &RevealedValue::kept);
    connect(m_secret, &SecretReveal::saved, this, &RevealedValue::kept);
    m_left->setWarningTime(std::chrono::minutes(5));
    m_left->setEnd(std::nullopt);
    showState();
    renewEachMinute(this, [this] { showState(); });
}

void RevealedValue::update(const api::WrapInfo &wrap)
{
    // The list may be older than the value. A value that was revealed never comes back.
    const bool wasConsumed = m_wrap.consumed;
    m_wrap = wrap;
    m_wrap.consumed = m_wrap.consumed || wasConsumed;
    showState();
}

void RevealedValue::followCall(bool isRunning)
{
    // A disabled button passes the focus on to the next value, which another Enter would reveal.
    if (isRunning && m_reveal->hasFocus())
        window()->setFocus();
    m_reveal->setEnabled(!isRunning);
    if (!isRunning && window()->focusWidget() == window())
        m_reveal->setFocus();
}

void RevealedValue::reveal()
{
    if (m_isOpen || m_call.isRunning())
        return;
    Q_EMIT revealStarted();
    QObject *context = m_call.start();
    const auto done = m_call.ending<client::RevealedValue>(
        [this](client::ApiResult<client::RevealedValue> answer) {
            if (answer)
                open(std::move(answer->value));
            else
                Q_EMIT failed(problemText(answer.error()));
        });
    m_session.people().reveal(m_requestId, m_wrap.id, context, opening(m_order, m_name, done),
                              m_order != nullptr);
}

void RevealedValue::open(core::SecretBytes value)
{
    const bool wasPressed = m_reveal->hasFocus();
    m_isOpen = true;
    m_wrap.consumed = true;
    m_secret->show(m_name, std::move(value));
    m_secret->setVisible(true);
    // A value must not stay on a screen that nobody looks at any more.
    constexpr std::int64_t maxShown = 3'600;
    m_left->setEnd(std::min(m_wrap.expiresAt, currentTime().plusSeconds(maxShown)));
    showState();
    if (wasPressed)
        m_secret->lines().setFocus();
    // The reply may arrive after the console was locked.
    if (m_session.state() == Session::State::Locked)
        return m_secret->forget();
    m_secret->uncover();
    Q_EMIT revealed();
}

void RevealedValue::wipe()
{
    if (!std::exchange(m_isOpen, false))
        return;
    m_secret->wipe();
    m_secret->hide();
    m_left->setEnd(std::nullopt);
    showState();
}

bool RevealedValue::isAvailable() const
{
    return !m_wrap.consumed && m_wrap.expiresAt > currentTime();
}

void RevealedValue::showState()
{
    m_reveal->setVisible(isAvailable());
    m_state->setVisible(!m_isOpen);
    const std::chrono::seconds left(m_wrap.expiresAt.seconds() - currentTime().seconds());
    m_state->setToolTip(exactText(m_wrap.expiresAt));
    m_state->setText(isAvailable()     ? tr("Expires in %1").arg(spanText(left))
                     : m_wrap.consumed ? tr("Already revealed")
                                       : tr("Expired"));
}

} // namespace sb::console

#include "moc_revealed_value.cpp"
