#include "console/requests/inbox_page.h"

#include "console/requests/batch_text.h"
#include "console/requests/decide/decide_batch_dialog.h"
#include "console/requests/timeline_text.h"
#include "shared/api/alike_requests.h"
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
            .group = tr("Requests"),
            .isMadeAtOnce = true};
}

InboxPage::InboxPage(const PageContext &context, QWidget *parent)
    : RequestListPage(pageInfo(), context, RequestList::Inbox, parent)
{
    panel().setEmptyText({.icon = u"done"_s,
                          .title = tr("No requests to decide"),
                          .detail = tr("New requests appear here automatically.")});
    connect(&panel().view(), &TableView::currentSourceRowChanged, this, &InboxPage::notePlace);
    connect(&panel().filter(), &TableFilterModel::rowsChanged, this, &InboxPage::notePlace);
    m_rejectAlike = addAlikeAction(api::Decision::Reject, Qt::SHIFT | Qt::Key_R);
    m_approveAlike = addAlikeAction(api::Decision::Approve, Qt::SHIFT | Qt::Key_A);
    // Once after all changes of the current event.
    m_counting.setSingleShot(true);
    connect(&m_counting, &QTimer::timeout, this, &InboxPage::offerAlike);
    const auto countSoon = [this] { m_counting.start(0); };
    connect(&panel().view(), &TableView::currentSourceRowChanged, &m_counting, countSoon);
    connect(&panel().filter(), &TableFilterModel::rowsChanged, &m_counting, countSoon);
    offerAlike();
}

QPushButton *InboxPage::addAlikeAction(api::Decision decision, const QKeySequence &key)
{
    auto *button = new QPushButton(this);
    button->setObjectName(api::toWord(decision) + u"Alike"_s);
    button->setToolTip(
        tr("Lists all requests of this requester for this environment, unless it is production"));
    button->setAutoDefault(false);
    headingBar().addWidget(button);
    addListKey(key, *button);
    connect(button, &QPushButton::clicked, this, [this, decision] { decideAlike(decision); });
    return button;
}

std::vector<api::AccessRequest> InboxPage::alike()
{
    const int selected = panel().view().currentSourceRow();
    if (selected < 0 || selected >= model().rowCount())
        return {};
    const api::AccessRequest &chosen = model().at(selected);
    std::vector<api::AccessRequest> shown;
    for (int row = 0; row < model().rowCount(); ++row) {
        if (model().at(row).requesterId == chosen.requesterId &&
            panel().filter().mapFromSource(model().index(row, 0)).isValid())
            shown.push_back(model().at(row));
    }
    return api::alikeRequests(chosen, shown);
}

void InboxPage::offerAlike()
{
    const std::size_t count = alike().size();
    m_rejectAlike->setText(count > 1 ? tr("Reject %1 alike…").arg(count) : tr("Reject alike…"));
    m_approveAlike->setText(count > 1 ? tr("Approve %1 alike…").arg(count) : tr("Approve alike…"));
    // They keep their place, so that the list does not move with the selection.
    for (QPushButton *button : {m_rejectAlike, m_approveAlike}) {
        button->setEnabled(count > 1);
        button->setVisible(model().rowCount() > 1);
    }
}

void InboxPage::decideAlike(api::Decision decision)
{
    const std::vector<api::AccessRequest> requests = alike();
    if (requests.size() < 2 || isDeciding())
        return;
    auto *dialog = new DecideBatchDialog(session(), requests, decision, projectName(), window());
    connect(dialog, &QDialog::finished, this, [this, dialog] {
        if (const auto voted = dialog->decided(); !voted.empty()) {
            // The new list begins with its first request.
            m_selected.clear();
            detail().clear();
            detail().hide();
            panel().view().selectSourceRow(-1);
            tellAndFollow(voted, noticeOfVotes);
        }
        panel().takeFocus();
        reload();
    });
    openDecision(dialog);
}

client::RequestFilter InboxPage::filter() const
{
    return {.mayDecide = true, .withReviews = m_asksForReviews};
}

void InboxPage::fetch(const client::PageRequest &page)
{
    QObject *context = callContext();
    const auto take = receiving(model(), &api::AccessRequest::isToReview);
    session().requests().list(
        filter(), page, context,
        [this, page, take](client::ApiResult<client::Page<api::AccessRequest>> answer) {
            if (!answer && answer.error().status == 400 && std::exchange(m_asksForReviews, false))
                return fetch(page);
            take(std::move(answer));
        });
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
    offerAlike();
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
    const auto tellOutcome = [this](const client::ApiResult<api::AccessRequest> &answer) {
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
