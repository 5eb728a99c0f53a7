#include "console/pages/object_page.h"

#include "console/pages/access_notice.h"
#include "shared/core/uuid_text.h"

#include <QMenu>

namespace sb::console {

using namespace Qt::StringLiterals;

ObjectPage::ObjectPage(const PageInfo &info, const PageContext &context, QWidget *parent)
    : TablePage(info, context, parent)
{}

ObjectPage::~ObjectPage()
{
    // The base class deletes the list later, which can change its selection.
    panel().view().disconnect(this);
    panel().view().selectionModel()->disconnect(this);
    panel().filter().disconnect(this);
}

void ObjectPage::showObjects(TableModel &model, const EmptyStateText &empty, QWidget *detail)
{
    if (detail)
        showSplit(model, *detail);
    else
        showTable(model);
    panel().setEmptyText(empty);
    TableView &view = panel().view();
    connect(&view, &TableView::currentSourceRowChanged, this, &ObjectPage::showCurrentRow);
    connect(view.selectionModel(), &QItemSelectionModel::selectionChanged, this, [this, &view] {
        if (view.selectionMode() != TableView::SingleSelection)
            showCurrentRow();
    });
    connect(&panel().filter(), &TableFilterModel::filtersChanged, this, [this] {
        m_place = 0;
        if (currentRow() < 0)
            showCurrentRow();
    });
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
        m_place = 0;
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
            tell({.text = tr("What the link names is not in this list. It may have been removed."),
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
    // Queued, because a refresh may select the same object again, whose detail then stays as it is.
    if (row < 0)
        return QTimer::singleShot(0, this, &ObjectPage::selectAnother);
    m_place = panel().view().currentIndex().row();
    m_isLinkBroken = false;
    const QString id = panel().filter().table().rowId(row);
    // An open context menu would act on another object than the one that it was opened for.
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
    const int place = std::min(m_place, shown.rowCount() - 1);
    panel().view().selectSourceRow(shown.mapToSource(shown.index(place, 0)).row());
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
            tell({.text = text});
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
