#include "console/audit/audit.h"

#include "console/forms/form_dialog.h"
#include "console/pages/records.h"
#include "console/style/icon.h"
#include "console/style/text_style.h"
#include "console/style/time_text.h"
#include "console/texts/secret_text.h"
#include "shared/model/permission.h"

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

/// Returns the event about the row's secret: the lead event if it's about a secret, or else an
/// event about the only secret in the row. Returns null if there's no such event.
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

/// Returns the acting user's name, or an empty string if the event's sentence doesn't begin with
/// their name and email address.
QString nameOfActingUser(const AuditEvent &event)
{
    const auto &names = event.names;
    return names.size() > 1 && names[1].kind == "address"_L1 &&
                   event.actor.endsWith(core::toText(names[0].id))
               ? event.text.mid(names[0].start, names[0].length)
               : QString();
}

class SaveSearchDialog final : public FormDialog
{
public:
    SaveSearchDialog(SavedSearches searches, client::AuditFilter filter, const QString &words,
                     QWidget *parent)
        : FormDialog(tr("Save this search"), tr("&Save search"), Enter::Sends, parent),
          m_searches(searches), m_filter(std::move(filter))
    {
        setObjectName(u"saveSearchDialog"_s);
        m_name->setObjectName(u"name"_s);
        addField(u"/name"_s, tr("&Name"), m_name,
                 tr("Replaces any saved search with the same name."));
        addEffect(words.isEmpty() ? Tone::Info : Tone::Warning,
                  words.isEmpty()
                      ? tr("The search will be available under “Options” on this computer.")
                      : tr("The search will be saved without the text “%1”.").arg(oneLine(words)));
    }

protected:
    void send() override
    {
        const QString name = m_name->text().trimmed();
        if (name.isEmpty())
            return showFault(u"/name"_s, tr("Enter a name."));
        m_searches.save(name, m_filter);
        accept();
    }

private:
    SavedSearches m_searches;
    client::AuditFilter m_filter;
    QLineEdit *m_name = new QLineEdit(this);
};

} // namespace

QDialog *saveAuditSearch(SavedSearches searches, const client::AuditFilter &filter,
                         const QString &words, QWidget *parent)
{
    return new SaveSearchDialog(searches, filter, words, parent);
}

AuditPage::AuditPage(const PageInfo &info, const PageContext &context, QWidget *parent)
    : RecordPage(info, context, parent), m_searches(context.store),
      m_filter(new AuditFilterBar(context.session, this))
{
    auto *options = new QPushButton(tr("Options"), this);
    options->setObjectName(u"auditOptions"_s);
    options->setToolTip(tr("Saved searches and job steps"));
    setTone(*options, u"quiet"_s);
    auto *menu = new QMenu(options);
    options->setMenu(menu);
    connect(menu, &QMenu::aboutToShow, this, [this, menu] { offerOptions(*menu); });
    headingBar().addWidget(options);
    start(record());
    panel().addAboveRows(*m_filter);
    showEmptyText();
    connect(m_filter, &AuditFilterBar::changed, this, &AuditPage::applyFilter);
    connect(m_filter, &AuditFilterBar::failed, this, [this](const client::ApiError &error) {
        showNotice({.text = tr("Could not load some suggestions. %1").arg(problemText(error)),
                    .tone = Tone::Bad});
    });
    // The panel's own filter field stays hidden and mirrors the search's free text. If the panel
    // clears that field, remove the text from the search too.
    panel().quickFilter().setFocusProxy(&m_filter->line());
    connect(&panel().quickFilter(), &QLineEdit::textChanged, this, [this](const QString &words) {
        if (words != m_filter->words())
            search(m_applied);
    });
    connect(&m_filter->line(), &QLineEdit::returnPressed, &panel(), &TablePanel::enterList);
    connect(&panel().view(), &TableView::contextMenuWanted, this, &AuditPage::offerSearches);
    connect(&panel(), &TablePanel::emptyActionTriggered, this, [this] { search({}); });
}

Record<AuditRow> AuditPage::record()
{
    return {.one = tr("row"),
            .many = tr("rows"),
            .columns = auditRowColumns(),
            .row = auditListRow,
            .sections =
                [this](const AuditRow &row, ObjectPage &) {
                    return auditContent(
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
         .text = tr("E&xport these events…"),
         .what = tr("Save all events that match the search, one per line"),
         .run =
             [this](const AuditRow &) {
                 chooseExportFile(*this, tr("Export events"), u"audit"_s,
                                  [this](const QString &path) { exportTo(path); });
             },
         .placement = ActionPlacement::Header},
        {.name = u"onlyActor"_s,
         .what = tr("Filter by this actor"),
         .run = [this](const AuditRow &row) { m_filter->narrow(Field::Actor, row.lead().actor); },
         .isShown = isOneCall,
         .textFor =
             [](const AuditRow &row) {
                 return row.lead().actor.startsWith("user:"_L1) ? tr("Only this &person")
                                                                : tr("Only this &actor");
             }},
        {.name = u"correlated"_s,
         .text = tr("R&elated events"),
         .what = tr("Show all events for the same request"),
         .run = [this](const AuditRow &row) { open(core::toText(row.lead().correlationId)); },
         .isShown = isOneCall},
        {.name = u"showSecret"_s,
         .text = tr("Show secret"),
         .what = tr("Open the secret's keys and history"),
         .run =
             [this](const AuditRow &row) {
                 Q_EMIT pageWanted(u"secrets"_s, secretArgumentOfEvent(*eventOfSecret(row)));
             },
         .isShown =
             [this](const AuditRow &row) {
                 return eventOfSecret(row) && session().may(model::permissions::secretList);
             },
         .placement = ActionPlacement::Button},
        {.name = u"openRequest"_s,
         .text = tr("Show &request"),
         .what = tr("Open the request and its timeline in the request list"),
         .run =
             [this](const AuditRow &row) {
                 Q_EMIT pageWanted(u"inbox"_s, accessRequestOf(row.lead()));
             },
         .isShown = [](const AuditRow &row) { return !accessRequestOf(row.lead()).isEmpty(); },
         .placement = ActionPlacement::Button}};
}

Callback AuditPage::linkOfName(const api::AuditName &name, const QString &text)
{
    namespace may = model::permissions;
    // The page that each kind of name links to, and the permission needed to open it.
    static const QHash<QString, std::pair<QString, QString>> pages{
        {u"user"_s, {u"users"_s, may::userEdit}},
        {u"role"_s, {u"roles"_s, may::roleEdit}},
        {u"policy"_s, {u"policies"_s, may::policyEdit}},
        {u"workflow"_s, {u"policies"_s, may::workflowEdit}},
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
    return m_applied.actor.isEmpty() && m_applied.resource.isEmpty() &&
           m_applied.correlationId.isEmpty() &&
           (m_applied.action == "wrap.retrieve"_L1 ||
            (m_applied.action.isEmpty() && m_applied.secretId.isEmpty()));
}

client::AuditFilter AuditPage::listedFilter() const
{
    client::AuditFilter filter = m_applied;
    filter.withoutJobSteps = m_hidesSteps && mayHideSteps();
    return filter;
}

void AuditPage::fetchRows(const client::PageRequest &wanted, QObject *caller, const RowsDone &done,
                          const client::Page<AuditEvent> &known)
{
    const client::AuditFilter filter = filterFrom(listedFilter(), wanted.cursor);
    // Most rows have one or two events, so fetch twice as many events as rows.
    const int limit =
        std::min(std::max(2 * wanted.limit, static_cast<int>(known.items.size())), largestPage);
    session().audit().list(
        filter, {.limit = limit, .cursor = known.nextCursor}, caller,
        [=, this](client::ApiResult<client::Page<AuditEvent>> response) {
            if (!response)
                return done(client::apiFailure(response));
            response->items.insert(response->items.begin(), known.items.begin(), known.items.end());
            if (auto rows = pageOfRows(response->items, !response->nextCursor.isEmpty(), wanted))
                return done(std::move(*rows));
            fetchRows(wanted, caller, done, *response);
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
    addChoice(tr("&Hide job steps"), m_hidesSteps && mayHideSteps(), [this] {
        m_hidesSteps = !m_hidesSteps;
        startOver();
    })->setEnabled(mayHideSteps());
    if (m_running)
        menu.addAction(tr("Ca&ncel export"), this, &AuditPage::cancelExport);
    menu.addSeparator();
    addChoice(tr("&All events"), m_filter->summary().isEmpty(), [this] { search({}); });
    QStringList applied;
    for (auto [name, filter] : m_searches.all()) {
        // A relative period moves with the clock, so leave its start time out of the comparison.
        if (filter.lastSeconds > 0)
            filter.since = m_applied.since;
        if (filter == m_applied)
            applied.append(name);
        addChoice(oneLine(name).replace(u'&', u"&&"_s), filter == m_applied,
                  [this, saved = filter] { search(saved); });
    }
    menu.addSeparator();
    menu.addAction(tr("&Save search…"), this, [this] {
        openDialog(saveAuditSearch(m_searches, m_applied, m_filter->words(), window()),
                   tr("Search saved."));
    });
    for (const QString &name : applied)
        menu.addAction(tr("&Remove search “%1”").arg(oneLine(name).replace(u'&', u"&&"_s)), this,
                       [this, name] { m_searches.remove(name); });
}

void AuditPage::offerSearches(QMenu *menu, int row)
{
    // Remove the generic export, which would only write the loaded rows, with their events folded.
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
}

void AuditPage::applyFilter()
{
    const client::AuditFilter wanted = m_filter->filter();
    const bool isSame = wanted == m_applied;
    m_applied = wanted;
    panel().quickFilter().setText(m_filter->words());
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
                                                      : tr("No events match: %1").arg(filters),
                          .action = filters.isEmpty() ? QString() : tr("Clear filters")});
}

void AuditPage::received()
{
    // Collect actors from the events too. The server's list of actors has no names, and misses
    // anyone whose first event happened after it was fetched.
    for (const AuditRow &row : model().rows()) {
        for (const AuditEvent &event : row.events)
            m_filter->addActor({.actor = event.actor, .actorDisplay = event.actorDisplay},
                               nameOfActingUser(event));
    }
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
    m_running = new AuditExport(session(), listedFilter(), path, this);
    m_running->keepRowsWith(m_filter->words());
    const QString success = listedFilter().withoutJobSteps
                                ? tr("Exported %1 to %2, excluding job steps. To include job "
                                     "steps, turn them on under “Options” and export again.")
                                : tr("Exported %1 to %2.");
    connect(m_running, &AuditExport::progressed, this, [this](int events) {
        showNotice(
            {.text = tr("Exported %1 so far.").arg(counted(events, tr("event"), tr("events"))),
             .tone = Tone::Info,
             .action = tr("Cancel"),
             .run = [this] {
                 if (m_running)
                     cancelExport();
             }});
    });
    connect(m_running, &AuditExport::finished, this,
            [this, path, success](int events, const QString &problem) {
                m_running->deleteLater();
                Q_EMIT noticeRaised(
                    problem.isEmpty()
                        ? success.arg(counted(events, tr("event"), tr("events")), path)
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
