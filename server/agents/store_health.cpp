#include "server/agents/store_health.h"

#include "shared/core/wording.h"

#include <utility>

namespace sb::domain {

using namespace Qt::StringLiterals;
using api::StoreHealth;

namespace {

QString foundSecretsText(const api::Store &store)
{
    const QString found = store.secretCount == 0   ? u"No secrets found."_s
                          : store.secretCount == 1 ? u"1 secret found."_s
                                                   : u"%1 secrets found."_s.arg(store.secretCount);
    return QStringList{found, store.discoveryNote}.join(u' ').trimmed();
}

std::pair<StoreHealth, QString> healthAndText(const api::Store &store, const HealthFacts &facts)
{
    if (store.agentCount == 0)
        return {StoreHealth::NoAgent, u"No agent serves this store."_s};
    if (!facts.hasOnlineAgent)
        return {StoreHealth::Offline, u"All of its agents are offline."_s};
    if (!store.trouble.isEmpty())
        return {StoreHealth::Failing, store.trouble};
    // Some agents are deliberately not allowed to list secrets. So we ignore a failed discovery if
    // the store isn't discovered automatically and a request has reached one of its secrets, which
    // shows that the store works.
    const bool isListed = store.autoDiscover && facts.canBeDiscovered;
    if (store.discoveryNote.startsWith(failedDiscoveryNote({})) &&
        (isListed || store.secretCount == 0))
        return {StoreHealth::Failing, store.discoveryNote};
    if (store.secretCount > 0)
        return {StoreHealth::Working, foundSecretsText(store)};
    // No secrets were found. That's fine unless the discovery left a note other than
    // `foldersOnlyNote`, because any other note means that the agent isn't allowed to list the
    // relevant places.
    const bool isEmpty = store.discoveryNote.isEmpty() || store.discoveryNote == foldersOnlyNote();
    if (facts.isDiscovered)
        return {isEmpty ? StoreHealth::Working : StoreHealth::Failing, foundSecretsText(store)};
    return {StoreHealth::Unchecked,
            isListed ? u"Discovery has not completed yet. It will run automatically."_s
                     : u"Discovery has not completed yet and will not run automatically."_s};
}

} // namespace

QString failedDiscoveryNote(const QString &error)
{
    // Stored notes are recognized by this prefix, so it must not change.
    return u"The last discovery has failed: "_s + error;
}

QString foldersOnlyNote()
{
    // Stored notes are recognized by this text, so it must not change.
    return u"The agent isn't allowed to list the whole mount, so only folders that belong to "
           u"an environment are discovered."_s;
}

void judgeHealth(api::Store &store, const HealthFacts &facts)
{
    const auto [health, text] = healthAndText(store, facts);
    store.health = api::OpenEnum<StoreHealth>(health);
    store.healthText = text;
}

QString unremovedUsersText(const QStringList &usernames)
{
    constexpr qsizetype maxNamed = 10;
    if (usernames.isEmpty())
        return {};
    QStringList named;
    for (const QString &username : usernames.mid(0, maxNamed))
        named.append(core::quoted(username));
    if (usernames.size() > maxNamed)
        named.append(u"%1 more"_s.arg(usernames.size() - maxNamed));
    return u"These temporary database users may still work, because their removal is not confirmed: %1. To see why, search the requests for each name."_s
        .arg(core::enumeration(named));
}

QString agentStatusText(const api::Agent &agent)
{
    if (agent.status == api::AgentStatus::Revoked)
        return u"revoked"_s;
    if (!agent.lastSeenAt)
        return u"never connected"_s;
    return agent.isOnline() ? u"online"_s : u"offline"_s;
}

} // namespace sb::domain
