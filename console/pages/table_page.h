// Base of pages with one table: heading, paging, saved layout and error messages. Derived classes
// fetch the rows and provide actions.
#pragma once

#include "console/pages/page.h"
#include "console/session/call_slot.h"
#include "console/session/error_text.h"
#include "console/tables/detail_splitter.h"
#include "console/tables/row_table_model.h"
#include "console/tables/table_panel.h"
#include "shared/client/typed_answer.h"

#include <any>

#include <QSplitter>
#include <QVBoxLayout>

namespace sb::console {

class TablePage : public Page
{
    Q_OBJECT

public:
    void refresh() override;
    void refreshAll() override;

    void takeFocus() override { m_panel->takeFocus(); }

    [[nodiscard]] TablePanel &panel() { return *m_panel; }

protected:
    /// Largest page that the server returns.
    static constexpr int largestPage = 1000;

    TablePage(const PageInfo &info, const PageContext &context, QWidget *parent);
    ~TablePage() override;

    /// Removes the filters of the user, which could hide what another page leads to.
    void clearFilters();

    /// Called once, by the constructor of the derived class. `model` must be a child of the page.
    void showTable(TableModel &model);
    /// Adds a widget below the table with a splitter. The table gets all height that the widget
    /// does not need. Call it after showTable.
    void setDetail(QWidget *detail);

    /// Adds a widget to the right of table and details with a splitter. Call it after showTable. A
    /// widget that was moved elsewhere can be added again.
    void setSide(QWidget *side);

    /// The key presses the button while the list has the focus. The tool tip of the button names
    /// the key.
    void addListKey(const QKeySequence &key, QPushButton &button);
    /// Enter or a double click in the list presses the button.
    void openWith(QPushButton &button);

    /// Fetches what the rows refer to, such as names. Called with each refresh, but not for further
    /// pages of the list.
    virtual void fetchRelated() {}

    /// Starts the call for that page of the list with `callContext()` and `receiving(...)`.
    virtual void fetch(const client::PageRequest &page) = 0;

    [[nodiscard]] QObject *callContext() { return m_call.start(); }

    [[nodiscard]] bool isFetching() const { return m_call.isRunning(); }

    /// Returns the callback that adds a further page to the model or replaces the rows. Rows for
    /// which `isFirst` holds come before the others.
    template <typename Row>
    client::PeopleCallback<client::Page<Row>>
    receiving(RowTableModel<Row> &model,
              const std::type_identity_t<std::function<bool(const Row &)>> &isFirst = {})
    {
        const bool isFurther = m_isFurther;
        return m_call.ending<client::Page<Row>>([this, &model, isFurther, isFirst](
                                                    client::ApiResult<client::Page<Row>> answer) {
            if (!answer)
                return fail(answer.error());
            forgetProblem();
            if (isFurther) {
                model.appendRows(std::move(answer->items));
            } else {
                auto &coming = comingRows<Row>();
                std::move(answer->items.begin(), answer->items.end(), std::back_inserter(coming));
                const int missing = m_rowsWanted - static_cast<int>(coming.size());
                if (missing > 0 && !answer->nextCursor.isEmpty())
                    return fetch({.limit = limitFor(missing), .cursor = answer->nextCursor});
                if (isFirst)
                    std::stable_partition(coming.begin(), coming.end(), isFirst);
                model.setRows(std::exchange(coming, {}));
                if (model.rowCount() <= largestPage)
                    m_rest.stop();
            }
            m_nextCursor = answer->nextCursor;
            model.setHasMore(!m_nextCursor.isEmpty());
            received();
            refreshIfAsked();
        });
    }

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

    [[nodiscard]] Session &session() { return m_session; }

    [[nodiscard]] ProfileStore &store() { return m_store; }

private:
    /// Rows collected from several pages, to be shown together.
    template <typename Row> std::vector<Row> &comingRows()
    {
        if (!m_comingRows.has_value())
            m_comingRows = std::vector<Row>();
        return *std::any_cast<std::vector<Row>>(&m_comingRows);
    }

    /// Returns the page size for that many rows, up to the largest page.
    [[nodiscard]] static int limitFor(int rows);
    void fail(const client::ApiError &error);
    void forgetProblem();
    /// Replaces all rows with the first `rows` rows of the list.
    void fetchAgain(int rows);
    void fetchMore(int rows);
    /// Repeats a refresh that was requested during a call, because that call's reply may be older
    /// than the change.
    void refreshIfAsked();

    Session &m_session;
    ProfileStore &m_store;
    TableModel *m_model = nullptr;
    CallSlot m_call{this};
    DetailSplitter *m_splitter;
    QSplitter *m_across = nullptr;
    TablePanel *m_panel = nullptr;
    QString m_nextCursor;
    bool m_isFurther = false;
    int m_rowsWanted = 0;
    std::any m_comingRows;
    /// Pause between refreshes of a long list, and after a reply with Retry-After.
    QTimer m_rest;
    bool m_isAskedAgain = false;
    /// Last reported error. It is not reported again until a call succeeds.
    QString m_lastProblem;
    /// Consecutive replies with Retry-After.
    int m_refusals = 0;
};

} // namespace sb::console
