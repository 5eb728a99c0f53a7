#include "console/pages/object_page.h"

#include "console/pages/access_notice.h"
#include "console/parts/detail_view.h"
#include "console/style/icon.h"
#include "console/style/time_text.h"
#include "console/tables/table_export.h"
#include "console/widgets/tab_order.h"
#include "shared/core/uuid_text.h"

#include <numeric>

#include <QMenu>
#include <QShortcut>
#include <QUrlQuery>

namespace sb::console {

using namespace Qt::StringLiterals;

ObjectPage::ObjectPage(const PageInfo &info, const PageContext &context, QWidget *parent)
    : TablePage(info, context, parent)
{}

ObjectPage::~ObjectPage()
{
    // Disconnect now, because the base class deletes the list later, which can change its
    // selection.
    panel().view().disconnect(this);
    panel().view().selectionModel()->disconnect(this);
    panel().filter().disconnect(this);
}

void ObjectPage::showRecords(RecordTable &table)
{
    m_table = &table;
    showList();
    makeHeader();
    if (m_view)
        makeFooter();
    connect(&m_names, &NameDirectory::changed, this, &ObjectPage::refreshTexts);
}

void ObjectPage::showList()
{
    RecordTable &table = *m_table;
    EmptyStateText empty = table.empty;
    empty.icon = info().icon;
    empty.action = QString(table.creation.text).remove(u'&');
    if (table.hasSections) {
        m_view = new DetailView(table.one.left(1).toUpper() + table.one.mid(1), this);
        showSplit(table.model(), *m_view);
    } else {
        showTable(table.model());
    }
    panel().setEmptyText(empty);
    TableView &view = panel().view();
    connect(&view, &TableView::currentSourceRowChanged, this, &ObjectPage::showCurrentRow);
    connect(view.selectionModel(), &QItemSelectionModel::selectionChanged, this, [this, &view] {
        if (view.selectionMode() != TableView::SingleSelection)
            showCurrentRow();
    });
    connect(&panel().filter(), &TableFilterModel::filtersChanged, this, [this] {
        m_selectedRow = 0;
        if (currentRow() < 0)
            showCurrentRow();
    });
    panel().setRowName(table.one, table.many);
    if (!m_view)
        return;
    split().setListWidth(table.isListWide || !table.hasRows ? Split::ListWidth::Wide
                                                            : Split::ListWidth::Short);
    if (table.hasRows) {
        table.model().setSpokenText([&table](int row) { return spokenText(table.listRow(row)); });
        panel().showAsRows(std::bind_front(&RecordTable::listRow, &table), table.searchHint);
    } else {
        panel().layout()->setContentsMargins(12, spacing::one, 12, 12);
        showAsTable();
    }
}

void ObjectPage::makeHeader()
{
    const auto addAll = [this](ActionPlacement placement) {
        for (std::size_t action = 0; action < m_table->actions.size(); ++action) {
            if (m_table->actions[action].placement == placement)
                addToHeader(m_table->actions[action],
                            [this, action] { follow(m_table->begin(action, -1, window())); });
        }
    };
    addAll(ActionPlacement::HeaderLink);
    if (!m_table->creation.name.isEmpty()) {
        const auto create = [this] { follow(m_table->beginCreation(window())); };
        addToHeader(m_table->creation, create);
        connect(&panel(), &TablePanel::emptyActionTriggered, this, create);
    }
    addAll(ActionPlacement::Header);
}

void ObjectPage::makeFooter()
{
    for (std::size_t action = 0; action < m_table->actions.size(); ++action)
        addDetailButton(action);
    TableView &view = panel().view();
    auto *removal = new QShortcut(QKeySequence::Delete, &view);
    removal->setContext(Qt::WidgetShortcut);
    removal->setAutoRepeat(false);
    connect(removal, &QShortcut::activated, this,
            [this] { pressFirst(&RecordTable::Button::isDangerous); });
    connect(&view, &TableView::rowActivated, this, &ObjectPage::activateRow);
    connect(&view, &TableView::contextMenuWanted, this, [this](QMenu *menu) { fillMenu(*menu); });
    renewEachMinute(this, [this] {
        if (isVisible())
            showCurrentRow();
    });
}

void ObjectPage::addToHeader(const RecordTable::Button &spec, const std::function<void()> &press)
{
    auto *button = new QPushButton(spec.text, this);
    button->setObjectName(spec.name);
    button->setToolTip(spec.what);
    if (!spec.icon.isEmpty())
        button->setIcon(icon(spec.icon));
    if (spec.placement == ActionPlacement::HeaderLink)
        setTone(*button, u"quiet"_s);
    if (&spec == &m_table->creation) {
        new QShortcut(QKeySequence::New, button, button, &QPushButton::click);
        button->setToolTip(tr("%1 (Ctrl+N)").arg(spec.what));
    }
    headingBar().addWidget(button);
    connect(button, &QPushButton::clicked, this, press);
}

void ObjectPage::addDetailButton(std::size_t action)
{
    using Placement = DetailView::Placement;
    static const std::map<ActionPlacement, Placement> placements{
        {ActionPlacement::Link, Placement::Link},
        {ActionPlacement::Menu, Placement::Menu},
        {ActionPlacement::Button, Placement::Button},
        {ActionPlacement::Main, Placement::Main}};
    const RecordTable::Button &spec = m_table->actions[action];
    if (!placements.contains(spec.placement))
        return m_buttons.push_back(nullptr);
    QString what = spec.what;
    if (spec.isUsual || spec.isDangerous)
        what = (spec.isUsual ? tr("%1 (Enter in the list)") : tr("%1 (Del in the list)")).arg(what);
    m_buttons.push_back(
        m_view->addToFooter(placements.at(spec.placement), spec.name, spec.text, what));
    connect(m_buttons.back(), &QPushButton::clicked, this, [this, action] {
        if (currentRow() >= 0)
            follow(m_table->begin(action, currentRow(), window()));
    });
}

bool ObjectPage::pressFirst(bool RecordTable::Button::*flag)
{
    for (std::size_t action = 0; action < m_buttons.size(); ++action) {
        if (m_table->actions[action].*flag && m_view->offers(m_buttons[action])) {
            m_buttons[action]->click();
            return true;
        }
    }
    return false;
}

void ObjectPage::activateRow()
{
    if (!split().showsDetail())
        split().openDetail();
    else if (!pressFirst(&RecordTable::Button::isUsual))
        focusFirstIn(*m_view);
}

void ObjectPage::fillMenu(QMenu &menu)
{
    for (QPushButton *button : m_buttons) {
        if (m_view->offers(button))
            menu.addAction(button->text(), button, &QPushButton::click)
                ->setEnabled(button->isEnabled());
    }
    menu.addSeparator();
    menu.addAction(icon(u"export"_s), tr("Export list…"), &panel(), &TablePanel::chooseExport)
        ->setObjectName(u"exportList"_s);
}

void ObjectPage::addBand(QWidget &band)
{
    auto *frame = new QFrame(this);
    frame->setProperty("role", u"header"_s);
    auto *inside = new QVBoxLayout(frame);
    inside->setContentsMargins(20, spacing::two, 20, 13);
    inside->addWidget(&band);
    column().setSpacing(0);
    column().insertWidget(column().count() - 1, frame);
}

Callback ObjectPage::opening(const std::function<QDialog *(QWidget *parent)> &dialog,
                             const QString &notice)
{
    return [=, this] { openDialog(dialog(window()), notice); };
}

Callback ObjectPage::asking(const Confirmation &question, const ConfirmDialog::Action &call,
                            const QString &notice)
{
    return [=, this] { confirm(question, call, notice); };
}

void ObjectPage::exportRows(const QString &name, const std::shared_ptr<TableModel> &rows)
{
    chooseExportFile(*this, tr("Export all %1").arg(name), name, [=, this](const QString &path) {
        std::vector<int> columns(static_cast<std::size_t>(rows->columnCount()));
        std::iota(columns.begin(), columns.end(), 0);
        auto *all = new TableFilterModel(*rows, this);
        auto *writing = new TableExport(*all, columns, path, all);
        // The lambda captures `rows` to keep them alive until the export finishes.
        connect(writing, &TableExport::finished, writing,
                [this, rows, all, name, path](int, const QString &problem) {
                    all->deleteLater();
                    if (problem.isEmpty())
                        showNotice({.text = tr("Exported all %1 to %2.").arg(name, path)});
                    else
                        showNotice({.text = tr("Export to %1 failed: %2").arg(path, problem),
                                    .tone = Tone::Bad});
                });
        writing->start();
    });
}

void ObjectPage::showRow(int row)
{
    if (!m_view)
        return;
    const QString id = m_table->model().rowId(row);
    m_loader.follow(id);
    DetailContent content = m_table->content(row, *this);
    content.details.insert(content.details.begin(), {tr("ID"), shownId(row), true});
    QList<QPushButton *> offered;
    for (std::size_t action = 0; action < m_buttons.size(); ++action) {
        if (!m_buttons[action] || !m_table->isShown(action, row))
            continue;
        m_buttons[action]->setText(m_table->textOf(action, row));
        m_buttons[action]->setEnabled(m_table->isPossible(action, row));
        offered.append(m_buttons[action]);
    }
    m_view->setContent(id, content, m_table->model().rowJson(row));
    m_view->offer(offered);
}

void ObjectPage::follow(const RecordTable::Begun &action)
{
    if (action.dialog)
        openDialog(action.dialog, action.notice);
}

void ObjectPage::open(const QString &filter)
{
    if (const auto id = core::uuidFromText(filter))
        return selectLinked(core::toText(*id));
    clearFilters();
    const QUrlQuery texts(filter);
    const TableModel &model = m_table->model();
    for (int column = 0; column < model.columnCount(); ++column)
        panel().filter().setColumnFilter(column, texts.queryItemValue(model.styleOf(column).id));
}

void ObjectPage::refreshTexts()
{
    m_table->model().refreshTexts();
    showCurrentRow();
}

QString ObjectPage::shownId(int row) const
{
    return m_table->model().rowId(row);
}

void ObjectPage::fetchRelated()
{
    m_loader.expire();
    for (const NameDirectory::Kind kind : m_table->names)
        m_names.refresh(kind);
}

void ObjectPage::fetch(const client::PageRequest &page)
{
    m_table->fetch(page, call(), showingCollected());
}

void ObjectPage::addFilter(int at, QComboBox &choices, const QString &name, const QString &title,
                           const QString &what)
{
    choices.setObjectName(name);
    choices.setAccessibleName(title);
    choices.setToolTip(what);
    if (panel().view().showsRows())
        choices.setProperty("role", u"filter"_s);
    panel().bar().insertWidget(at, &choices);
    connect(&choices, &QComboBox::currentIndexChanged, this, [this] {
        m_selectedRow = 0;
        startOver();
    });
}

void ObjectPage::select(const QUuid &id)
{
    m_wantedId = core::toText(id);
    m_isLinked = false;
    selectWanted();
}

void ObjectPage::selectLinked(const QString &id)
{
    m_wantedId = id;
    m_isLinked = true;
    if (!selectWanted() && !isFetching())
        reload();
    else if (detailPart() && m_wantedId.isEmpty())
        split().openDetail();
}

int ObjectPage::rowShowing(const QString &id)
{
    return panel().filter().table().rowOf(id);
}

bool ObjectPage::selectWanted()
{
    const int row = rowShowing(m_wantedId);
    if (row < 0)
        return false;
    m_wantedId.clear();
    panel().view().selectSourceRow(row);
    if (currentRow() != row) {
        clearFilters();
        panel().view().selectSourceRow(row);
    }
    return true;
}

void ObjectPage::received()
{
    if (!m_wantedId.isEmpty() && !selectWanted()) {
        if (panel().filter().table().hasMore())
            return Q_EMIT panel().moreWanted(largestPage);
        m_wantedId.clear();
        m_isLinkBroken = m_isLinked;
        if (m_isLinkBroken) {
            m_shownId.clear();
            panel().view().selectSourceRow(-1);
            showNotice(
                {.text = tr("The linked item is not in this list. It may have been removed."),
                 .tone = Tone::Info});
        }
    }
    if (currentRow() < 0 && !m_shownId.isEmpty())
        panel().view().selectSourceRow(rowShowing(m_shownId));
    if (currentRow() < 0)
        selectAnother();
    else
        showCurrentRow();
}

void ObjectPage::showCurrentRow()
{
    const int row = currentRow();
    // Deferred, because a refresh may reselect the same object, whose details should then stay as
    // they are.
    if (row < 0)
        return QTimer::singleShot(0, this, &ObjectPage::selectAnother);
    m_selectedRow = panel().view().currentIndex().row();
    m_isLinkBroken = false;
    const QString id = panel().filter().table().rowId(row);
    // Close any open context menu, which would otherwise act on a different object than it was
    // opened for.
    if (id != m_shownId) {
        for (QMenu *menu : panel().view().findChildren<QMenu *>())
            menu->close();
    }
    m_shownId = id;
    showRow(row);
}

void ObjectPage::selectAnother()
{
    const TableFilterModel &shown = panel().filter();
    if (currentRow() >= 0 || !detailPart())
        return;
    if (shown.rowCount() == 0 || m_isLinkBroken || !m_wantedId.isEmpty())
        return detailPart()->hide();
    const int row = std::min(m_selectedRow, shown.rowCount() - 1);
    panel().view().selectSourceRow(shown.mapToSource(shown.index(row, 0)).row());
}

int ObjectPage::currentRow()
{
    return panel().view().currentSourceRow();
}

void ObjectPage::openDialog(QDialog *dialog, const QString &notice)
{
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    if (const auto *form = qobject_cast<FormDialog *>(dialog))
        connect(form, &FormDialog::made, this, [this](const QUuid &id) {
            select(id);
            reload();
        });
    connect(dialog, &QDialog::accepted, this, [this, dialog, notice] {
        if (const QString text = withAccessOf(*dialog, notice); !text.isEmpty())
            showNotice({.text = text});
        reload();
    });
    dialog->open();
}

void ObjectPage::confirm(const Confirmation &confirmation, ConfirmDialog::Action action,
                         const QString &notice)
{
    openDialog(new ConfirmDialog(confirmation, std::move(action), window()), notice);
}

} // namespace sb::console

#include "moc_object_page.cpp"
