#include "console/tables/table_panel.h"

#include "console/style/icon.h"
#include "console/tables/filter_chips.h"

#include <numeric>
#include <utility>

#include <QLocale>
#include <QMenu>
#include <QVBoxLayout>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

constexpr int rowsAtOnce = 100;
/// While filtering, the number of rows to fetch per call, and the total to fetch before the user
/// must ask for more.
constexpr int searchedAtOnce = 1000;
constexpr int autoSearchLimit = 5000;
constexpr std::chrono::milliseconds typingPause(250);
constexpr std::chrono::milliseconds searchRetryDelay(500);

} // namespace

TablePanel::TablePanel(TableModel &model, const QString &name, QWidget *parent)
    : QWidget(parent), m_model(model), m_name(name), m_rowName(tr("row")), m_rowsName(tr("rows")),
      m_filter(new TableFilterModel(model, this)), m_tools(new QWidget(this)),
      m_bar(new QHBoxLayout(m_tools)), m_quickFilter(new QLineEdit(m_tools)),
      m_findKey(new QShortcut(QKeySequence::Find, this)), m_options(new QToolButton(m_tools)),
      m_busy(new BusyBar(this)), m_stack(new QStackedWidget(this)), m_view(new TableView(m_stack)),
      m_emptyState(new EmptyState(m_stack)), m_count(makeLabel(TextRole::Muted, {}, this)),
      m_further(new QPushButton(tr("Search more"), this))
{
    m_view->setTable(*m_filter);
    // Without rows, a frame shows that the list has the focus.
    m_emptyState->setAttribute(Qt::WA_StyledBackground);
    m_emptyState->setProperty("role", u"emptyList"_s);
    restyle(*m_emptyState);
    m_view->setAccessibleName(name);
    m_view->setObjectName(u"table"_s);
    m_stack->addWidget(m_view);
    m_stack->addWidget(m_emptyState);
    makeBar(name);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(spacing::half);
    layout->addWidget(m_tools);
    layout->addWidget(new FilterChips(*m_filter, this));
    layout->addWidget(m_busy);
    layout->addWidget(m_stack, 1);
    auto *below = new QHBoxLayout;
    below->setSpacing(spacing::one);
    below->addWidget(m_count);
    below->addWidget(m_further);
    below->addStretch(1);
    layout->addLayout(below);
    m_further->setObjectName(u"searchFurther"_s);
    m_further->setToolTip(tr("Load more rows to include them in the search"));
    m_further->setAutoDefault(false);
    setTone(*m_further, u"link"_s);
    connect(&m_model, &TableModel::stateChanged, this, &TablePanel::update);
    connect(m_filter, &TableFilterModel::rowsChanged, this, &TablePanel::update);
    // Also watch the source model, because the filter emits nothing if it hides all new rows.
    connect(&m_model, &QAbstractItemModel::rowsInserted, this, &TablePanel::update);
    // Update the count again, because the filter removes a row before the source model does.
    connect(&m_model, &QAbstractItemModel::rowsRemoved, this, &TablePanel::updateCount);
    connect(m_filter, &TableFilterModel::filtersChanged, this, [this] {
        m_searchLimit = m_model.rowCount() + autoSearchLimit;
        update();
        m_searchPause.start(typingPause);
    });
    connect(m_view, &TableView::endReached, this, [this] {
        // This also runs after an error, so scrolling retries the page.
        if (m_model.hasMore())
            Q_EMIT moreWanted(rowsAtOnce);
    });
    m_searchPause.setSingleShot(true);
    connect(&m_searchPause, &QTimer::timeout, this, &TablePanel::searchOn);
    connect(m_further, &QPushButton::clicked, this, &TablePanel::searchFurther);
    connect(m_emptyState, &EmptyState::actionTriggered, this, &TablePanel::emptyActionPressed);
    update();
}

void TablePanel::makeBar(const QString &name)
{
    m_bar->setContentsMargins(0, 0, 0, 0);
    m_bar->setSpacing(spacing::one);
    m_bar->addStretch(1);
    m_quickFilter->setAccessibleName(tr("Quick filter for %1").arg(name));
    m_quickFilter->setObjectName(u"quickFilter"_s);
    m_quickFilter->setToolTip(tr("Show rows that contain all of these words, in any column"));
    m_quickFilter->setClearButtonEnabled(true);
    m_quickFilter->addAction(icon(u"search"_s, Tone::Muted), QLineEdit::LeadingPosition);
    m_quickFilter->setMaximumWidth(320);
    showPlaceholder(tr("Filter (Ctrl+F)"));
    // The stretch factor must far outweigh that of the empty space before the field.
    m_bar->addWidget(m_quickFilter, 100);
    connect(m_quickFilter, &QLineEdit::textChanged, m_filter, &TableFilterModel::setQuickFilter);
    connect(m_findKey, &QShortcut::activated, this, &TablePanel::find);
    connect(m_quickFilter, &QLineEdit::returnPressed, this, &TablePanel::enterList);
    auto *down = new QShortcut(Qt::Key_Down, m_quickFilter);
    down->setContext(Qt::WidgetShortcut);
    connect(down, &QShortcut::activated, this, &TablePanel::enterList);
    makeOptions();
}

void TablePanel::showPlaceholder(const QString &text)
{
    m_quickFilter->setPlaceholderText(text);
    // The width of the icon, the margins and the frame around the text.
    constexpr int around = 56;
    m_quickFilter->setMinimumWidth(m_quickFilter->fontMetrics().horizontalAdvance(text) + around);
}

void TablePanel::find()
{
    const TablePanel *wanted = this;
    // Prefer the panel that has the focus, which may be another list below this one.
    for (const QWidget *each = window()->focusWidget(); each; each = each->parentWidget()) {
        if (const auto *panel = qobject_cast<const TablePanel *>(each))
            wanted = panel;
    }
    // A page with its own search field sets that as the focus proxy, so our toolbar can stay
    // hidden.
    if (!wanted->m_quickFilter->focusProxy())
        wanted->m_tools->show();
    wanted->m_quickFilter->setFocus(Qt::ShortcutFocusReason);
    wanted->m_quickFilter->selectAll();
}

bool TablePanel::focusNextPrevChild(bool next)
{
    const QWidget *focused = window()->focusWidget();
    if (!focused || focused->isVisible())
        return QWidget::focusNextPrevChild(next);
    takeFocus();
    return true;
}

QWidget &TablePanel::takeTools()
{
    layout()->removeWidget(m_tools);
    return *m_tools;
}

void TablePanel::showAsRows(const std::function<ListRow(int row)> &rowAt,
                            const QString &placeholder, int firstExported)
{
    m_firstExported = firstExported;
    m_view->showAsRows(rowAt);
    m_options->hide();
    m_quickFilter->setProperty("role", u"search"_s);
    restyle(*m_quickFilter);
    m_quickFilter->setMaximumWidth(QWIDGETSIZE_MAX);
    m_quickFilter->setToolTip(tr("Show rows that contain all of these words (Ctrl+F)"));
    showPlaceholder(placeholder.isEmpty() ? tr("Search") : placeholder);
    m_tools->setVisible(!placeholder.isEmpty());
    // Remove the stretch before the field.
    delete m_bar->takeAt(0);
    m_bar->setContentsMargins(12, 12, 12, 1);
    m_count->setContentsMargins(20, spacing::half, 0, spacing::one);
    layout()->setSpacing(3);
}

void TablePanel::addAboveRows(QWidget &widget)
{
    static_cast<QVBoxLayout *>(layout())->insertWidget(layout()->indexOf(m_busy), &widget);
}

void TablePanel::enterList()
{
    // Select the first row if there is no selection, for example because the filter has hidden it.
    if (!m_view->currentIndex().isValid() && m_filter->rowCount() > 0)
        m_view->selectSourceRow(m_filter->mapToSource(m_filter->index(0, 0)).row());
    takeFocus();
}

void TablePanel::makeOptions()
{
    m_options->setObjectName(u"options"_s);
    m_options->setIcon(icon(u"columns"_s));
    m_options->setIconSize(QSize(18, 18));
    m_options->setText(tr("Options"));
    m_options->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_options->setToolTip(tr("Choose columns, filter by column, export or refresh the list"));
    m_options->setPopupMode(QToolButton::InstantPopup);
    auto *menu = new QMenu(m_options);
    m_options->setMenu(menu);
    m_bar->addWidget(m_options);
    connect(menu, &QMenu::aboutToShow, this, [this, menu] {
        // QMenu::clear doesn't delete submenus.
        qDeleteAll(menu->findChildren<QMenu *>(Qt::FindDirectChildrenOnly));
        menu->clear();
        menu->addAction(icon(u"export"_s),
                        m_model.hasMore() ? tr("&Export loaded %1…").arg(m_rowsName)
                                          : tr("&Export…"),
                        this, &TablePanel::chooseExport);
        menu->addAction(icon(u"refresh"_s), tr("&Refresh\tF5"), this, &TablePanel::refreshWanted);
        menu->addSeparator();
        m_view->fillColumnMenu(*menu);
    });
}

void TablePanel::setEmptyText(const EmptyStateText &text)
{
    m_emptyText = text;
    update();
}

void TablePanel::setRowName(const QString &one, const QString &many)
{
    m_rowName = one;
    m_rowsName = many;
    update();
}

void TablePanel::searchOnServer()
{
    disconnect(m_quickFilter, &QLineEdit::textChanged, m_filter, nullptr);
    disconnect(m_quickFilter, &QLineEdit::returnPressed, this, nullptr);
    showPlaceholder(tr("Search (Ctrl+F)"));
    m_quickFilter->setAccessibleName(tr("Search %1").arg(m_name));
}

void TablePanel::takeFocus()
{
    m_stack->currentWidget()->setFocus();
}

void TablePanel::setSlow(bool isSlow)
{
    m_busy->setBusy(isSlow);
}

QString TablePanel::shownState() const
{
    if (m_model.rowCount() > 0)
        return m_filter->rowCount() > 0 ? u"table"_s : u"filtered"_s;
    switch (m_model.state()) {
    case TableModel::State::Loading:
        return u"loading"_s;
    case TableModel::State::Failed:
        return u"failed"_s;
    case TableModel::State::Empty:
    case TableModel::State::Ready:
        return u"empty"_s;
    }
    return {};
}

void TablePanel::update()
{
    const QString state = shownState();
    if (state == "loading"_L1)
        m_emptyState->setText({.icon = u"clock"_s, .title = tr("Loading…")});
    else if (state == "failed"_L1)
        m_emptyState->setText({.icon = u"error"_s,
                               .title = tr("Could not load the list"),
                               .detail = m_model.problem(),
                               .action = tr("Try again")});
    else if (state == "filtered"_L1)
        m_emptyState->setText(filteredText());
    else
        m_emptyState->setText(m_emptyText);
    QWidget *shown = state == "table"_L1 ? static_cast<QWidget *>(m_view) : m_emptyState;
    if (QWidget *before = m_stack->currentWidget(); before != shown) {
        const QWidget *focused = window()->focusWidget();
        const bool hasFocus = focused == before || before->isAncestorOf(focused);
        m_stack->setCurrentWidget(shown);
        // The focus stays in the list when its first rows arrive or its last row leaves.
        if (hasFocus)
            shown->setFocus();
    }
    updateCount();
    if (isSearching())
        m_searchPause.start(0);
}

void TablePanel::updateCount()
{
    const QString loaded = rows(m_model.rowCount());
    const QString shown = QLocale().toString(m_filter->rowCount());
    Q_EMIT countChanged(m_model.rowCount() == 0 ? QString()
                                                : QLocale().toString(m_model.rowCount()) +
                                                      (m_model.hasMore() ? u"+"_s : QString()));
    // The heading already shows the plain count, so only show this line if there is more to say.
    QString text;
    if (m_filter->isFiltering())
        text = m_model.hasMore() ? tr("%1 of the first %2").arg(shown, loaded)
                                 : tr("%1 of %2").arg(shown, loaded);
    else if (m_model.hasMore() && m_filter->sortColumn() >= 0)
        text = tr("Only the first %1 are sorted. Scroll to load more.").arg(loaded);
    if (isSearching())
        text = tr("%1 · Searching…").arg(text);
    if (m_model.state() == TableModel::State::Failed)
        text = tr("%1 · Last refresh failed").arg(text.isEmpty() ? loaded : text);
    m_count->setText(text);
    m_count->setVisible(m_model.rowCount() > 0 && !text.isEmpty());
    // Without any match, the empty state shows this button instead.
    m_further->setVisible(m_filter->isFiltering() && m_model.hasMore() && !isSearching() &&
                          m_filter->rowCount() > 0);
}

EmptyStateText TablePanel::filteredText() const
{
    const QString loaded = rows(m_model.rowCount());
    if (isSearching())
        return {.icon = u"search"_s,
                .title = tr("Searching…"),
                .detail = tr("No matches in the first %1.").arg(loaded)};
    if (m_model.hasMore())
        return {.icon = u"filter"_s,
                .title = tr("No matches yet"),
                .detail = tr("Searched the first %1. There are more on the server.").arg(loaded),
                .action = tr("Search more")};
    return {.icon = u"filter"_s,
            .title = tr("No matches"),
            .detail = tr("The filter is hiding %1.").arg(loaded),
            .action = tr("Clear filter")};
}

bool TablePanel::isSearching() const
{
    return m_filter->isFiltering() && m_model.hasMore() &&
           m_model.state() == TableModel::State::Ready && m_model.rowCount() < m_searchLimit &&
           !m_view->isFull();
}

void TablePanel::searchOn()
{
    if (!isSearching())
        return;
    // Ask again after a pause, because the receiver ignores the signal while another call is
    // running.
    m_searchPause.start(searchRetryDelay);
    Q_EMIT moreWanted(searchedAtOnce);
}

void TablePanel::searchFurther()
{
    m_searchLimit = m_model.rowCount() + autoSearchLimit;
    update();
    // Always fetches, even after an error or when the view is full.
    Q_EMIT moreWanted(searchedAtOnce);
}

void TablePanel::emptyActionPressed()
{
    const QString state = shownState();
    if (state == "failed"_L1)
        Q_EMIT refreshWanted();
    else if (state != "filtered"_L1)
        Q_EMIT emptyActionTriggered();
    else if (m_model.hasMore())
        searchFurther();
    else {
        m_quickFilter->clear();
        m_filter->clearColumnFilters();
    }
}

void TablePanel::chooseExport()
{
    const QString title = m_model.hasMore() ? tr("Export loaded %1") : tr("Export displayed %1");
    chooseExportFile(*this, title.arg(m_rowsName), m_name.toLower(),
                     [this](const QString &path) { exportTo(path); });
}

void TablePanel::exportTo(const QString &path)
{
    std::vector<int> columns = m_view->wantedColumns();
    if (m_firstExported) {
        columns.resize(static_cast<std::size_t>(m_model.columnCount() - *m_firstExported));
        std::iota(columns.begin(), columns.end(), *m_firstExported);
    }
    auto *writing = new TableExport(*m_filter, columns, path, this);
    connect(writing, &TableExport::finished, this,
            [this, writing, path](int rows, const QString &problem) {
                writing->deleteLater();
                if (!problem.isEmpty())
                    Q_EMIT noticeRaised(tr("Export to %1 failed: %2").arg(path, problem));
                else if (m_model.hasMore())
                    Q_EMIT noticeRaised(
                        tr("Exported the %1 loaded so far to %2. There are more on the server.")
                            .arg(this->rows(rows), path));
                else
                    Q_EMIT noticeRaised(tr("Exported %1 to %2.").arg(this->rows(rows), path));
            });
    writing->start();
}

} // namespace sb::console

#include "moc_table_panel.cpp"
