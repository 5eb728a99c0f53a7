#include "console/widgets/line_label.h"

#include "console/style/text_style.h"

#include <QPainter>
#include <QStyle>

namespace sb::console {

LineLabel::LineLabel(QWidget *parent) : QLabel(parent)
{
    setTextFormat(Qt::PlainText);
    applyRole(*this, TextRole::Heading);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
}

QSize LineLabel::minimumSizeHint() const
{
    return {fontMetrics().averageCharWidth() * 8, QLabel::minimumSizeHint().height()};
}

void LineLabel::paintEvent(QPaintEvent *event)
{
    if (wordWrap())
        return QLabel::paintEvent(event);
    QPainter painter(this);
    const QRect room = contentsRect();
    style()->drawItemText(&painter, room, static_cast<int>(alignment()), palette(), isEnabled(),
                          fontMetrics().elidedText(text(), Qt::ElideRight, room.width()),
                          foregroundRole());
}

} // namespace sb::console

#include "moc_line_label.cpp"
