// Maps the ids of users, roles, projects, policies and other objects to their names. Emits
// `changed` when new names arrive.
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

    /// Fetches all names of that kind that the user may see. Only emits `changed` if they differ
    /// from before, so that a list of choices isn't rebuilt while someone is choosing.
    void refresh(Kind kind);
    /// Like `refresh`, but restarts a running call. Use it after a change that the running call may
    /// have missed.
    void reload(Kind kind);
    /// Refreshes the names if `ids` contains an id that hasn't been passed before.
    void learn(Kind kind, const QSet<QUuid> &ids);

    /// Returns the object's name, or the id itself while the name is unknown.
    [[nodiscard]] QString nameOf(const QUuid &id) const;

    /// Same as `nameOf`, so that `std::cref(directory)` can be used as a function that returns
    /// names.
    [[nodiscard]] QString operator()(const QUuid &id) const { return nameOf(id); }

    /// Returns the entries sorted by name.
    [[nodiscard]] std::vector<Entry> entries(Kind kind) const;
    /// Returns the workflow, or std::nullopt if it hasn't been fetched.
    [[nodiscard]] std::optional<api::Workflow> workflow(const QUuid &id) const;
    /// Returns the role, or std::nullopt if it hasn't been fetched.
    [[nodiscard]] std::optional<api::Role> role(const QUuid &id) const;
    /// Returns the user's grants, or std::nullopt until `refresh(Kind::Grants)` has fetched them.
    [[nodiscard]] std::optional<std::vector<api::UserRole>> grantsOf(const QUuid &userId) const;
    /// Returns the number of users who have the role in any scope, or std::nullopt until the grants
    /// have been fetched.
    [[nodiscard]] std::optional<int> holdersOf(const QUuid &roleId) const;
    /// Returns the names of the policies that use the workflow. Needs `refresh(Kind::Policies)`.
    [[nodiscard]] QStringList policiesOf(const QUuid &workflowId) const;
    /// Returns the distinct environment names as choices for a field. Several projects may have an
    /// environment with the same name.
    [[nodiscard]] std::vector<std::pair<QString, QString>> environmentChoices() const;

Q_SIGNALS:
    void changed();

private:
    template <typename T, typename Name>
    auto receiving(Kind kind, Name name, std::function<void(client::PageRequest)> next);
    void fetch(Kind kind, const client::PageRequest &page);
    client::CallSlot &slotOf(Kind kind);
    void sortGrantsByUser();
    /// Records whether the environment is production, and returns its name.

    Session &m_session;
    QHash<int, client::CallSlot *> m_calls;
    QHash<int, std::vector<Entry>> m_entries;
    QHash<int, std::vector<Entry>> m_coming;
    QHash<QUuid, QString> m_names;
    QSet<QUuid> m_learned;
    QHash<QUuid, api::Workflow> m_workflows;
    QHash<QUuid, api::Role> m_roles;
    std::vector<api::UserRole> m_comingGrants;
    /// Keyed by user id.
    std::optional<QHash<QUuid, std::vector<api::UserRole>>> m_grants;
    /// Keyed by policy id.
    QHash<QUuid, QUuid> m_workflowOfPolicy;
    /// True if anything has changed since `changed` was last emitted.
    bool m_hasChanged = false;
};

} // namespace sb::console
