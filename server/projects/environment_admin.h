// Administration of environments and the locations that they claim.
#pragma once

#include "server/platform/channels/notification_channel.h"
#include "server/platform/common/key_page.h"
#include "server/platform/common/revision_match.h"
#include "server/platform/transactions/unit_of_work.h"
#include "server/projects/watch_rules.h"
#include "shared/api/project.h"

namespace sb::services {

class EnvironmentAdmin
{
public:
    /// `means` lists the kinds of notifications that this server can send.
    EnvironmentAdmin(const UnitOfWork &unitOfWork, const domain::ChannelCapabilities &means)
        : m_unitOfWork(unitOfWork), m_means(means)
    {}

    /// Returns InvalidValue for an invalid name or an unknown project, and Conflict when the
    /// project already has this name. Returns MissingPermission unless a `project.edit` grant
    /// covers the environment. The draft's targets can cause the same errors as in `setTargets`.
    [[nodiscard]] core::Result<api::WrittenEnvironment> create(const domain::CallContext &call,
                                                               const api::Environment &draft) const;
    /// Lists environments by project and name, or those of one project. The list is empty for an
    /// unknown project.
    [[nodiscard]] core::Result<domain::KeyPage<api::Environment>>
    list(const domain::CallContext &call, const std::optional<QUuid> &projectId,
         const domain::KeyPageRequest &page) const;
    /// Returns NotFound if the environment doesn't exist or the caller may not see it.
    [[nodiscard]] core::Result<api::Environment> get(const domain::CallContext &call,
                                                     const QUuid &id) const;
    /// Deletes the environment and releases its claimed locations. Can fail with NotFound,
    /// MissingPermission or PreconditionFailed.
    [[nodiscard]] core::Result<api::EffectResponse>
    remove(const domain::CallContext &call, const QUuid &id,
           const domain::RevisionMatch &match) const;
    /// Replaces the locations that the environment claims. Returns InvalidValue for invalid
    /// targets, and MissingPermission for locations that the caller may not assign. Returns
    /// Conflict when another environment claims one of them. Also returns NotFound or
    /// PreconditionFailed.
    [[nodiscard]] core::Result<api::WrittenEnvironment>
    setTargets(const domain::CallContext &call, const QUuid &id,
               const std::vector<api::EnvironmentTarget> &targets,
               const domain::RevisionMatch &match) const;
    /// Changes the environment's type. Existing requests keep the old type. Can fail with NotFound,
    /// MissingPermission or PreconditionFailed.
    [[nodiscard]] core::Result<api::WithEffect<api::Environment>>
    setType(const domain::CallContext &call, const QUuid &id, api::EnvironmentType type,
            const domain::RevisionMatch &match) const;
    /// Updates the environment's monitoring settings. Can fail with InvalidValue, NotFound,
    /// MissingPermission or PreconditionFailed.
    [[nodiscard]] core::Result<api::WrittenEnvironment>
    setWatch(const domain::CallContext &call, const QUuid &id, const domain::WatchEdit &edit,
             const domain::RevisionMatch &match) const;

private:
    /// Returns the current environment and locks its row. Can fail with NotFound, MissingPermission
    /// or PreconditionFailed.
    [[nodiscard]] core::Result<api::Environment> toEdit(storage::Transaction &tx,
                                                        const domain::CallContext &call,
                                                        const QUuid &id,
                                                        const domain::RevisionMatch &match) const;
    /// Checks and saves the targets. The caller must hold `lockClaims`, and must have checked that
    /// the actor may edit the environment.
    [[nodiscard]] core::Result<MaybeAudited<api::WrittenEnvironment>>
    writeTargets(storage::Transaction &tx, const domain::CallContext &call,
                 const api::Environment &current,
                 const std::vector<api::EnvironmentTarget> &targets) const;
    /// Checks the new claims against those of other environments.
    [[nodiscard]] core::Result<void>
    checkClaims(storage::Transaction &tx, const domain::CallContext &call,
                const api::Environment &environment,
                const std::vector<api::EnvironmentTarget> &targets) const;
    /// Returns the environment with any warnings about its watch. Also re-enables channels whose
    /// receiver was gone.
    [[nodiscard]] api::WrittenEnvironment withSavedWatch(storage::Transaction &tx,
                                                         api::Environment environment) const;

    const UnitOfWork &m_unitOfWork;
    domain::ChannelCapabilities m_means;
};

} // namespace sb::services
