#include "console/agents/discover_dialog.h"

#include "console/texts/store_type.h"
#include "shared/api/provider_types.h"
#include "shared/model/permission.h"

#include <algorithm>

namespace sb::console {

using namespace Qt::StringLiterals;

DiscoverDialog::DiscoverDialog(Session &session, QWidget *parent)
    : FormDialog(tr("Discover secrets"), tr("&Start discovery"), Enter::Sends, parent),
      m_session(session), m_provider(new QComboBox(this)), m_cluster(new QLineEdit(this))
{
    setObjectName(u"discoverDialog"_s);
    m_provider->setObjectName(u"provider"_s);
    m_cluster->setObjectName(u"cluster"_s);
    for (const api::ProviderType &type : api::providerTypes)
        m_provider->addItem(storeTypeName(type.name), type.name.toString());
    m_cluster->setPlaceholderText(tr("Any store"));
    m_provider->setToolTip(tr("The type of secret store"));
    m_cluster->setToolTip(tr("Use only an agent that serves this store, such as eu-1"));
    addField(u"/payload/target_provider_type"_s, tr("Ty&pe"), m_provider);
    addField(u"/agent_scope/cluster_name"_s, tr("S&tore"), m_cluster);
    addEffect(Tone::Info, tr("An agent will list the names of the secrets in its store."));
    m_provider->setFocus();
    connect(m_provider, &QComboBox::activated, &m_agents, &client::CallSlot::cancel);
    if (m_session.may(model::permissions::agentList))
        chooseServedProvider();
}

void DiscoverDialog::chooseServedProvider()
{
    constexpr int maxAgents = 1000;
    m_session.agents().list({.limit = maxAgents}, m_agents, [this](const auto &agents) {
        // If the call fails, leave the choice to the user.
        if (!agents)
            return;
        const auto isServed = [&](const api::ProviderType &type) {
            return std::any_of(agents->items.begin(), agents->items.end(),
                               [&](const api::Agent &agent) {
                                   return agent.status == api::AgentStatus::Active &&
                                          std::ranges::contains(agent.stores, type.name.toString(),
                                                                &api::AgentStore::providerType);
                               });
        };
        const auto served =
            std::find_if(api::providerTypes.begin(), api::providerTypes.end(), isServed);
        if (served != api::providerTypes.end())
            m_provider->setCurrentIndex(m_provider->findData(served->name.toString()));
    });
}

void DiscoverDialog::send()
{
    m_session.apis().inventory.discover(m_provider->currentData().toString(),
                                        m_cluster->text().trimmed(), key().text(), call(),
                                        [this](auto job) {
                                            if (!job)
                                                return fail(job.error());
                                            Q_EMIT queued(*job);
                                            accept();
                                        });
}

} // namespace sb::console

#include "moc_discover_dialog.cpp"
