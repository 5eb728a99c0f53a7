#include "console/pages/table_page.h"

#include "console/session/profile_store.h"
#include "console/session/session.h"
#include "console/style/text_style.h"
#include "console/widgets/tab_order.h"

#include <algorithm>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

constexpr int pageSize = 100;

} // namespace

TablePage::TablePage(const PageInfo &info, const PageContext &context, QWidget *parent)
    : Page(info, parent), m_session(context.session), m_store(context.store)
{
    m_retry.setSingleShot(true);
    connect(&m_retry, &QTimer::timeout, this, [this] {
        if (m_session.isSignedIn())
            refreshIfAsked();
    });
    // Drop the retry delay after a login, so that the user sees current data immediately.
    connect(&m_session, &Session::stateChanged, &m_retry, &QTimer::stop);
}

void TablePage::showTable(TableModel &model)
{
    makePanel(model);
    column().addWidget(m_panel, 1);
    column().setContentsMargins(20, spacing::one, 20, 12);
    showAsTable();
}

void TablePage::showAsTable()
{
    heading().setTools(m_panel->takeTools());
    connect(m_panel, &TablePanel::countChanged, &heading(), &PageHeading::setCount);
    const QString view = info().id + u"/table"_s;
    m_panel->view().restoreLayout(m_store.layout(view));
    connect(&m_panel->view(), &TableView::layoutChangedByUser, this,
            [this, view] { m_store.setLayout(view, m_panel->view().saveLayout()); });
}

void TablePage::showSplit(TableModel &model, QWidget &detail)
{
    makePanel(model);
    m_detailPart = &detail;
    layout()->removeWidget(&notices());
    notices().wrapText();
    m_split = new Split(*m_panel, detail, notices(), this);
    column().setContentsMargins(0, 0, 0, 0);
    column().addWidget(m_split, 1);
    connect(m_split, &Split::returned, m_panel, &TablePanel::takeFocus);
    connect(&m_panel->view(), &TableView::clicked, m_split, [this] {
        // Stay in the list while the user is selecting several rows.
        if (m_panel->view().selectedSourceRows().size() <= 1)
            m_split->openDetail();
    });
}

void TablePage::takeFocus()
{
    if (m_split && !m_split->showsList())
        focusFirstIn(*m_detailPart);
    else
        m_panel->takeFocus();
}

void TablePage::makePanel(TableModel &model)
{
    m_model = &model;
    m_panel = new TablePanel(model, info().title, this);
    connect(m_panel, &TablePanel::refreshWanted, this, &TablePage::reload);
    connect(m_panel, &TablePanel::moreWanted, this, &TablePage::fetchMore);
    connect(m_panel, &TablePanel::noticeRaised, this, &Page::noticeRaised);
    connect(&m_call, &client::CallSlot::slowChanged, m_panel, &TablePanel::setSlow);
}

void TablePage::clearFilters()
{
    m_panel->quickFilter().clear();
    m_panel->filter().clearColumnFilters();
}

TablePage::~TablePage()
{
    // Delete the panel first, because it refers to the model, which Qt might otherwise destroy
    // before it.
    delete m_panel;
}

void TablePage::refresh()
{
    m_isRefreshPending = m_call.isRunning() || m_retry.isActive();
    if (!m_isRefreshPending)
        reload();
}

void TablePage::refreshIfAsked()
{
    if (std::exchange(m_isRefreshPending, false))
        refresh();
}

void TablePage::refreshAll()
{
    forgetProblem();
    reload();
}

void TablePage::reload()
{
    // Ask for one more row than before, so that a fully loaded list stays complete when a row is
    // added.
    fetchAgain(m_model->rowCount() + (m_model->hasMore() ? 0 : 1));
}

void TablePage::startOver()
{
    fetchAgain(0);
}

int TablePage::limitFor(int rows)
{
    return std::clamp((rows + pageSize - 1) / pageSize * pageSize, pageSize, largestPage);
}

void TablePage::fetchAgain(int rows)
{
    rows = std::max(rows, minRows());
    m_retry.stop();
    if (m_model->rowCount() == 0)
        m_model->beginLoading();
    m_isFurther = false;
    m_isRefreshPending = false;
    m_rowsWanted = rows;
    m_model->dropCollected();
    fetchRelated();
    fetch({.limit = limitFor(rows)});
}

void TablePage::fetchMore(int rows)
{
    if (m_nextCursor.isEmpty() || m_call.isRunning())
        return;
    m_isFurther = true;
    // Discard any rows that a failed refresh has collected.
    m_model->dropCollected();
    fetch({.limit = rows, .cursor = m_nextCursor});
}

client::ResponseCallback<QString> TablePage::showingCollected()
{
    return [this, isFurther = m_isFurther](const client::ApiResult<QString> &nextCursor) {
        if (!nextCursor)
            return fail(nextCursor.error());
        forgetProblem();
        const int missing = m_rowsWanted - m_model->collectedCount();
        if (!isFurther && missing > 0 && !nextCursor->isEmpty())
            return fetch({.limit = limitFor(missing), .cursor = *nextCursor});
        m_panel->view().keepScrollPositionDuring([&] {
            if (isFurther)
                m_model->appendCollected();
            else
                m_model->showCollected();
            m_nextCursor = *nextCursor;
            m_model->setHasMore(!m_nextCursor.isEmpty());
            received();
        });
        refreshIfAsked();
    };
}

void TablePage::forgetProblem()
{
    m_lastProblem.clear();
    m_refusals = 0;
}

void TablePage::fail(const client::ApiError &error)
{
    m_retry.stop();
    // Calls are cancelled by a login, which then triggers a refresh, so there is nothing to report.
    if (error.kind == client::ApiError::Kind::Cancelled)
        return;
    const QString problem = problemText(error);
    // The offline banner and the login dialog already report these errors once for all pages. The
    // exception is an error with one of the server's own codes, which may concern only this list.
    const bool isReportedElsewhere =
        (error.isServerAway() && error.codeName.isEmpty()) || error.status == 401;
    const std::chrono::seconds timeout(error.error.retryAfterSeconds);
    if (timeout.count() > 0 && !isReportedElsewhere && !m_session.offlineSince()) {
        m_isRefreshPending = true;
        m_retry.start(timeout * ++m_refusals);
    }
    if (m_model->rowCount() > 0 && !isReportedElsewhere && problem != m_lastProblem)
        Q_EMIT noticeRaised(problem);
    m_lastProblem = problem;
    m_model->fail(problem);
}

} // namespace sb::console

#include "moc_table_page.cpp"
