#include "console/agents/create_agent_dialog.h"

#include "console/style/text_style.h"
#include "console/tables/table_model.h"
#include "console/texts/store_type.h"
#include "console/texts/workflow_text.h"
#include "shared/api/provider_types.h"
#include "shared/client/base_url.h"
#include "shared/client/http_client.h"
#include "shared/model/permission.h"

#include <algorithm>

#include <QUrl>

namespace sb::console {

using namespace Qt::StringLiterals;
using client::ApiResult;

namespace {

constexpr std::chrono::hours maxTokenTime(24 * 7);

/// Long enough to connect to the agent's machine and open an editor. The token works only once.
constexpr std::chrono::minutes configurationOnClipboard(5);

/// Whether a store of this type can share an `agent.env` with stores of other types.
bool sharesAgentEnv(const QString &provider)
{
    const api::ProviderType &type = api::factsOf(provider);
    return !type.needsOwnStoreName && !type.agentSetting.isEmpty();
}

bool needsVault(const NewAgent &agent)
{
    return agent.providers.contains(u"vault"_s) || agent.providers.contains(u"vault-db"_s);
}

/// Returns an error message if the agent wouldn't start with `value`, or would send secrets without
/// TLS. Otherwise returns an empty string.
QString storeFieldProblem(const QString &provider, const QString &value, const QString &beginning,
                          const QString &example)
{
    if (provider == "vault"_L1 && value.startsWith("http://"_L1))
        return client::isThisMachine(QUrl(value).host())
                   ? QString()
                   : tr("Use https unless Vault runs on the same machine as the agent, such as "
                        "http://127.0.0.1:8200.");
    return !value.isEmpty() && value.startsWith(beginning)
               ? QString()
               : tr("Enter a value like %1.").arg(example);
}

QByteArray withEnrollmentToken(const QString &configuration, QByteArrayView token)
{
    QByteArray text = configuration.toUtf8();
    text.insert(text.indexOf(enrollmentSetting) + enrollmentSetting.size(), token);
    return text;
}

/// Shows the worst health status among the agent's stores. A heartbeat alone doesn't prove that the
/// agent's login, mount and permissions are correct.
void showStoreHealth(Banner &banner, const api::Agent &agent, const std::vector<api::Store> &stores)
{
    QStringList faults{agent.storeNote};
    QStringList unchecked;
    QStringList found;
    for (const api::Store &store : stores) {
        const auto own = std::ranges::find(store.agents, agent.id, &api::StoreAgent::id);
        if (own == store.agents.end())
            continue;
        faults.append(store.mountNote);
        // Check this agent first, because the store may be working only through its other agents.
        if (!own->trouble.isEmpty())
            faults.append(own->trouble);
        else if (store.hasHealth(api::StoreHealth::Working))
            found.append(store.healthText);
        else
            (store.hasHealth(api::StoreHealth::Unchecked) ? unchecked : faults)
                .append(store.healthText);
    }
    faults.removeAll(QString());
    const auto show = [&](Tone tone, const QString &text, const QStringList &details) {
        banner.showMessage(tone, oneLine((QStringList{text.arg(agent.name)} + details).join(u' ')));
    };
    if (!faults.isEmpty())
        show(Tone::Bad, tr("%1 is connected, but its store has a problem."), faults);
    else if (!unchecked.isEmpty() || found.isEmpty())
        show(Tone::Info, tr("%1 is connected. Its store has not been checked yet."), unchecked);
    else
        show(Tone::Good, tr("%1 is connected, and its store is working."), found);
}

} // namespace

CreateAgentDialog::CreateAgentDialog(Session &session, QWidget *parent, const NewAgent &preset)
    : FormFields(session, tr("Connect a store"), tr("&Connect store"), parent)
{
    const bool isNewStore = preset.clusters.isEmpty();
    setObjectName(isNewStore ? u"connectStoreDialog"_s : u"addAgentDialog"_s);
    if (isNewStore) {
        askForStore();
    } else {
        setHeading(tr("Add an agent to store “%1”").arg(oneLine(preset.clusters.front())));
        sendButton().setText(tr("Add ag&ent"));
        line(u"name"_s, tr("&Name"), &NewAgent::name,
             {.tip = tr("Shown in lists and in the audit trail"),
              .placeholder = tr("For example, %1-2").arg(oneLine(preset.clusters.front())),
              .whenEmpty = tr("Enter a name.")});
    }
    addStores();
    fold(tr("Show more agent settings"));
    if (isNewStore)
        addFurtherStores();
    addLogin();
    showEffectOf(always(RuleEffect{isNewStore ? tr("The next step shows how to start an agent that "
                                                   "reads and writes this store's secrets.")
                                              : tr("The next step shows how to start an agent that "
                                                   "handles only this store's jobs.")}));
    fillFields(isNewStore ? NewAgent{.providers = {u"vault"_s}} : preset);
}

void CreateAgentDialog::askForStore()
{
    Choices types;
    for (const QString &type : api::providerTypeNames())
        types.emplace_back(storeTypeName(type), QStringList{type});
    types.emplace_back(tr("Any type, set on the agent's machine"), QStringList());
    choice(u"scope/providers"_s, tr("Ty&pe"),
           {[](const NewAgent &agent) { return QVariant(agent.providers); },
            [](NewAgent &agent, const QVariant &type) { agent.providers = type.toStringList(); }},
           always(types), {.tip = tr("The type of secret store")});
    line(u"name"_s, tr("&Name"), &NewAgent::name,
         {.tip = tr("Used for both the store and its agent"),
          .placeholder = tr("For example, eu"),
          .whenEmpty = tr("Enter a name.")});
}

void CreateAgentDialog::addFurtherStores()
{
    words(
        u"scope/clusters"_s, tr("Store na&mes"), &NewAgent::clusters,
        {.tip = tr(
             "The agent can serve all of these stores. The first one is used in its configuration"),
         .placeholder = tr("Same as the name")});
    std::vector<TickList::Choice> types;
    types.reserve(api::providerTypes.size());
    for (const QString &type : api::providerTypeNames()) {
        if (sharesAgentEnv(type))
            types.emplace_back(storeTypeName(type), type);
    }
    ticks(u"further_types"_s, tr("O&ther types"),
          {[](const NewAgent &agent) { return agent.providers.mid(1); },
           [](NewAgent &agent, const QStringList &further) {
               if (sharesAgentEnv(agent.providers.value(0)))
                   agent.providers += further;
               agent.providers.removeDuplicates();
           }},
          types, {.tip = tr("Also use this agent for a store of this type")});
    onlyIf([](const NewAgent &agent) { return sharesAgentEnv(agent.providers.value(0)); });
}

void CreateAgentDialog::addLogin()
{
    line(u"vault_token_file"_s, tr("Vault t&oken file"), &NewAgent::vaultTokenFile,
         {.tip = tr("File containing the token the agent uses to sign in to Vault"),
          .whenEmpty = tr("Enter the path to a file on the agent's machine.")});
    onlyIf([](const NewAgent &agent) { return needsVault(agent); });
    const Choices logins{{tr("One-time token (recommended)"), true}, {tr("Secret"), false}};
    choice(
        u"login"_s, tr("&Sign-in method"),
        {[](const NewAgent &agent) { return QVariant(agent.hasToken); },
         [](NewAgent &agent, const QVariant &hasToken) { agent.hasToken = hasToken.toBool(); }},
        always(logins),
        {.hint = tr("With a token, the agent generates its own secret, which no one else sees.")});
    DurationField *valid =
        duration(u"valid_seconds"_s, tr("Token &valid for"), &NewAgent::validSeconds,
                 {.tip = tr("Time allowed for the agent to enroll")});
    valid->setRange(std::chrono::minutes(1), maxTokenTime);
    onlyIf(&NewAgent::hasToken);
}

void CreateAgentDialog::addStores()
{
    for (const api::ProviderType &type : api::providerTypes) {
        if (type.agentSetting.isEmpty())
            continue;
        const QString provider = type.name.toString();
        const QString example = type.agentSetting.toString().section(u'=', 1);
        const api::SettingField store = type.settingField;
        const auto isChosen = [=](const NewAgent &agent) {
            return agent.providers.contains(provider);
        };
        auto *field = new QLineEdit(this);
        field->setPlaceholderText(
            provider == "file"_L1
                ? tr("For example, %1, with one .json file per secret").arg(example)
                : tr("For example, %1").arg(example));
        const auto problem = [=] {
            return storeFieldProblem(provider, field->text().trimmed(), store.beginning.toString(),
                                     example);
        };
        add(u"store-"_s + provider, store.label.toString(), field, &QLineEdit::textChanged,
            {.tip = store.tip.toString()},
            {.read = [=](NewAgent &agent) { agent.stores[provider] = field->text().trimmed(); },
             .problem = problem});
        onlyIf([=](const NewAgent &agent) {
            return provider == "vault"_L1 ? needsVault(agent) : isChosen(agent);
        });
        if (provider != "vault"_L1)
            continue;
        line(u"vault_mount"_s, tr("Vau&lt KV mount"), &NewAgent::vaultMount,
             {.tip = tr("The KV version 2 engine that holds the secrets. Run “vault secrets list” "
                        "to find it"),
              .placeholder = tr("For example, secret"),
              .whenEmpty = tr("Enter the mount that holds the secrets, such as secret or kv.")});
        onlyIf(isChosen);
    }
}

bool CreateAgentDialog::hasOwnAuthority()
{
    return !session().profile().caFile.isEmpty();
}

void CreateAgentDialog::send()
{
    if (!isValid())
        return;
    const NewAgent agent = typed();
    QObject *context = call().start();
    if (!agent.hasToken)
        return session().agents().mint(
            agent.name, agent.providers, clustersOf(agent), key().text(), context,
            call().ending<client::MintedAgent>(
                [this, agent](const ApiResult<client::MintedAgent> &response) {
                    if (!response)
                        return fail(response.error());
                    showSteps(agent, response->id, response->secret);
                }));
    session().agents().invite(agent.name, agent.providers, clustersOf(agent),
                              std::chrono::seconds(agent.validSeconds), key().text(), context,
                              call().ending<client::InvitedAgent>(
                                  [this, agent](const ApiResult<client::InvitedAgent> &response) {
                                      if (!response)
                                          return fail(response.error());
                                      showSteps(agent, response->id, response->token);
                                  }));
}

void CreateAgentDialog::showSteps(const NewAgent &agent, const QUuid &id,
                                  const core::SecretBytes &secret)
{
    Q_EMIT made(id);
    showResult(
        {.heading = tr("Start agent “%1”").arg(oneLine(agent.name)),
         .subheading =
             agent.hasToken
                 ? tr("The token can be used once and is valid for %1. It will not be shown again.")
                       .arg(durationText(agent.validSeconds))
                 : tr("The agent's secret will not be shown again."),
         .afterLock = tr("The agent's file can no longer be shown. If you did not save it, revoke "
                         "the agent and create a new one.")});
    const api::AgentSetup setup =
        setupOf(agent, client::baseOf(session().profile().server), hasOwnAuthority());
    const QString settings = api::configurationOf(setup);
    QStringList preparations = api::preparationsFor(setup);
    SecretReveal *file = nullptr;
    if (agent.hasToken) {
        QByteArray text = withEnrollmentToken(settings + u'\n', core::viewOf(secret));
        file =
            &addFile(u"agent.env"_s, QString::fromUtf8(withEnrollmentToken(settings, secretDots)),
                     core::SecretBytes::takeFrom(text), configurationOnClipboard);
    } else {
        file = &addIdentity(id, agent.name, secret);
        addFile(u"agent.env"_s, settings);
        preparations.append(tr("identity.json must be owned by the secret-broker-agent user."));
    }
    awaitAgent(id, agent.name, *file);
    if (agent.providers.contains(u"file"_s))
        addStep(Sentence(tr("Add this using ")).add(u"systemctl edit sb-agent"_s, Emphasis::Mono),
                dropInFor(agent.stores.at(u"file"_s)));
    addStep(
        Sentence(tr("Start the agent")).addItem(oneLine(preparations.join(u' ')), Emphasis::Muted),
        u"systemctl enable --now sb-agent"_s);
    if (agent.hasToken)
        offerAlone(*file, tr("token"), u"SB_ENROLLMENT_TOKEN"_s, secret);
    else
        offerAlone(*file, tr("secret"), u"SB_AGENT_SECRET"_s, secret);
}

void CreateAgentDialog::awaitAgent(const QUuid &id, const QString &name, SecretReveal &secret)
{
    auto *state = new Banner(this);
    state->setObjectName(u"connection"_s);
    addBelowForm(*state);
    state->showMessage(Tone::Info,
                       Sentence().add(tr("Waiting for %1…").arg(oneLine(name)), Emphasis::Bold));
    auto *pause = new QTimer(this);
    auto *pollCall = new client::CallSlot(this);
    // Errors are ignored: the main window reports an unreachable server, and the next poll retries.
    const auto judge = [this, state, pollCall, &secret](const ApiResult<api::Agent> &response) {
        if (!response || !response->lastSeenAt)
            return;
        secret.markAsKept(tr("used"));
        session().apis().inventory.stores({.limit = 1000}, *pollCall,
                                          [this, state, agent = *response](const auto &stores) {
                                              if (!stores)
                                                  return;
                                              const QString before = state->text();
                                              showStoreHealth(*state, agent, stores->items);
                                              if (state->text() != before)
                                                  makeRoom();
                                          });
    };
    pause->callOnTimeout(this, [this, id, pollCall, judge] {
        if (pollCall->isRunning() || !session().isSignedIn())
            return;
        QObject *context = pollCall->start();
        session().agents().get(id, context, pollCall->ending<api::Agent>(judge));
    });
    // Don't poll without the permission, because every denied call would add an audit event.
    if (session().may(model::permissions::agentList))
        pause->start(std::chrono::seconds(2));
    else
        state->hide();
}

} // namespace sb::console

#include "moc_create_agent_dialog.cpp"
