#include "console/inventory/stores.h"

#include "console/agents/agents.h"
#include "console/agents/create_agent_dialog.h"
#include "console/agents/discovery_watch.h"
#include "console/agents/revoke_agent_dialog.h"
#include "console/forms/form_dialog.h"
#include "console/pages/records.h"
#include "console/tables/columns.h"
#include "console/texts/store_type.h"
#include "console/texts/workflow_text.h"
#include "console/widgets/banner.h"
#include "shared/api/location.h"
#include "shared/client/dry_run_calls.h"
#include "shared/model/permission.h"

#include <algorithm>

#include <QLineEdit>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::Agent;
using api::Store;

namespace {

/// Returns e.g. `Vault · eu-1`.
QString storeTitle(const Store &store)
{
    return u"%1 · %2"_s.arg(storeTypeName(store.providerType), store.name);
}

QString nameOfType(const Store &store)
{
    return oneLine(storeTypeName(store.providerType));
}

QString titleOfRow(const StoreRow &row)
{
    return oneLine(api::isDefaultStore(row.name) ? storeTitle(row) : row.name);
}

Chip healthOf(const StoreRow &store)
{
    if (store.isAgent)
        return chipOfAgent(store.servedBy.front());
    if (store.agentCount == 0)
        return {tr("no agent"), Tone::Neutral};
    if (!store.trouble.isEmpty())
        return {tr("has problems"), Tone::Bad};
    if (store.hasHealth(api::StoreHealth::Offline))
        return {tr("offline"), Tone::Bad};
    if (!store.nameNote.isEmpty())
        return {tr("check name"), Tone::Warning};
    if (!store.mountNote.isEmpty())
        return {tr("check mount"), Tone::Warning};
    if (store.hasHealth(api::StoreHealth::Failing))
        return {tr("discovery failing"), Tone::Warning};
    if (store.hasHealth(api::StoreHealth::Unchecked))
        return {tr("not checked"), Tone::Info};
    return {tr("online"), Tone::Good};
}

bool serves(const Agent &agent, const Store &store)
{
    if (std::ranges::contains(store.agents, agent.id, &api::StoreAgent::id))
        return true;
    // A store only lists its first few agents. If there are more, check the agent's own list of
    // stores.
    return store.agentCount > std::ssize(store.agents) &&
           agent.status != api::AgentStatus::Revoked &&
           std::ranges::any_of(agent.stores, [&store](const api::AgentStore &each) {
               return each.providerType == store.providerType &&
                      (each.clusterName == store.name || store.aliases.contains(each.clusterName));
           });
}

/// Returns the sort position and heading of the group for an agent that has no store.
std::pair<int, QString> groupOfAgent(const Agent &agent)
{
    if (agent.status == api::AgentStatus::Revoked)
        return {2, tr("Revoked agents")};
    return agent.lastSeenAt ? std::pair(1, tr("Agents without a store"))
                            : std::pair(0, tr("Not connected yet"));
}

std::vector<StoreRow> rowsOfStores(const std::vector<Store> &stores, std::vector<Agent> agents)
{
    std::vector<StoreRow> rows;
    QSet<QUuid> placed;
    std::ranges::sort(agents, {}, [](const Agent &agent) {
        return std::pair(groupOfAgent(agent).first, agent.name);
    });
    for (const Store &store : stores) {
        rows.push_back({store});
        for (const Agent &agent : agents) {
            if (!serves(agent, store))
                continue;
            rows.back().servedBy.push_back(agent);
            placed.insert(agent.id);
        }
    }
    for (const Agent &agent : agents) {
        if (!placed.contains(agent.id))
            rows.push_back(
                {{.id = agent.id, .name = agent.name, .source = agent.source}, true, {agent}});
    }
    return rows;
}

ListRow rowOfStore(const StoreRow &row)
{
    ListRow shown{.kind = RowKind::TwoLines,
                  .badge = {.icon = row.isAgent ? u"agents"_s : u"store"_s, .tone = Tone::Muted},
                  .title = titleOfRow(row),
                  .chips = {healthOf(row)}};
    if (row.isAgent) {
        shown.group = groupOfAgent(row.servedBy.front()).second;
        shown.note = lastSeenText(row.servedBy.front());
    } else {
        shown.note =
            QStringList{nameOfType(row), counted(row.secretCount, tr("secret"), tr("secrets")),
                        counted(row.agentCount, tr("agent"), tr("agents"))}
                .join(u" · "_s);
    }
    return shown;
}

QString discoveryModeText(const Store &store)
{
    if (!store.autoDiscover)
        return tr("off");
    constexpr int hour = 3600;
    const int seconds = store.discoverEverySeconds.value_or(hour);
    return seconds == hour ? tr("hourly") : tr("every %1").arg(durationText(seconds));
}

std::vector<Fact> storeFacts(const StoreRow &store)
{
    QStringList aliases = store.aliases;
    aliases.removeAll(QString());
    std::vector<Fact> facts{{tr("Previous names"), aliases.join(u", "_s)},
                            {tr("Default mount"), store.defaultMount},
                            {tr("Last discovery"), store.lastDiscoveryAt
                                                       ? exactText(*store.lastDiscoveryAt)
                                                       : tr("never")},
                            {tr("First reported"), exactText(store.createdAt)}};
    for (const Agent &agent : store.servedBy) {
        QStringList lines{oneLine(agent.name), tr("ID: %1").arg(core::toText(agent.id))};
        for (const Fact &fact : agentFacts(agent)) {
            if (!fact.value.isEmpty())
                lines.append(fact.name + u": "_s + fact.value);
        }
        facts.push_back({tr("Agent"), lines.join(u'\n')});
    }
    return facts;
}

} // namespace

std::vector<Column<StoreRow>> storeColumns()
{
    const auto ofStore = [](const QString &id, const QString &title,
                            QString (*text)(const Store &)) -> Column<StoreRow> {
        return {.id = id, .title = title, .text = [text](const StoreRow &row) {
                    return row.isAgent ? QString() : text(row);
                }};
    };
    const auto ofAgents = [](const QString &id, const QString &title,
                             QString (*text)(const Agent &)) -> Column<StoreRow> {
        return {.id = id, .title = title, .text = [text](const StoreRow &row) {
                    QStringList texts;
                    for (const Agent &agent : row.servedBy)
                        texts.append(text(agent));
                    return texts.join(u"; "_s);
                }};
    };
    const auto agentsText = [](const StoreRow &row) {
        QStringList agents;
        for (const Agent &agent : row.servedBy)
            agents.append(u"%1 (%2)"_s.arg(agent.name, agentStatusText(agent)));
        return agents.join(u", "_s);
    };
    return {ofStore(u"name"_s, tr("Store"), storeTitle),
            {.id = u"status"_s,
             .title = tr("Status"),
             .text = [](const StoreRow &row) { return healthOf(row).text; }},
            {.id = u"agents"_s, .title = tr("Agents"), .text = agentsText, .isName = true},
            ofStore(u"secrets"_s, tr("Secrets"),
                    [](const Store &store) { return QString::number(store.secretCount); }),
            ofStore(u"automatic"_s, tr("Discovery"), discoveryModeText),
            ofStore(u"discovered"_s, tr("Last discovery"),
                    [](const Store &store) {
                        return store.lastDiscoveryAt ? exactText(*store.lastDiscoveryAt)
                                                     : QString();
                    }),
            ofStore(u"note"_s, tr("Note"),
                    [](const Store &store) {
                        return QStringList{store.trouble, store.nameNote, store.mountNote,
                                           store.discoveryNote}
                            .join(u' ')
                            .simplified();
                    }),
            ofAgents(u"scope"_s, tr("Serves"), agentScopeText),
            ofAgents(u"version"_s, tr("Version"),
                     [](const Agent &agent) { return agent.agentVersion; }),
            ofAgents(u"last_seen"_s, tr("Last seen"), [](const Agent &agent) {
                return agent.lastSeenAt ? exactText(*agent.lastSeenAt) : QString();
            })};
}

namespace {

/// Returns the store's notes, except for any that the grey `line` already contains.
std::vector<Note> notesOfStore(const Store &store, const QString &line)
{
    std::vector<Note> notes;
    const auto add = [&](Tone tone, const QString &text) {
        if (!line.contains(text))
            notes.push_back({.tone = tone, .text = text});
    };
    for (const QString &text :
         {store.trouble, store.nameNote, store.mountNote, store.lockNote, store.databaseUserNote})
        add(Tone::Bad, text);
    add(store.needsAttention() ? Tone::Bad : Tone::Info, store.discoveryNote);
    add(Tone::Info, store.lockText);
    return notes;
}

bool isJobOf(const api::Job &job, const Store &store)
{
    if (job.storeId)
        return job.storeId == store.id;
    // A manually started discovery has no store ID, so match it by its scope.
    const QString name = job.agentScope.value("cluster_name"_L1).toString();
    const QUuid agent = job.claimedBy.value_or(QUuid());
    return job.agentScope.value("provider"_L1).toString() == store.providerType &&
           (name.isEmpty() ? std::ranges::contains(store.agents, agent, &api::StoreAgent::id)
                           : name == store.name || store.aliases.contains(name));
}

RecordAction<StoreRow> discoverySwitch(Session &session, bool isOn)
{
    const QString verb = isOn ? tr("Enable") : tr("Disable");
    const QString effect = isOn ? tr("An agent will regularly list the names of this store's "
                                     "secrets. It will not read any values.")
                                : tr("New secrets and outside changes will only be detected when "
                                     "someone starts a discovery.");
    return {
        .name = isOn ? u"enableDiscovery"_s : u"disableDiscovery"_s,
        .text = tr("%1 d&iscovery…").arg(verb),
        .what = effect,
        .question = [=](const Store &store) -> Confirmation {
            return {
                .title =
                    tr("%1 automatic discovery for “%2”?").arg(verb, oneLine(storeTitle(store))),
                .what = effect,
                .action = tr("&%1 discovery").arg(verb),
                .isDanger = false};
        },
        .call =
            callById(session, &BrokerApis::inventory, &client::InventoryApi::setAutoDiscover, isOn),
        .notice =
            always(isOn ? tr("Automatic discovery enabled.") : tr("Automatic discovery disabled.")),
        .isShown = [=](const Store &store) { return store.autoDiscover != isOn; },
        .placement = ActionPlacement::Menu};
}

Confirmation mountConfirmation(Session &session, const Store &store)
{
    const QString former =
        store.defaultMount.isEmpty()
            ? QString()
            : tr(" They will no longer cover “%1”.").arg(oneLine(store.defaultMount));
    return withEffect(
        {.title = tr("Confirm “%1” as the default mount?").arg(oneLine(store.reportedMount)),
         .what = tr("From now on, requests for “%1” that do not specify a mount will use this one. "
                    "Grants without a mount will cover it.")
                     .arg(oneLine(storeTitle(store))) +
                 former,
         .action = tr("&Confirm mount")},
        session, {client::dry_run::confirmingMount(store.id, store.reportedMount)});
}

Confirmation storeForgetting(const Store &store)
{
    return {.title = tr("Forget store “%1”?").arg(oneLine(storeTitle(store))),
            .what = tr("The store's secrets will no longer be listed, but their requests will be "
                       "kept. Its name cannot be reused by another store."),
            .action = tr("&Forget store")};
}

class RenameStoreDialog final : public FormDialog
{
public:
    RenameStoreDialog(Session &session, const Store &store, QWidget *parent)
        : FormDialog(tr("Rename store “%1”").arg(oneLine(storeTitle(store))), tr("&Rename store"),
                     Enter::Sends, parent),
          m_session(session), m_storeId(store.id), m_name(new QLineEdit(store.name, this))
    {
        setObjectName(u"renameStoreDialog"_s);
        m_name->setObjectName(u"name"_s);
        addField(u"/name"_s, tr("&Name"), m_name);
        m_name->setToolTip(tr("Shown as a prefix on this store's secret paths"));
        addEffect(Tone::Info, tr("The store will keep its secrets and history. Its agents, rules "
                                 "and scripts can continue to use the previous name."));
        ChangePreview *preview = &addPreview(session);
        connect(m_name, &QLineEdit::textChanged, preview,
                [preview, id = store.id](const QString &name) {
                    preview->follow(
                        DryRunCalls{client::dry_run::renamingStore(id, name.trimmed())});
                });
        m_name->setFocus();
    }

protected:
    void send() override
    {
        QObject *context = call().start();
        m_session.apis().inventory.renameStore(m_storeId, m_name->text().trimmed(), context,
                                               closing<void>());
    }

private:
    Session &m_session;
    QUuid m_storeId;
    QLineEdit *m_name;
};

RecordAction<StoreRow> agentAdding(Session &session)
{
    return {.name = u"addAgent"_s,
            .text = tr("&Add agent…"),
            .what = tr("Create another agent dedicated to this store and get setup instructions"),
            .dialog =
                [&session](const Store &store, QWidget *parent) {
                    return new CreateAgentDialog(session, parent,
                                                 {.providers = {store.providerType},
                                                  .vaultMount = store.defaultMount,
                                                  .clusters = {store.name}});
                },
            .placement = ActionPlacement::Main};
}

RecordAction<StoreRow> agentRevoking(Session &session)
{
    return {.name = u"revokeAgent"_s,
            .text = tr("Re&voke…"),
            .what = tr("Permanently block the agent from connecting"),
            .dialog =
                [&session](const StoreRow &row, QWidget *parent) {
                    return new RevokeAgentDialog(session, row.servedBy.front(), {}, parent);
                },
            .notice = [](const StoreRow &row) { return tr("%1 was revoked.").arg(row.name); },
            .isShown =
                [](const StoreRow &row) {
                    return row.isAgent && row.servedBy.front().status != api::AgentStatus::Revoked;
                },
            .isDangerous = true,
            .placement = ActionPlacement::Menu};
}

std::vector<RecordAction<StoreRow>> storeActions(Session &session, Page &page)
{
    std::vector<RecordAction<StoreRow>> actions;
    if (session.may(model::permissions::jobCreate))
        actions = {
            {.name = u"discoverNow"_s,
             .text = tr("&Discover now"),
             .what = tr("List this store's secret names. Values are never read."),
             .run = std::bind_front(&DiscoveryWatch::startFor, new DiscoveryWatch(session, page)),
             .isShown = [](const Store &store) { return store.agentCount > 0; },
             .placement = ActionPlacement::Button},
            discoverySwitch(session, true),
            discoverySwitch(session, false)};
    if (session.may(model::permissions::agentMint))
        actions.push_back(
            {.name = u"confirmMount"_s,
             .text = tr("&Confirm mount…"),
             .what = tr("Use the mount reported by this store's agents as the default"),
             .question = std::bind_front(mountConfirmation, std::ref(session)),
             .call =
                 [&session](const Store &store, QObject *context,
                            client::ResponseCallback<void> done) {
                     session.apis().inventory.confirmMount(store.id, store.reportedMount, context,
                                                           std::move(done));
                 },
             .notice = always(tr("Default mount confirmed.")),
             .isShown = [](const Store &store) { return !store.reportedMount.isEmpty(); },
             .placement = ActionPlacement::Button});
    if (session.may(model::permissions::agentMint))
        actions.push_back({.name = u"renameStore"_s,
                           .text = tr("Re&name…"),
                           .what = tr("Rename the store. The previous name will still work"),
                           .dialog = std::bind_front(renameStore, std::ref(session)),
                           .notice = always(tr("Store renamed."))});
    if (session.may(model::permissions::agentRevoke))
        actions.push_back(
            {.name = u"forgetStore"_s,
             .text = tr("&Forget…"),
             .what = tr("Remove this store, which has no agents, from all lists"),
             .question = storeForgetting,
             .call = callById(session, &BrokerApis::inventory, &client::InventoryApi::forgetStore),
             .notice = always(tr("Store forgotten.")),
             .isShown = [](const Store &store) { return store.agentCount == 0; },
             .isDangerous = true});
    if (session.may(model::permissions::agentMint))
        actions.push_back(agentAdding(session));
    for (RecordAction<StoreRow> &action : actions)
        action.isShown = [isShown = action.isShown](const StoreRow &row) {
            return !row.isAgent && (!isShown || isShown(row));
        };
    if (session.may(model::permissions::agentRevoke))
        actions.push_back(agentRevoking(session));
    return actions;
}

RecordAction<StoreRow> storeConnecting(Session &session)
{
    if (!session.may(model::permissions::agentMint))
        return {};
    return {.name = u"connectStore"_s,
            .text = tr("Connect s&tore…"),
            .what = tr("Create an agent for a secret store and get setup instructions"),
            .dialog = [&session](const Store &, QWidget *parent) {
                return new CreateAgentDialog(session, parent);
            }};
}

class StoresPage final : public RecordPage<StoreRow>
{
public:
    StoresPage(const PageInfo &info, const PageContext &context, QWidget *parent)
        : RecordPage(info, context, parent)
    {
        start({.one = tr("store"),
               .many = tr("stores"),
               .empty = {.title = tr("No stores"),
                         .detail =
                             tr("An agent runs next to a secret store to read and write its "
                                "secrets. The store will appear here once its agent connects.")},
               .columns = storeColumns(),
               .searchHint = tr("Store or agent"),
               .row = rowOfStore,
               .sections = [this](const StoreRow &row, ObjectPage &) { return contentOf(row); },
               .list = [this](const client::PageRequest &, QObject *caller,
                              const Done &done) { fetchRows(caller, done); },
               .creation = storeConnecting(session()),
               .actions = storeActions(session(), *this)});
    }

    /// Also accepts an agent's ID, or `status=offline` to show the stores with offline agents.
    void open(const QString &filter) override
    {
        RecordPage::open(filter == "status=offline"_L1 ? u"agents=offline"_s : filter);
    }

protected:
    int rowShowing(const QString &id) override
    {
        const std::vector<StoreRow> &rows = model().rows();
        const auto found = std::ranges::find_if(rows, [wanted = QUuid(id)](const StoreRow &row) {
            return row.id == wanted || std::ranges::contains(row.servedBy, wanted, &Agent::id);
        });
        return found == rows.end() ? -1 : static_cast<int>(found - rows.begin());
    }

private:
    using Done = client::ResponseCallback<client::Page<StoreRow>>;

    void fetchRows(QObject *context, const Done &done)
    {
        const auto addAgents = [this, context, done](const std::vector<Store> &stores) {
            fetchWhole<Agent>(
                callOf(session(), &BrokerApis::agents, &client::AgentRegistryApi::list), context,
                [stores, done](client::ApiResult<client::Page<Agent>> agents) {
                    if (!agents)
                        return done(client::apiFailure(agents));
                    done(client::Page<StoreRow>{
                        .items = rowsOfStores(stores, std::move(agents->items))});
                });
        };
        fetchWhole<Store>(callOf(session(), &BrokerApis::inventory, &client::InventoryApi::stores),
                          context,
                          [addAgents, done](const client::ApiResult<client::Page<Store>> &stores) {
                              if (!stores)
                                  return done(client::apiFailure(stores));
                              addAgents(stores->items);
                          });
    }

    QStringList soleStoresOf(const Agent &agent)
    {
        QStringList names;
        for (const StoreRow &row : model().rows()) {
            if (row.agentCount == 1 && serves(agent, row))
                names.append(tr("“%1”").arg(titleOfRow(row)));
        }
        names.removeDuplicates();
        return names;
    }

    Section agentsOf(const StoreRow &row)
    {
        Section section{.name = u"agents"_s, .title = row.isAgent ? tr("Agent") : tr("Agents")};
        for (const Agent &agent : row.servedBy) {
            const auto own = std::ranges::find(row.agents, agent.id, &api::StoreAgent::id);
            Sentence note(lastSeenText(agent));
            if (own != row.agents.end() && own->defaultMount != row.defaultMount &&
                !own->defaultMount.isEmpty())
                note.addItem(tr("default mount “%1”").arg(oneLine(own->defaultMount)));
            if (own != row.agents.end())
                note.addItem(oneLine(own->trouble), Emphasis::Alarm);
            CardLine line{.title = Sentence().add(oneLine(agent.name), Emphasis::Bold),
                          .note = note.addItem(oneLine(agent.storeNote), Emphasis::Alarm),
                          .status = chipOfAgent(agent)};
            for (const RecordAction<Agent> &action : agentActions(session(), soleStoresOf(agent))) {
                if (agent.status != api::AgentStatus::Revoked)
                    line.actions.push_back(actionFor(agent, action));
            }
            section.lines.push_back(line);
        }
        return section;
    }

    Section jobsOf(const StoreRow &row)
    {
        constexpr std::size_t shown = 5;
        // The server can filter jobs by agent but not by store, so search this many recent jobs
        // locally.
        constexpr int searched = 200;
        const auto jobs = load<client::Page<api::Job>>(
            u"jobs"_s,
            callOf(session(), &BrokerApis::inventory, &client::InventoryApi::jobs,
                   client::JobFilter{.agentId = row.isAgent ? core::toText(row.id) : QString()},
                   client::PageRequest{.limit = row.isAgent ? int(shown) : searched}));
        Section section{.name = u"jobs"_s,
                        .title = tr("Recent jobs"),
                        .action = {.name = u"allJobs"_s,
                                   .text = tr("Show all"),
                                   .run = linkTo(u"jobs"_s),
                                   .what = tr("Show jobs for all stores")},
                        .text = jobs.text};
        if (!jobs)
            return section;
        for (const api::Job &job : jobs->items) {
            if (section.lines.size() < shown && (row.isAgent || isJobOf(job, row)))
                section.lines.push_back(lineOfJob(job, linkTo(u"jobs"_s, core::toText(job.id))));
        }
        if (section.lines.empty())
            section.text =
                jobs->nextCursor.isEmpty()
                    ? tr("No jobs.")
                    : tr("None of the %1 most recent jobs are for this store.").arg(searched);
        return section;
    }

    DetailContent contentOf(const StoreRow &row)
    {
        DetailContent content{.title = titleOfRow(row),
                              .chips = {healthOf(row)},
                              .sections = {agentsOf(row), jobsOf(row)}};
        if (row.isAgent) {
            const Agent &agent = row.servedBy.front();
            content.line = tr("Can serve %1").arg(oneLine(agentScopeText(agent)));
            if (groupOfAgent(agent).first == 0)
                content.notes = {
                    {.text = withBoldStart(tr("Start this agent on its machine. Its store will "
                                              "appear once it connects."))}};
            content.details = agentFacts(agent);
            return content;
        }
        content.caption = nameOfType(row);
        content.line = row.healthText.isEmpty()
                           ? counted(row.secretCount, tr("secret"), tr("secrets"))
                           : oneLine(row.healthText);
        content.notes = notesOfStore(row, content.line.text);
        content.sections.push_back(
            {.name = u"discovery"_s,
             .title = tr("Discovery"),
             .rest = {{.name = tr("Automatic discovery"),
                       .lead = tr("Automatic"),
                       .text = discoveryModeText(row)},
                      {.name = tr("Last discovery"),
                       .lead = tr("Last run"),
                       .text = row.lastDiscoveryAt ? relativeText(*row.lastDiscoveryAt)
                                                   : tr("never")}}});
        content.details = storeFacts(row);
        return content;
    }
};

} // namespace

QDialog *renameStore(Session &session, const Store &store, QWidget *parent)
{
    return new RenameStoreDialog(session, store, parent);
}

PageEntry storesPage()
{
    return pageOf<StoresPage>({.id = u"stores"_s,
                               .title = tr("Stores"),
                               .icon = u"store"_s,
                               .permission = model::permissions::agentList});
}

} // namespace sb::console
