#include "console/tables/table_view.h"

#include "console/style/icon.h"
#include "console/style/text_style.h"
#include "console/style/time_text.h"
#include "console/tables/table_text.h"
#include "console/widgets/accent_bar.h"

#include <algorithm>

#include <QClipboard>
#include <QContextMenuEvent>
#include <QDataStream>
#include <QGuiApplication>
#include <QHeaderView>
#include <QInputDialog>
#include <QKeyEvent>
#include <QMenu>
#include <QPainter>
#include <QScrollBar>
#include <QStyledItemDelegate>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// Elides long text as the column specifies, draws production as a tag, and marks the selected row.
class CellDelegate final : public QStyledItemDelegate
{
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override
    {
        if (static_cast<Tone>(index.data(TableModel::ToneRole).toInt()) == Tone::Production)
            paintTag(painter, option, index);
        else
            QStyledItemDelegate::paint(painter, option, index);
        const QHeaderView *header = tableView().horizontalHeader();
        if ((option.state & QStyle::State_Selected) && header->sectionPosition(index.column()) == 0)
            drawAccentBar(*painter, option.rect);
    }

    void paintTag(QPainter *painter, const QStyleOptionViewItem &option,
                  const QModelIndex &index) const
    {
        QStyleOptionViewItem cell = option;
        initStyleOption(&cell, index);
        const QString whole = std::exchange(cell.text, {});
        cell.widget->style()->drawControl(QStyle::CE_ItemViewItem, &cell, painter, cell.widget);
        // Align the tag's text with the text in other cells.
        constexpr int inside = 6;
        QRect tag = cell.rect.adjusted(5, 3, 0, -3);
        const QString text =
            cell.fontMetrics.elidedText(whole, cell.textElideMode, tag.width() - 2 * inside);
        tag.setWidth(cell.fontMetrics.horizontalAdvance(text) + 2 * inside);
        painter->save();
        painter->setRenderHint(QPainter::Antialiasing);
        painter->setPen(Qt::NoPen);
        painter->setBrush(toneBackground(Tone::Production, currentPalette()));
        painter->drawRoundedRect(tag, spacing::half, spacing::half);
        painter->setPen(toneColour(Tone::Production, currentPalette()));
        painter->setFont(cell.font);
        painter->drawText(tag, Qt::AlignCenter, text);
        painter->restore();
    }

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override
    {
        QStyledItemDelegate::initStyleOption(option, index);
        option->textElideMode =
            static_cast<Qt::TextElideMode>(index.data(TableModel::CutRole).toInt());
        // Keep error text red when its row is selected.
        if (static_cast<Tone>(index.data(TableModel::ToneRole).toInt()) == Tone::Bad)
            option->palette.setColor(QPalette::HighlightedText,
                                     toneColour(Tone::Bad, currentPalette()));
    }

private:
    [[nodiscard]] const TableView &tableView() const { return *static_cast<TableView *>(parent()); }
};

/// A header with narrower sections. By default, Qt reserves width for bold text and a large sort
/// arrow in every column.
class CompactHeader final : public QHeaderView
{
public:
    using QHeaderView::QHeaderView;

protected:
    [[nodiscard]] QSize sectionSizeFromContents(int section) const override
    {
        constexpr int anyWidth = 1000;
        // The sort arrow's width in console.qss. The style reserves it next to every heading.
        constexpr int arrow = 11;
        QStyleOptionHeader option;
        initStyleOption(&option);
        option.rect = QRect(0, 0, anyWidth, anyWidth);
        const int margins =
            anyWidth - style()->subElementRect(QStyle::SE_HeaderLabel, &option, this).width();
        const QString title = model()->headerData(section, orientation()).toString();
        return {fontMetrics().horizontalAdvance(title) + margins + arrow + 2,
                QHeaderView::sectionSizeFromContents(section).height()};
    }
};

std::set<int> columnsWithIds(const QStringList &ids, const TableModel &table)
{
    std::set<int> columns;
    for (int column = 0; column < table.columnCount(); ++column) {
        if (ids.contains(table.styleOf(column).id))
            columns.insert(column);
    }
    return columns;
}

} // namespace

TableView::TableView(QWidget *parent) : QTableView(parent), m_fitter(nullptr)
{
    setItemDelegate(new CellDelegate(this));
    setAccessibleDescription(
        tr("Press Ctrl+C to copy the selected row, or the menu key for more actions."));
    setSelectionBehavior(SelectRows);
    setSelectionMode(SingleSelection);
    setAlternatingRowColors(false);
    setShowGrid(false);
    setWordWrap(false);
    setTabKeyNavigation(false);
    setEditTriggers(NoEditTriggers);
    setHorizontalScrollMode(ScrollPerPixel);
    setVerticalScrollMode(ScrollPerPixel);
    setIconSize(QSize(16, 16));
    setCornerButtonEnabled(false);
    verticalHeader()->hide();
    verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    verticalHeader()->setDefaultSectionSize(std::max(iconSize().height(), fontMetrics().height()) +
                                            spacing::one);
    setHorizontalHeader(new CompactHeader(Qt::Horizontal, this));
    // Create the fitter after replacing the header, because the fitter connects to the header's
    // signals.
    m_fitter = new ColumnFitter(*this);
    QHeaderView &header = *horizontalHeader();
    header.setSectionsClickable(true);
    header.setSectionsMovable(true);
    header.setHighlightSections(false);
    header.setStretchLastSection(false);
    header.setMinimumSectionSize(48);
    // Number of rows whose texts are measured.
    header.setResizeContentsPrecision(50);
    header.setContextMenuPolicy(Qt::CustomContextMenu);
    connect(&header, &QHeaderView::customContextMenuRequested, this, [this](const QPoint &at) {
        auto *menu = new QMenu(this);
        menu->setAttribute(Qt::WA_DeleteOnClose);
        fillColumnMenu(*menu, horizontalHeader()->logicalIndexAt(at));
        menu->popup(horizontalHeader()->mapToGlobal(at));
    });
    const auto changed = [this] {
        if (!m_isRestoring && m_table)
            Q_EMIT layoutChangedByUser();
    };
    // Moving a column forward shows that the user wants to see it.
    connect(&header, &QHeaderView::sectionMoved, this, [this](int column, int before, int now) {
        if (!m_isRestoring && now < before)
            m_fitter->followChoice(column, true);
    });
    connect(&header, &QHeaderView::sectionMoved, this, changed);
    connect(m_fitter, &ColumnFitter::widthSetByUser, this, changed);
    connect(&header, &QHeaderView::sortIndicatorChanged, this, changed);
    connect(this, &QTableView::activated, this, [this](const QModelIndex &index) {
        Q_EMIT rowActivated(m_table->mapToSource(index).row());
    });
    connect(verticalScrollBar(), &QScrollBar::valueChanged, this, &TableView::checkForEnd);
    renewEachMinute(this, [this] {
        viewport()->update();
        if (m_table)
            followTexts();
    });
}

void TableView::setTable(TableFilterModel &model)
{
    m_isRestoring = true;
    m_table = &model;
    setModel(&model);
    setSortingEnabled(true);
    applyFirstLayout();
    m_isRestoring = false;
    connect(&model, &TableFilterModel::rowsChanged, this, &TableView::reportLostSelection);
    connect(&model, &TableFilterModel::rowsChanged, this, &TableView::followTexts);
    connect(&model, &QAbstractItemModel::dataChanged, this, &TableView::followTexts);
    // headerDataChanged means that a column filter changed, which is part of the layout.
    connect(&model, &QAbstractItemModel::headerDataChanged, this, [this] {
        if (!m_isRestoring)
            Q_EMIT layoutChangedByUser();
    });
}

void TableView::showAsRows(const std::function<ListRow(int row)> &rowAt)
{
    setProperty("role", u"rows"_s);
    // Qt has already styled the view as a table, so restyle it. The event makes Qt measure the
    // frame again.
    restyle(*this);
    QEvent restyled(QEvent::StyleChange);
    QCoreApplication::sendEvent(this, &restyled);
    m_columnsOfRows = wantedColumns();
    m_rowAt = [this, rowAt](int row) {
        return rowAt(m_table->mapToSource(m_table->index(row, 0)).row());
    };
    setItemDelegate(
        new RowDelegate([this](const QModelIndex &index) { return m_rowAt(index.row()); }, this));
    viewport()->setAttribute(Qt::WA_Hover);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    horizontalHeader()->hide();
    for (int column = 0; column < m_table->columnCount(); ++column)
        setColumnHidden(column, column > 0);
    horizontalHeader()->setSectionResizeMode(0, QHeaderView::Stretch);
    verticalHeader()->setMinimumSectionSize(0);
    const auto fit = [this] { fitRowsAround(this->rowAt(0)); };
    connect(verticalScrollBar(), &QScrollBar::valueChanged, this, fit);
    // Don't use `rowsChanged`, which is emitted before the header has moved the heights along with
    // their rows.
    for (const auto signal : {&QAbstractItemModel::rowsInserted, &QAbstractItemModel::rowsRemoved})
        connect(m_table, signal, this, fit);
    connect(m_table, &QAbstractItemModel::layoutChanged, this, fit);
    connect(m_table, &QAbstractItemModel::modelReset, this, fit);
    connect(m_table, &QAbstractItemModel::dataChanged, this, fit);
}

void TableView::fitRowsAround(int row)
{
    if (!showsRows() || m_table->rowCount() == 0 || std::exchange(m_isFittingRows, true))
        return;
    const int usual = heightOf({.kind = m_rowAt(0).kind});
    if (verticalHeader()->defaultSectionSize() != usual)
        verticalHeader()->setDefaultSectionSize(usual);
    const int page = viewport()->height() / usual + 2;
    const int first = std::max(0, row - page);
    const int end = std::min(m_table->rowCount(), row + 2 * page);
    QString group = first > 0 && first < end ? m_rowAt(first - 1).group : QString();
    bool hasChanged = false;
    for (int at = first; at < end; ++at) {
        const ListRow shown = m_rowAt(at);
        const bool isFirst = std::exchange(group, shown.group) != shown.group && !group.isEmpty();
        // The first heading needs less space, because the search field above it has its own margin.
        const int heading = heightOfGroupHeading() - (at == 0 ? spacing::one : 0);
        const int height = heightOf(shown) + (isFirst ? heading : 0);
        hasChanged = hasChanged || rowHeight(at) != height;
        setRowHeight(at, height);
    }
    if (hasChanged)
        updateGeometries();
    m_isFittingRows = false;
}

void TableView::scrollTo(const QModelIndex &index, ScrollHint hint)
{
    fitRowsAround(index.row());
    QTableView::scrollTo(index, hint);
}

void TableView::keepScrollPositionDuring(const std::function<void()> &change)
{
    const auto idAt = [this](int row) {
        return m_table->index(row, 0).data(TableModel::IdRole).toString();
    };
    // Stay at the very top if the list isn't scrolled, so that the user sees new rows.
    const bool isScrolled = verticalScrollBar()->value() > 0;
    const QString upper = idAt(rowAt(0));
    const int offset = rowViewportPosition(rowAt(0));
    const QString selected = idAt(currentIndex().row());
    change();
    if (!isScrolled || idAt(currentIndex().row()) != selected)
        return;
    const TableModel &rows = m_table->table();
    const QModelIndex now = m_table->mapFromSource(rows.index(rows.rowOf(upper), 0));
    if (!now.isValid())
        return;
    executeDelayedItemsLayout();
    fitRowsAround(now.row());
    updateGeometries();
    verticalScrollBar()->setValue(verticalHeader()->sectionPosition(now.row()) - offset);
}

void TableView::followTexts()
{
    if (m_table->table().rowCount() == 0)
        m_fitter->forgetTexts();
    m_fitter->fitSoon();
    updateGeometry();
}

void TableView::applyFirstLayout()
{
    QHeaderView &header = *horizontalHeader();
    for (int column = 0; column < m_table->columnCount(); ++column) {
        header.resizeSection(column, m_fitter->usualWidth(column));
        header.setSectionHidden(column, m_table->table().styleOf(column).isHidden);
    }
    m_fitter->setFixedColumns({});
    m_fitter->setChosenColumns({});
    m_fitter->forgetLeftOut();
    header.setSortIndicator(m_table->table().firstOrder(), Qt::AscendingOrder);
}

std::vector<int> TableView::shownColumns() const
{
    std::vector<int> columns;
    const QHeaderView &header = *horizontalHeader();
    for (int visual = 0; visual < header.count(); ++visual) {
        const int column = header.logicalIndex(visual);
        if (!header.isSectionHidden(column))
            columns.push_back(column);
    }
    return columns;
}

int TableView::currentSourceRow() const
{
    const QModelIndex index = currentIndex();
    return index.isValid() && m_table ? m_table->mapToSource(index).row() : -1;
}

std::vector<int> TableView::selectedSourceRows() const
{
    std::set<int> shown;
    for (const QItemSelectionRange &range : selectionModel()->selection()) {
        for (int row = range.top(); row <= range.bottom(); ++row)
            shown.insert(row);
    }
    std::vector<int> rows;
    rows.reserve(shown.size());
    for (const int row : shown)
        rows.push_back(m_table->mapToSource(m_table->index(row, 0)).row());
    return rows;
}

void TableView::allowSeveral()
{
    setSelectionMode(ExtendedSelection);
    setAccessibleDescription(
        tr("Hold Shift or Ctrl to select multiple rows, or press Ctrl+A to select all. %1")
            .arg(accessibleDescription()));
}

void TableView::selectSourceRow(int row)
{
    const std::vector<int> columns = shownColumns();
    if (row < 0 || columns.empty())
        return selectionModel()->clear();
    // Selecting the row again would scroll to it, away from the user's position.
    if (row == currentSourceRow())
        return;
    // Prefer the name column, because typing searches in the current cell's column.
    const auto name = std::find_if(columns.begin(), columns.end(), [this](int column) {
        return m_table->table().styleOf(column).isName;
    });
    const int column = name == columns.end() ? columns.front() : *name;
    const QModelIndex index = m_table->mapFromSource(m_table->table().index(row, column));
    if (index.isValid())
        setCurrentIndex(index);
    else
        selectionModel()->clear();
}

QByteArray TableView::columnSignature() const
{
    QByteArray names;
    for (int column = 0; column < m_table->columnCount(); ++column)
        names += m_table->table().styleOf(column).id.toUtf8() + '\n';
    return names;
}

QByteArray TableView::saveLayout() const
{
    QByteArray bytes;
    QDataStream out(&bytes, QIODevice::WriteOnly);
    out << columnSignature() << horizontalHeader()->saveState();
    QMap<QString, QString> filters;
    for (const auto &[column, text] : m_table->columnFilters())
        filters.insert(m_table->table().styleOf(column).id, text);
    const auto idsOf = [this](const std::set<int> &columns) {
        QStringList ids;
        for (const int column : columns)
            ids.append(m_table->table().styleOf(column).id);
        return ids;
    };
    // Save the omitted columns too, so that they come back when there is room.
    out << filters << idsOf(m_fitter->fixedColumns()) << idsOf(m_fitter->leftOut())
        << idsOf(m_fitter->chosenColumns());
    return bytes;
}

void TableView::restoreLayout(const QByteArray &layout)
{
    QDataStream in(layout);
    QByteArray signature;
    QByteArray state;
    QMap<QString, QString> filters;
    QStringList fixed;
    QStringList leftOut;
    QStringList chosen;
    in >> signature >> state >> filters >> fixed >> leftOut >> chosen;
    if (in.status() != QDataStream::Ok || signature != columnSignature())
        return;
    m_isRestoring = true;
    QHeaderView &header = *horizontalHeader();
    header.restoreState(state);
    header.setStretchLastSection(false);
    // Users can't remove a sort order, so a layout without one was never sorted and gets the
    // default.
    if (header.sortIndicatorSection() < 0)
        header.setSortIndicator(m_table->table().firstOrder(), Qt::AscendingOrder);
    m_table->sort(header.sortIndicatorSection(), header.sortIndicatorOrder());
    for (int column = 0; column < m_table->columnCount(); ++column)
        m_table->setColumnFilter(column, filters.value(m_table->table().styleOf(column).id));
    m_fitter->setFixedColumns(columnsWithIds(fixed, m_table->table()));
    m_fitter->forgetLeftOut();
    for (const int column : columnsWithIds(leftOut, m_table->table()))
        header.setSectionHidden(column, false);
    m_fitter->setChosenColumns(columnsWithIds(chosen, m_table->table()));
    m_isRestoring = false;
}

void TableView::addFilters(QMenu &menu, int column)
{
    const auto add = [this](QMenu &to, int each, const QString &text) {
        connect(to.addAction(text), &QAction::triggered, this,
                [this, each] { askForFilter(each); });
    };
    const auto titleOf = [this](int each) {
        return m_table->headerData(each, Qt::Horizontal).toString();
    };
    if (column >= 0) {
        add(menu, column, tr("Filter “%1”…").arg(titleOf(column)));
    } else {
        QMenu *filters = menu.addMenu(icon(u"filter"_s), tr("Filter by"));
        for (const int each : wantedColumns())
            add(*filters, each, tr("%1…").arg(titleOf(each)));
    }
    QAction *clear = menu.addAction(tr("Clear column filters"));
    clear->setEnabled(!m_table->columnFilters().empty());
    connect(clear, &QAction::triggered, m_table, &TableFilterModel::clearColumnFilters);
    menu.addSeparator();
}

void TableView::askForFilter(int column)
{
    auto *dialog = new QInputDialog(this);
    dialog->setObjectName(u"columnFilter"_s);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(tr("Filter by column"));
    dialog->setLabelText(tr("Show rows where “%1” contains:")
                             .arg(m_table->headerData(column, Qt::Horizontal).toString()));
    const QString before = m_table->columnFilter(column);
    dialog->setTextValue(before);
    connect(dialog, &QInputDialog::textValueChanged, m_table,
            [this, column](const QString &text) { m_table->setColumnFilter(column, text); });
    connect(dialog, &QDialog::rejected, m_table,
            [this, column, before] { m_table->setColumnFilter(column, before); });
    dialog->open();
}

void TableView::fillColumnMenu(QMenu &menu, int under)
{
    addFilters(menu, under);
    QMenu &columns = *menu.addMenu(icon(u"columns"_s), tr("&Columns"));
    const std::size_t shown = shownColumns().size();
    for (int column = 0; column < m_table->columnCount(); ++column) {
        const QString title = m_table->headerData(column, Qt::Horizontal).toString();
        const bool isLeftOut = m_fitter->leftOut().count(column) > 0;
        QAction *action =
            columns.addAction(isLeftOut ? tr("%1 (needs a wider window)").arg(title) : title);
        const bool isShown = !isColumnHidden(column) || isLeftOut;
        action->setCheckable(true);
        action->setChecked(isShown);
        // Keep at least one column, or the user could no longer open the column menu.
        action->setEnabled(!isShown || shown > 1);
        connect(action, &QAction::toggled, this, [this, column](bool isWanted) {
            showColumn(column, isWanted);
            Q_EMIT layoutChangedByUser();
        });
    }
    columns.addSeparator();
    connect(columns.addAction(tr("Reset columns")), &QAction::triggered, this, [this] {
        QHeaderView &header = *horizontalHeader();
        for (int column = 0; column < header.count(); ++column)
            header.moveSection(header.visualIndex(column), column);
        applyFirstLayout();
        m_table->sort(header.sortIndicatorSection(), header.sortIndicatorOrder());
        m_table->clearColumnFilters();
        Q_EMIT layoutChangedByUser();
    });
}

void TableView::copyAsText()
{
    if (currentIndex().isValid())
        QGuiApplication::clipboard()->setText(
            rowAsText(*m_table, currentIndex().row(), wantedColumns()));
}

void TableView::copyAsJson()
{
    if (currentIndex().isValid())
        QGuiApplication::clipboard()->setText(rowAsJson(*m_table, currentIndex().row()));
}

QModelIndex TableView::moveCursor(CursorAction action, Qt::KeyboardModifiers modifiers)
{
    // Make Home and End go to the first and last row. Qt would only move within the row, which is
    // selected as a whole.
    if ((action != MoveHome && action != MoveEnd) || shownColumns().empty())
        return QTableView::moveCursor(action, modifiers);
    return model()->index(action == MoveHome ? 0 : model()->rowCount() - 1,
                          currentIndex().isValid() ? currentIndex().column()
                                                   : shownColumns().front());
}

void TableView::keyPressEvent(QKeyEvent *event)
{
    if (event->matches(QKeySequence::Copy)) {
        copyAsText();
        return;
    }
    if (event->modifiers() == (Qt::ControlModifier | Qt::ShiftModifier) &&
        event->key() == Qt::Key_C) {
        copyAsJson();
        return;
    }
    QTableView::keyPressEvent(event);
}

void TableView::contextMenuEvent(QContextMenuEvent *event)
{
    if (!currentIndex().isValid())
        return;
    auto *menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    Q_EMIT contextMenuWanted(menu, currentSourceRow());
    if (!menu->isEmpty())
        menu->addSeparator();
    menu->addAction(icon(u"copy"_s), tr("Copy row\tCtrl+C"), this, &TableView::copyAsText);
    menu->addAction(icon(u"json"_s), tr("Copy row as JSON\tCtrl+Shift+C"), this,
                    &TableView::copyAsJson);
    menu->popup(event->globalPos());
}

void TableView::rowsAboutToBeRemoved(const QModelIndex &parent, int start, int end)
{
    // Clear the selection, or Qt would select a neighbour and the next click could act on a row
    // that the user didn't choose.
    const int row = currentIndex().row();
    if (row >= start && row <= end)
        selectionModel()->clear();
    QTableView::rowsAboutToBeRemoved(parent, start, end);
}

void TableView::currentChanged(const QModelIndex &current, const QModelIndex &previous)
{
    QTableView::currentChanged(current, previous);
    m_hasCurrent = current.isValid();
    // Repaint, because the first row shows the focus when there is no current row.
    if (current.isValid() != previous.isValid())
        viewport()->update();
    if (m_table && current.row() != previous.row())
        Q_EMIT currentSourceRowChanged(currentSourceRow());
}

void TableView::reset()
{
    QTableView::reset();
    m_hasCurrent = false;
    // A reset brings different rows, e.g. after a server-side filter changes, so discard the
    // measured widths.
    if (m_fitter)
        m_fitter->forgetTexts();
}

void TableView::resizeEvent(QResizeEvent *event)
{
    const QRect current = visualRect(currentIndex());
    const bool wasVisible =
        current.isValid() && current.top() >= 0 && current.bottom() < event->oldSize().height();
    QTableView::resizeEvent(event);
    m_fitter->fit();
    fitRowsAround(rowAt(0));
    // Keep the current row visible when its details open below the list.
    if (wasVisible)
        scrollTo(currentIndex());
}

void TableView::focusInEvent(QFocusEvent *event)
{
    // Bypass QTableView if there is no current row. It would make the first row current, and the
    // details would show an object that the user hasn't selected.
    if (currentIndex().isValid())
        return QTableView::focusInEvent(event);
    QAbstractScrollArea::focusInEvent(event); // NOLINT(bugprone-parent-virtual-call)
    viewport()->update();
}

void TableView::showEvent(QShowEvent *event)
{
    QTableView::showEvent(event);
    m_fitter->fitSoon();
}

void TableView::reportLostSelection()
{
    // Report that there is no selection if the selected row has disappeared, e.g. behind a filter,
    // and no other row was selected.
    if (!m_hasCurrent || currentIndex().isValid())
        return;
    m_hasCurrent = false;
    Q_EMIT currentSourceRowChanged(-1);
}

void TableView::showColumn(int column, bool isWanted)
{
    m_fitter->followChoice(column, isWanted);
    setColumnHidden(column, !isWanted);
    m_fitter->fit();
}

int TableView::heightFor(int rows) const
{
    const QScrollBar &bar = *horizontalScrollBar();
    const int header = horizontalHeader()->isHidden() ? 0 : horizontalHeader()->sizeHint().height();
    return header + rows * verticalHeader()->defaultSectionSize() + 2 * frameWidth() +
           (bar.maximum() > bar.minimum() ? bar.sizeHint().height() : 0);
}

QSize TableView::sizeHint() const
{
    constexpr int minVisibleRows = 3;
    constexpr int maxRows = 40;
    const int rows = m_table ? m_table->table().rowCount() : 0;
    return {QTableView::sizeHint().width(), heightFor(std::clamp(rows, minVisibleRows, maxRows))};
}

QSize TableView::minimumSizeHint() const
{
    return {spacing::four * 4, horizontalHeader()->sizeHint().height() +
                                   verticalHeader()->defaultSectionSize() + spacing::half};
}

bool TableView::isFull() const
{
    return m_table->rowCount() * verticalHeader()->defaultSectionSize() > viewport()->height();
}

void TableView::checkForEnd()
{
    const QScrollBar &bar = *verticalScrollBar();
    if (bar.maximum() - bar.value() <= bar.pageStep())
        Q_EMIT endReached();
}

} // namespace sb::console

#include "moc_table_view.cpp"
