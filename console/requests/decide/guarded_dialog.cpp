#include "console/requests/decide/guarded_dialog.h"

#include "console/widgets/button_key.h"
#include "console/widgets/text_block.h"

#include <chrono>

#include <QKeyEvent>
#include <QLabel>

namespace sb::console {

using namespace Qt::StringLiterals;

GuardedDialog::GuardedDialog(const QString &title, const QString &sendText, QWidget *parent)
    : FormDialog(title, sendText, Enter::DoesNothing, parent)
{
    sendButton().setEnabled(false);
    m_pause.setSingleShot(true);
    m_pause.setInterval(std::chrono::milliseconds(500));
    m_pause.callOnTimeout(this, &GuardedDialog::offerButton);
    connect(&call(), &client::CallSlot::runningChanged, this, &GuardedDialog::pause);
}

void GuardedDialog::offerButton()
{
    if (const QStringList texts = shownTexts(); std::exchange(m_texts, texts) != texts)
        m_pause.start();
    const bool isPossible = !m_pause.isActive() && !call().isRunning() && isReady();
    // Focus the dialog first, because disabling the button would move the focus to Cancel.
    if (!isPossible && focusWidget() == &sendButton())
        setFocus();
    sendButton().setEnabled(isPossible);
    if (isPossible && m_focusesButton && (!focusWidget() || focusWidget() == this))
        sendButton().setFocus();
}

void GuardedDialog::offerButtonAfterOwnChange()
{
    m_texts = shownTexts();
    offerButton();
}

void GuardedDialog::pause()
{
    m_pause.start();
    offerButton();
}

void GuardedDialog::focusButtonWhenEnabled()
{
    m_focusesButton = true;
    setFocus();
}

bool GuardedDialog::event(QEvent *event)
{
    if (event->type() == QEvent::Show && !event->spontaneous())
        pause();
    // Check before each repaint too, because a part of the dialog can update itself.
    if (event->type() == QEvent::UpdateRequest)
        offerButton();
    return FormDialog::event(event);
}

bool GuardedDialog::eventFilter(QObject *watched, QEvent *event)
{
    const QEvent::Type type = event->type();
    const bool isClick = type == QEvent::MouseButtonPress || type == QEvent::MouseButtonDblClick;
    const bool isAttempt =
        watched == this ? type == QEvent::KeyPress && isEnter(*static_cast<QKeyEvent *>(event))
                        : isClick && watched == &sendButton();
    if (isAttempt && m_pause.isActive())
        m_pause.start();
    return FormDialog::eventFilter(watched, event);
}

void GuardedDialog::addTextsOf(const QWidget &part, QStringList &texts) const
{
    // A widget that was only just added is hidden too, but is about to be shown.
    const bool staysHidden = part.isHidden() && part.testAttribute(Qt::WA_WState_ExplicitShowHide);
    if (staysHidden || &part == &problemNote() || part.objectName().startsWith("fault-"_L1))
        return;
    if (const auto *label = qobject_cast<const QLabel *>(&part))
        texts.append(label->text());
    else if (const auto *block = qobject_cast<const TextBlock *>(&part))
        texts.append(block->text());
    for (const QWidget *child : part.findChildren<QWidget *>(Qt::FindDirectChildrenOnly))
        addTextsOf(*child, texts);
}

QStringList GuardedDialog::shownTexts() const
{
    QStringList texts;
    addTextsOf(*this, texts);
    return texts;
}

} // namespace sb::console

#include "moc_guarded_dialog.cpp"
