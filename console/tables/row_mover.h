// Lets the user reorder table rows by drag and drop. This class only emits `rowMoved`, and the
// receiver applies the change.
#pragma once

#include "console/tables/table_view.h"

#include <QFrame>

namespace sb::console {

class RowMover : public QObject
{
    Q_OBJECT

public:
    /// `view` becomes the parent. Rows can be moved only while all of them are shown in source
    /// order.
    explicit RowMover(TableView &view);

    bool eventFilter(QObject *watched, QEvent *event) override;

Q_SIGNALS:
    /// The user moved `row` to just above the row `before`. If `before` is rowCount, it moved to
    /// the end.
    void rowMoved(int row, int before);

private:
    [[nodiscard]] bool canMove() const;
    bool press(const QPoint &at);
    bool drag(const QMouseEvent &event);
    bool drop();
    void stop();
    [[nodiscard]] int gapAt(int y) const;

    TableView &m_view;
    QFrame *m_line;
    QPoint m_pressedAt;
    /// The row being dragged, or -1.
    int m_row = -1;
    int m_gap = -1;
};

} // namespace sb::console
