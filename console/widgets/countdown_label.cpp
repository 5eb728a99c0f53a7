#include "console/widgets/countdown_label.h"

#include "console/style/colours.h"
#include "console/style/time_text.h"

namespace sb::console {

namespace {

/// The last quarter of the warning time is urgent, as in the list of requests.
Tone toneOf(std::chrono::seconds left, std::chrono::seconds warningTime)
{
    if (left < warningTime / 4)
        return Tone::Bad;
    return left < warningTime ? Tone::Warning : Tone::Muted;
}

} // namespace

CountdownLabel::CountdownLabel(const QString &text, const QString &over, QWidget *parent)
    : QLabel(parent), m_text(text), m_over(over)
{
    setTextFormat(Qt::PlainText);
    m_timer.setInterval(std::chrono::seconds(1));
    connect(&m_timer, &QTimer::timeout, this, &CountdownLabel::tick);
}

void CountdownLabel::setEnd(std::optional<core::Timestamp> end)
{
    m_end = end;
    setVisible(end.has_value());
    setToolTip(end ? exactText(*end) : QString());
    if (!end)
        return m_timer.stop();
    m_timer.start();
    tick();
}

void CountdownLabel::tick()
{
    const std::chrono::seconds left(m_end->seconds() - currentTime().seconds());
    setText(left.count() > 0 ? m_text.arg(remainingText(left)) : m_over);
    QPalette own = palette();
    own.setColor(QPalette::WindowText, toneColour(toneOf(left, m_warningTime), currentPalette()));
    setPalette(own);
    if (left.count() <= 0) {
        m_timer.stop();
        Q_EMIT ended();
    }
}

} // namespace sb::console

#include "moc_countdown_label.cpp"
