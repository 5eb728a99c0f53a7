#include "console/widgets/icon_label.h"

#include "console/style/icon.h"

#include <QEvent>

namespace sb::console {

using namespace Qt::StringLiterals;

IconLabel::IconLabel(int size, QWidget *parent) : QLabel(parent), m_size(size)
{}

void IconLabel::showIcon(const QString &name, Tone tone)
{
    m_name = name;
    m_tone = tone;
    paintIcon();
}

void IconLabel::paintIcon()
{
    setPixmap(m_name.isEmpty()
                  ? QPixmap()
                  : iconPixmap(m_name, toneColour(m_tone, palette()), m_size, devicePixelRatioF()));
}

void IconLabel::changeEvent(QEvent *event)
{
    QLabel::changeEvent(event);
    if (event->type() == QEvent::PaletteChange)
        paintIcon();
}

QString messageIcon(Tone tone)
{
    switch (tone) {
    case Tone::Bad:
        return u"error"_s;
    case Tone::Warning:
    case Tone::Production:
        return u"warning"_s;
    case Tone::Good:
        return u"done"_s;
    case Tone::Neutral:
    case Tone::Muted:
    case Tone::Info:
        break;
    }
    return u"info"_s;
}

} // namespace sb::console

#include "moc_icon_label.cpp"
