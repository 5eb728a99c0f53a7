// Queries for the `workflow_definitions` table. A workflow has the rules for deciding on a request.
#pragma once

#include "server/platform/common/key_page.h"
#include "server/platform/common/scope_match.h"
#include "server/platform/database/transaction.h"
#include "shared/api/policy.h"
#include "shared/api/workflow.h"

#include <optional>
#include <vector>

namespace sb::storage {

/// Everything that domain::resolvePolicy needs. The policies don't have `isSystem`, `revision` or
/// `updatedAt` set.
struct PoliciesAndWorkflows
{
    std::vector<api::Policy> policies = {};
    std::vector<api::Workflow> workflows = {};
};

namespace workflows {

/// Lists all policies and workflows, in no particular order.
[[nodiscard]] PoliciesAndWorkflows listWithPolicies(Transaction &tx);
/// Like listWithPolicies(), but omits the policies for other projects, folders and stores, and the
/// workflows that only they use. domain::resolvePolicy then chooses the same rules for the place,
/// but has fewer to consider.
[[nodiscard]] PoliciesAndWorkflows listWithPoliciesFor(Transaction &tx,
                                                       const domain::ScopeTarget &place);
/// Like listWithPoliciesFor(), but returns the rules that any of the places needs.
[[nodiscard]] PoliciesAndWorkflows
listWithPoliciesForEach(Transaction &tx, std::span<const domain::ScopeTarget> places);
/// Lists all workflows by name, including disabled ones. Each includes the name of its approver
/// role.
[[nodiscard]] std::vector<api::Workflow> list(Transaction &tx);
/// Returns one page, in the same order as list(). The sort keys are name and id.
[[nodiscard]] domain::KeyPage<api::Workflow> page(Transaction &tx,
                                                  const domain::KeyPageRequest &page);
[[nodiscard]] std::optional<api::Workflow> find(Transaction &tx, const QUuid &id);
/// Returns the workflow and locks its row, which blocks both edits and policies that want to start
/// using it.
[[nodiscard]] std::optional<api::Workflow> findForUpdate(Transaction &tx, const QUuid &id);
/// Like findForUpdate(), for the workflow of a new installation. Returns nullopt once that has been
/// edited.
[[nodiscard]] std::optional<api::Workflow> lockAwaitingMailServer(Transaction &tx);
/// Prevents changes of the workflow until the transaction ends. Returns false if it does not
/// exist.
[[nodiscard]] bool holdAsItIs(Transaction &tx, const QUuid &id);

/// Returns false if the name is taken. The caller must check first whether another workflow is
/// the default.
[[nodiscard]] bool insert(Transaction &tx, const api::Workflow &workflow);
/// Writes every column except the name and increases the revision.
void update(Transaction &tx, const api::Workflow &workflow);
void remove(Transaction &tx, const QUuid &id);

/// Returns the default workflow. No other transaction can set a default until this one ends.
[[nodiscard]] std::optional<QUuid> holdDefault(Transaction &tx);

} // namespace workflows

} // namespace sb::storage
