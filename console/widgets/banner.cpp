#include "console/widgets/banner.h"

#include "console/style/text_style.h"

#include <QHBoxLayout>

namespace sb::console {

using namespace Qt::StringLiterals;

Banner::Banner(QWidget *parent)
    : QFrame(parent), m_icon(new IconLabel(16, this)), m_text(makeLabel(TextRole::Body, {}, this)),
      m_action(new QPushButton(this))
{
    setProperty("role", u"banner"_s);
    m_text->setWordWrap(true);
    m_action->setProperty("tone", u"link"_s);
    // Enter in a dialog must not press this button.
    m_action->setAutoDefault(false);
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(spacing::two, spacing::half, spacing::two, spacing::half);
    layout->setSpacing(spacing::one);
    layout->addWidget(m_icon);
    layout->addWidget(m_text, 1);
    layout->addWidget(m_action);
    connect(m_action, &QPushButton::clicked, this, &Banner::actionTriggered);
    hide();
}

void Banner::show(Tone tone, const QString &text, const QString &action)
{
    m_icon->showIcon(messageIcon(tone), tone);
    m_text->setText(text);
    m_action->setText(action);
    m_action->setAccessibleDescription(text);
    m_action->setVisible(!action.isEmpty());
    setTone(*this, toneName(tone));
    setVisible(true);
}

} // namespace sb::console

#include "moc_banner.cpp"
