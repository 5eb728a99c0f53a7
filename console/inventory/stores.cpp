// The secret stores that agents have reported.
#include "console/agents/create_agent_dialog.h"
#include "console/agents/discovery_watch.h"
#include "console/forms/form_dialog.h"
#include "console/inventory/secret_page_columns.h"
#include "console/pages/records.h"
#include "console/requests/request_words.h"
#include "console/tables/columns.h"
#include "console/texts/workflow_text.h"
#include "shared/client/trial_calls.h"
#include "shared/model/permission.h"

#include <algorithm>

#include <QLineEdit>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::Store;

namespace {

/// Returns e.g. `vault · eu-1`.
QString storeTitle(const Store &store)
{
    return store.name.isEmpty() ? tr("%1 without a name").arg(store.providerType)
                                : u"%1 · %2"_s.arg(store.providerType, store.name);
}

ShownStatus statusOfStore(const Store &store)
{
    const auto isOnline = [](const api::StoreAgent &agent) {
        return agent.status == api::AgentStatus::Active;
    };
    if (store.agentCount == 0)
        return {tr("no agent"), u"cancel"_s, Tone::Muted};
    if (!store.trouble.isEmpty())
        return {tr("in trouble"), u"error"_s, Tone::Bad};
    // An older server tells no health, and lists only the first agents.
    if (store.hasHealth(api::StoreHealth::Offline) ||
        (std::ssize(store.agents) == store.agentCount &&
         std::ranges::none_of(store.agents, isOnline)))
        return {tr("offline"), u"offline"_s, Tone::Bad};
    if (!store.nameNote.isEmpty())
        return {tr("check name"), u"warning"_s, Tone::Warning};
    if (!store.mountNote.isEmpty())
        return {tr("check mount"), u"warning"_s, Tone::Warning};
    if (store.hasHealth(api::StoreHealth::Failing))
        return {tr("discovery fails"), u"warning"_s, Tone::Warning};
    if (store.hasHealth(api::StoreHealth::Unchecked))
        return {tr("not checked"), u"clock"_s, Tone::Warning};
    return {tr("online"), u"done"_s, Tone::Good};
}

QString storeAgentsText(const Store &store)
{
    QStringList lines;
    for (const api::StoreAgent &agent : store.agents) {
        QStringList parts{agent.status == api::AgentStatus::Active ? tr("online") : tr("offline")};
        if (!agent.defaultMount.isEmpty())
            parts.append(tr("default mount “%1”").arg(agent.defaultMount));
        if (!agent.trouble.isEmpty())
            parts.append(agent.trouble);
        lines.append(u"%1: %2"_s.arg(oneLine(agent.name), oneLine(parts.join(u", "_s))));
    }
    if (store.agentCount > lines.size())
        lines.append(tr("and %1 more").arg(store.agentCount - lines.size()));
    return lines.isEmpty() ? tr("None") : lines.join(u'\n');
}

QString discoveryModeText(const Store &store)
{
    if (!store.autoDiscover)
        return tr("off");
    // Older servers tell no interval, and discover every hour.
    constexpr int hour = 3600;
    const int seconds = store.discoverEverySeconds.value_or(hour);
    return seconds == hour ? tr("hourly") : tr("every %1").arg(durationText(seconds));
}

std::vector<Fact> storeFacts(const Store &store)
{
    QStringList aliases = store.aliases;
    std::ranges::replace(aliases, QString(), tr("no name"));
    return {{.name = tr("Trouble"), .value = store.trouble, .isWarning = true},
            {.name = tr("Name note"), .value = store.nameNote, .isWarning = true},
            {.name = tr("Mount"), .value = store.mountNote, .isWarning = true},
            {.name = tr("Discovery note"),
             .value = store.hasHealth(api::StoreHealth::Unchecked) && store.discoveryNote.isEmpty()
                          ? store.healthText
                          : store.discoveryNote,
             .isWarning = store.needsAttention()},
            {tr("Former names"), aliases.join(u", "_s)},
            {tr("Agents"), storeAgentsText(store)},
            {tr("Secrets"), QString::number(store.secretCount)},
            {tr("Default mount"), store.defaultMount},
            {tr("Automatic discovery"), discoveryModeText(store)},
            {tr("Last discovery"),
             store.lastDiscoveryAt ? exactText(*store.lastDiscoveryAt) : tr("never")},
            {tr("First reported"), exactText(store.createdAt)}};
}

} // namespace

std::vector<Column<Store>> storeColumns()
{
    const auto count = [](const QString &id, const QString &title,
                          int Store::*number) -> Column<Store> {
        return {.id = id,
                .title = title,
                .text = [=](const Store &row) { return QString::number(row.*number); },
                .width = 72,
                .rank = 1,
                .alignment = Qt::AlignRight | Qt::AlignVCenter,
                .less = [=](const Store &left,
                            const Store &right) { return left.*number < right.*number; }};
    };
    return {
        {.id = u"name"_s, .title = tr("Store"), .text = storeTitle, .width = 176, .isName = true},
        {.id = u"status"_s,
         .title = tr("Status"),
         .text = [](const Store &row) { return statusOfStore(row).text; },
         .width = 128,
         .tone = [](const Store &row) { return statusOfStore(row).tone; },
         .icon = [](const Store &row) { return statusOfStore(row).icon; }},
        count(u"agents"_s, tr("Agents"), &Store::agentCount),
        count(u"secrets"_s, tr("Secrets"), &Store::secretCount),
        {.id = u"automatic"_s,
         .title = tr("Discovery"),
         .text = discoveryModeText,
         .width = 120,
         .rank = 2},
        timeColumn(u"discovered"_s, tr("Last discovery"), 128, &Store::lastDiscoveryAt,
                   tr("never")),
        {.id = u"note"_s,
         .title = tr("Note"),
         .text =
             [](const Store &row) {
                 return QStringList{row.trouble, row.nameNote, row.mountNote, row.discoveryNote}
                     .join(u' ')
                     .simplified();
             },
         .width = 240,
         .rank = 3}};
}

namespace {

RecordAction<Store> discoverySwitch(Session &session, bool isOn)
{
    const QString verb = isOn ? tr("Enable") : tr("Disable");
    const QString effect =
        isOn ? tr("An agent lists the names of its secrets regularly. It reads no values.")
             : tr("New secrets and changes outside are noticed only when somebody starts a "
                  "discovery.");
    return {
        .name = isOn ? u"enableDiscovery"_s : u"disableDiscovery"_s,
        .text = tr("%1 d&iscovery…").arg(verb),
        .what = effect,
        .question = [=](const Store &store) -> Confirmation {
            return {.title =
                        tr("%1 automatic discovery of “%2”?").arg(verb, oneLine(storeTitle(store))),
                    .what = effect,
                    .action = u'&' + verb,
                    .isDanger = false};
        },
        .call =
            callById(session, &BrokerApis::inventory, &client::InventoryApi::setAutoDiscover, isOn),
        .notice =
            always(isOn ? tr("Automatic discovery enabled.") : tr("Automatic discovery disabled.")),
        .isShown = [=](const Store &store) { return store.autoDiscover != isOn; }};
}

Confirmation mountConfirmation(Session &session, const Store &store)
{
    const QString former = store.defaultMount.isEmpty()
                               ? QString()
                               : tr(" They no longer cover “%1”.").arg(oneLine(store.defaultMount));
    return withEffect(
        {.title = tr("Confirm the default mount “%1”?").arg(oneLine(store.reportedMount)),
         .what = tr("Requests for “%1” that name no mount go there from now on. Grants without "
                    "a mount cover it.")
                     .arg(oneLine(storeTitle(store))) +
                 former,
         .action = tr("&Confirm mount")},
        session, {client::trial::confirmingMount(store.id, store.reportedMount)});
}

Confirmation storeForgetting(const Store &store)
{
    return {.title = tr("Forget store “%1”?").arg(oneLine(storeTitle(store))),
            .what = tr("Its secrets are no longer listed. Their requests stay, and its name goes "
                       "to no other store."),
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
        addField(u"/name"_s, tr("&Name"), m_name,
                 tr("The store keeps its secrets and history. Its agents, rules and scripts may go "
                    "on using the former name."));
        ChangePreview *preview = &addPreview(session);
        connect(m_name, &QLineEdit::textChanged, preview,
                [preview, id = store.id](const QString &name) {
                    preview->follow(TrialCalls{client::trial::renamingStore(id, name.trimmed())});
                });
        setMinimumWidth(520);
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

std::vector<RecordAction<Store>> storeActions(Session &session, Page &page)
{
    std::vector<RecordAction<Store>> actions;
    if (session.may(model::permissions::jobCreate))
        actions = {
            {.name = u"discoverNow"_s,
             .text = tr("&Discover now"),
             .what = tr("Lists the names of its secrets. Values are never read."),
             .icon = u"search"_s,
             .run = std::bind_front(&DiscoveryWatch::startFor, new DiscoveryWatch(session, page)),
             .isShown = [](const Store &store) { return store.agentCount > 0; }},
            discoverySwitch(session, true),
            discoverySwitch(session, false)};
    if (session.may(model::permissions::agentMint))
        actions.push_back(
            {.name = u"confirmMount"_s,
             .text = tr("&Confirm mount…"),
             .what = tr("Makes the mount that its agents report the default"),
             .question = std::bind_front(mountConfirmation, std::ref(session)),
             .call =
                 [&session](const Store &store, QObject *context,
                            client::PeopleCallback<void> done) {
                     session.apis().inventory.confirmMount(store.id, store.reportedMount, context,
                                                           std::move(done));
                 },
             .notice = always(tr("Default mount confirmed.")),
             .isShown = [](const Store &store) { return !store.reportedMount.isEmpty(); }});
    if (session.may(model::permissions::agentMint))
        actions.push_back(
            {.name = u"renameStore"_s,
             .text = tr("Re&name…"),
             .what = tr("Gives the store another name, and keeps the former one valid"),
             .dialog =
                 [&session](const Store &store, QWidget *parent) {
                     return new RenameStoreDialog(session, store, parent);
                 },
             .notice = always(tr("Store renamed."))});
    if (session.may(model::permissions::agentRevoke))
        actions.push_back(
            {.name = u"forgetStore"_s,
             .text = tr("&Forget…"),
             .what = tr("Removes this store, which has no agent, from all lists"),
             .question = storeForgetting,
             .call = callById(session, &BrokerApis::inventory, &client::InventoryApi::forgetStore),
             .notice = always(tr("Store forgotten.")),
             .isShown = [](const Store &store) { return store.agentCount == 0; },
             .isDangerous = true});
    return actions;
}

RecordAction<Store> storeConnecting(Session &session)
{
    if (!session.may(model::permissions::agentMint))
        return {};
    return {.name = u"connectStore"_s,
            .text = tr("Connect s&tore…"),
            .what = tr("Creates an agent for a secret store, and shows how to start it"),
            .dialog = [&session](const Store &, QWidget *parent) {
                return new CreateAgentDialog(session, parent, CreateAgentDialog::Purpose::OneStore);
            }};
}

class StoresPage final : public RecordPage<Store>
{
public:
    StoresPage(const PageInfo &info, const PageContext &context, QWidget *parent)
        : RecordPage(info, context, parent)
    {
        start({.one = tr("store"),
               .many = tr("stores"),
               .empty = {.title = tr("No stores"),
                         .detail = tr("A store appears when its agent connects.")},
               .columns = storeColumns(),
               .title = storeTitle,
               .facts = storeFacts,
               .list = callOf(session(), &BrokerApis::inventory, &client::InventoryApi::stores),
               .creation = storeConnecting(session()),
               .actions = storeActions(session(), *this)});
    }
};

} // namespace

PageEntry storesPage()
{
    return pageOf<StoresPage>({.id = u"stores"_s,
                               .title = tr("Stores"),
                               .icon = u"store"_s,
                               .permission = model::permissions::agentList});
}

} // namespace sb::console
