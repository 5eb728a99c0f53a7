#include "console/widgets/tab_order.h"

#include <algorithm>
#include <tuple>
#include <vector>

#include <QFormLayout>
#include <QGridLayout>

namespace sb::console {

namespace {

void collect(QWidget &widget, QList<QWidget *> &found);

/// Returns the row and column of an item. Other layouts have one row or column.
std::pair<int, int> cellIn(const QLayout &layout, int index)
{
    int row = index;
    int column = 0;
    if (const auto *grid = qobject_cast<const QGridLayout *>(&layout)) {
        int rows = 0;
        int columns = 0;
        grid->getItemPosition(index, &row, &column, &rows, &columns);
    } else if (const auto *form = qobject_cast<const QFormLayout *>(&layout)) {
        QFormLayout::ItemRole role = QFormLayout::LabelRole;
        form->getItemPosition(index, &row, &role);
        column = role;
    }
    return {row, column};
}

void collect(const QLayout &layout, QList<QWidget *> &found)
{
    std::vector<std::tuple<int, int, int>> cells;
    for (int index = 0; index < layout.count(); ++index) {
        const auto [row, column] = cellIn(layout, index);
        cells.emplace_back(row, column, index);
    }
    std::sort(cells.begin(), cells.end());
    for (const auto &[row, column, index] : cells) {
        QLayoutItem &item = *layout.itemAt(index);
        if (item.layout())
            collect(*item.layout(), found);
        else if (item.widget())
            collect(*item.widget(), found);
    }
}

/// Orders the children by position, because splitters, tabs and scroll areas place them without a
/// layout.
void collectByPosition(const QWidget &parent, QList<QWidget *> &found)
{
    QList<QWidget *> children =
        parent.findChildren<QWidget *>(QString(), Qt::FindDirectChildrenOnly);
    std::stable_sort(children.begin(), children.end(),
                     [](const QWidget *left, const QWidget *right) {
                         return std::pair(left->y(), left->x()) < std::pair(right->y(), right->x());
                     });
    for (QWidget *child : std::as_const(children))
        collect(*child, found);
}

void collect(QWidget &widget, QList<QWidget *> &found)
{
    if (!widget.isVisible() || widget.isWindow())
        return;
    // Skip widgets with a focus proxy, such as a combo box's editor, which passes the focus to the
    // box.
    if (widget.focusPolicy() != Qt::NoFocus && !widget.focusProxy())
        found.append(&widget);
    if (widget.layout())
        collect(*widget.layout(), found);
    else
        collectByPosition(widget, found);
}

} // namespace

QList<QWidget *> tabOrderIn(const QWidget &root)
{
    QList<QWidget *> found;
    if (root.layout())
        collect(*root.layout(), found);
    else
        collectByPosition(root, found);
    return found;
}

void focusFirstIn(const QWidget &root)
{
    const QList<QWidget *> order = tabOrderIn(root);
    const auto first = std::ranges::find_if(order, [](const QWidget *each) {
        return each->isEnabled() && (each->focusPolicy() & Qt::TabFocus);
    });
    if (first != order.end())
        (*first)->setFocus(Qt::TabFocusReason);
}

bool moveFocusIn(const QWidget &root, bool isForward)
{
    const QList<QWidget *> order = tabOrderIn(root);
    const qsizetype count = order.size();
    // If the focused widget isn't in the order, start at the first or last widget.
    const qsizetype found = order.indexOf(root.window()->focusWidget());
    const qsizetype start = found < 0 && !isForward ? count : found;
    for (qsizetype step = 1; step <= count; ++step) {
        const qsizetype at = (start + (isForward ? step : count - step)) % count;
        QWidget *next = order.at(at);
        if (at == found || !next->isEnabled() || !(next->focusPolicy() & Qt::TabFocus))
            continue;
        next->setFocus(isForward ? Qt::TabFocusReason : Qt::BacktabFocusReason);
        return true;
    }
    return false;
}

} // namespace sb::console
