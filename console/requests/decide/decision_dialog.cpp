#include "console/requests/decide/decision_dialog.h"

#include "console/widgets/text_block.h"

#include <chrono>

#include <QEvent>
#include <QLabel>

namespace sb::console {

using namespace Qt::StringLiterals;

DecisionDialog::DecisionDialog(const QString &title, const QString &sendText, QWidget *parent)
    : FormDialog(title, sendText, Enter::DoesNothing, parent)
{
    sendButton().setEnabled(false);
    m_pause.setSingleShot(true);
    m_pause.setInterval(std::chrono::milliseconds(500));
    m_pause.callOnTimeout(this, &DecisionDialog::offerButton);
    connect(&call(), &client::CallSlot::runningChanged, this, &DecisionDialog::pause);
}

void DecisionDialog::offerButton()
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

void DecisionDialog::offerButtonAfterOwnChange()
{
    m_texts = shownTexts();
    offerButton();
}

void DecisionDialog::pause()
{
    m_pause.start();
    offerButton();
}

void DecisionDialog::focusButtonWhenEnabled()
{
    m_focusesButton = true;
    setFocus();
}

bool DecisionDialog::event(QEvent *event)
{
    if (event->type() == QEvent::Show && !event->spontaneous())
        pause();
    // Check before each repaint too, because a part of the dialog can update itself.
    if (event->type() == QEvent::UpdateRequest)
        offerButton();
    return FormDialog::event(event);
}

void DecisionDialog::addTextsOf(const QWidget &part, QStringList &texts) const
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

QStringList DecisionDialog::shownTexts() const
{
    QStringList texts;
    addTextsOf(*this, texts);
    return texts;
}

} // namespace sb::console

#include "moc_decision_dialog.cpp"
