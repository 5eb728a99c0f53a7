#include "server/openapi/object_schemas.h"

#include "server/openapi/object_schema.h"
#include "shared/api/access_loss.h"
#include "shared/api/access_request.h"
#include "shared/api/access_result.h"
#include "shared/api/agent.h"
#include "shared/api/argocd.h"
#include "shared/api/audit_event.h"
#include "shared/api/coverage.h"
#include "shared/api/discovered_secret.h"
#include "shared/api/dry_run.h"
#include "shared/api/effect.h"
#include "shared/api/explanation.h"
#include "shared/api/gitops.h"
#include "shared/api/group_role.h"
#include "shared/api/invitation.h"
#include "shared/api/job.h"
#include "shared/api/kms.h"
#include "shared/api/known_value.h"
#include "shared/api/name_erasure.h"
#include "shared/api/overview.h"
#include "shared/api/placed_draft.h"
#include "shared/api/policy_approver.h"
#include "shared/api/project.h"
#include "shared/api/protection.h"
#include "shared/api/reports.h"
#include "shared/api/resolved_secret.h"
#include "shared/api/role.h"
#include "shared/api/scim_token.h"
#include "shared/api/second_factor.h"
#include "shared/api/secret_details.h"
#include "shared/api/signed_in_user.h"
#include "shared/api/store.h"
#include "shared/api/trust.h"
#include "shared/api/user_identity.h"
#include "shared/api/user_session.h"
#include "shared/api/workflow.h"

namespace sb::openapi {

using namespace Qt::StringLiterals;

namespace {

/// Adds the secret that the answer to a creation always has.
template <api::HasFields Object> QJsonObject answerWithSecretSchema()
{
    QJsonObject schema = answerSchema<Object>();
    QJsonArray required = schema.value("required"_L1).toArray();
    required.append(QString(Object::secretMember));
    schema.insert(u"required"_s, required);
    return schema;
}

} // namespace

// NOLINTNEXTLINE(readability-function-size): a table with one line for each object
QJsonObject objectSchemas()
{
    return {
        {u"AccessAnswer"_s, answerSchema<api::AccessAnswer>()},
        {u"AccessLoss"_s, answerSchema<api::AccessLoss>()},
        {u"AccessReport"_s, answerSchema<api::Report<api::AccessReportRow>>()},
        {u"AccessReportRow"_s, answerSchema<api::AccessReportRow>()},
        {u"AccessRequest"_s, answerSchema<api::AccessRequest>()},
        {u"AccessResult"_s, answerSchema<api::AccessResult>()},
        {u"Agent"_s, answerSchema<api::Agent>()},
        {u"AgentStore"_s, answerSchema<api::AgentStore>()},
        {u"AgentInput"_s, creationSchema<api::Agent>()},
        {u"ApiToken"_s, answerSchema<api::ApiToken>()},
        {u"ApiTokenInput"_s, creationSchema<api::NewApiToken>()},
        {u"ApplyInput"_s, creationSchema<api::ApplyInput>()},
        {u"Approval"_s, answerSchema<api::Approval>()},
        {u"ApproverGroup"_s, answerSchema<api::ApproverGroup>()},
        {u"ArgocdApplication"_s, answerSchema<api::ArgocdApplication>()},
        {u"ArgocdEndpoint"_s, answerSchema<api::ArgocdEndpoint>()},
        {u"ArgocdEndpointInput"_s, creationSchema<api::ArgocdEndpoint>()},
        {u"AskedValue"_s, answerSchema<api::AskedValue>()},
        {u"AuditActor"_s, answerSchema<api::AuditActor>()},
        {u"AuditEvent"_s, answerSchema<api::AuditEvent>()},
        {u"UndoPreview"_s, answerSchema<api::UndoPreview>()},
        {u"ChangedEnvironment"_s, answerSchema<api::WithEffect<api::Environment>>()},
        {u"ChangedStore"_s, answerSchema<api::WithEffect<api::Store>>()},
        {u"Coverage"_s, answerSchema<api::Coverage>()},
        {u"CoverageRow"_s, answerSchema<api::CoverageRow>()},
        {u"Effect"_s, answerSchema<api::Effect>()},
        {u"EffectAnswer"_s, answerSchema<api::EffectAnswer>()},
        {u"EffectRow"_s, answerSchema<api::EffectRow>()},
        {u"FolderList"_s, answerSchema<api::FolderList>()},
        {u"FolderRules"_s, answerSchema<api::FolderRules>()},
        {u"RuleDecision"_s, answerSchema<api::RuleDecision>()},
        {u"GrantGain"_s, answerSchema<api::GrantGain>()},
        {u"PathCheck"_s, answerSchema<api::PathCheck>()},
        {u"Requirement"_s, answerSchema<api::Requirement>()},
        {u"SecretFolder"_s, answerSchema<api::SecretFolder>()},
        {u"Comment"_s, answerSchema<api::Comment>()},
        {u"CommentInput"_s, creationSchema<api::Comment>()},
        {u"CreatedApiToken"_s, answerWithSecretSchema<api::ApiToken>()},
        {u"CreatedInvitation"_s, answerSchema<api::WithAccess<api::Invitation>>()},
        {u"CreatedScimToken"_s, answerWithSecretSchema<api::ScimToken>()},
        {u"CreatedUser"_s, answerSchema<api::User>()},
        {u"DefaultMountEdit"_s, changeSchema<api::DefaultMountEdit>()},
        {u"DiscoveredSecret"_s, answerSchema<api::DiscoveredSecret>()},
        {u"DiscoveryResult"_s, answerSchema<api::DiscoveryResult>()},
        {u"DryRun"_s, answerSchema<api::DryRunWithLosses>()},
        {u"DryRunAnswer"_s, answerSchema<api::DryRunResponse>()},
        {u"DryRunCall"_s, creationSchema<api::DryRunCall>()},
        {u"DryRunInput"_s, creationSchema<api::DryRunInput>()},
        {u"Enabled"_s, changeSchema<api::User>()},
        {u"EndedSessions"_s, answerSchema<api::EndedSessions>()},
        {u"Environment"_s, answerSchema<api::Environment>()},
        {u"EnvironmentInput"_s, creationSchema<api::Environment>()},
        {u"EnvironmentTarget"_s, answerSchema<api::EnvironmentTarget>()},
        {u"EnvironmentTypeEdit"_s, changeSchema<api::EnvironmentTypeEdit>()},
        {u"WatchRule"_s, answerSchema<api::WatchRule>()},
        {u"WatchRuleEdit"_s, replacementSchema<api::WatchRule>()},
        {u"Explanation"_s, answerSchema<api::Explanation>()},
        {u"GitopsAppMapping"_s, answerSchema<api::GitopsAppMapping>()},
        {u"GitopsAppMappingInput"_s, creationSchema<api::WrittenGitopsAppMapping>()},
        {u"GitopsObservation"_s, answerSchema<api::GitopsObservation>()},
        {u"Grant"_s, answerSchema<api::HeldRole>()},
        {u"GrantInput"_s, creationSchema<api::GrantAnswer>()},
        {u"GroupRole"_s, answerSchema<api::GroupRole>()},
        {u"GroupRoleInput"_s, creationSchema<api::GroupRoleAnswer>()},
        {u"Emergency"_s, answerSchema<api::Emergency>()},
        {u"GroupVotes"_s, answerSchema<api::GroupVotes>()},
        {u"Invitation"_s, answerSchema<api::Invitation>()},
        {u"InvitationInput"_s, creationSchema<api::Invitee>()},
        {u"Job"_s, answerSchema<api::Job>()},
        {u"KeyChange"_s, answerSchema<api::KeyChange>()},
        {u"KeyChanges"_s, answerSchema<api::KeyChanges>()},
        {u"KmsStatus"_s, answerSchema<api::KmsStatus>()},
        {u"KnownValue"_s, answerSchema<api::KnownValue>()},
        {u"KnownValueReport"_s, answerSchema<api::KnownValueReport>()},
        {u"LintFinding"_s, answerSchema<api::LintFinding>()},
        {u"Location"_s, answerSchema<api::Location>()},
        {u"Objection"_s, answerSchema<api::Objection>()},
        {u"OpenedInvitation"_s, answerSchema<api::OpenedInvitation>()},
        {u"Overview"_s, answerSchema<api::Overview>()},
        {u"PatchRequest"_s, creationSchema<api::AccessRequest>()},
        {u"Policy"_s, answerSchema<api::Policy>()},
        {u"PolicyApprover"_s, answerSchema<api::PolicyApprover>()},
        {u"PolicyEdit"_s, replacementSchema<api::WrittenPolicy>()},
        {u"PolicyInput"_s, creationSchema<api::WrittenPolicy>()},
        {u"PolicyTie"_s, answerSchema<api::PolicyTie>()},
        {u"Project"_s, answerSchema<api::Project>()},
        {u"ProjectInput"_s, creationSchema<api::Project>()},
        {u"ProjectStatusEdit"_s, changeSchema<api::Project>()},
        {u"Protection"_s, answerSchema<api::Protection>()},
        {u"ProtectionInput"_s, creationSchema<api::ProtectionInput>()},
        {u"ProtectionRemoval"_s, creationSchema<api::ProtectionRemoval>()},
        {u"Quorum"_s, answerSchema<api::Quorum>()},
        {u"RequestDraft"_s, creationSchema<api::PlacedDraft>()},
        {u"RequestHistory"_s, answerSchema<api::RequestHistory>()},
        {u"RequestPreview"_s, answerSchema<api::RequestPreview>()},
        {u"RequestReport"_s, answerSchema<api::Report<api::RequestReportRow>>()},
        {u"RequestReportRow"_s, answerSchema<api::RequestReportRow>()},
        {u"ResolvedSecret"_s, answerSchema<api::ResolvedSecret>()},
        {u"NameErasure"_s, answerSchema<api::NameErasure>()},
        {u"RevokedTokens"_s, answerSchema<api::RevokedAccess>()},
        {u"Rewrapped"_s, answerSchema<api::Rewrapped>()},
        {u"Role"_s, answerSchema<api::Role>()},
        {u"RoleInput"_s, creationSchema<api::Role>()},
        {u"RolePermissionsEdit"_s, changeSchema<api::Role>()},
        {u"ScimToken"_s, answerSchema<api::ScimToken>()},
        {u"ScimTokenInput"_s, creationSchema<api::ScimToken>()},
        {u"SecondFactor"_s, answerSchema<api::SecondFactor>()},
        {u"SecretAcknowledgement"_s, changeSchema<api::SecretAcknowledgement>()},
        {u"SecretDetails"_s, answerSchema<api::SecretDetails>()},
        {u"SecretDueEdit"_s, replacementSchema<api::SecretDueEdit>()},
        {u"SecretHistoryEntry"_s, answerSchema<api::SecretHistoryEntry>()},
        {u"SecretKey"_s, answerSchema<api::SecretKey>()},
        {u"SecretWatchEdit"_s, changeSchema<api::SecretDetails>()},
        {u"SecretsSummary"_s, answerSchema<api::SecretsSummary>()},
        {u"SignedInUser"_s, answerSchema<api::SignedInUser>()},
        {u"Store"_s, answerSchema<api::Store>()},
        {u"StoreAgent"_s, answerSchema<api::StoreAgent>()},
        {u"StoreAliasDrop"_s, changeSchema<api::StoreAliasDrop>()},
        {u"StoreDiscoveryEdit"_s, changeSchema<api::Store>()},
        {u"StoreNameEdit"_s, changeSchema<api::StoreNameEdit>()},
        {u"TimelineEvent"_s, answerSchema<api::TimelineEvent>()},
        {u"Trust"_s, answerSchema<api::Trust>()},
        {u"TrustInput"_s, creationSchema<api::Trust>()},
        {u"Undo"_s, answerSchema<api::Undo>()},
        {u"User"_s, answerSchema<api::User>()},
        {u"UserEdit"_s, changeSchema<api::UserEdit>()},
        {u"UserIdentity"_s, answerSchema<api::UserIdentity>()},
        {u"UserIdentityInput"_s, creationSchema<api::UserIdentity>()},
        {u"UserInput"_s, creationSchema<api::User>()},
        {u"UserSession"_s, answerSchema<api::UserSession>()},
        {u"ValueLink"_s, answerWithSecretSchema<api::ValueLink>()},
        {u"ValueLinkInput"_s, creationSchema<api::ValueLink>()},
        {u"WantedValue"_s, answerSchema<api::WantedValue>()},
        {u"Workflow"_s, answerSchema<api::Workflow>()},
        {u"WorkflowEdit"_s, replacementSchema<api::WrittenWorkflow>()},
        {u"WorkflowInput"_s, creationSchema<api::WrittenWorkflow>()},
        {u"WrapInfo"_s, answerSchema<api::WrapInfo>()},
        {u"WrittenEnvironment"_s, answerSchema<api::WrittenEnvironment>()},
        {u"WrittenGitopsAppMapping"_s, answerSchema<api::WrittenGitopsAppMapping>()},
        {u"WrittenGrant"_s, answerSchema<api::GrantAnswer>()},
        {u"WrittenGroupRole"_s, answerSchema<api::GroupRoleAnswer>()},
        {u"WrittenPolicy"_s, answerSchema<api::WrittenPolicy>()},
        {u"WrittenWorkflow"_s, answerSchema<api::WrittenWorkflow>()},
    };
}

} // namespace sb::openapi
