// Typed client for workflows and for the policies that select them.
#pragma once

#include "shared/api/coverage.h"
#include "shared/api/dry_run.h"
#include "shared/api/explanation.h"
#include "shared/api/policy.h"
#include "shared/api/policy_approver.h"
#include "shared/api/protection.h"
#include "shared/api/workflow.h"
#include "shared/client/typed_response.h"

namespace sb::client {

class RuleApi
{
public:
    /// `broker` must outlive this object.
    explicit RuleApi(const BrokerClient &broker);

    const Method<Page<api::Workflow>, PageRequest> workflows;
    const Method<Versioned<api::Workflow>, QUuid> workflow;
    const Method<api::Workflow, api::Workflow, KeyText> createWorkflow;
    /// Replaces everything except the name. Get both the workflow and its tag from the `workflow`
    /// method.
    const Method<void, api::Workflow, EntityTag> replaceWorkflow;
    const Method<void, QUuid> removeWorkflow;

    /// Policies come in the order in which the server tries them.
    const Method<Page<api::Policy>, PageRequest> policies;
    const Method<Versioned<api::Policy>, QUuid> policy;
    const Method<api::Policy, api::Policy, KeyText> createPolicy;
    const Method<void, api::Policy, EntityTag> replacePolicy;
    const Method<void, QUuid> removePolicy;
    /// Returns the lint findings for the current policies.
    const Method<Page<api::LintFinding>> lint;
    /// Tries the calls without changing anything. The response includes their effect.
    const Method<api::DryRun, std::vector<api::DryRunCall>> tryCalls;
    /// Like `tryCalls`, but the responses for policies and workflows include lint warnings, which
    /// makes it slower.
    const Method<api::DryRun, std::vector<api::DryRunCall>> tryWithWarnings;
    /// Saves all of the calls or none. An error identifies the failed call with a pointer such as
    /// `/calls/1`.
    const Method<api::EffectResponse, api::ApplyInput, KeyText> apply;
    const Method<api::Coverage> coverage;
    /// Returns the discovered folders whose names contain the text.
    const Method<api::FolderList, QString> folders;
    /// Protects a folder. Fails with Conflict if there is an objection that the input doesn't
    /// override, except in a dry run. Other errors make a dry run fail too. The call is idempotent.
    const Method<api::Protection, api::ProtectionInput> protect;
    /// Deletes what `protect` created. Objections are handled the same way.
    const Method<api::Protection, api::ProtectionRemoval> unprotect;
    /// Returns who can approve requests of the policy.
    const Method<Page<api::PolicyApprover>, QUuid> approvers;
    /// Returns who can approve the policy's requests in an emergency.
    const Method<Page<api::PolicyApprover>, QUuid> emergencyApprovers;
    /// Returns which policy and workflow would apply to the draft.
    const Method<api::Explanation, RequestDraft> simulate;
};

} // namespace sb::client
