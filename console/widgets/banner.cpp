#include "console/widgets/banner.h"

#include "console/style/text_style.h"

#include <QHBoxLayout>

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
    auto *middle = new QVBoxLayout;
    middle->addWidget(m_text);
    layout->addLayout(middle, 1);
    layout->addWidget(m_action, 0, Qt::AlignTop);
    connect(m_action, &QPushButton::clicked, this, &Banner::actionTriggered);
    hide();
}

void Banner::show(Tone tone, const Sentence &text, const QString &action)
{
    m_icon->showIcon(messageIcon(tone), tone);
    m_text->show(text);
    m_action->setText(action);
    m_action->setAccessibleDescription(text.text);
    m_action->setVisible(!action.isEmpty());
    setTone(*this, toneName(tone));
    setVisible(true);
}

void Banner::makeRoomForButton(bool hasButton)
{
    const int lowered = hasButton ? scaled(5) : 0;
    m_icon->setFixedHeight(scaled(20) + 2 * lowered);
    layout()->itemAt(1)->layout()->setContentsMargins(0, lowered, 0, lowered);
    layout()->setContentsMargins(14, scaled(hasButton ? 7 : 10), hasButton ? 10 : 14,
                                 scaled(hasButton ? 7 : 9));
}

} // namespace sb::console

#include "moc_banner.cpp"
