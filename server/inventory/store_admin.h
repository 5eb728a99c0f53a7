// Lists stores, and changes the settings that administrators control.
#pragma once

#include "server/agents/store_repository.h"
#include "server/platform/common/page.h"
#include "server/platform/transactions/unit_of_work.h"
#include "shared/api/effect.h"
#include "shared/api/store.h"

#include <chrono>
#include <optional>
#include <vector>

namespace sb::services {

class StoreAdmin
{
public:
    /// Checks the open requests of a store that was just merged, and returns the audit events.
    using MergeCheck = std::vector<AuditEvent> (*)(storage::Transaction &, const QUuid &storeId);

    /// `discoverInterval` is SB_WORKER_DISCOVER_INTERVAL.
    StoreAdmin(const UnitOfWork &unitOfWork,
               std::optional<std::chrono::milliseconds> discoverInterval, MergeCheck afterMerge)
        : m_unitOfWork(unitOfWork), m_discoverInterval(discoverInterval), m_afterMerge(afterMerge)
    {}

    [[nodiscard]] core::Result<domain::Page<api::Store>> list(const domain::PageRequest &page,
                                                              bool withForgotten) const;
    [[nodiscard]] core::Result<api::Store> get(const QUuid &id) const;

    /// Updates the discovery settings from the editable fields of `edit`.
    [[nodiscard]] core::Result<api::Store>
    setDiscovery(const domain::CallContext &call, const QUuid &id, const api::Store &edit) const;
    /// Confirms a new default mount. Returns Conflict unless `mount` is the one that the agents
    /// report, or is already the default.
    [[nodiscard]] core::Result<api::WithEffect<api::Store>>
    confirmMount(const domain::CallContext &call, const QUuid &id, const QString &mount) const;
    /// Renames a store, keeping its former name as an alias. If another store has the new name, the
    /// two are merged. A merge requires `edit.merge`, and one of the stores must have no agents. A
    /// forgotten store can only be merged into one that isn't forgotten.
    ///
    /// Returns the remaining store, or Conflict. Returns MissingPermission if rules would apply to
    /// more secrets and the caller isn't allowed to edit rules.
    [[nodiscard]] core::Result<api::WithEffect<api::Store>>
    rename(const domain::CallContext &call, const QUuid &id, const api::StoreNameEdit &edit) const;
    /// Removes an alias from the store. Returns Conflict if a rule or an agent still uses the
    /// alias.
    [[nodiscard]] core::Result<api::Store> dropAlias(const domain::CallContext &call,
                                                     const QUuid &id, const QString &alias) const;
    /// Forgets a store. Its secrets are no longer listed, but keep their requests. Returns Conflict
    /// while the store has agents, or a rule uses one of its names.
    [[nodiscard]] core::Result<bool> forget(const domain::CallContext &call, const QUuid &id) const;

private:
    [[nodiscard]] api::Store withNotes(const storage::StoreRow &row) const;
    [[nodiscard]] core::Result<api::Store> findStore(storage::Transaction &tx,
                                                     const QUuid &id) const;
    [[nodiscard]] core::Result<api::Store> lockStore(storage::Transaction &tx,
                                                     const QUuid &id) const;

    const UnitOfWork &m_unitOfWork;
    const std::optional<std::chrono::milliseconds> m_discoverInterval;
    const MergeCheck m_afterMerge;
};

} // namespace sb::services
