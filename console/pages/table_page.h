// Base of pages with one table: heading, paging, saved layout and error messages. Derived classes
// fetch the rows and provide actions.
#pragma once

#include "console/pages/page.h"
#include "console/parts/split.h"
#include "console/session/change_follower.h"
#include "console/session/error_text.h"
#include "console/tables/row_table_model.h"
#include "console/tables/table_panel.h"
#include "shared/client/call_slot.h"
#include "shared/client/typed_response.h"

#include <QVBoxLayout>

namespace sb::console {

/// Returns the callback for a call, begun with `call.start()`, that fetches one page of a list. It
/// collects the rows in `model`, and then passes the next page's cursor to `done`.
template <typename Row>
client::ResponseCallback<client::Page<Row>>
collecting(client::CallSlot &call, RowTableModel<Row> &model,
           const client::ResponseCallback<QString> &done,
           const typename RowTableModel<Row>::IsFirst &isFirst = {})
{
    return call.ending<client::Page<Row>>(
        [&model, done, isFirst](client::ApiResult<client::Page<Row>> response) {
            if (!response)
                return done(client::apiFailure(response));
            model.collect(std::move(response->items), isFirst);
            done(response->nextCursor);
        });
}

class TablePage : public Page
{
    Q_OBJECT

public:
    void refresh() override;
    void refreshAll() override;

    void followChange(const ReceivedEvents & /*events*/) override { m_changes.noteChange(); }

    void takeFocus() override;

    [[nodiscard]] QWidget *detailPart() const override { return m_detailPart; }

    [[nodiscard]] TablePanel &panel() { return *m_panel; }

protected:
    /// Largest page that the server returns.
    static constexpr int largestPage = 1000;

    TablePage(const PageInfo &info, const PageContext &context, QWidget *parent);
    ~TablePage() override;

    /// Clears the user's filters, which could hide the target of a link from another page.
    void clearFilters();

    /// Called once, by the constructor of the derived class. `model` must be a child of the page.
    void showTable(TableModel &model);
    /// Like `showTable`, but shows a list with `detail` beside it. Call `panel().showAsRows`
    /// afterwards.
    void showSplit(TableModel &model, QWidget &detail);
    /// Moves the table's filter and options into the heading. Also restores the saved column
    /// layout, and saves the user's changes to it.
    void showAsTable();

    /// Fetches what the rows refer to, such as names. Called with each refresh, but not for further
    /// pages of the list.
    virtual void fetchRelated() {}

    /// Fetches one page of the list. Implementations start the call with `callContext()` and
    /// `receiving(...)`.
    virtual void fetch(const client::PageRequest &page) = 0;

    [[nodiscard]] QObject *callContext() { return m_call.start(); }

    [[nodiscard]] bool isFetching() const { return m_call.isRunning(); }

    /// Called after `followChange`, once the pause between refreshes has passed.
    virtual void refreshAfterChange() { refresh(); }

    /// Returns a callback that appends a page to the model, or replaces its rows. Rows for which
    /// `isFirst` returns true come before the others.
    template <typename Row>
    client::ResponseCallback<client::Page<Row>>
    receiving(RowTableModel<Row> &model, const typename RowTableModel<Row>::IsFirst &isFirst = {})
    {
        return collecting(m_call, model, showingCollected(), isFirst);
    }

    [[nodiscard]] client::CallSlot &call() { return m_call; }

    /// Returns the `done` callback for `collecting`. It shows the collected rows, after fetching
    /// more pages if needed.
    [[nodiscard]] client::ResponseCallback<QString> showingCollected();

    /// Called after rows have arrived.
    virtual void received() {}

    /// Minimum number of rows to fetch, even if fewer are visible.
    [[nodiscard]] virtual int minRows() const { return 0; }

    /// Cancels the running call and fetches all loaded rows again.
    void reload();
    /// Fetches the list from the first page, after a filter has changed.
    void startOver();

    /// Layout to the right of the heading, for the main actions.
    [[nodiscard]] QHBoxLayout &headingBar() { return heading().actions(); }

    [[nodiscard]] Split &split() { return *m_split; }

    [[nodiscard]] Session &session() const { return m_session; }

    [[nodiscard]] ProfileStore &store() { return m_store; }

private:
    void makePanel(TableModel &model);
    /// Returns the page size for that many rows, up to the largest page.
    [[nodiscard]] static int limitFor(int rows);
    void fail(const client::ApiError &error);
    void forgetProblem();
    /// Replaces all rows with the first `rows` rows of the list.
    void fetchAgain(int rows);
    void fetchMore(int rows);
    /// Runs a refresh that was postponed because a call was running. That call's response may
    /// predate the change, so it isn't enough.
    void refreshIfAsked();

    Session &m_session;
    ProfileStore &m_store;
    TableModel *m_model = nullptr;
    client::CallSlot m_call{this};
    ChangeFollower m_changes{m_session, m_call, [this] { refreshAfterChange(); }};
    /// Null on a page that is only a table.
    Split *m_split = nullptr;
    QWidget *m_detailPart = nullptr;
    TablePanel *m_panel = nullptr;
    QString m_nextCursor;
    bool m_isFurther = false;
    int m_rowsWanted = 0;
    /// Delays the next attempt after a response with Retry-After.
    QTimer m_retry;
    bool m_isRefreshPending = false;
    /// Last reported error. It is not reported again until a call succeeds.
    QString m_lastProblem;
    /// The number of consecutive responses with Retry-After.
    int m_refusals = 0;
};

} // namespace sb::console
