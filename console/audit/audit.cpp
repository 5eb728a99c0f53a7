#include "console/audit/audit.h"

#include "console/audit/audit_event_text.h"
#include "console/audit/reports.h"
#include "console/pages/records.h"
#include "console/style/icon.h"
#include "console/style/text_style.h"
#include "console/style/time_text.h"
#include "console/texts/audit_action_text.h"
#include "console/texts/secret_text.h"
#include "shared/client/server_features.h"
#include "shared/model/permission.h"

#include <QInputDialog>
#include <QMenu>
#include <QPushButton>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::AuditEvent;

namespace {

std::vector<Fact> eventFacts(const AuditEvent &event, const NameOf &nameOf)
{
    std::vector<Fact> facts{{tr("When"), exactText(event.occurredAt)},
                            {tr("Outcome"), auditStatusText(event)},
                            {tr("Who"), actorText(event.actor, event.actorDisplay)},
                            {tr("What"), auditObjectText(event, nameOf)}};
    for (const auto &[label, text] : auditFacts(event, nameOf))
        facts.push_back({label, text});
    if (!event.correlationId.isNull())
        facts.push_back({accessRequestOf(event).isEmpty() ? tr("Correlation ID") : tr("Request ID"),
                         core::toText(event.correlationId), true});
    return facts;
}

} // namespace

AuditPage::AuditPage(const PageInfo &info, const PageContext &context, QWidget *parent)
    : RecordPage(info, context, parent), m_searches(context.store),
      m_filter(new AuditFilterBar(this)), m_saved(new QComboBox(this))
{
    start(record());
    makeBars();
    offerReports();
    connect(m_filter, &AuditFilterBar::secretTyped, this, &AuditPage::fetchSecrets);
    showEmptyText();
    connect(&panel().view(), &TableView::contextMenuWanted, this, &AuditPage::offerSearches);
    connect(&panel(), &TablePanel::emptyActionTriggered, this, [this] { search({}); });
    connect(&names(), &NameDirectory::changed, this, &AuditPage::offerKnownNames);
    connect(&m_objects, &AuditNames::changed, this, &AuditPage::refreshTexts);
}

Record<AuditEvent> AuditPage::record()
{
    const NameOf nameOf = [this](const QUuid &id) { return m_objects.nameOf(id); };
    return {
        .one = tr("event"),
        .many = tr("events"),
        .columns = auditEventColumns(nameOf),
        .title = [](const AuditEvent &event) { return auditActionText(event.action, event.actor); },
        .facts = [=](const AuditEvent &event) { return eventFacts(event, nameOf); },
        .list = std::bind_front(&AuditPage::fetchEvents, this),
        .actions =
            {{.name = u"correlated"_s,
              .text = tr("Show r&elated events"),
              .what = tr("Everything that happened for the same request"),
              .run = [this](const AuditEvent &event) { open(core::toText(event.correlationId)); },
              .isShown = [](const AuditEvent &event) { return !event.correlationId.isNull(); }},
             {.name = u"showSecret"_s,
              .text = tr("Show secret"),
              .what = tr("Opens its keys and its history"),
              .run =
                  [this](const AuditEvent &event) {
                      Q_EMIT pageWanted(
                          u"secret"_s,
                          secretArgument(QUuid(event.resource.section(u':', 1)), ownNameOf(event)));
                  },
              .isShown =
                  [this](const AuditEvent &event) {
                      return event.resource.startsWith("secret:"_L1) &&
                             session().may(model::permissions::secretList);
                  }},
             {.name = u"openRequest"_s,
              .text = tr("Show &request"),
              .what = tr("Shows it in the list of requests, with its timeline"),
              .run =
                  [this](const AuditEvent &event) {
                      Q_EMIT pageWanted(u"inbox"_s, accessRequestOf(event));
                  },
              .isShown =
                  [](const AuditEvent &event) { return !accessRequestOf(event).isEmpty(); }}}};
}

void AuditPage::fetchEvents(const client::PageRequest &page, QObject *caller,
                            const client::PeopleCallback<client::Page<AuditEvent>> &done)
{
    if (page.cursor.isEmpty() && m_applied.lastSeconds > 0)
        m_applied.since = currentTime().plusSeconds(-m_applied.lastSeconds);
    client::AuditFilter wanted = m_applied;
    // Whoever asks for one actor, action, object, request or secret wants all of its events.
    const bool mayHide = m_serverHidesSteps && wanted.actor.isEmpty() && wanted.action.isEmpty() &&
                         wanted.resource.isEmpty() && wanted.correlationId.isEmpty() &&
                         wanted.secretId.isEmpty();
    m_steps->setVisible(mayHide);
    wanted.withoutJobSteps = mayHide && m_steps->isChecked();
    session().audit().list(wanted, page, caller,
                           [this, page, caller, done, hides = wanted.withoutJobSteps](
                               client::ApiResult<client::Page<AuditEvent>> answer) {
                               if (answer || !hides || !client::isMissingFeature(answer.error()))
                                   return done(std::move(answer));
                               m_serverHidesSteps = false;
                               fetchEvents(page, caller, done);
                           });
}

void AuditPage::makeBars()
{
    m_steps->setObjectName(u"hideSteps"_s);
    m_steps->setText(tr("Hide the steps of jobs"));
    m_steps->setToolTip(tr("Leaves out what agents and the server do for each job that goes well"));
    m_steps->setChecked(true);
    column().addWidget(m_steps);
    connect(m_steps, &QCheckBox::toggled, this, &AuditPage::startOver);
    m_saved->setAccessibleName(tr("Saved searches"));
    m_saved->setToolTip(tr("Sets all filters as they were saved"));
    m_saved->setObjectName(u"savedSearches"_s);
    m_saved->setPlaceholderText(tr("Saved searches"));
    panel().bar().insertWidget(0, m_saved);
    column().insertWidget(0, m_filter);
    fillSearches();
    connect(m_filter, &AuditFilterBar::changed, this, &AuditPage::applyFilter);
    connect(m_saved, &QComboBox::activated, this, [this](int index) {
        const auto all = m_searches.all();
        const auto found = all.find(m_saved->itemText(index));
        search(index == 0 || found == all.end() ? client::AuditFilter() : found->second);
    });
    connect(&panel(), &TablePanel::optionsOpened, this, &AuditPage::offerOptions);
}

void AuditPage::offerReports()
{
    auto *button = new QPushButton(tr("Reports"), this);
    button->setObjectName(u"reports"_s);
    button->setToolTip(tr("Lists who can do what, or all requests with their votes"));
    auto *menu = new QMenu(button);
    button->setMenu(menu);
    connect(menu, &QMenu::aboutToShow, this, [this, menu] {
        menu->clear();
        for (const PageInfo &report : {accessReportPage().info, requestReportPage().info})
            menu->addAction(report.title, this,
                            [this, id = report.id] { Q_EMIT pageWanted(id, {}); })
                ->setEnabled(session().may(report.permission));
    });
    headingBar().addWidget(button);
}

void AuditPage::offerOptions(QMenu *menu)
{
    if (m_running)
        menu->addAction(icon(u"cancel"_s), tr("Ca&ncel export"), this, &AuditPage::cancelExport);
    else
        menu->addAction(icon(u"export"_s), tr("Export &all events…"), this, [this] {
            chooseExportFile(*this, tr("Export events"), u"audit"_s,
                             [this](const QString &path) { exportTo(path); });
        });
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
    const AuditEvent event = model().at(row);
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
        m_actorCall.ending<Actors>([this](client::ApiResult<Actors> answer) {
            if (!answer) {
                // The next refresh tries again, except at a server without this list.
                m_areActorsKnown = answer.error().status == 404;
                for (const auto kind : {NameDirectory::Kind::Users, NameDirectory::Kind::Agents})
                    names().refresh(kind);
                return;
            }
            m_filter->addActors(answer->items);
            m_objects.learn(answer->items);
            if (!answer->nextCursor.isEmpty())
                fetchActors(answer->nextCursor);
        }));
}

void AuditPage::fetchSecrets(const QString &search)
{
    using Secrets = client::Page<api::DiscoveredSecret>;
    // Each refused call would be an event of this list.
    if (!session().may(model::permissions::secretList)) {
        if (!search.isEmpty())
            tell({.text = tr("You need the permission secret.list to find a secret by its path."),
                  .tone = Tone::Bad});
        return;
    }
    QObject *context = m_secretCall.start();
    session().apis().inventory.secrets(
        {.search = search}, {}, context,
        m_secretCall.ending<Secrets>([this, search](const client::ApiResult<Secrets> &answer) {
            if (answer)
                m_filter->addSecrets(answer->items);
            else if (!search.isEmpty())
                tell({.text = problemText(answer.error()), .tone = Tone::Bad});
        }));
}

void AuditPage::offerKnownNames()
{
    std::vector<api::AuditActor> actors;
    for (const auto &[kind, type] : {std::pair{NameDirectory::Kind::Users, u"user:"_s},
                                     std::pair{NameDirectory::Kind::Agents, u"agent:"_s}}) {
        for (const auto &[id, name] : names().entries(kind))
            actors.push_back({.actor = type + core::toText(id), .actorDisplay = name});
    }
    m_filter->addActors(actors);
}

void AuditPage::fetchRelated()
{
    if (m_areActorsKnown)
        return;
    fetchActors();
    fetchSecrets({});
}

void AuditPage::received()
{
    // Includes people whose first event is newer than the list of actors.
    std::vector<api::AuditActor> actors;
    for (const AuditEvent &event : model().rows())
        actors.push_back({.actor = event.actor, .actorDisplay = event.actorDisplay});
    m_filter->addActors(actors);
    m_objects.learn(model().rows());
    RecordPage::received();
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

PageEntry auditPage()
{
    return pageOf<AuditPage>({.id = u"audit"_s,
                              .title = tr("Audit"),
                              .icon = u"audit"_s,
                              .permission = model::permissions::auditRead});
}

} // namespace sb::console

#include "moc_audit.cpp"
