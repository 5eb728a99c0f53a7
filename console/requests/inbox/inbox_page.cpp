#include "console/requests/inbox/inbox_page.h"

#include "console/style/icon.h"
#include "console/style/time_text.h"
#include "console/widgets/button_key.h"
#include "shared/core/uuid_text.h"
#include "shared/model/permission.h"

#include <algorithm>

#include <QMenu>
#include <QScopedValueRollback>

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
    : TablePage(pageInfo(), context, parent), m_names(context.session),
      m_model(*new InboxModel(std::cref(m_names), this)),
      m_detail(new RequestDetail(context.session, std::cref(m_names), this)),
      m_actions(context, *this, *m_detail, std::cref(m_names)),
      m_mayApprove(session().may(model::permissions::secretApprove)),
      m_maySubmit(session().may(model::permissions::secretRequest)),
      m_view(m_mayApprove  ? View::Waiting
             : m_maySubmit ? View::Mine
                           : View::All),
      m_filters(new RequestFilters(session(), this)), m_export(new QPushButton(tr("Export…"), this))
{
    showSplit(m_model, *m_detail);
    panel().setRowName(tr("request"), tr("requests"));
    m_detail->hide();
    panel().showAsRows(std::bind_front(&InboxModel::rowAt, &m_model),
                       tr("Secret, key, person or reason"), 1);
    panel().addAboveRows(*m_filters);
    panel().view().setAccessibleDescription(
        tr("Press A to approve or R to reject. Press the right arrow key to expand a group of "
           "similar requests, or the menu key for more actions."));
    makeHeading();
    followView();
    connectList();
    connectDetail();
    addKeys();
}

void InboxPage::connectList()
{
    const TableView &list = panel().view();
    connect(&list, &TableView::currentSourceRowChanged, this, &InboxPage::rowChosen);
    connect(&panel().filter(), &TableFilterModel::rowsChanged, this, [this] {
        const int row = shownRow();
        if (m_detail->isHidden() && row >= 0)
            panel().view().selectSourceRow(row);
    });
    connect(m_filters, &RequestFilters::changed, this, [this] { startView(View::All); });
    connect(&panel(), &TablePanel::emptyActionTriggered, this, &InboxPage::submit);
    connect(&list, &TableView::currentSourceRowChanged, this, &InboxPage::noteSelection);
    connect(&panel().filter(), &TableFilterModel::rowsChanged, this, &InboxPage::noteSelection);
    connect(&panel().filter(), &TableFilterModel::filtersChanged, this, &InboxPage::formBatches);
    connect(&list, &TableView::contextMenuWanted, this, [this](QMenu *menu) {
        m_actions.fillMenu(*menu);
        addBatchActions(*menu);
    });
    connect(&list, &TableView::rowActivated, this, &InboxPage::activateRow);
}

void InboxPage::connectDetail()
{
    connect(m_detail, &RequestDetail::noticeRaised, this, &Page::showNotice);
    connect(m_detail, &RequestDetail::otherWanted, this, [this](const QUuid &id) {
        // A pending undo is usually a set itself.
        if (m_detail->request().set.value_or(api::RequestSet()).openUndoId == id)
            showLinked(id);
        else
            showRequest(id);
    });
    connect(m_detail, &RequestDetail::rendered, this, &InboxPage::followLink, Qt::QueuedConnection);
    connect(&m_names, &NameDirectory::changed, this, [this] {
        m_model.refreshTexts();
        m_detail->refreshNames();
    });
    connect(&panel(), &TablePanel::refreshWanted, m_detail, &RequestDetail::refresh);
    connect(&m_actions, &RequestActions::changed, this, &InboxPage::reload);
    connect(&m_actions, &RequestActions::sent, this, &InboxPage::showSent);
    connect(&m_actions, &RequestActions::decided, this, &InboxPage::decided);
    connect(&m_actions, &RequestActions::decidedSeveral, this, [this] { m_hasVoted = true; });
    connect(&m_actions, &RequestActions::eachWanted, this, &InboxPage::showEach);
}

void InboxPage::addKeys()
{
    m_actions.addKeysTo(panel().view());
    m_actions.addKeysTo(*m_detail);
    // Only the list gets these shortcuts, because the detail pane uses the arrow keys to scroll.
    addKeyTo(panel().view(), Qt::Key_Right, [this] { showEach(); });
    addKeyTo(panel().view(), Qt::Key_Left, [this] { foldAgain(); });
}

void InboxPage::makeHeading()
{
    connect(&heading(), &PageHeading::tabChosen, this, [this](const QString &id) {
        showView(static_cast<View>(id.toInt()));
        // Leave the focus on the tabs while the user moves between them with the arrow keys.
        if (!heading().tabs().hasFocus())
            takeFocus();
    });
    m_export->setObjectName(u"export"_s);
    m_export->setToolTip(tr("Save this list of requests as CSV or JSON lines"));
    headingBar().addWidget(m_export);
    connect(m_export, &QPushButton::clicked, this, &InboxPage::exportRows);
    if (!m_maySubmit)
        return;
    auto *add = new QPushButton(icon(u"add"_s), tr("New request…"), this);
    add->setObjectName(u"newRequest"_s);
    add->setToolTip(tr("Request to change or read a secret (Ctrl+N)"));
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
        tr("Requests you can vote on or review now"));
    add(View::Emergency, m_hasEmergencies, tr("Emergen&cy"),
        tr("Requests you can give emergency approval for"));
    add(View::Mine, m_maySubmit || m_mayApprove, tr("M&ine"), tr("Your own requests"));
    add(View::Decided, m_mayApprove, tr("&Decided"),
        tr("Requests you have approved, rejected or reviewed"));
    add(View::All, true, tr("All"), tr("All requests you can see, with filters"));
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
    m_counting.cancel();
    m_selected.clear();
    m_apart.clear();
    m_openedMember = QUuid();
    m_listsMembers = false;
    m_isExportDue = false;
    m_foldsSets = true;
    m_detail->clear();
    m_detail->hide();
    m_model.clear();
    followView();
    startOver();
}

void InboxPage::followView()
{
    const QStringList titles{tr("No requests are waiting for you"),
                             tr("No requests are eligible for emergency approval"),
                             tr("You have no requests"), tr("You have not voted on any requests"),
                             tr("No requests")};
    const bool offersNew = m_view == View::Mine && m_maySubmit;
    const QString hint =
        m_hasEmergencies && m_view != View::Emergency
            ? tr("See “Emergency” for requests that you can give emergency approval for.")
            : tr("New requests will appear here automatically.");
    panel().setEmptyText(
        {.icon = isQueue() ? u"done"_s : u"requests"_s,
         .title = titles.at(static_cast<int>(m_view)),
         .detail = offersNew ? tr("Create a request to change or read a secret.") : hint,
         .action = offersNew ? tr("New request…") : QString()});
    m_filters->setVisible(m_view == View::All);
    m_export->setVisible(m_view == View::All);
    showTabs();
}

void InboxPage::showSent(const api::AccessRequest &request)
{
    if (!isVisible())
        Q_EMIT pageWanted(info().id, {});
    clearFilters();
    m_filters->set({});
    if (m_view != View::All)
        showView(View::Mine);
    m_detail->show();
    m_openedMember = QUuid();
    m_detail->setRequest(request);
    // The row may not be in the list yet, in which case it's selected when it arrives.
    panel().view().selectSourceRow(m_model.rowFor(request));
    split().openDetail();
    takeFocus();
}

void InboxPage::submit()
{
    openSubmit(new SubmitRequestDialog(session(), store(), window()));
}

void InboxPage::activateRow()
{
    if (!split().showsDetail())
        split().openDetail();
    else if (m_detail->batch().requests.empty())
        m_actions.trigger(u"reveal"_s);
    else
        showEach();
}

void InboxPage::addBatchActions(QMenu &menu)
{
    if (!m_apart.isEmpty() || m_listsMembers)
        menu.addAction(tr("Group sets and similar requests\tLeft"), this, &InboxPage::foldAgain);
}

int InboxPage::shownRow() const
{
    const int row = m_model.rowFor(m_detail->request());
    return row >= 0 && m_model.isSet(row) && m_detail->shownId() == m_openedMember ? -1 : row;
}

void InboxPage::formBatches()
{
    TableView &list = panel().view();
    const int selected = shownRow();
    // Sorting and grouping more rows than this would freeze the window. Longer lists keep the
    // server's newest-first order, like the other views.
    constexpr int mostSorted = 5000;
    const bool isSorted = isQueue() && m_model.rowCount() <= mostSorted;
    panel().filter().sort(isSorted ? 0 : -1);
    // A search must find each request, so it needs the members of any sets.
    const bool isSearch = panel().filter().isFiltering();
    const bool foldsSets = !m_listsMembers && (!isSearch || (m_foldsSets && !m_model.hasSets()));
    if (std::exchange(m_foldsSets, foldsSets) != foldsSets)
        QMetaObject::invokeMethod(
            this, [this] { reload(); }, Qt::QueuedConnection);
    m_model.dropBatches();
    panel().filter().setFolded(view() == View::Waiting && isSorted && !isSearch
                                   ? m_model.formBatches(m_apart)
                                   : QSet<QString>());
    list.viewport()->update();
    if (selected < 0)
        return;
    const int row = m_model.firstOfBatch(selected);
    list.selectSourceRow(row);
    m_detail->showBatch(m_model.batchAt(row));
}

void InboxPage::showEach()
{
    m_listsMembers = m_listsMembers || m_detail->isSet();
    for (const api::AccessRequest &request : m_detail->batch().requests)
        m_apart.insert(request.id);
    formBatches();
    takeFocus();
}

void InboxPage::foldAgain()
{
    m_apart.clear();
    m_openedMember = QUuid();
    m_listsMembers = false;
    formBatches();
}

void InboxPage::exportRows()
{
    // An export has one line for each request.
    m_isExportDue = m_model.hasSets();
    if (!m_isExportDue)
        return panel().chooseExport();
    m_listsMembers = true;
    formBatches();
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
    if (!id)
        return showAll(argument);
    // We only learn whether the request belongs to a listed set once it has loaded.
    if (m_model.rowOf(core::toText(*id)) < 0 && !m_model.hasSets())
        showAll({});
    showLinked(*id);
}

void InboxPage::showAll(const QString &filters)
{
    clearFilters();
    m_filters->set(filters);
    startView(View::All);
}

void InboxPage::showLinked(const QUuid &id)
{
    showRequest(id);
    m_openedMember = QUuid();
    m_linked = id;
    if (shownRow() >= 0)
        followLink();
}

void InboxPage::followLink()
{
    const QUuid id = m_linked;
    if (id.isNull() || m_detail->shownId() != id || (shownRow() < 0 && !m_detail->hasArrived()))
        return;
    m_linked = QUuid();
    if (const int row = shownRow(); row >= 0) {
        panel().view().selectSourceRow(row);
        rowChosen(row);
    } else if (view() != View::All) {
        showAll({});
        showLinked(id);
    }
}

void InboxPage::showRequest(const QUuid &id)
{
    m_apart.insert(id);
    formBatches();
    m_openedMember = id;
    int row = m_model.rowOf(core::toText(id));
    if (row >= 0 && m_model.isSet(row))
        row = -1;
    if (row >= 0 && !panel().filter().mapFromSource(m_model.index(row, 0)).isValid())
        clearFilters();
    if (row < 0) {
        m_detail->showId(id);
    } else {
        m_detail->clear();
        m_detail->setRequest(m_model.at(row), m_model.batchAt(row));
    }
    m_detail->show();
    panel().view().selectSourceRow(row);
    split().openDetail();
}

void InboxPage::rowChosen(int row)
{
    // Keep showing a request that has left the list, but hide one that a filter excludes. The check
    // is deferred, because a row that is being removed is still in the model.
    if (row < 0)
        return QTimer::singleShot(0, this, [this] {
            if (panel().view().currentSourceRow() < 0 && shownRow() >= 0 &&
                m_linked != m_detail->shownId())
                m_detail->hide();
        });
    m_openedMember = QUuid();
    m_detail->show();
    m_detail->setRequest(m_model.at(row), m_model.batchAt(row));
}

client::RequestFilter InboxPage::waiting() const
{
    return {.mayDecide = true, .withReviews = true, .withSummary = true, .foldsSets = true};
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

void InboxPage::refresh()
{
    m_mayHaveEmergencies = true;
    TablePage::refresh();
    if (!isHidden())
        m_detail->refresh();
}

void InboxPage::refreshAll()
{
    m_mayHaveEmergencies = true;
    TablePage::refreshAll();
    m_detail->refresh();
}

void InboxPage::followChange(const ReceivedEvents &events)
{
    m_mayHaveEmergencies = m_mayHaveEmergencies || mayAddEmergency(events);
    bool isStale = m_waitingList.noteEvents(events);
    // While a call is running, we don't know which rows it will return, so treat any event that
    // could change a list as relevant.
    if (!isStale && !usesWaitingList())
        isStale = isQueue() && !isFetching() ? mayChangeQueue(events, m_model.rows())
                                             : mayChangeList(events);
    if (isStale)
        TablePage::followChange(events);
    if (!isHidden())
        m_detail->followChange(events);
}

void InboxPage::refreshAfterChange()
{
    const QScopedValueRollback following(m_isFollowingEvents, true);
    TablePage::refresh();
}

bool InboxPage::needsPolling() const
{
    const auto changes = [now = currentTime()](const api::AccessRequest &request) {
        return changesUnheard(request, now);
    };
    // A user who can only see a request as an emergency approver receives no event when it ends, so
    // we must poll.
    return m_hasEmergencies || std::ranges::any_of(m_model.rows(), changes) ||
           (!m_detail->shownId().isNull() && changes(m_detail->request()));
}

void InboxPage::fetch(const client::PageRequest &page)
{
    const auto waitsForUser = [this](const api::AccessRequest &request) {
        return view() != View::Waiting && request.isReadyToReveal() &&
               request.requesterId == session().user().id;
    };
    client::RequestFilter wanted = filter();
    wanted.withSummary = true;
    wanted.foldsSets = m_foldsSets;
    QObject *context = callContext();
    const auto done = [this, foldsSets = m_foldsSets, take = receiving(m_model, waitsForUser)](
                          client::ApiResult<WaitingList::Rows> response) {
        if (response)
            m_model.setFoldsSets(foldsSets);
        take(std::move(response));
    };
    if (page.cursor.isEmpty() && !m_isFollowingEvents)
        m_waitingList.invalidate();
    if (usesWaitingList())
        m_waitingList.fetch(wanted, page, context, done);
    else
        session().requests().list(wanted, page, context, done);
}

void InboxPage::received()
{
    const std::vector<api::AccessRequest> before = m_detail->batch().requests;
    const QUuid chosen = m_detail->shownId();
    formBatches();
    // Briefly disable the decisions if the selected batch now includes a request that the user
    // hasn't seen in it.
    if (std::ranges::any_of(m_detail->batch().requests,
                            [&](const api::AccessRequest &each) {
                                return each.id != chosen &&
                                       !std::ranges::contains(before, each.id,
                                                              &api::AccessRequest::id);
                            }) &&
        !chosen.isNull())
        m_actions.settle();
    const QUuid shown = m_detail->shownId();
    const bool isGone =
        core::toText(shown) == m_selected && m_model.rowFor(m_detail->request()) < 0;
    // Only advance after the user's own vote. Otherwise, the next key press could decide a request
    // that they didn't choose.
    if (std::exchange(m_hasVoted, false) && isGone && !m_actions.isDeciding() && !selectNext()) {
        // Hide the detail pane, which would only describe one of the decided requests.
        m_detail->clear();
        m_detail->hide();
    }
    QSet<QUuid> projects;
    for (const api::AccessRequest &request : m_model.rows()) {
        if (request.projectId && !request.projectId->isNull())
            projects.insert(*request.projectId);
    }
    m_names.learn(NameDirectory::Kind::Projects, projects);
    keepSelection();
    checkForEmergencies();
    countWaiting();
    if (!m_model.hasSets() && std::exchange(m_isExportDue, false) && isVisible())
        panel().chooseExport();
}

void InboxPage::keepSelection()
{
    const int row = shownRow();
    // Don't update the detail pane while another page is shown. Opening this page refreshes it.
    if (row >= 0) {
        panel().view().selectSourceRow(row);
        if (!isHidden())
            m_detail->setRequest(m_model.at(row), m_model.batchAt(row));
    } else if (m_detail->shownId().isNull()) {
        if (panel().filter().rowCount() > 0)
            panel().view().setCurrentIndex(panel().filter().index(0, 0));
    } else if (const api::AccessRequest &shown = m_detail->request();
               !isHidden() && (shown.mayDecide || shown.mayUseEmergency.value_or(false))) {
        // The request may have ended, and a user who can only see it as an emergency approver
        // receives no event for that.
        m_detail->refresh();
    }
}

void InboxPage::checkForEmergencies()
{
    if (!isVisible() || !m_mayHaveEmergencies || m_emergencyCall.isRunning())
        return;
    m_mayHaveEmergencies = false;
    session().requests().list(
        {.mayUseEmergency = true}, {.limit = 1}, m_emergencyCall, [this](const auto &response) {
            // On an error, just try again at the next refresh. The list's own call reports errors.
            m_mayHaveEmergencies = m_mayHaveEmergencies || !response || !response->items.empty();
            if (response) {
                m_hasEmergencies = !response->items.empty();
                followView();
            }
        });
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
    if (usesWaitingList())
        return show(m_model.rowCount());
    QObject *context = m_counting.start();
    m_waitingList.fetch(waiting(), {.limit = largestPage}, context,
                        m_counting.ending<WaitingList::Rows>([show](const auto &response) {
                            // Ignore errors: the list's own call reports them, and the next refresh
                            // counts again.
                            if (response)
                                show(static_cast<int>(response->items.size()));
                        }));
}

void InboxPage::decided(const api::AccessRequest &request)
{
    if (isQueue() && core::toText(request.id) == m_selected)
        selectNext();
    takeFocus();
}

void InboxPage::noteSelection()
{
    const QModelIndex current = panel().view().currentIndex();
    if (!current.isValid())
        return;
    m_selected = current.data(TableModel::IdRole).toString();
    m_selectedRow = current.row();
}

bool InboxPage::selectNext()
{
    const TableFilterModel &shown = panel().filter();
    const bool isListed = m_model.rowOf(std::exchange(m_selected, {})) >= 0;
    const int below = isListed ? m_selectedRow + 1 : m_selectedRow;
    // Fall back to the row above if there is none below.
    const int next =
        below < shown.rowCount() ? below : std::min(m_selectedRow, shown.rowCount()) - 1;
    if (next < 0)
        return false;
    panel().view().selectSourceRow(shown.mapToSource(shown.index(next, 0)).row());
    return true;
}

} // namespace sb::console

#include "moc_inbox_page.cpp"
