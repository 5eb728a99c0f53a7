#include "console/session/name_directory.h"

#include "shared/core/uuid_text.h"
#include "shared/model/permission.h"

#include <algorithm>

namespace sb::console {

namespace {

constexpr int pageSize = 1000;

/// Stores the value, and returns true if it's new or different.
template <typename Key, typename T>
bool putName(QHash<Key, T> &known, const Key &id, const T &value)
{
    const auto before = known.constFind(id);
    if (before != known.constEnd() && *before == value)
        return false;
    known.insert(id, value);
    return true;
}

} // namespace

NameDirectory::NameDirectory(Session &session, QObject *parent)
    : QObject(parent), m_session(session)
{}

client::CallSlot &NameDirectory::slotOf(Kind kind)
{
    client::CallSlot *&slot = m_calls[static_cast<int>(kind)];
    if (!slot)
        slot = new client::CallSlot(this);
    return *slot;
}

void NameDirectory::refresh(Kind kind)
{
    if (!m_session.isSignedIn() || slotOf(kind).isRunning())
        return;
    namespace permissions = model::permissions;
    if (kind == Kind::Users && !m_session.may(permissions::userEdit))
        return;
    if (kind == Kind::Agents && !m_session.may(permissions::agentList))
        return;
    // Without this permission, the server would only return the user's own grants.
    if (kind == Kind::Grants && !m_session.may(permissions::userRoleEdit))
        return;
    m_coming[static_cast<int>(kind)].clear();
    if (kind == Kind::Grants)
        m_comingGrants.clear();
    fetch(kind, {.limit = pageSize});
    // Fetch the roles too, because descriptions of a workflow name its approver role.
    if (kind == Kind::Workflows)
        refresh(Kind::Roles);
}

void NameDirectory::reload(Kind kind)
{
    slotOf(kind).cancel();
    refresh(kind);
}

void NameDirectory::sortGrantsByUser()
{
    m_grants.emplace();
    for (api::UserRole &grant : std::exchange(m_comingGrants, {}))
        (*m_grants)[grant.userId].push_back(std::move(grant));
}

void NameDirectory::learn(Kind kind, const QSet<QUuid> &ids)
{
    const qsizetype before = m_learned.size();
    m_learned += ids;
    if (m_learned.size() > before)
        refresh(kind);
}

template <typename T, typename Name>
auto NameDirectory::receiving(Kind kind, Name name, std::function<void(client::PageRequest)> next)
{
    return slotOf(kind).ending<client::Page<T>>([this, kind, name, next = std::move(next)](
                                                    client::ApiResult<client::Page<T>> response) {
        // Ignore errors. Views then show IDs instead of names, and the view's own list reports the
        // error.
        if (!response)
            return;
        std::vector<Entry> &coming = m_coming[static_cast<int>(kind)];
        for (const T &each : response->items)
            coming.emplace_back(each.id, name(each));
        if (!response->nextCursor.isEmpty())
            return next({.limit = pageSize, .cursor = response->nextCursor});
        if (kind == Kind::Grants)
            sortGrantsByUser();
        std::stable_sort(coming.begin(), coming.end(), [](const Entry &left, const Entry &right) {
            return QString::localeAwareCompare(left.second, right.second) < 0;
        });
        for (const auto &[id, text] : coming)
            m_names.insert(id, text);
        const auto known = m_entries.constFind(static_cast<int>(kind));
        if (known == m_entries.constEnd() || *known != coming)
            m_hasChanged = true;
        m_entries[static_cast<int>(kind)] = std::move(coming);
        if (std::exchange(m_hasChanged, false))
            Q_EMIT changed();
    });
}

void NameDirectory::fetch(Kind kind, const client::PageRequest &page)
{
    const BrokerApis &apis = m_session.apis();
    const auto again = [this, kind](const client::PageRequest &next) { fetch(kind, next); };
    const auto plain = [](const auto &each) { return each.name; };
    QObject *context = slotOf(kind).start();
    switch (kind) {
    case Kind::Users:
        apis.users.list(page, context,
                        receiving<api::User>(
                            kind, [](const api::User &user) { return user.email; }, again));
        break;
    case Kind::Roles:
        apis.roles.list(page, context,
                        receiving<api::Role>(
                            kind,
                            [this](const api::Role &role) {
                                if (putName(m_roles, role.id, role))
                                    m_hasChanged = true;
                                return role.name;
                            },
                            again));
        break;
    case Kind::Grants:
        apis.roles.grants(page, context,
                          receiving<api::UserRole>(
                              kind,
                              [this](const api::UserRole &grant) {
                                  m_comingGrants.push_back(grant);
                                  m_comingGrants.back().source = {};
                                  return QString();
                              },
                              again));
        break;
    case Kind::Projects:
        apis.projects.list(page, context, receiving<api::Project>(kind, plain, again));
        break;
    case Kind::Workflows:
        apis.rules.workflows(page, context,
                             receiving<api::Workflow>(
                                 kind,
                                 [this](const api::Workflow &workflow) {
                                     if (putName(m_workflows, workflow.id, workflow))
                                         m_hasChanged = true;
                                     return workflow.name;
                                 },
                                 again));
        break;
    case Kind::Policies:
        apis.rules.policies(page, context,
                            receiving<api::Policy>(
                                kind,
                                [this](const api::Policy &policy) {
                                    if (putName(m_workflowOfPolicy, policy.id, policy.workflowId))
                                        m_hasChanged = true;
                                    return policy.name;
                                },
                                again));
        break;
    case Kind::Agents:
        apis.agents.list(page, context, receiving<api::Agent>(kind, plain, again));
        break;
    case Kind::Environments:
        apis.projects.allEnvironments(page, context,
                                      receiving<api::Environment>(kind, plain, again));
        break;
    }
}

QString NameDirectory::nameOf(const QUuid &id) const
{
    if (id.isNull())
        return {};
    const auto known = m_names.constFind(id);
    return known == m_names.constEnd() ? core::toText(id) : *known;
}

std::vector<NameDirectory::Entry> NameDirectory::entries(Kind kind) const
{
    return m_entries.value(static_cast<int>(kind));
}

std::optional<api::Workflow> NameDirectory::workflow(const QUuid &id) const
{
    const auto known = m_workflows.constFind(id);
    return known == m_workflows.constEnd() ? std::nullopt : std::optional(*known);
}

std::optional<api::Role> NameDirectory::role(const QUuid &id) const
{
    const auto known = m_roles.constFind(id);
    return known == m_roles.constEnd() ? std::nullopt : std::optional(*known);
}

std::optional<std::vector<api::UserRole>> NameDirectory::grantsOf(const QUuid &userId) const
{
    return m_grants ? std::optional(m_grants->value(userId)) : std::nullopt;
}

std::optional<int> NameDirectory::holdersOf(const QUuid &roleId) const
{
    if (!m_grants)
        return std::nullopt;
    const auto isIt = [&](const api::UserRole &grant) { return grant.roleId == roleId; };
    return static_cast<int>(
        std::count_if(m_grants->begin(), m_grants->end(), [&](const auto &grants) {
            return std::any_of(grants.begin(), grants.end(), isIt);
        }));
}

QStringList NameDirectory::policiesOf(const QUuid &workflowId) const
{
    QStringList names;
    for (const auto &[id, name] : entries(Kind::Policies)) {
        if (m_workflowOfPolicy.value(id) == workflowId)
            names.append(name);
    }
    return names;
}

std::vector<std::pair<QString, QString>> NameDirectory::environmentChoices() const
{
    std::vector<std::pair<QString, QString>> choices;
    for (const auto &[id, name] : entries(Kind::Environments)) {
        if (choices.empty() || choices.back().second != name)
            choices.emplace_back(name, name);
    }
    return choices;
}

} // namespace sb::console

#include "moc_name_directory.cpp"
