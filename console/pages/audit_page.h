// Audit trail with all filters of the API, saved searches, correlated events and file export.
#pragma once

#include "console/models/audit_event_columns.h"
#include "console/pages/audit_export.h"
#include "console/pages/audit_names.h"
#include "console/pages/table_page.h"
#include "console/session/saved_searches.h"
#include "console/widgets/audit_filter_bar.h"
#include "console/widgets/object_detail.h"

#include <QPointer>

namespace sb::console {

class AuditPage final : public TablePage
{
    Q_OBJECT

public:
    static PageInfo pageInfo();

    explicit AuditPage(const PageContext &context, QWidget *parent = nullptr);

    /// Shows all events with that correlation id.
    void open(const QString &correlationId) override;
    void search(const client::AuditFilter &filter);
    /// Exports all events that match the filter.
    void exportTo(const QString &path);

Q_SIGNALS:
    void exported(int events, const QString &problem);

protected:
    void fetch(const client::PageRequest &page) override;
    void received() override;

private:
    void makeBars();
    /// Adds the export and the saved searches to the options of the list.
    void offerOptions(QMenu *menu);
    /// Filters the list by the fields, if they have changed.
    void applyFilter();
    void showEmptyText();
    /// Fetches the actors that the filter offers.
    void fetchActors(const QString &cursor = {});
    /// Offers the users and agents that this user may list, for servers without a list of actors.
    void offerKnownNames();
    void fillSearches();
    /// Selects the saved search that has the current filters, if there is one.
    void showSearch();
    void saveSearch();
    void showRow();
    /// Adds searches for similar events to the row's context menu.
    void offerSearches(QMenu *menu, int row);
    void chooseExportFile();
    void cancelExport();

    NameDirectory m_directory;
    AuditNames m_names;
    RowTableModel<api::AuditEvent> &m_model;
    SavedSearches m_searches;
    AuditFilterBar *m_filter;
    /// Filter of the shown list. The input fields may already differ.
    client::AuditFilter m_applied;
    QComboBox *m_saved;
    ObjectDetail *m_detail;
    QPushButton *m_correlated;
    QPushButton *m_request;
    QPointer<AuditExport> m_running;
    CallSlot m_actorCall{this};
    bool m_areActorsKnown = false;
    /// Id of the event shown below the table.
    QString m_shownId;
};

} // namespace sb::console
