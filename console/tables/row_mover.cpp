#include "console/tables/row_mover.h"

#include <QApplication>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QScrollBar>

namespace sb::console {

using namespace Qt::StringLiterals;

RowMover::RowMover(TableView &view)
    : QObject(&view), m_view(view), m_line(new QFrame(view.viewport()))
{
    m_line->setObjectName(u"dropLine"_s);
    m_line->setAttribute(Qt::WA_TransparentForMouseEvents);
    m_line->hide();
    view.viewport()->installEventFilter(this);
    view.installEventFilter(this);
}

bool RowMover::canMove() const
{
    const TableFilterModel *table = m_view.table();
    return table && table->sortColumn() < 0 && !table->isFiltering();
}

bool RowMover::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == &m_view) {
        const bool isEscape = event->type() == QEvent::KeyPress &&
                              static_cast<QKeyEvent *>(event)->key() == Qt::Key_Escape;
        if (!isEscape || m_gap < 0)
            return false;
        stop();
        return true;
    }
    switch (event->type()) {
    case QEvent::MouseButtonPress:
        return press(static_cast<QMouseEvent *>(event)->position().toPoint());
    case QEvent::MouseMove:
        return drag(*static_cast<QMouseEvent *>(event));
    case QEvent::MouseButtonRelease:
        return drop();
    default:
        return false;
    }
}

bool RowMover::press(const QPoint &at)
{
    m_pressedAt = at;
    m_row = canMove() ? m_view.rowAt(at.y()) : -1;
    return false;
}

bool RowMover::drag(const QMouseEvent &event)
{
    if (m_row < 0 || !(event.buttons() & Qt::LeftButton))
        return false;
    const QPoint at = event.position().toPoint();
    if (m_gap < 0 && (at - m_pressedAt).manhattanLength() < QApplication::startDragDistance())
        return true;
    m_view.viewport()->setCursor(Qt::ClosedHandCursor);
    if (at.y() < 0 || at.y() > m_view.viewport()->height()) {
        QScrollBar &bar = *m_view.verticalScrollBar();
        bar.setValue(bar.value() + (at.y() < 0 ? -bar.singleStep() : bar.singleStep()));
    }
    m_gap = gapAt(at.y());
    const int top = m_gap < m_view.table()->rowCount()
                        ? m_view.rowViewportPosition(m_gap)
                        : m_view.rowViewportPosition(m_gap - 1) + m_view.rowHeight(m_gap - 1);
    m_line->setGeometry(0, std::max(top - 1, 0), m_view.viewport()->width(), 2);
    m_line->show();
    m_line->raise();
    return true;
}

int RowMover::gapAt(int y) const
{
    const int rows = m_view.table()->rowCount();
    const int row = m_view.rowAt(std::max(y, 0));
    if (row < 0)
        return rows;
    const bool isLowerHalf = y - m_view.rowViewportPosition(row) > m_view.rowHeight(row) / 2;
    return isLowerHalf ? row + 1 : row;
}

bool RowMover::drop()
{
    const int row = m_row;
    const int gap = m_gap;
    stop();
    if (gap < 0)
        return false;
    if (gap != row && gap != row + 1)
        Q_EMIT rowMoved(row, gap);
    return true;
}

void RowMover::stop()
{
    m_row = -1;
    m_gap = -1;
    m_line->hide();
    m_view.viewport()->unsetCursor();
}

} // namespace sb::console

#include "moc_row_mover.cpp"
