// Administration of workflows. Requests contain a copy of their workflow, so edits only affect new
// requests.
#pragma once

#include "server/platform/channels/notification_channel.h"
#include "server/platform/common/key_page.h"
#include "server/platform/common/revision_match.h"
#include "server/platform/transactions/unit_of_work.h"
#include "server/policies/policy_findings.h"
#include "server/policies/protection/protection_following.h"

namespace sb::services {

/// Replaces all fields of a workflow except its name.
struct WorkflowEdit
{
    api::Workflow workflow = {};
    /// The optional fields that the request body omits. They keep their values, except for the
    /// description and the approver role, which are cleared.
    QStringList absent = {};
    ProtectedFolders folders = ProtectedFolders::Follow;
};

[[nodiscard]] AuditEvent workflowUpdateEvent(const api::Workflow &before,
                                             const api::Workflow &after);

class WorkflowAdmin
{
public:
    /// `means` lists the kinds of notifications that this server can send.
    WorkflowAdmin(const UnitOfWork &unitOfWork, const domain::ChannelCapabilities &means)
        : m_unitOfWork(unitOfWork), m_means(means)
    {}

    /// Returns InvalidValue for invalid fields or an unknown role. Returns Conflict when the name
    /// is in use or another workflow is the default. Ignores the ID and times of the draft.
    [[nodiscard]] core::Result<api::WrittenWorkflow> create(const domain::CallContext &call,
                                                            const api::Workflow &draft) const;
    [[nodiscard]] core::Result<domain::KeyPage<api::Workflow>>
    list(const domain::KeyPageRequest &page) const;
    /// Returns NotFound for an unknown ID.
    [[nodiscard]] core::Result<api::Workflow> get(const QUuid &id) const;
    /// Returns NotFound, PreconditionFailed, or the errors of `create`. Also returns Conflict for
    /// disabling a workflow that enabled policies use. An edit without changes keeps the revision.
    [[nodiscard]] core::Result<api::WrittenWorkflow>
    update(const domain::CallContext &call, const QUuid &id, const WorkflowEdit &edit,
           const domain::RevisionMatch &match) const;
    /// Deletes the workflow. Returns Conflict if it's a system workflow or a policy uses it. Can
    /// also fail with NotFound or PreconditionFailed.
    [[nodiscard]] core::Result<api::EffectResponse>
    remove(const domain::CallContext &call, const QUuid &id,
           const domain::RevisionMatch &match) const;

    /// Returns the default channels for a new workflow that doesn't specify any.
    [[nodiscard]] QStringList usualChannels() const;
    /// Sets usualChannels() on a new installation's workflow, unless someone has edited it.
    void notifyByDefault(const domain::CallContext &system) const;

private:
    /// Checks that the roles of the further groups exist, locks them against deletion, and fills in
    /// their names.
    [[nodiscard]] core::Result<void> nameGroups(storage::Transaction &tx,
                                                api::Workflow &workflow) const;
    [[nodiscard]] core::Result<void> checkReferences(storage::Transaction &tx,
                                                     const api::Workflow &workflow) const;
    [[nodiscard]] api::WrittenWorkflow written(storage::Transaction &tx, const QUuid &id) const;

    const UnitOfWork &m_unitOfWork;
    domain::ChannelCapabilities m_means;
    PolicyFindings m_findings;
};

} // namespace sb::services
