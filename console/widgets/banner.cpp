#include "console/widgets/banner.h"

#include "console/style/text_style.h"

namespace sb::console {

using namespace Qt::StringLiterals;

Banner::Banner(QWidget *parent)
    : QFrame(parent), m_icon(new IconLabel(16, this)), m_text(new TextBlock(tr("Note"), this)),
      m_action(new QPushButton(this))
{
    setProperty("role", u"banner"_s);
    m_text->setIsName(true);
    m_icon->setFixedHeight(scaled(20));
    m_action->setProperty("tone", u"link"_s);
    // Enter in a dialog must not press this button.
    m_action->setAutoDefault(false);
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(14, scaled(10), 14, scaled(9));
    layout->setSpacing(10);
    layout->addWidget(m_icon, 0, Qt::AlignTop);
    m_middle->addWidget(m_text, 1);
    m_middle->addWidget(m_action, 0, Qt::AlignTop | Qt::AlignLeft);
    layout->addLayout(m_middle, 1);
    connect(m_action, &QPushButton::clicked, this, &Banner::actionTriggered);
    hide();
}

void Banner::showMessage(Tone tone, const Sentence &text, const QString &action,
                         const QString &details)
{
    m_icon->showIcon(messageIcon(tone), tone);
    m_sentence = text;
    m_details = details;
    showText();
    m_action->setText(action);
    m_action->setAccessibleDescription(text.text);
    m_action->setVisible(!action.isEmpty());
    setTone(*this, toneName(tone));
    placeAction();
    show();
}

void Banner::showText()
{
    Sentence shown = m_sentence;
    if (!m_details.isEmpty()) {
        shown.add(u" "_s).addLink(m_showsDetails ? tr("Hide details") : tr("Details"), [this] {
            m_showsDetails = !m_showsDetails;
            showText();
            Q_EMIT detailsToggled();
        });
        if (m_showsDetails)
            shown.add(u'\n' + m_details);
    }
    m_text->setSentence(shown);
}

void Banner::placeAction()
{
    const bool squeezesText = !m_action->isHidden() && m_action->sizeHint().width() > width() / 4;
    m_middle->setDirection(squeezesText ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
}

void Banner::resizeEvent(QResizeEvent *event)
{
    QFrame::resizeEvent(event);
    placeAction();
}

void Banner::makeRoomForButton(bool hasButton)
{
    const int lowered = hasButton ? scaled(5) : 0;
    m_icon->setFixedHeight(scaled(20) + 2 * lowered);
    m_middle->setContentsMargins(0, lowered, 0, lowered);
    layout()->setContentsMargins(14, scaled(hasButton ? 7 : 10), hasButton ? 10 : 14,
                                 scaled(hasButton ? 7 : 9));
}

} // namespace sb::console

#include "moc_banner.cpp"
