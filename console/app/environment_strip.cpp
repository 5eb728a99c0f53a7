#include "console/app/environment_strip.h"

#include "console/style/text_style.h"

#include <QHBoxLayout>
#include <QPainter>

namespace sb::console {

EnvironmentStrip::EnvironmentStrip(QWidget *parent)
    : QFrame(parent), m_word(makeLabel(TextRole::Section, {}, this)),
      m_place(makeLabel(TextRole::Body, {}, this)), m_person(new QToolButton(this))
{
    m_person->setObjectName(QStringLiteral("account"));
    m_person->setPopupMode(QToolButton::InstantPopup);
    m_person->setToolTip(tr("Your account: password, sessions and signing out"));
    // The menu “Session” has the same items for the keyboard.
    m_person->setFocusPolicy(Qt::NoFocus);
    // Removes the heading style, because the text has the environment's colour.
    m_word->setProperty("role", QString());
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(spacing::two, 3, spacing::one, 0);
    layout->setSpacing(spacing::one);
    layout->addWidget(m_word);
    layout->addWidget(m_place);
    layout->addStretch(1);
    layout->addWidget(m_person);
}

void EnvironmentStrip::show(const QString &word, Tone tone, const QString &place,
                            const QString &person)
{
    m_tone = tone;
    m_word->setText(word);
    m_place->setText(oneLine(place));
    m_person->setText(oneLine(person).replace(u'&', QStringLiteral("&&")));
    m_person->setVisible(!person.isEmpty());
    QPalette own = m_word->palette();
    own.setColor(QPalette::WindowText, toneColour(tone, palette()));
    m_word->setPalette(own);
    update();
}

void EnvironmentStrip::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.fillRect(rect(), toneBackground(m_tone, palette()));
    painter.fillRect(QRect(0, 0, width(), 3), toneColour(m_tone, palette()));
}

} // namespace sb::console

#include "moc_environment_strip.cpp"
