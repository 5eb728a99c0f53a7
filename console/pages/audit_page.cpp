#include "console/pages/audit_page.h"

#include "console/look/icon.h"
#include "console/look/moment_text.h"
#include "console/look/text_style.h"
#include "console/models/audit_action_text.h"
#include "console/models/audit_event_text.h"
#include "console/models/table_text.h"
#include "console/session/session.h"
#include "shared/core/uuid_text.h"
#include "shared/model/permission.h"

#include <QFileDialog>
#include <QInputDialog>
#include <QMenu>

namespace sb::console {

using namespace Qt::StringLiterals;

PageInfo AuditPage::pageInfo()
{
    return {.id = u"audit"_s,
            .title = tr("Audit"),
            .icon = u"audit"_s,
            .permission = model::permissions::auditRead,
            .group = tr("Oversight")};
}

AuditPage::AuditPage(const PageContext &context, QWidget *parent)
    : TablePage(pageInfo(), context, parent), m_directory(context.session),
      m_names(context.session, m_directory, this),
      m_model(*new RowTableModel<api::AuditEvent>(
          auditEventColumns([this](const QUuid &id) { return m_names.nameOf(id); }), this)),
      m_searches(context.store), m_filter(new AuditFilterBar(this)), m_saved(new QComboBox(this)),
      m_detail(new ObjectDetail(this)),
      m_correlated(new QPushButton(tr("Show r&elated events"), m_detail)),
      m_request(new QPushButton(tr("Show &request"), m_detail))
{
    showTable(m_model);
    setDetail(m_detail);
    m_detail->clear();
    panel().setRowName(tr("event"), tr("events"));
    makeBars();
    showEmptyText();
    for (QPushButton *button : {m_correlated, m_request}) {
        button->setAutoDefault(false);
        m_detail->bar().addWidget(button);
    }
    m_correlated->setObjectName(u"correlated"_s);
    m_correlated->setToolTip(tr("Everything that happened for the same request"));
    m_request->setObjectName(u"openRequest"_s);
    m_request->setToolTip(tr("Shows it in the list of requests, with its timeline"));
    connect(&panel().view(), &TableView::currentSourceRowChanged, this, &AuditPage::showRow);
    connect(&panel().view(), &TableView::contextMenuWanted, this, &AuditPage::offerSearches);
    connect(m_correlated, &QPushButton::clicked, this, [this] {
        const int row = panel().view().currentSourceRow();
        if (row >= 0)
            open(core::toText(m_model.at(row).correlationId));
    });
    connect(m_request, &QPushButton::clicked, this, [this] {
        const int row = panel().view().currentSourceRow();
        if (row >= 0)
            Q_EMIT pageWanted(u"requests"_s, accessRequestOf(m_model.at(row)));
    });
    connect(&panel(), &TablePanel::emptyActionTriggered, this, [this] { search({}); });
    connect(&m_directory, &NameDirectory::changed, this, &AuditPage::offerKnownNames);
    connect(&m_names, &AuditNames::changed, this, [this] {
        m_model.refreshTexts();
        showRow();
    });
}

void AuditPage::makeBars()
{
    m_saved->setAccessibleName(tr("Saved searches"));
    m_saved->setToolTip(tr("Sets all filters as they were saved"));
    m_saved->setObjectName(u"savedSearches"_s);
    m_saved->setPlaceholderText(tr("Saved searches"));
    panel().bar().insertWidget(0, m_saved);
    column().insertWidget(1, m_filter);
    fillSearches();
    connect(m_filter, &AuditFilterBar::changed, this, &AuditPage::applyFilter);
    connect(m_saved, &QComboBox::activated, this, [this](int index) {
        const auto all = m_searches.all();
        const auto found = all.find(m_saved->itemText(index));
        search(index == 0 || found == all.end() ? client::AuditFilter() : found->second);
    });
    connect(&panel(), &TablePanel::optionsOpened, this, &AuditPage::offerOptions);
}

void AuditPage::offerOptions(QMenu *menu)
{
    if (m_running)
        menu->addAction(icon(u"cancel"_s), tr("Ca&ncel export"), this, &AuditPage::cancelExport);
    else
        menu->addAction(icon(u"export"_s), tr("Export &all events…"), this,
                        &AuditPage::chooseExportFile);
    menu->addAction(icon(u"save"_s), tr("&Save search…"), this, &AuditPage::saveSearch);
    if (m_saved->currentIndex() > 0) {
        const QString name = m_saved->currentText();
        menu->addAction(icon(u"delete"_s), tr("&Remove search “%1”").arg(oneLine(name)), this,
                        [this, name] {
                            m_searches.remove(name);
                            fillSearches();
                        });
    }
    menu->addSeparator();
}

void AuditPage::fillSearches()
{
    m_saved->clear();
    m_saved->addItem(tr("All events"));
    for (const auto &[name, filter] : m_searches.all())
        m_saved->addItem(name);
    showSearch();
}

void AuditPage::showSearch()
{
    // A relative time moves with the clock.
    const auto isApplied = [this](client::AuditFilter filter) {
        if (filter.lastSeconds > 0)
            filter.since = m_applied.since;
        return filter == m_applied;
    };
    int shown = isApplied({}) ? 0 : -1;
    for (const auto &[name, filter] : m_searches.all()) {
        if (shown < 0 && isApplied(filter))
            shown = m_saved->findText(name);
    }
    m_saved->setCurrentIndex(shown);
}

void AuditPage::saveSearch()
{
    auto *dialog = new QInputDialog(window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(tr("Save search"));
    dialog->setLabelText(tr("Name"));
    connect(dialog, &QInputDialog::textValueSelected, this, [this](const QString &name) {
        if (name.trimmed().isEmpty())
            return;
        m_searches.save(name.trimmed(), m_filter->filter());
        fillSearches();
        m_saved->setCurrentText(name.trimmed());
    });
    dialog->open();
}

void AuditPage::offerSearches(QMenu *menu, int row)
{
    const api::AuditEvent event = m_model.at(row);
    using Field = AuditFilterBar::Field;
    const auto offer = [&](const QString &text, Field field, const QString &value) {
        if (!value.isEmpty())
            menu->addAction(icon(u"filter"_s), text, m_filter,
                            [this, field, value] { m_filter->narrow(field, value); });
    };
    offer(tr("Show only this &person or agent"), Field::Actor, event.actor);
    offer(tr("Show only this &action"), Field::Action, event.action);
    offer(tr("Show only this &object"), Field::Resource, event.resource);
    offer(tr("Show related &events"), Field::Correlation, core::toText(event.correlationId));
}

void AuditPage::open(const QString &correlationId)
{
    search({.correlationId = correlationId});
}

void AuditPage::search(const client::AuditFilter &filter)
{
    m_filter->setFilter(filter);
    applyFilter();
}

void AuditPage::applyFilter()
{
    const client::AuditFilter wanted = m_filter->filter();
    const bool isSame = wanted == m_applied;
    m_applied = wanted;
    showSearch();
    showEmptyText();
    if (!isSame)
        startOver();
}

void AuditPage::showEmptyText()
{
    const QString filters = m_filter->summary();
    panel().setEmptyText({.icon = u"audit"_s,
                          .title = tr("No events"),
                          .detail = filters.isEmpty() ? tr("The audit trail is empty.")
                                                      : tr("No event matches: %1").arg(filters),
                          .action = filters.isEmpty() ? QString() : tr("Clear filters")});
}

void AuditPage::fetchActors(const QString &cursor)
{
    using Actors = client::Page<api::AuditActor>;
    m_areActorsKnown = true;
    QObject *context = m_actorCall.start();
    session().audit().actors(
        {.limit = largestPage, .cursor = cursor}, context,
        m_actorCall.ending<Actors>([this](client::Answer<Actors> answer) {
            if (!answer) {
                // The next refresh tries again, except at a server without this list.
                m_areActorsKnown = answer.error().status == 404;
                for (const auto kind : {NameDirectory::Kind::Users, NameDirectory::Kind::Agents})
                    m_directory.refresh(kind);
                return;
            }
            m_filter->addActors(answer->items);
            m_names.learn(answer->items);
            if (!answer->nextCursor.isEmpty())
                fetchActors(answer->nextCursor);
        }));
}

void AuditPage::offerKnownNames()
{
    std::vector<api::AuditActor> actors;
    for (const auto &[kind, type] : {std::pair{NameDirectory::Kind::Users, u"user:"_s},
                                     std::pair{NameDirectory::Kind::Agents, u"agent:"_s}}) {
        for (const auto &[id, name] : m_directory.entries(kind))
            actors.push_back({.actor = type + core::toText(id), .actorDisplay = name});
    }
    m_filter->addActors(actors);
}

void AuditPage::fetch(const client::PageRequest &page)
{
    if (!m_areActorsKnown)
        fetchActors();
    QObject *context = callContext();
    if (page.cursor.isEmpty() && m_applied.lastSeconds > 0)
        m_applied.since = currentTime().plusSeconds(-m_applied.lastSeconds);
    session().audit().list(m_applied, page, context, receiving(m_model));
}

void AuditPage::received()
{
    // Includes people whose first event is newer than the list of actors.
    std::vector<api::AuditActor> actors;
    for (const api::AuditEvent &event : m_model.rows())
        actors.push_back({.actor = event.actor, .actorDisplay = event.actorDisplay});
    m_filter->addActors(actors);
    m_names.learn(m_model.rows());
    // Selects the same event again, at its new position.
    if (panel().view().currentSourceRow() < 0 && !m_shownId.isEmpty())
        panel().view().selectSourceRow(m_model.rowOf(m_shownId));
    showRow();
}

void AuditPage::showRow()
{
    const int row = panel().view().currentSourceRow();
    if (row < 0)
        return m_detail->clear();
    const api::AuditEvent &event = m_model.at(row);
    m_shownId = core::toText(event.id);
    const NameOf nameOf = [this](const QUuid &id) { return m_names.nameOf(id); };
    std::vector<Fact> facts{
        {tr("When"), exactText(event.occurredAt)},
        {tr("Outcome"), auditStatusText(event)},
        {tr("Who"), actorText(event.actor, event.actorDisplay)},
        {tr("What"), auditObjectText(event, nameOf)},
    };
    for (const auto &[label, text] : auditFacts(event, nameOf))
        facts.push_back({label, text});
    if (!event.correlationId.isNull())
        facts.push_back({accessRequestOf(event).isEmpty() ? tr("Correlation ID") : tr("Request ID"),
                         core::toText(event.correlationId), true});
    m_detail->show(auditActionText(event.action, event.actor), facts,
                   rowAsJson(panel().filter(), panel().view().currentIndex().row()));
    m_request->setVisible(!accessRequestOf(event).isEmpty());
    m_correlated->setVisible(!event.correlationId.isNull());
}

void AuditPage::chooseExportFile()
{
    auto *dialog = new QFileDialog(this, tr("Export events"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setNameFilters({tr("Comma-separated values (*.csv)"), tr("JSON lines (*.ndjson)")});
    dialog->setDefaultSuffix(u"csv"_s);
    dialog->selectFile(u"audit.csv"_s);
    connect(dialog, &QFileDialog::filterSelected, dialog, [dialog](const QString &filter) {
        dialog->setDefaultSuffix(filter.contains("ndjson"_L1) ? u"ndjson"_s : u"csv"_s);
    });
    connect(dialog, &QFileDialog::fileSelected, this, &AuditPage::exportTo);
    dialog->open();
}

void AuditPage::cancelExport()
{
    delete m_running;
    Q_EMIT noticeRaised(tr("Export cancelled. No file was written."));
}

void AuditPage::exportTo(const QString &path)
{
    delete m_running;
    m_running = new AuditExport(session(), m_applied, path, this);
    connect(m_running, &AuditExport::progressed, this, [this](int events) {
        tell({.text = tr("Exported %1 so far.").arg(counted(events, tr("event"), tr("events"))),
              .tone = Tone::Info,
              .action = tr("Cancel"),
              .run = [this] {
                  if (m_running)
                      cancelExport();
              }});
    });
    connect(
        m_running, &AuditExport::finished, this, [this, path](int events, const QString &problem) {
            m_running->deleteLater();
            Q_EMIT noticeRaised(
                problem.isEmpty()
                    ? tr("Exported %1 to %2.").arg(counted(events, tr("event"), tr("events")), path)
                    : tr("Export failed. %1").arg(problem));
            Q_EMIT exported(events, problem);
        });
    m_running->start();
}

} // namespace sb::console

#include "moc_audit_page.cpp"
