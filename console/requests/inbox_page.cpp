#include "console/requests/inbox_page.h"

#include "console/requests/batch_text.h"
#include "console/requests/decide/decide_batch_dialog.h"
#include "console/requests/inbox_delegate.h"
#include "console/requests/timeline_text.h"
#include "shared/api/alike_requests.h"
#include "shared/core/uuid_text.h"
#include "shared/model/permission.h"

#include <QMenu>

namespace sb::console {

using namespace Qt::StringLiterals;

PageInfo InboxPage::pageInfo()
{
    return {.id = u"inbox"_s,
            .title = tr("Inbox"),
            .icon = u"inbox"_s,
            .permission = model::permissions::secretApprove,
            .isMadeAtOnce = true};
}

InboxPage::InboxPage(const PageContext &context, QWidget *parent)
    : RequestListPage(
          pageInfo(), context,
          [](const NameOf &projectName, QObject *owner) {
              return new InboxModel(projectName, owner);
          },
          parent),
      m_rows(static_cast<InboxModel &>(model())), m_views(new QTabBar(this))
{
    TableView &list = panel().view();
    new InboxDelegate(m_rows, list);
    list.setAccessibleDescription(tr("A approves, and R rejects. The right arrow key shows each of "
                                     "alike requests. The menu key shows more actions."));
    panel().hideOptions();
    // The longest row and the request both have room then.
    constexpr int charactersOfBoth = 220;
    splitter().placeBesideFrom(fontMetrics().averageCharWidth() * charactersOfBoth);
    makeViews();
    connect(&list, &TableView::currentSourceRowChanged, this, &InboxPage::notePlace);
    connect(&panel().filter(), &TableFilterModel::rowsChanged, this, &InboxPage::notePlace);
    connect(&panel().filter(), &TableFilterModel::filtersChanged, this, &InboxPage::formSets);
    connect(&list, &TableView::contextMenuWanted, this,
            [this](QMenu *menu) { addSetActions(*menu); });
    connect(&list, &TableView::rowActivated, this, &InboxPage::showEach);
    connect(&detail(), &RequestDetail::eachWanted, this, &InboxPage::showEach);
    addKey(Qt::Key_Right, [this] { showEach(); });
    addKey(Qt::Key_Left, [this] { foldAgain(); });
    // What was pulled out of a set must not pass with it.
    const auto decideAlike = [this](api::Decision decision) {
        const std::vector<api::AccessRequest> &set = detail().set().requests;
        decideSeveral(set.empty() ? alike() : set, decision);
    };
    addKey(Qt::SHIFT | Qt::Key_A, [decideAlike] { decideAlike(api::Decision::Approve); });
    addKey(Qt::SHIFT | Qt::Key_R, [decideAlike] { decideAlike(api::Decision::Reject); });
}

void InboxPage::makeViews()
{
    m_views->setObjectName(u"views"_s);
    m_views->setAccessibleName(tr("Views of the inbox"));
    m_views->setExpanding(false);
    m_views->setUsesScrollButtons(false);
    for (const auto &[title, tip] :
         {std::pair(tr("Wai&ting"), tr("Requests that you can decide or review now")),
          std::pair(tr("Emergen&cy"), tr("Requests that you can approve without votes")),
          std::pair(tr("M&ine"), tr("Your own requests")),
          std::pair(tr("&Decided"), tr("Requests that you have approved or rejected"))})
        m_views->setTabToolTip(m_views->addTab(title), tip);
    offerEmergencies(false);
    panel().bar().insertWidget(0, m_views);
    followView();
    connect(m_views, &QTabBar::currentChanged, this, [this] {
        m_selected.clear();
        m_apart.clear();
        detail().clear();
        detail().hide();
        m_rows.clear();
        followView();
        startOver();
        // The arrow keys of the tabs lead from view to view.
        if (!m_views->hasFocus())
            takeFocus();
    });
}

void InboxPage::followView()
{
    const QStringList titles{tr("No requests to decide"), tr("No requests for an emergency"),
                             tr("You have no requests"), tr("You have decided no requests")};
    panel().setEmptyText({.icon = isQueue() ? u"done"_s : u"requests"_s,
                          .title = titles.at(m_views->currentIndex()),
                          .detail = tr("New requests appear here automatically.")});
}

void InboxPage::offerEmergencies(bool areThere)
{
    const auto tab = static_cast<int>(View::Emergency);
    const bool isOffered = areThere || view() == View::Emergency;
    if (m_views->isTabVisible(tab) == isOffered)
        return;
    m_views->setTabVisible(tab, isOffered);
    // Qt does not tell the layout that the tabs need another width.
    m_views->updateGeometry();
}

void InboxPage::addSetActions(QMenu &menu)
{
    if (!detail().set().requests.empty())
        menu.addAction(tr("Show each request\tRight"), this, &InboxPage::showEach);
    if (!m_apart.isEmpty())
        menu.addAction(tr("Group alike requests\tLeft"), this, &InboxPage::foldAgain);
    const std::vector<api::AccessRequest> all = alike();
    if (all.size() <= std::max<std::size_t>(1, detail().set().requests.size()))
        return;
    const auto withKey = [this](const QString &text, const QString &key) {
        return detail().set().requests.empty() ? QString(text + u'\t' + key) : text;
    };
    menu.addAction(
        withKey(tr("Approve all %1 for this environment…").arg(all.size()), tr("Shift+A")), this,
        [this, all] { decideSeveral(all, api::Decision::Approve); });
    menu.addAction(
        withKey(tr("Reject all %1 for this environment…").arg(all.size()), tr("Shift+R")), this,
        [this, all] { decideSeveral(all, api::Decision::Reject); });
}

void InboxPage::formSets()
{
    TableView &list = panel().view();
    const int selected = m_rows.rowOf(core::toText(detail().shownId()));
    // Sorting and folding more rows would stop the window. They keep the server's order, with the
    // newest first, as the other views do.
    constexpr int mostSorted = 5000;
    const bool isSorted = isQueue() && m_rows.rowCount() <= mostSorted;
    panel().filter().sort(isSorted ? 0 : -1);
    // Whoever searches wants to see the requests that match.
    const bool hasSets = isSorted && view() == View::Waiting && !panel().filter().isFiltering();
    m_rows.dropSets();
    panel().filter().setFolded(hasSets ? m_rows.formSets(m_apart) : QSet<QString>());
    list.viewport()->update();
    if (selected < 0)
        return;
    const int row = m_rows.firstOfSet(selected);
    list.selectSourceRow(row);
    detail().showSet(setAt(row));
}

void InboxPage::showEach()
{
    for (const api::AccessRequest &request : detail().set().requests)
        m_apart.insert(request.id);
    formSets();
    takeFocus();
}

void InboxPage::foldAgain()
{
    m_apart.clear();
    formSets();
}

void InboxPage::open(const QString &requestId)
{
    m_apart.insert(QUuid(requestId));
    formSets();
    RequestListPage::open(requestId);
}

std::vector<api::AccessRequest> InboxPage::alike()
{
    const int selected = panel().view().currentSourceRow();
    if (selected < 0 || selected >= model().rowCount())
        return {};
    const api::AccessRequest &chosen = model().at(selected);
    std::vector<api::AccessRequest> shown;
    for (int row = 0; row < model().rowCount(); ++row) {
        if (model().at(row).requesterId == chosen.requesterId && panel().filter().matches(row))
            shown.push_back(model().at(row));
    }
    return api::alikeRequests(chosen, shown);
}

void InboxPage::decide(const api::AccessRequest &request, DecideRequestDialog::Decision decision)
{
    const RequestSet &set = detail().set();
    if (set.requests.empty() || set.requests.front().id != request.id)
        return RequestListPage::decide(request, decision);
    decideSeveral(set.requests, decision == DecideRequestDialog::Decision::Approve
                                    ? api::Decision::Approve
                                    : api::Decision::Reject);
}

void InboxPage::decideSeveral(const std::vector<api::AccessRequest> &requests,
                              api::Decision decision)
{
    if (requests.size() < 2 || isDeciding())
        return;
    auto *dialog = new DecideBatchDialog(session(), requests, decision, projectName(), window());
    connect(dialog, &QDialog::finished, this, [this, dialog] {
        const auto voted = dialog->decided();
        m_hasVoted = !voted.empty();
        if (m_hasVoted)
            tellAndFollow(voted, noticeOfVotes);
        panel().takeFocus();
        reload();
        detail().refresh();
    });
    openDecision(dialog);
}

client::RequestFilter InboxPage::waiting() const
{
    return {.mayDecide = true, .withReviews = m_asksForReviews};
}

client::RequestFilter InboxPage::filter() const
{
    if (view() == View::Waiting)
        return waiting();
    return {.requesterId = view() == View::Mine ? core::toText(session().user().id) : QString(),
            .decidedByMe = view() == View::Decided,
            .mayUseEmergency = view() == View::Emergency};
}

void InboxPage::fetch(const client::PageRequest &page)
{
    if (view() != View::Waiting)
        return RequestListPage::fetch(page);
    QObject *context = callContext();
    const auto take = receiving(model());
    fetchRows(page, context, [this, page, take](client::ApiResult<Requests> answer) {
        if (!answer && answer.error().status == 400 && std::exchange(m_asksForReviews, false))
            return fetch(page);
        take(std::move(answer));
    });
}

void InboxPage::received()
{
    formSets();
    const QUuid shown = detail().shownId();
    const bool isGone = core::toText(shown) == m_selected && model().rowOf(m_selected) < 0;
    const bool hasVoted = std::exchange(m_hasVoted, false);
    // An open dialog tells it, and stays with its request.
    if (isGone && !isDeciding() && selectNext()) {
        // A key or click that was meant for the other request decides nothing.
        if (!hasVoted) {
            detail().settle();
            tellWhyGone(shown);
        }
    } else if (isGone && hasVoted) {
        // The details would tell of only one of them.
        detail().clear();
        detail().hide();
    }
    RequestListPage::received();
    countWaiting();
}

bool InboxPage::mayChangeRows(const HeardEvents &events) const
{
    // A running call may bring other rows.
    return isQueue() && !isFetching() ? mayChangeQueue(events, m_rows.rows())
                                      : mayChangeList(events);
}

void InboxPage::countWaiting()
{
    m_counting.cancel();
    if (view() == View::Waiting)
        return Q_EMIT countChanged(model().rowCount());
    QObject *context = m_counting.start();
    session().requests().list(
        waiting(), {.limit = largestPage}, context,
        m_counting.ending<Requests>([this](const client::ApiResult<Requests> &answer) {
            // The list reports errors, and the next refresh counts again.
            if (answer)
                Q_EMIT countChanged(static_cast<int>(answer->items.size()));
        }));
}

void InboxPage::decided(const api::AccessRequest &request)
{
    if (isQueue() && core::toText(request.id) == m_selected)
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
                       .arg(oneLine(answer->shownName().left(160)), outcomeText(*answer))},
                  Notice::Stay::AWhile);
    };
    QObject *context = m_gone.start();
    session().requests().get(id, context, m_gone.ending<api::AccessRequest>(tellOutcome));
}

} // namespace sb::console

#include "moc_inbox_page.cpp"
