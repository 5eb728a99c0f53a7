#include "console/audit/audit.h"

#include "console/pages/records.h"
#include "console/style/icon.h"
#include "console/style/text_style.h"
#include "console/style/time_text.h"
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

bool isAboutSecret(const AuditEvent &event)
{
    return event.resource.startsWith("secret:"_L1);
}

/// Returns the event with the secret of the row's title, or else with the row's only secret, or
/// else null.
const AuditEvent *eventOfSecret(const AuditRow &row)
{
    if (isAboutSecret(row.lead()))
        return &row.lead();
    const AuditEvent *found = nullptr;
    for (const AuditEvent &event : row.events) {
        if (!isAboutSecret(event))
            continue;
        if (found && found->resource != event.resource)
            return nullptr;
        found = &event;
    }
    return found;
}

QString secretArgumentOfEvent(const AuditEvent &event)
{
    return secretArgument(QUuid(event.resource.section(u':', 1)),
                          event.metadata["secret_ref"_L1].toString());
}

} // namespace

AuditPage::AuditPage(const PageInfo &info, const PageContext &context, QWidget *parent)
    : RecordPage(info, context, parent), m_searches(context.store),
      m_filter(new AuditFilterBar(this))
{
    auto *options = new QPushButton(tr("Options"), this);
    options->setObjectName(u"auditOptions"_s);
    options->setToolTip(tr("Saved searches, and the steps of jobs"));
    auto *menu = new QMenu(options);
    options->setMenu(menu);
    connect(menu, &QMenu::aboutToShow, this, [this, menu] { offerOptions(*menu); });
    headingBar().addWidget(options);
    start(record());
    panel().addAboveRows(*m_filter);
    showEmptyText();
    connect(m_filter, &AuditFilterBar::changed, this, &AuditPage::applyFilter);
    connect(m_filter, &AuditFilterBar::secretTyped, this, &AuditPage::fetchSecrets);
    connect(&panel().view(), &TableView::contextMenuWanted, this, &AuditPage::offerSearches);
    connect(&panel(), &TablePanel::emptyActionTriggered, this, [this] { search({}); });
    connect(&names(), &NameDirectory::changed, this, &AuditPage::offerKnownNames);
}

Record<AuditRow> AuditPage::record()
{
    return {.one = tr("row"),
            .many = tr("rows"),
            .columns = auditRowColumns(),
            .row = auditListRow,
            .sections =
                [this](const AuditRow &row, ObjectPage &) {
                    return auditStory(
                        row, std::bind_front(&AuditPage::linkOfName, this), m_showsAllFacts,
                        [this] {
                            m_showsAllFacts = !m_showsAllFacts;
                            showCurrentRow();
                        },
                        std::bind_front(&AuditPage::linksOfEvent, this));
                },
            .isListWide = true,
            .list =
                [this](const client::PageRequest &page, QObject *caller, const RowsDone &done) {
                    if (page.cursor.isEmpty() && m_applied.lastSeconds > 0)
                        m_applied.since = currentTime().plusSeconds(-m_applied.lastSeconds);
                    fetchRows(page, caller, done, {});
                },
            .actions = rowActions()};
}

std::vector<RecordAction<AuditRow>> AuditPage::rowActions()
{
    using Field = AuditFilterBar::Field;
    const auto isOneCall = [](const AuditRow &row) {
        return row.events.size() == 1 || !row.hasOnlySignIns();
    };
    return {
        {.name = u"export"_s,
         .text = tr("E&xport…"),
         .what = tr("Saves every event that matches the filters, each in a line of its own"),
         .run =
             [this](const AuditRow &) {
                 chooseExportFile(*this, tr("Export events"), u"audit"_s,
                                  [this](const QString &path) { exportTo(path); });
             },
         .place = ActionPlace::Header},
        {.name = u"onlyActor"_s,
         .what = tr("Adds this actor to the filters"),
         .run = [this](const AuditRow &row) { m_filter->narrow(Field::Actor, row.lead().actor); },
         .isShown = isOneCall,
         .textFor =
             [](const AuditRow &row) {
                 return row.lead().actor.startsWith("user:"_L1) ? tr("Only this &person")
                                                                : tr("Only this &actor");
             }},
        {.name = u"correlated"_s,
         .text = tr("R&elated events"),
         .what = tr("Everything that happened for the same request"),
         .run = [this](const AuditRow &row) { open(core::toText(row.lead().correlationId)); },
         .isShown = isOneCall},
        {.name = u"showSecret"_s,
         .text = tr("Show secret"),
         .what = tr("Opens its keys and its history"),
         .run =
             [this](const AuditRow &row) {
                 Q_EMIT pageWanted(u"secrets"_s, secretArgumentOfEvent(*eventOfSecret(row)));
             },
         .isShown =
             [this](const AuditRow &row) {
                 return eventOfSecret(row) && session().may(model::permissions::secretList);
             },
         .place = ActionPlace::Button},
        {.name = u"openRequest"_s,
         .text = tr("Show &request"),
         .what = tr("Shows it in the list of requests, with its timeline"),
         .run =
             [this](const AuditRow &row) {
                 Q_EMIT pageWanted(u"inbox"_s, accessRequestOf(row.lead()));
             },
         .isShown = [](const AuditRow &row) { return !accessRequestOf(row.lead()).isEmpty(); },
         .place = ActionPlace::Button}};
}

Callback AuditPage::linkOfName(const api::AuditName &name, const QString &text)
{
    namespace may = model::permissions;
    // The page for each kind of name, and its permission.
    static const QHash<QString, std::pair<QString, QString>> pages{
        {u"user"_s, {u"users"_s, may::userEdit}},
        {u"role"_s, {u"roles"_s, may::roleEdit}},
        {u"policy"_s, {u"policies"_s, may::policyEdit}},
        {u"workflow"_s, {u"workflows"_s, may::workflowEdit}},
        {u"project"_s, {u"projects"_s, may::projectEdit}},
        {u"agent"_s, {u"stores"_s, may::agentList}},
        {u"secret"_s, {u"secrets"_s, may::secretList}},
        {u"request"_s, {u"inbox"_s, may::requestReadAll}}};
    const auto [page, permission] = pages.value(name.kind);
    if (name.id.isNull() || page.isEmpty() || !session().may(permission))
        return {};
    return linkTo(page,
                  page == "secrets"_L1 ? secretArgument(name.id, text) : core::toText(name.id));
}

std::vector<Action> AuditPage::linksOfEvent(const AuditEvent &event, bool isInRun)
{
    std::vector<Action> links;
    if (isInRun) {
        const auto narrow = [this, actor = event.actor] {
            m_filter->narrow(AuditFilterBar::Field::Actor, actor);
        };
        links.push_back({.name = u"eventActor"_s, .text = tr("Only this person"), .run = narrow});
    }
    if (isAboutSecret(event) && session().may(model::permissions::secretList))
        links.push_back({.name = u"eventSecret"_s,
                         .text = tr("Show secret"),
                         .run = linkTo(u"secrets"_s, secretArgumentOfEvent(event))});
    if (const QString id = accessRequestOf(event); !id.isEmpty())
        links.push_back(
            {.name = u"eventRequest"_s, .text = tr("Show request"), .run = linkTo(u"inbox"_s, id)});
    return links;
}

bool AuditPage::mayHideSteps() const
{
    return m_serverHidesSteps && m_applied.actor.isEmpty() && m_applied.action.isEmpty() &&
           m_applied.resource.isEmpty() && m_applied.correlationId.isEmpty() &&
           m_applied.secretId.isEmpty();
}

void AuditPage::fetchRows(const client::PageRequest &wanted, QObject *caller, const RowsDone &done,
                          const client::Page<AuditEvent> &known)
{
    client::AuditFilter filter = filterFrom(m_applied, wanted.cursor);
    filter.withoutJobSteps = m_hidesSteps && mayHideSteps();
    // Most rows have one or two events.
    const int limit =
        std::min(std::max(2 * wanted.limit, static_cast<int>(known.items.size())), largestPage);
    session().audit().list(
        filter, {.limit = limit, .cursor = known.nextCursor}, caller,
        [=, this](client::ApiResult<client::Page<AuditEvent>> answer) {
            if (!answer && filter.withoutJobSteps && client::isMissingFeature(answer.error())) {
                m_serverHidesSteps = false;
                return fetchRows(wanted, caller, done, {});
            }
            if (!answer)
                return done(client::apiFailure(answer));
            answer->items.insert(answer->items.begin(), known.items.begin(), known.items.end());
            if (auto rows = pageOfRows(answer->items, !answer->nextCursor.isEmpty(), wanted))
                return done(std::move(*rows));
            fetchRows(wanted, caller, done, *answer);
        });
}

void AuditPage::offerOptions(QMenu &menu)
{
    menu.clear();
    const auto addChoice = [&](const QString &text, bool isChosen, const auto &choose) {
        QAction *action = menu.addAction(text, this, choose);
        action->setCheckable(true);
        action->setChecked(isChosen);
        return action;
    };
    addChoice(tr("&Hide the steps of jobs"), m_hidesSteps && mayHideSteps(), [this] {
        m_hidesSteps = !m_hidesSteps;
        startOver();
    })->setEnabled(mayHideSteps());
    if (m_running)
        menu.addAction(tr("Ca&ncel export"), this, &AuditPage::cancelExport);
    menu.addSeparator();
    addChoice(tr("&All events"), m_applied == client::AuditFilter(), [this] { search({}); });
    QStringList applied;
    for (auto [name, filter] : m_searches.all()) {
        // A relative time moves with the clock.
        if (filter.lastSeconds > 0)
            filter.since = m_applied.since;
        if (filter == m_applied)
            applied.append(name);
        addChoice(oneLine(name).replace(u'&', u"&&"_s), filter == m_applied,
                  [this, saved = filter] { search(saved); });
    }
    menu.addSeparator();
    menu.addAction(tr("&Save search…"), this, &AuditPage::saveSearch);
    for (const QString &name : applied)
        menu.addAction(tr("&Remove search “%1”").arg(oneLine(name).replace(u'&', u"&&"_s)), this,
                       [this, name] { m_searches.remove(name); });
}

void AuditPage::saveSearch()
{
    auto *dialog = new QInputDialog(window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(tr("Save search"));
    dialog->setLabelText(tr("Name"));
    connect(dialog, &QInputDialog::textValueSelected, this, [this](const QString &name) {
        if (!name.trimmed().isEmpty())
            m_searches.save(name.trimmed(), m_filter->filter());
    });
    dialog->open();
}

void AuditPage::offerSearches(QMenu *menu, int row)
{
    // That file would have only the loaded rows, with their events folded.
    delete menu->findChild<QAction *>(u"exportList"_s);
    const AuditEvent event = model().at(row).lead();
    using Field = AuditFilterBar::Field;
    const auto offer = [&](const QString &text, Field field, const QString &value) {
        if (!value.isEmpty())
            menu->addAction(icon(u"filter"_s), text, m_filter,
                            [this, field, value] { m_filter->narrow(field, value); });
    };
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
    m_areActorsKnown = true;
    session().audit().actors(
        {.limit = largestPage, .cursor = cursor}, m_actorCall, [this](auto answer) {
            if (!answer) {
                // The next refresh tries again, except at a server without this list.
                m_areActorsKnown = answer.error().status == 404;
                for (const auto kind : {NameDirectory::Kind::Users, NameDirectory::Kind::Agents})
                    names().refresh(kind);
                return;
            }
            m_filter->addActors(answer->items);
            if (!answer->nextCursor.isEmpty())
                fetchActors(answer->nextCursor);
        });
}

void AuditPage::fetchSecrets(const QString &search)
{
    // Each refused call would be an event of this list.
    if (!session().may(model::permissions::secretList)) {
        if (!search.isEmpty())
            tell({.text = tr("You need the permission secret.list to find a secret by its path."),
                  .tone = Tone::Bad});
        return;
    }
    session().apis().inventory.secrets(
        {.search = search}, {}, m_secretCall, [this, search](const auto &answer) {
            if (answer)
                m_filter->addSecrets(answer->items);
            else if (!search.isEmpty())
                tell({.text = problemText(answer.error()), .tone = Tone::Bad});
        });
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
    for (const AuditRow &row : model().rows()) {
        for (const AuditEvent &event : row.events)
            actors.push_back({.actor = event.actor, .actorDisplay = event.actorDisplay});
    }
    m_filter->addActors(actors);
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
                              .title = tr("Events"),
                              .icon = u"audit"_s,
                              .permission = model::permissions::auditRead});
}

} // namespace sb::console

#include "moc_audit.cpp"
