#include "console/agents/create_agent_dialog.h"

#include "console/style/icon.h"
#include "console/style/text_style.h"
#include "console/style/time_text.h"
#include "console/tables/table_model.h"
#include "shared/api/provider_types.h"
#include "shared/client/base_url.h"
#include "shared/client/http_client.h"
#include "shared/model/permission.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QUrl>

namespace sb::console {

using namespace Qt::StringLiterals;
using client::ApiResult;

namespace {

constexpr std::chrono::hours maxTokenTime(24 * 7);

/// Enough to open a connection to the agent's machine and an editor. The token works only once.
constexpr std::chrono::minutes configurationOnClipboard(5);

/// The field for the `agentSetting` of a provider.
struct StoreField
{
    QString label = {};
    QString tip = {};
    /// Every valid value begins with it.
    QString beginning = {};
};

StoreField storeFieldOf(const api::ProviderType &type)
{
    if (type.name == u"vault")
        return {tr("Vault &address"), tr("As the agent reaches Vault or OpenBao"), u"https://"_s};
    if (type.name == u"aws-sm")
        return {tr("AWS &region"), tr("The agent finds its credentials as the AWS tools do")};
    if (type.name == u"kubernetes")
        return {tr("&Kubeconfig"),
                tr("Its path, or in-cluster for the account of the agent's pod")};
    if (type.name == u"azure-kv")
        return {tr("Key Va&ult"), tr("Its address, as the Azure portal shows it"), u"https://"_s};
    if (type.name == u"gcp-sm")
        return {tr("&Google project"), tr("The ID of the project that has the secrets")};
    if (type.name == u"file")
        return {tr("&Directory"), tr("Has the JSON files, on the agent's machine"), u"/"_s};
    return {type.agentSetting.toString().section(u'=', 0, 0), tr("Setting of the agent")};
}

/// Returns why the agent would not start with the value, or would send values without TLS.
QString storeFieldProblem(const QString &provider, const QString &value, const QString &beginning,
                          const QString &example)
{
    if (provider == "vault"_L1 && value.startsWith("http://"_L1))
        return client::isThisMachine(QUrl(value).host())
                   ? QString()
                   : tr("Use https, unless Vault runs on the agent's own machine, such as at "
                        "http://127.0.0.1:8200.");
    return !value.isEmpty() && value.startsWith(beginning)
               ? QString()
               : tr("Enter a value such as %1.").arg(example);
}

} // namespace

CreateAgentDialog::CreateAgentDialog(Session &session, QWidget *parent, Purpose purpose,
                                     const NewAgent &preset)
    : FormFields(session, tr("Create agent"), tr("&Create agent"), parent),
      m_snippet(new QPlainTextEdit(this)), m_state(new Banner(this))
{
    const bool isForStore = purpose == Purpose::OneStore;
    setObjectName(isForStore ? u"connectStoreDialog"_s : u"mintAgentDialog"_s);
    if (isForStore)
        askForStore();
    else
        askForAgent(preset);
    tellEffect([this](const NewAgent &agent) { return RuleEffect{preparations(agent)}; });
    fillFields(isForStore ? NewAgent{.providers = {u"vault"_s}} : preset);
    makeTools();
}

void CreateAgentDialog::askForStore()
{
    setHeading(tr("Connect a store"));
    sendButton().setText(tr("&Connect store"));
    Choices types;
    for (const api::ProviderType &type : api::providerTypes)
        types.emplace_back(type.label.toString(), type.name.toString());
    choice(u"scope/providers"_s, tr("Ty&pe"),
           {[](const NewAgent &agent) { return QVariant(agent.providers.value(0)); },
            [](NewAgent &agent, const QVariant &type) {
                agent.providers = QStringList{type.toString()};
            }},
           always(types), {.tip = tr("The kind of secret store")});
    line(u"name"_s, tr("&Name"), &NewAgent::name,
         {.tip = tr("Names the store and its agent"),
          .placeholder = tr("For example eu"),
          .whenEmpty = tr("Enter a name.")});
    addStores(Purpose::OneStore);
}

void CreateAgentDialog::askForAgent(const NewAgent &preset)
{
    line(u"name"_s, tr("&Name"), &NewAgent::name,
         {.tip = tr("Shown in lists and in the audit trail"), .whenEmpty = tr("Enter a name.")});
    if (preset.clusters.isEmpty()) {
        words(u"scope/clusters"_s, tr("Store na&me"), &NewAgent::clusters,
              {.hint = tr("Name of its store, such as prod-eu. The agents of one store share it."),
               .placeholder = tr("Same as the name")});
        std::vector<TickList::Choice> providers;
        providers.reserve(api::providerTypes.size());
        for (const api::ProviderType &type : api::providerTypes)
            providers.emplace_back(type.label.toString(), type.name.toString());
        ticks(u"scope/providers"_s, tr("&Providers"), &NewAgent::providers, providers,
              {.tip = tr("The agent gets only jobs for the providers with a tick")});
    } else {
        setHeading(tr("Add an agent to the store “%1”").arg(oneLine(preset.clusters.front())));
        sendButton().setText(tr("Add a&gent"));
    }
    addStores(Purpose::AnyAgent);
    fold(tr("Shows how the agent signs in"));
    const Choices logins{{tr("Token that works once (recommended)"), true}, {tr("Secret"), false}};
    choice(u"login"_s, tr("&Signs in with"),
           {[](const NewAgent &agent) { return QVariant(agent.hasToken); },
            [](NewAgent &agent, const QVariant &hasToken) { agent.hasToken = hasToken.toBool(); }},
           always(logins),
           {.hint = tr("With a token, the agent creates its own secret, which nobody else sees.")});
    DurationField *valid =
        duration(u"valid_seconds"_s, tr("Token &valid for"), &NewAgent::validSeconds,
                 {.tip = tr("The agent must start for the first time within this time")});
    valid->setRange(std::chrono::minutes(1), maxTokenTime);
    onlyIf(&NewAgent::hasToken);
}

void CreateAgentDialog::addStores(Purpose purpose)
{
    for (const api::ProviderType &type : api::providerTypes) {
        const QString provider = type.name.toString();
        const QString example = type.agentSetting.toString().section(u'=', 1);
        const StoreField store = storeFieldOf(type);
        const auto isChosen = [=](const NewAgent &agent) {
            return agent.providers.contains(provider);
        };
        auto *field = new QLineEdit(this);
        field->setPlaceholderText(tr("For example %1").arg(example));
        const auto problem = [=] {
            return storeFieldProblem(provider, field->text().trimmed(), store.beginning, example);
        };
        add(u"store-"_s + provider, store.label, field, &QLineEdit::textChanged, {.tip = store.tip},
            {.read = [=](NewAgent &agent) { agent.stores[provider] = field->text().trimmed(); },
             .problem = problem});
        onlyIf(isChosen);
        if (provider != "vault"_L1)
            continue;
        line(u"vault_mount"_s, tr("Vau&lt KV mount"), &NewAgent::vaultMount,
             {.tip = tr("The KV version 2 engine with the secrets. “vault secrets list” shows it"),
              .placeholder = tr("For example secret"),
              .whenEmpty = tr("Enter the mount that has the secrets, such as secret or kv.")});
        onlyIf(isChosen);
        if (purpose == Purpose::OneStore)
            continue;
        line(u"vault_token_file"_s, tr("Vault t&oken file"), &NewAgent::vaultTokenFile,
             {.tip = tr("Has the token with which the agent signs in at Vault"),
              .whenEmpty = tr("Enter the path of a file on the agent's machine.")});
        onlyIf(isChosen);
    }
}

QString CreateAgentDialog::preparations(const NewAgent &agent)
{
    return preparationsFor(agent, !session().profile().caFile.isEmpty());
}

void CreateAgentDialog::makeTools()
{
    m_snippet->setObjectName(u"snippet"_s);
    m_snippet->setReadOnly(true);
    m_snippet->setFont(fontOf(TextRole::Mono));
    m_snippet->setAccessibleName(tr("Configuration of the agent"));
    m_snippet->setTabChangesFocus(true);
    m_snippet->setLineWrapMode(QPlainTextEdit::NoWrap);
    auto *copy = new QPushButton(icon(u"copy"_s), tr("Copy con&figuration"), this);
    copy->setObjectName(u"copyConfiguration"_s);
    copy->setAutoDefault(false);
    copy->setToolTip(tr("Ready to paste into the file that its first line names"));
    connect(copy, &QPushButton::clicked, this, &CreateAgentDialog::copyConfiguration);
    // In the line of the title, so that the whole dialog fits on a laptop at 150 %.
    auto *head = new QWidget(this);
    auto *row = new QHBoxLayout(head);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(spacing::one);
    row->addWidget(makeLabel(TextRole::Heading, tr("Configuration"), head), 1);
    QLabel *hint = makeLabel(TextRole::Muted, tr("Copying fills in <token>."), head);
    hint->setObjectName(u"tokenHint"_s);
    row->addWidget(hint);
    row->addWidget(&identityButton());
    row->addWidget(copy);
    addTool(head);
    addTool(m_snippet);
    m_state->setObjectName(u"connection"_s);
    addTool(m_state);
}

void CreateAgentDialog::send()
{
    if (!isValid())
        return;
    const NewAgent agent = typed();
    const ConnectionProfile &profile = session().profile();
    m_snippet->setPlainText(
        configurationOf(agent, client::baseOf(profile.server), !profile.caFile.isEmpty()));
    QObject *context = call().start();
    if (!agent.hasToken)
        return session().agents().mint(
            agent.name, agent.providers, clustersOf(agent), key().text(), context,
            call().ending<client::MintedAgent>([this](ApiResult<client::MintedAgent> answer) {
                if (!answer)
                    return fail(answer.error());
                showIdentity(std::move(*answer));
            }));
    session().agents().invite(
        agent.name, agent.providers, clustersOf(agent), std::chrono::seconds(agent.validSeconds),
        key().text(), context,
        call().ending<client::InvitedAgent>([this](ApiResult<client::InvitedAgent> answer) {
            if (!answer)
                return fail(answer.error());
            showToken(std::move(*answer));
        }));
}

void CreateAgentDialog::showToken(client::InvitedAgent agent)
{
    Q_EMIT made(agent.id);
    awaitAgent(agent.id, agent.name);
    showConfiguration(true);
    setWarning(tr("This token is shown only once. Store it before you close this window."),
               tr("I have s&tored the token"));
    showSecret(tr("Token of “%1”").arg(oneLine(agent.name)),
               tr("Add the configuration on the agent's machine, and run “systemctl enable --now "
                  "sb-agent”. The token works once, until %1. %2")
                   .arg(exactText(agent.expiresAt), preparations(typed())),
               std::move(agent.token));
}

void CreateAgentDialog::showIdentity(client::MintedAgent agent)
{
    Q_EMIT made(agent.id);
    awaitAgent(agent.id, agent.name);
    showConfiguration(false);
    showAgentSecret(
        agent.id, agent.name,
        tr("On the agent's machine, install the identity file and add the configuration. %1")
            .arg(preparations(typed())),
        std::move(agent.secret));
}

void CreateAgentDialog::showConfiguration(bool hasToken)
{
    setHeading(tr("Agent created"));
    identityButton().setVisible(!hasToken);
    findChild<QLabel *>(u"tokenHint"_s)->setVisible(hasToken);
    // With room for the frame and a scroll bar.
    m_snippet->setFixedHeight(
        QFontMetrics(m_snippet->font()).lineSpacing() * m_snippet->blockCount() + spacing::four);
}

void CreateAgentDialog::copyConfiguration()
{
    QByteArray text = m_snippet->toPlainText().toUtf8() + '\n';
    const qsizetype line = text.indexOf(enrollmentSetting);
    if (line < 0)
        return QGuiApplication::clipboard()->setText(QString::fromUtf8(text));
    text.replace(line + enrollmentSetting.size(), enrollmentPlace.size(),
                 core::viewOf(secret().lines().value()));
    secret().copyText(core::SecretBytes::takeFrom(text), configurationOnClipboard);
}

void CreateAgentDialog::awaitAgent(const QUuid &id, const QString &name)
{
    m_state->show(Tone::Info, tr("Waiting for %1…").arg(oneLine(name)));
    auto *pause = new QTimer(this);
    auto *look = new client::CallSlot(this);
    const auto judge = [this, pause](const ApiResult<api::Agent> &answer) {
        // The window tells of a server that is away, and the next call tries again.
        if (!answer || !answer->lastSeenAt)
            return;
        pause->stop();
        // The agent has what it needs, so closing loses nothing.
        setStored();
        m_state->show(Tone::Good, tr("%1 has connected.").arg(oneLine(answer->name)));
    };
    pause->callOnTimeout(this, [this, id, look, judge] {
        if (look->isRunning() || !session().isSignedIn())
            return;
        QObject *context = look->start();
        session().agents().get(id, context, look->ending<api::Agent>(judge));
    });
    // Each refused call would be an event of the audit trail.
    if (session().may(model::permissions::agentList))
        pause->start(std::chrono::seconds(2));
    else
        m_state->hide();
}

} // namespace sb::console

#include "moc_create_agent_dialog.cpp"
