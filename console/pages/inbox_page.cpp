#include "console/pages/inbox_page.h"

#include "console/models/timeline_text.h"
#include "shared/core/uuid_text.h"
#include "shared/model/permission.h"

namespace sb::console {

using namespace Qt::StringLiterals;

PageInfo InboxPage::pageInfo()
{
    return {.id = u"inbox"_s,
            .title = tr("Inbox"),
            .icon = u"inbox"_s,
            .permission = model::permissions::secretApprove,
            .group = tr("Requests")};
}

InboxPage::InboxPage(const PageContext &context, QWidget *parent)
    : RequestListPage(pageInfo(), context, RequestList::Inbox, parent)
{
    panel().setEmptyText({.icon = u"done"_s,
                          .title = tr("No requests to decide"),
                          .detail = tr("New requests appear here automatically.")});
    connect(&panel().view(), &TableView::currentSourceRowChanged, this, &InboxPage::notePlace);
    connect(&panel().filter(), &TableFilterModel::rowsChanged, this, &InboxPage::notePlace);
}

void InboxPage::clear()
{
    RequestListPage::clear();
    Q_EMIT countChanged(0);
}

client::RequestFilter InboxPage::filter() const
{
    return {.mayDecide = true};
}

void InboxPage::received()
{
    const QUuid shown = detail().shownId();
    const bool isGone = core::toText(shown) == m_selected && model().rowOf(m_selected) < 0;
    // An open dialog tells it, and stays with its request.
    if (isGone && !isDeciding() && selectNext()) {
        // A key or click that was meant for the other request decides nothing.
        detail().settle();
        tellWhyGone(shown);
    }
    RequestListPage::received();
    Q_EMIT countChanged(model().rowCount());
}

void InboxPage::decided(const api::AccessRequest &request)
{
    if (core::toText(request.id) == m_selected)
        selectNext();
    panel().takeFocus();
}

void InboxPage::notePlace()
{
    const QModelIndex current = panel().view().currentIndex();
    if (!current.isValid())
        return;
    m_selected = current.data(TableModel::IdRole).toString();
    m_place = current.row();
}

bool InboxPage::selectNext()
{
    const TableFilterModel &shown = panel().filter();
    const bool isListed = model().rowOf(std::exchange(m_selected, {})) >= 0;
    const int below = isListed ? m_place + 1 : m_place;
    // The row above only when there is none below.
    const int next = below < shown.rowCount() ? below : std::min(m_place, shown.rowCount()) - 1;
    if (next < 0)
        return false;
    panel().view().selectSourceRow(shown.mapToSource(shown.index(next, 0)).row());
    return true;
}

void InboxPage::tellWhyGone(const QUuid &id)
{
    const auto tellOutcome = [this](const client::Answer<api::AccessRequest> &answer) {
        if (!answer)
            return tell(
                {.text = tr("The selected request has left your inbox."), .tone = Tone::Info});
        tellAbout(*answer,
                  {tr("The request for %1 has left your inbox. %2")
                       .arg(oneLine(answer->effectiveRef.left(160)), outcomeText(*answer))},
                  Notice::Stay::AWhile);
    };
    QObject *context = m_gone.start();
    session().requests().get(id, context, m_gone.ending<api::AccessRequest>(tellOutcome));
}

} // namespace sb::console

#include "moc_inbox_page.cpp"
