// Names of users, roles, projects, policies and other objects by id. Emits `changed` when new
// names have arrived.
#pragma once

#include "console/session/session.h"
#include "shared/client/call_slot.h"

#include <optional>
#include <utility>
#include <vector>

#include <QHash>
#include <QSet>

namespace sb::console {

class NameDirectory : public QObject
{
    Q_OBJECT

public:
    enum class Kind { Users, Roles, Projects, Workflows, Policies, Agents, Environments, Grants };

    /// Id and name.
    using Entry = std::pair<QUuid, QString>;

    /// `session` must outlive the directory.
    explicit NameDirectory(Session &session, QObject *parent = nullptr);

    /// Fetches all names of that kind that the user may see. Emits `changed` if they are others
    /// than before, so that no list of choices is rebuilt while somebody chooses.
    void refresh(Kind kind);
    /// The same after a change, which a call that is running may have missed.
    void reload(Kind kind);
    /// Fetches the names if `ids` has one that was not there before.
    void learn(Kind kind, const QSet<QUuid> &ids);

    /// Returns the id itself while its name is unknown.
    [[nodiscard]] QString nameOf(const QUuid &id) const;

    /// The same. `std::cref(directory)` is a function that returns names.
    [[nodiscard]] QString operator()(const QUuid &id) const { return nameOf(id); }

    /// Returns the entries sorted by name.
    [[nodiscard]] std::vector<Entry> entries(Kind kind) const;
    /// Returns nothing while the workflow is unknown.
    [[nodiscard]] std::optional<api::Workflow> workflow(const QUuid &id) const;
    /// Returns nothing while the role is unknown.
    [[nodiscard]] std::optional<api::Role> role(const QUuid &id) const;
    /// Returns nothing until `refresh(Kind::Grants)` has fetched them.
    [[nodiscard]] std::optional<std::vector<api::UserRole>> grantsOf(const QUuid &userId) const;
    /// Returns the number of users who have the role in any scope, under the same condition.
    [[nodiscard]] std::optional<int> holdersOf(const QUuid &roleId) const;
    /// Returns the names of the policies that use the workflow. Needs `refresh(Kind::Policies)`.
    [[nodiscard]] QStringList policiesOf(const QUuid &workflowId) const;
    /// Returns the names of environments as choices for a field, each once. Several projects may
    /// have an environment of the same name.
    [[nodiscard]] std::vector<std::pair<QString, QString>> environmentChoices() const;
    /// False until `refresh(Kind::Environments)` has fetched the environment.
    [[nodiscard]] bool isProduction(const QUuid &projectId, const QString &environment) const;

Q_SIGNALS:
    void changed();

private:
    template <typename T, typename Name>
    auto receiving(Kind kind, Name name, std::function<void(client::PageRequest)> next);
    void fetch(Kind kind, const client::PageRequest &page);
    client::CallSlot &slotOf(Kind kind);
    void sortGrantsByUser();
    /// Returns its name.
    QString noteEnvironment(const api::Environment &environment);

    Session &m_session;
    QHash<int, client::CallSlot *> m_calls;
    QHash<int, std::vector<Entry>> m_entries;
    QHash<int, std::vector<Entry>> m_coming;
    QHash<QUuid, QString> m_names;
    QSet<QUuid> m_learned;
    QHash<QUuid, api::Workflow> m_workflows;
    QHash<QUuid, api::Role> m_roles;
    /// By id of the project and name of the environment.
    QHash<std::pair<QUuid, QString>, bool> m_isProduction;
    std::vector<api::UserRole> m_comingGrants;
    /// By id of the user.
    std::optional<QHash<QUuid, std::vector<api::UserRole>>> m_grants;
    /// By id of the policy.
    QHash<QUuid, QUuid> m_workflowOfPolicy;
    /// Something is new since the last `changed`.
    bool m_hasChanged = false;
};

} // namespace sb::console
