#include "console/requests/inbox_page.h"

#include "console/requests/batch_text.h"
#include "console/requests/decide/decide_batch_dialog.h"
#include "console/style/icon.h"
#include "shared/api/alike_requests.h"
#include "shared/core/uuid_text.h"
#include "shared/model/permission.h"

#include <QMenu>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

QString idOfView(InboxPage::View view)
{
    return QString::number(static_cast<int>(view));
}

} // namespace

PageInfo InboxPage::pageInfo()
{
    return {.id = u"inbox"_s, .title = tr("Inbox"), .icon = u"inbox"_s, .isMadeAtOnce = true};
}

InboxPage::InboxPage(const PageContext &context, QWidget *parent)
    : RequestListPage(pageInfo(), context, parent),
      m_mayApprove(session().may(model::permissions::secretApprove)),
      m_maySubmit(session().may(model::permissions::secretRequest)),
      m_view(m_mayApprove  ? View::Waiting
             : m_maySubmit ? View::Mine
                           : View::All),
      m_filters(new RequestFilters(session(), this)), m_export(new QPushButton(tr("Export…"), this))
{
    panel().showAsRows(std::bind_front(&InboxModel::rowAt, &model()),
                       tr("Secret, key, person or reason"), 1);
    panel().addAboveRows(*m_filters);
    TableView &list = panel().view();
    list.setAccessibleDescription(tr("A approves, and R rejects. The right arrow key shows each of "
                                     "alike requests. The menu key shows more actions."));
    makeHeading();
    followView();
    connect(m_filters, &RequestFilters::changed, this, [this] { startView(View::All); });
    connect(&panel(), &TablePanel::emptyActionTriggered, this, &InboxPage::submit);
    connect(&list, &TableView::currentSourceRowChanged, this, &InboxPage::notePlace);
    connect(&panel().filter(), &TableFilterModel::rowsChanged, this, &InboxPage::notePlace);
    connect(&panel().filter(), &TableFilterModel::filtersChanged, this, &InboxPage::formSets);
    connect(&list, &TableView::contextMenuWanted, this,
            [this](QMenu *menu) { addSetActions(*menu); });
    connect(&list, &TableView::rowActivated, this, &InboxPage::activateRow);
    connect(&detail(), &RequestDetail::eachWanted, this, &InboxPage::showEach);
    addKey(Qt::Key_Right, [this] { showEach(); });
    addKey(Qt::Key_Left, [this] { foldAgain(); });
    // What was pulled out of a set must not pass with it.
    const auto decideAlike = [this](api::Decision decision) {
        const std::vector<api::AccessRequest> &set = detail().set().requests;
        if (!detail().isSettling())
            decideSeveral(set.empty() ? alike() : set, decision);
    };
    addKey(Qt::SHIFT | Qt::Key_A, [decideAlike] { decideAlike(api::Decision::Approve); });
    addKey(Qt::SHIFT | Qt::Key_R, [decideAlike] { decideAlike(api::Decision::Reject); });
}

void InboxPage::makeHeading()
{
    connect(&heading(), &PageHeading::tabChosen, this, [this](const QString &id) {
        showView(static_cast<View>(id.toInt()));
        // The arrow keys of the tabs lead from view to view.
        if (!heading().tabs().hasFocus())
            takeFocus();
    });
    m_export->setObjectName(u"export"_s);
    m_export->setToolTip(tr("Saves the requests of this list as CSV or JSON lines"));
    headingBar().addWidget(m_export);
    connect(m_export, &QPushButton::clicked, &panel(), &TablePanel::chooseExport);
    if (!m_maySubmit)
        return;
    auto *add = new QPushButton(icon(u"add"_s), tr("New request…"), this);
    add->setObjectName(u"newRequest"_s);
    add->setToolTip(tr("Asks to change or read a secret (Ctrl+N)"));
    headingBar().addWidget(add);
    connect(add, &QPushButton::clicked, this, &InboxPage::submit);
}

void InboxPage::showTabs()
{
    std::vector<HeadingTab> tabs;
    const auto add = [&](View each, bool isOffered, const QString &title, const QString &tip) {
        if (isOffered || each == m_view)
            tabs.push_back({.id = idOfView(each), .title = title, .tip = tip});
    };
    add(View::Waiting, m_mayApprove,
        m_waiting > 0 ? tr("Wai&ting %1").arg(m_waiting) : tr("Wai&ting"),
        tr("Requests that you can decide or review now"));
    add(View::Emergency, m_hasEmergencies, tr("Emergen&cy"),
        tr("Requests that you can approve without votes"));
    add(View::Mine, m_maySubmit || m_mayApprove, tr("M&ine"), tr("Your own requests"));
    add(View::Decided, m_mayApprove, tr("&Decided"),
        tr("Requests that you have approved or rejected"));
    add(View::All, true, tr("All"), tr("All requests that you may see, with filters"));
    heading().setTabs(tabs, idOfView(m_view));
}

void InboxPage::showView(View view)
{
    if (view != m_view)
        startView(view);
}

void InboxPage::startView(View view)
{
    m_view = view;
    m_selected.clear();
    m_apart.clear();
    detail().clear();
    detail().hide();
    model().clear();
    followView();
    startOver();
}

void InboxPage::followView()
{
    const QStringList titles{tr("No requests to decide"), tr("No requests for an emergency"),
                             tr("You have no requests"), tr("You have decided no requests"),
                             tr("No requests")};
    const bool offersNew = m_view == View::Mine && m_maySubmit;
    panel().setEmptyText({.icon = isQueue() ? u"done"_s : u"requests"_s,
                          .title = titles.at(static_cast<int>(m_view)),
                          .detail = offersNew ? tr("Ask to change or read a secret.")
                                              : tr("New requests appear here automatically."),
                          .action = offersNew ? tr("New request…") : QString()});
    m_filters->setVisible(m_view == View::All);
    m_export->setVisible(m_view == View::All);
    showTabs();
}

void InboxPage::offerEmergencies(bool areThere)
{
    m_hasEmergencies = areThere;
    showTabs();
}

void InboxPage::showOwn()
{
    clearFilters();
    m_filters->set({});
    if (m_view != View::All)
        showView(View::Mine);
}

void InboxPage::submit()
{
    openSubmit(new SubmitRequestDialog(session(), store(), window()));
}

void InboxPage::activateRow()
{
    if (!split().showsDetail())
        split().openDetail();
    else if (detail().set().requests.empty())
        detail().reveal();
    else
        showEach();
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
    const int selected = model().rowOf(core::toText(detail().shownId()));
    // Sorting and folding more rows would stop the window. They keep the server's order, with the
    // newest first, as the other views do.
    constexpr int mostSorted = 5000;
    const bool isSorted = isQueue() && model().rowCount() <= mostSorted;
    panel().filter().sort(isSorted ? 0 : -1);
    // Whoever searches wants to see the requests that match.
    const bool hasSets = isSorted && view() == View::Waiting && !panel().filter().isFiltering();
    model().dropSets();
    panel().filter().setFolded(hasSets ? model().formSets(m_apart) : QSet<QString>());
    list.viewport()->update();
    if (selected < 0)
        return;
    const int row = model().firstOfSet(selected);
    list.selectSourceRow(row);
    detail().showSet(model().setAt(row));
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

void InboxPage::open(const QString &argument)
{
    if (argument == "new"_L1)
        return submit();
    if (argument == "waiting"_L1) {
        clearFilters();
        return showView(View::Waiting);
    }
    const auto id = core::uuidFromText(argument);
    if (!id || model().rowOf(core::toText(*id)) < 0) {
        clearFilters();
        m_filters->set(argument);
        startView(View::All);
    }
    if (id)
        showRequest(*id);
}

void InboxPage::showRequest(const QUuid &id)
{
    m_apart.insert(id);
    formSets();
    RequestListPage::showRequest(id);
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
        takeFocus();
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
    if (view() == View::All)
        return m_filters->filter();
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
    const std::vector<api::AccessRequest> before = detail().set().requests;
    const QUuid chosen = detail().shownId();
    formSets();
    // The selected row now stands for a request that the user has not seen in it.
    if (std::ranges::any_of(detail().set().requests,
                            [&](const api::AccessRequest &each) {
                                return each.id != chosen &&
                                       std::ranges::find(before, each.id,
                                                         &api::AccessRequest::id) == before.end();
                            }) &&
        !chosen.isNull())
        detail().settle();
    const QUuid shown = detail().shownId();
    const bool isGone = core::toText(shown) == m_selected && model().rowOf(m_selected) < 0;
    // Only the user's own vote moves on. Otherwise the next key could decide a request that the
    // user has not chosen.
    if (std::exchange(m_hasVoted, false) && isGone && !isDeciding() && !selectNext()) {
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
    return isQueue() && !isFetching() ? mayChangeQueue(events, model().rows())
                                      : mayChangeList(events);
}

bool InboxPage::needsPolling() const
{
    // Who sees a request only for an emergency hears no event of its end.
    return m_hasEmergencies || RequestListPage::needsPolling();
}

void InboxPage::countWaiting()
{
    const auto show = [this](int count) {
        m_waiting = count;
        showTabs();
        Q_EMIT countChanged(count);
    };
    m_counting.cancel();
    if (!m_mayApprove)
        return;
    if (view() == View::Waiting)
        return show(model().rowCount());
    session().requests().list(waiting(), {.limit = largestPage}, m_counting,
                              [show](const auto &answer) {
                                  // The list reports errors, and the next refresh counts again.
                                  if (answer)
                                      show(static_cast<int>(answer->items.size()));
                              });
}

void InboxPage::decided(const api::AccessRequest &request)
{
    if (isQueue() && core::toText(request.id) == m_selected)
        selectNext();
    takeFocus();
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

} // namespace sb::console

#include "moc_inbox_page.cpp"
