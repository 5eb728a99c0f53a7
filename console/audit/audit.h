// Audit trail with all filters of the API, saved searches, correlated events and file export.
#pragma once

#include "console/audit/audit_content.h"
#include "console/audit/audit_export.h"
#include "console/audit/audit_filter_bar.h"
#include "console/pages/record_page.h"
#include "console/session/saved_searches.h"

#include <QPointer>

namespace sb::console {

/// `words` are those of the search, which cannot be saved.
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
    /// Exports the events of the list, also those that it has not loaded yet.
    void exportTo(const QString &path);

Q_SIGNALS:
    void exported(int events, const QString &problem);

protected:
    void received() override;

    /// People look for the correlation ID, and would mistake the event's own ID for it.
    [[nodiscard]] QString shownId(int) const override { return {}; }

private:
    using RowsDone = client::ResponseCallback<client::Page<AuditRow>>;

    Record<AuditRow> record();
    std::vector<RecordAction<AuditRow>> rowActions();
    /// Fetches events until `wanted` is whole. `known` has those that have arrived.
    void fetchRows(const client::PageRequest &wanted, QObject *caller, const RowsDone &done,
                   const client::Page<api::AuditEvent> &known);
    [[nodiscard]] Callback linkOfName(const api::AuditName &name, const QString &text);
    [[nodiscard]] std::vector<Action> linksOfEvent(const api::AuditEvent &event, bool isInRun);
    /// Fills the menu with the steps of jobs and the saved searches.
    void offerOptions(QMenu &menu);
    /// Whoever asks for one actor, action, object, request or secret wants all of its events. But
    /// an agent that fetches a value to write it is no answer to “who has read it”.
    [[nodiscard]] bool mayHideSteps() const;
    [[nodiscard]] client::AuditFilter listedFilter() const;
    /// Filters the list by the fields, if they have changed.
    void applyFilter();
    void showEmptyText();
    /// Adds searches for similar events to the row's context menu.
    void offerSearches(QMenu *menu, int row);
    void cancelExport();

    SavedSearches m_searches;
    AuditFilterBar *m_filter;
    /// Filter of the shown list.
    client::AuditFilter m_applied;
    bool m_hidesSteps = true;
    bool m_showsAllFacts = false;
    bool m_serverHidesSteps = true;
    QPointer<AuditExport> m_running;
};

} // namespace sb::console
