// Administration of policies, and the lint for them.
#pragma once

#include "server/platform/common/key_page.h"
#include "server/platform/common/revision_match.h"
#include "server/platform/transactions/unit_of_work.h"
#include "server/policies/policy_findings.h"
#include "server/policies/protection/protection_following.h"
#include "shared/api/policy_tie.h"

namespace sb::services {

class PolicyAdmin
{
public:
    explicit PolicyAdmin(const UnitOfWork &unitOfWork) : m_unitOfWork(unitOfWork) {}

    /// Returns InvalidValue for an invalid name, selector, priority or workflow, and Conflict when
    /// the name is in use.
    [[nodiscard]] core::Result<api::WrittenPolicy> create(const domain::CallContext &call,
                                                          const api::Policy &draft) const;
    /// Lists the policies. They reveal where secrets are, so callers without any role get an empty
    /// list.
    [[nodiscard]] core::Result<domain::KeyPage<api::Policy>>
    list(const domain::CallContext &call, const domain::KeyPageRequest &page) const;
    /// Returns NotFound for an unknown ID, and for callers without any role.
    [[nodiscard]] core::Result<api::Policy> get(const domain::CallContext &call,
                                                const QUuid &id) const;
    /// Returns NotFound, PreconditionFailed, or the errors of `create`. An edit without changes
    /// keeps the revision.
    [[nodiscard]] core::Result<api::WrittenPolicy>
    update(const domain::CallContext &call, const QUuid &id, const api::Policy &draft,
           const domain::RevisionMatch &match,
           ProtectedFolders folders = ProtectedFolders::Follow) const;
    /// Deletes the policy. Returns Conflict for a system policy, and can also fail with NotFound or
    /// PreconditionFailed.
    [[nodiscard]] core::Result<api::EffectResponse>
    remove(const domain::CallContext &call, const QUuid &id,
           const domain::RevisionMatch &match) const;
    /// Returns all findings for the current policies.
    [[nodiscard]] core::Result<std::vector<api::LintFinding>>
    lint(const domain::CallContext &call) const;
    /// Returns notes about things that are worth knowing, but aren't necessarily mistakes.
    [[nodiscard]] core::Result<std::vector<api::LintFinding>>
    lintNotes(const domain::CallContext &call) const;
    /// Returns nullopt if there are too many ties to list.
    [[nodiscard]] core::Result<std::optional<std::vector<api::PolicyTie>>> ties() const;
    /// Returns up to maxApproversNamed people who can approve the policy's requests. Returns
    /// NotFound for an unknown ID.
    [[nodiscard]] core::Result<std::vector<api::PolicyApprover>> approvers(const QUuid &id,
                                                                           bool inEmergency) const;

private:
    [[nodiscard]] core::Result<void> checkReferences(storage::Transaction &tx,
                                                     const api::Policy &policy) const;
    [[nodiscard]] api::WrittenPolicy written(storage::Transaction &tx, const QUuid &id,
                                             const domain::Caller &reader) const;

    const UnitOfWork &m_unitOfWork;
    PolicyFindings m_findings;
};

} // namespace sb::services
