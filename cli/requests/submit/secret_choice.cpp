#include "cli/requests/submit/secret_choice.h"

#include "cli/core/object_names.h"
#include "cli/core/own_permissions.h"
#include "cli/locks/own_orders.h"
#include "cli/terminal/choice_list.h"
#include "cli/terminal/questions.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/provider_types.h"
#include "shared/api/secret_name.h"
#include "shared/client/inventory_api.h"
#include "shared/contract/routes.h"
#include "shared/core/uuid_text.h"

#include <algorithm>

#include <QJsonArray>
#include <QJsonObject>

namespace sb::cli {

using namespace Qt::StringLiterals;
using client::RequestDraft;
namespace routes = contract::routes;

namespace {

/// Secrets that agents have discovered.
class KnownSecrets
{
public:
    explicit KnownSecrets(Session &session)
        : m_session(session), m_projects(session), m_mayList(mayList(routes::secrets, [&] {
              const auto me = session.tryGet(contract::pathOf(routes::me));
              return me ? me->value : QJsonValue();
          }))
    {}

    /// Searches for secrets. Returns no rows if the user may not list them.
    FoundRows find(const QString &words)
    {
        if (!m_mayList)
            return {};
        const client::InventoryApi inventory(m_session.api());
        auto page = m_session.wait<SecretPage>(
            [&](QObject *context, client::ResponseCallback<SecretPage> callback) {
                inventory.secrets({.search = words, .status = u"present"_s}, {.limit = maxRows},
                                  context, std::move(callback));
            });
        m_found = page ? std::move(page->items) : std::vector<api::DiscoveredSecret>();
        // Put an exact match first, because Enter selects the first row.
        std::ranges::stable_partition(m_found, [&](const api::DiscoveredSecret &secret) {
            return secret.secretName == words.trimmed();
        });
        FoundRows found{.hasMore = page && !page->nextCursor.isEmpty()};
        for (const api::DiscoveredSecret &secret : m_found)
            found.rows.push_back({secret.shownName(), environmentOf(secret), secret.clusterName,
                                  secret.providerType, mountOf(secret)});
        return found;
    }

    void fill(RequestDraft &draft, std::size_t row) const
    {
        const api::DiscoveredSecret &secret = m_found[row];
        draft.targetProviderType = secret.providerType;
        // `secretRef` already includes the store's path prefix.
        draft.targetSecretRef = secret.secretRef;
        setStoreName(draft, secret.clusterName);
        if (const QString mount = mountOf(secret); !mount.isEmpty())
            draft.targetProviderConfig.insert(mountOption, mount);
        // Send the environment, so that the server rejects the request if the secret has moved to
        // another one by then.
        if (secret.projectId)
            draft.project = core::toText(*secret.projectId);
        draft.environment = secret.environment;
    }

private:
    using SecretPage = client::Page<api::DiscoveredSecret>;
    /// Users can narrow a longer list by typing.
    static constexpr int maxRows = 100;
    inline static const QString mountOption = u"kvMount"_s;

    static QString mountOf(const api::DiscoveredSecret &secret)
    {
        return secret.providerConfig.value(mountOption).toString();
    }

    QString environmentOf(const api::DiscoveredSecret &secret)
    {
        if (!secret.projectId)
            return {};
        return m_projects.nameOf(u"project"_s, core::toText(*secret.projectId)) + u'/' +
               secret.environment.value_or(QString());
    }

    Session &m_session;
    ObjectNames m_projects;
    bool m_mayList;
    std::vector<api::DiscoveredSecret> m_found;
};

/// Prompts for the store type, mount and store of an unknown secret, since its path doesn't include
/// them.
bool askForPlace(RequestDraft &draft)
{
    ChoiceList providers{.question = u"Store type:"_s, .columns = {{}}};
    for (const api::ProviderType &type : api::providerTypes)
        providers.rows.push_back({type.name.toString()});
    const auto provider = choose(providers);
    if (!provider)
        return false;
    draft.targetProviderType = provider->text;
    for (const api::ProviderOption &option : api::providerOptions(provider->text)) {
        if (option.form != api::OptionForm::Mount)
            continue;
        const auto mount =
            askLine(option.label.toString().remove(u'&') + u" (Enter for the agent's default):"_s);
        if (!mount)
            return false;
        if (!mount->isEmpty())
            draft.targetProviderConfig.insert(option.name.toString(), *mount);
    }
    const auto cluster = askLine(u"Store name (press Enter if the secret is in only one store):"_s);
    draft.clusterName = cluster.value_or(QString());
    return cluster.has_value();
}

/// Resolves a typed name and fills in its secret. Ends the command if the name is invalid.
void fillFromName(Session &session, const QString &name, RequestDraft &draft, lock::Secrets &typed)
{
    const client::InventoryApi inventory(session.api());
    const api::ResolvedSecret secret = session.orStop(session.tryCall(inventory.resolveName, name));
    typed = fillFromResolved(name, secret, draft);
    if (secret.state == api::SecretState::Missing)
        print(terminalSafe(u"The secret “%1” does not exist yet. A change will create it."_s.arg(
            secret.secretName)));
}

} // namespace

void setStoreName(RequestDraft &draft, const QString &name)
{
    draft.clusterName = name;
    draft.unnamedStore.reset();
    if (name.isEmpty())
        draft.unnamedStore = true;
}

lock::Secrets fillFromResolved(const QString &name, const api::ResolvedSecret &secret,
                               RequestDraft &draft)
{
    lock::Secrets typed = orRefuse(lock::typedSecretsOf(ownLocks(), name, secret.location));
    draft.targetProviderType = secret.location.providerType;
    draft.targetSecretRef = secret.location.effectiveRef;
    setStoreName(draft, secret.location.clusterName.value_or(QString()));
    if (secret.location.kvMount)
        draft.targetProviderConfig.insert(u"kvMount"_s, *secret.location.kvMount);
    if (secret.projectId)
        draft.project = core::toText(*secret.projectId);
    draft.environment = secret.environment;
    return typed;
}

bool askForSecret(Session &session, RequestDraft &draft, lock::Secrets &typed)
{
    KnownSecrets secrets(session);
    const auto chosen = choose({.question = u"Secret:"_s,
                                .columns = {{u"SECRET"_s, Cut::Path},
                                            {u"ENVIRONMENT"_s, Cut::Name, true},
                                            {u"STORE"_s, Cut::Name},
                                            {u"PROVIDER"_s, Cut::Name, true},
                                            {u"MOUNT"_s, Cut::Name, true}},
                                .find = [&](const QString &words) { return secrets.find(words); },
                                .typedAnswerLabel = u"Other secret: %1"_s,
                                .emptyText = u"No known secrets. Enter a secret path."_s});
    if (!chosen)
        return false;
    if (chosen->row) {
        secrets.fill(draft, *chosen->row);
    } else if (!api::isPlainPath(chosen->text)) {
        fillFromName(session, chosen->text, draft, typed);
    } else {
        draft.targetSecretRef = chosen->text;
        typed.push_back({.effectiveRef = chosen->text});
        if (!askForPlace(draft))
            return false;
    }
    return true;
}

} // namespace sb::cli
