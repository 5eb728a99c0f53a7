// The audit trail page, with all of the API's filters, saved searches, related events and export to
// a file.
#pragma once

#include "console/audit/audit_content.h"
#include "console/audit/audit_export.h"
#include "console/audit/audit_filter_bar.h"
#include "console/pages/record_page.h"
#include "console/session/saved_searches.h"

#include <QPointer>

namespace sb::console {

/// Returns the dialog that saves a search. `words` is the search's free text, which can't be saved.
[[nodiscard]] QDialog *saveAuditSearch(SavedSearches searches, const client::AuditFilter &filter,
                                       const QString &words, QWidget *parent);

class AuditPage final : public RecordPage<AuditRow>
{
    Q_OBJECT

public:
    AuditPage(const PageInfo &info, const PageContext &context, QWidget *parent);

    /// Shows all events with that correlation id.
    void open(const QString &correlationId) override;
    void search(const client::AuditFilter &filter);
    /// Exports all events that match the search, including those that the list hasn't loaded yet.
    void exportTo(const QString &path);

Q_SIGNALS:
    void exported(int events, const QString &problem);

protected:
    void received() override;

    /// Hides the event's own ID. People usually look for the correlation ID, and would confuse the
    /// two.
    [[nodiscard]] QString shownId(int) const override { return {}; }

private:
    using RowsDone = client::ResponseCallback<client::Page<AuditRow>>;

    Record<AuditRow> record();
    std::vector<RecordAction<AuditRow>> rowActions();
    /// Fetches events until there are enough to fill the `wanted` page with complete rows. `known`
    /// holds the events fetched so far.
    void fetchRows(const client::PageRequest &wanted, QObject *caller, const RowsDone &done,
                   const client::Page<api::AuditEvent> &known);
    [[nodiscard]] Callback linkOfName(const api::AuditName &name, const QString &text);
    [[nodiscard]] std::vector<Action> linksOfEvent(const api::AuditEvent &event, bool isInRun);
    /// Fills the Options menu with the “Hide job steps” toggle and the saved searches.
    void offerOptions(QMenu &menu);
    /// Whether job steps may be hidden under the current filter. They may not if it names an actor,
    /// action, object, request or secret, because the user then wants every matching event. The
    /// exception is a search for who read a value: an agent that fetches a value in order to write
    /// it doesn't count as a reader.
    [[nodiscard]] bool mayHideSteps() const;
    [[nodiscard]] client::AuditFilter listedFilter() const;
    /// Applies the filter bar's filter to the list, and reloads the list if the filter has changed.
    void applyFilter();
    void showEmptyText();
    /// Adds searches for similar events to the row's context menu.
    void offerSearches(QMenu *menu, int row);
    void cancelExport();

    SavedSearches m_searches;
    AuditFilterBar *m_filter;
    /// The filter that the list currently shows.
    client::AuditFilter m_applied;
    bool m_hidesSteps = true;
    bool m_showsAllFacts = false;
    QPointer<AuditExport> m_running;
};

} // namespace sb::console
