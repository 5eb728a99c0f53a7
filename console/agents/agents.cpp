#include "console/agents/agents.h"

#include "console/agents/agent_secret_dialog.h"
#include "console/agents/revoke_agent_dialog.h"
#include "console/style/time_text.h"
#include "console/style/tr.h"
#include "console/texts/store_type.h"
#include "shared/model/permission.h"

#include <algorithm>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::Agent;
using api::AgentStatus;

namespace {

QString valueText(const QJsonValue &value)
{
    return value.toVariant().typeId() == QMetaType::QVariantList
               ? value.toVariant().toStringList().join(u", "_s)
               : value.toVariant().toString();
}

/// Returns the number of stores that the agent currently can't use.
int storesInTrouble(const Agent &agent)
{
    return static_cast<int>(
        std::count_if(agent.stores.begin(), agent.stores.end(),
                      [](const api::AgentStore &store) { return !store.trouble.isEmpty(); }));
}

Tone agentTone(const Agent &agent)
{
    if (agent.status == AgentStatus::Active && storesInTrouble(agent) > 0)
        return Tone::Warning;
    if (agent.status == AgentStatus::Active)
        return agent.lastSeenAt ? Tone::Good : Tone::Info;
    return agent.status == AgentStatus::Stale ? Tone::Warning : Tone::Muted;
}

} // namespace

QString agentScopeText(const Agent &agent)
{
    QStringList providers;
    QStringList clusters;
    QStringList others;
    for (auto member = agent.scope.begin(); member != agent.scope.end(); ++member) {
        const QString value = valueText(member.value());
        if (value.isEmpty())
            continue;
        // The server accepts several spellings of the provider and cluster keys.
        if (member.key().startsWith("provider"_L1))
            std::ranges::transform(value.split(u", "_s), std::back_inserter(providers),
                                   storeTypeName);
        else if (member.key().startsWith("cluster"_L1))
            clusters.append(value);
        else
            others.append(u"%1 %2"_s.arg(member.key(), value));
    }
    const QString provider = providers.isEmpty() ? tr("all providers") : providers.join(u", "_s);
    const QString place =
        clusters.isEmpty() ? provider : tr("%1 in %2").arg(provider, clusters.join(u", "_s));
    return others.isEmpty() ? place : u"%1, %2"_s.arg(place, others.join(u", "_s));
}

QString storesText(const Agent &agent)
{
    QStringList lines;
    for (const api::AgentStore &store : agent.stores) {
        const QString name =
            store.clusterName.isEmpty()
                ? storeTypeName(store.providerType)
                : u"%1 · %2"_s.arg(storeTypeName(store.providerType), store.clusterName);
        lines.append(store.trouble.isEmpty() ? name
                                             : tr("%1 has a problem: %2").arg(name, store.trouble));
    }
    return lines.join(u'\n');
}

QString agentStatusText(const Agent &agent)
{
    if (agent.status == AgentStatus::Revoked)
        return tr("revoked");
    if (!agent.status.isKnown())
        return agent.status.text();
    if (!agent.lastSeenAt)
        return agent.status == AgentStatus::Stale ? tr("offline, never connected")
                                                  : tr("never connected");
    if (const int count = storesInTrouble(agent); agent.status == AgentStatus::Active && count > 0)
        return tr("online, problems with %1").arg(counted(count, tr("store"), tr("stores")));
    if (agent.status == AgentStatus::Active)
        return tr("online");
    const std::int64_t seconds = currentTime().seconds() - agent.lastSeenAt->seconds();
    return tr("offline for %1").arg(spanText(std::chrono::seconds(seconds)));
}

Chip chipOfAgent(const Agent &agent)
{
    return {agentStatusText(agent), agentTone(agent)};
}

std::vector<Fact> agentFacts(const Agent &agent)
{
    return {{tr("Last seen"), agent.lastSeenAt ? exactText(*agent.lastSeenAt) : tr("never")},
            {tr("Serves"), agentScopeText(agent)},
            {tr("Stores"), storesText(agent)},
            {tr("Running jobs"), QString::number(agent.claimedJobs)},
            {tr("Version"), agent.agentVersion},
            {tr("Created"), exactText(agent.createdAt)},
            {tr("Key fingerprint"), agent.publicKeySha256, true}};
}

QString lastSeenText(const Agent &agent)
{
    if (!agent.lastSeenAt)
        return tr("Created %1").arg(relativeText(agent.createdAt));
    // Drop the build hash after the plus sign. The details show the full version.
    const QString release = agent.agentVersion.section(u'+', 0, 0);
    return Sentence(tr("Last seen %1").arg(relativeText(*agent.lastSeenAt)))
        .addItem(release.isEmpty() ? QString() : tr("version %1").arg(oneLine(release)))
        .text;
}

std::vector<RecordAction<Agent>> agentActions(Session &session, const QStringList &soleStores)
{
    std::vector<RecordAction<Agent>> actions;
    if (session.may(model::permissions::agentMint))
        actions.push_back({.name = u"replaceSecret"_s,
                           .text = tr("Replace secret…"),
                           .what = tr("Generate a new secret for the agent. It is shown only once"),
                           .dialog = std::bind_front(replaceAgentSecret, std::ref(session))});
    if (session.may(model::permissions::agentRevoke))
        actions.push_back(
            {.name = u"revoke"_s,
             .text = tr("Revoke…"),
             .what = tr("Permanently block the agent from connecting"),
             .dialog =
                 [&session, soleStores](const Agent &agent, QWidget *parent) {
                     return new RevokeAgentDialog(session, agent, soleStores, parent);
                 },
             .notice = [](const Agent &agent) { return tr("%1 was revoked.").arg(agent.name); }});
    return actions;
}

} // namespace sb::console
