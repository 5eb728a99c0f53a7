#include "console/dashboard/figure_table.h"

#include "console/style/text_style.h"

#include <algorithm>

#include <QEvent>
#include <QHeaderView>
#include <QLocale>

namespace sb::console {

FigureTable::FigureTable(QWidget *parent) : QTableWidget(parent)
{
    setEditTriggers(NoEditTriggers);
    setSelectionBehavior(SelectRows);
    setSelectionMode(SingleSelection);
    setTabKeyNavigation(false);
    setShowGrid(false);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    horizontalHeader()->setHighlightSections(false);
    horizontalHeader()->setSectionsClickable(false);
    verticalHeader()->hide();
    verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    verticalHeader()->setDefaultSectionSize(fontMetrics().height() + spacing::one);
}

void FigureTable::show(const std::vector<DashboardFigure> &figures)
{
    const DashboardFigure &first = figures.front();
    QStringList titles{first.isByDay ? tr("Day") : tr("Time to completion")};
    QStringList totals;
    for (const DashboardFigure &figure : figures) {
        titles.append(first.isByDay ? figure.title : tr("Requests"));
        totals.append(QLocale().toString(figure.total()));
    }
    setAccessibleName(first.isByDay ? tr("Requests by day") : first.title);
    setColumnCount(static_cast<int>(titles.size()));
    setHorizontalHeaderLabels(titles);
    for (int column = 0; column < columnCount(); ++column)
        horizontalHeaderItem(column)->setTextAlignment(
            (column == 0 ? Qt::AlignLeft : Qt::AlignRight) | Qt::AlignVCenter);
    setRowCount(0);
    for (std::size_t at = 0; at < first.counts.size(); ++at) {
        const std::size_t place = first.isByDay ? first.counts.size() - 1 - at : at;
        QStringList numbers;
        for (const DashboardFigure &figure : figures)
            numbers.append(QLocale().toString(figure.counts[place].second));
        addRow(first.counts[place].first, numbers);
    }
    addRow(tr("Total"), totals);
    fitColumns();
}

void FigureTable::addRow(const QString &name, const QStringList &numbers)
{
    const int row = rowCount();
    insertRow(row);
    setItem(row, 0, new QTableWidgetItem(name));
    for (int column = 1; column <= numbers.size(); ++column) {
        auto *number = new QTableWidgetItem(numbers[column - 1]);
        number->setTextAlignment(Qt::AlignRight | Qt::AlignVCenter);
        setItem(row, column, number);
    }
}

void FigureTable::fitColumns()
{
    // Numbers far from each other are hard to compare.
    const int least = fontMetrics().averageCharWidth() * 12;
    for (int column = 0; column < columnCount(); ++column)
        setColumnWidth(column, std::max({least, sizeHintForColumn(column),
                                         horizontalHeader()->sectionSizeHint(column)}) +
                                   spacing::one);
    updateGeometry();
}

void FigureTable::changeEvent(QEvent *event)
{
    QTableWidget::changeEvent(event);
    if (event->type() == QEvent::StyleChange || event->type() == QEvent::FontChange)
        fitColumns();
}

QSize FigureTable::sizeHint() const
{
    const int frame = frameWidth() * 2;
    return {horizontalHeader()->length() + frame,
            horizontalHeader()->sizeHint().height() + verticalHeader()->length() + frame};
}

} // namespace sb::console

#include "moc_figure_table.cpp"
