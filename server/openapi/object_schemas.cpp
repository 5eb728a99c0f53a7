#include "server/openapi/object_schemas.h"

#include "server/openapi/object_schema.h"
#include "shared/api/access_loss.h"
#include "shared/api/access_request.h"
#include "shared/api/access_result.h"
#include "shared/api/agent.h"
#include "shared/api/argocd.h"
#include "shared/api/audit_event.h"
#include "shared/api/comparison.h"
#include "shared/api/coverage.h"
#include "shared/api/decision.h"
#include "shared/api/discovered_secret.h"
#include "shared/api/dry_run.h"
#include "shared/api/effect.h"
#include "shared/api/explanation.h"
#include "shared/api/finished_change.h"
#include "shared/api/gitops.h"
#include "shared/api/group_role.h"
#include "shared/api/invitation.h"
#include "shared/api/job.h"
#include "shared/api/kms.h"
#include "shared/api/known_value.h"
#include "shared/api/listed_wrap.h"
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

/// Returns the response schema with the secret marked as required, because the response to a create
/// call always includes it.
template <api::HasFields Object> QJsonObject responseWithSecretSchema()
{
    QJsonObject schema = responseSchema<Object>();
    QJsonArray required = schema.value("required"_L1).toArray();
    required.append(QString(Object::secretMember));
    schema.insert(u"required"_s, required);
    return schema;
}

/// A request has two schemas, so its struct can't name one.
QJsonObject decisionItemSchema()
{
    QJsonObject schema = responseSchema<api::DecisionItem>();
    QJsonObject properties = schema.value("properties"_L1).toObject();
    properties.insert(u"request"_s, schemaRef(u"AccessRequestWithApprovals"_s));
    schema.insert(u"properties"_s, properties);
    return schema;
}

} // namespace

// NOLINTNEXTLINE(readability-function-size): a table with one line for each object
QJsonObject objectSchemas()
{
    return {
        {u"AccessAnswer"_s, responseSchema<api::AccessResponse>()},
        {u"AccessLoss"_s, responseSchema<api::AccessLoss>()},
        {u"AccessReport"_s, responseSchema<api::Report<api::AccessReportRow>>()},
        {u"AccessReportRow"_s, responseSchema<api::AccessReportRow>()},
        {u"AccessRequest"_s, responseSchema<api::AccessRequest>()},
        {u"AccessResult"_s, responseSchema<api::AccessResult>()},
        {u"Agent"_s, responseSchema<api::Agent>()},
        {u"AgentStore"_s, responseSchema<api::AgentStore>()},
        {u"AgentInput"_s, creationSchema<api::Agent>()},
        {u"ApiToken"_s, responseSchema<api::ApiToken>()},
        {u"ApiTokenInput"_s, creationSchema<api::NewApiToken>()},
        {u"ApplyInput"_s, creationSchema<api::ApplyInput>()},
        {u"Approval"_s, responseSchema<api::Approval>()},
        {u"ApproverGroup"_s, responseSchema<api::ApproverGroup>()},
        {u"ArgocdApplication"_s, responseSchema<api::ArgocdApplication>()},
        {u"ArgocdEndpoint"_s, responseSchema<api::ArgocdEndpoint>()},
        {u"ArgocdEndpointInput"_s, creationSchema<api::ArgocdEndpoint>()},
        {u"AskedValue"_s, responseSchema<api::AskedValue>()},
        {u"AuditActor"_s, responseSchema<api::AuditActor>()},
        {u"AuditEvent"_s, responseSchema<api::AuditEvent>()},
        {u"UndoPreview"_s, responseSchema<api::UndoPreview>()},
        {u"ChangedEnvironment"_s, responseSchema<api::WithEffect<api::Environment>>()},
        {u"ChangedStore"_s, responseSchema<api::WithEffect<api::Store>>()},
        {u"Coverage"_s, responseSchema<api::Coverage>()},
        {u"CoverageRow"_s, responseSchema<api::CoverageRow>()},
        {u"Effect"_s, responseSchema<api::Effect>()},
        {u"EffectAnswer"_s, responseSchema<api::EffectResponse>()},
        {u"EffectRow"_s, responseSchema<api::EffectRow>()},
        {u"FinishedChange"_s, responseSchema<api::FinishedChange>()},
        {u"FolderList"_s, responseSchema<api::FolderList>()},
        {u"FolderRules"_s, responseSchema<api::FolderRules>()},
        {u"RuleDecision"_s, responseSchema<api::RuleDecision>()},
        {u"GrantGain"_s, responseSchema<api::GrantGain>()},
        {u"PathCheck"_s, responseSchema<api::PathCheck>()},
        {u"Requirement"_s, responseSchema<api::Requirement>()},
        {u"SecretFolder"_s, responseSchema<api::SecretFolder>()},
        {u"Comment"_s, responseSchema<api::Comment>()},
        {u"CommentInput"_s, creationSchema<api::Comment>()},
        {u"ComparedKey"_s, responseSchema<api::ComparedKey>()},
        {u"ComparedSide"_s, responseSchema<api::ComparedSide>()},
        {u"Comparison"_s, responseSchema<api::Comparison>()},
        {u"ComparisonInput"_s, creationSchema<api::ComparisonInput>()},
        {u"ComparisonRow"_s, responseSchema<api::ComparisonRow>()},
        {u"Correction"_s, responseSchema<api::Correction>()},
        {u"CreatedApiToken"_s, responseWithSecretSchema<api::ApiToken>()},
        {u"CreatedInvitation"_s, responseSchema<api::WithAccess<api::Invitation>>()},
        {u"CreatedScimToken"_s, responseWithSecretSchema<api::ScimToken>()},
        {u"CreatedUser"_s, responseSchema<api::User>()},
        {u"DecisionConcern"_s, responseSchema<api::DecisionConcern>()},
        {u"DecisionDetail"_s, responseSchema<api::DecisionDetail>()},
        {u"DecisionInput"_s, creationSchema<api::DecisionInput>()},
        {u"DecisionItem"_s, decisionItemSchema()},
        {u"DecisionPreview"_s, responseSchema<api::DecisionPreview>()},
        {u"DecisionPreviewInput"_s, creationSchema<api::DecisionPreviewInput>()},
        {u"DefaultMountEdit"_s, changeSchema<api::DefaultMountEdit>()},
        {u"DatabaseUser"_s, responseSchema<api::DatabaseUser>()},
        {u"DiscoveredSecret"_s, responseSchema<api::DiscoveredSecret>()},
        {u"DiscoveryResult"_s, responseSchema<api::DiscoveryResult>()},
        {u"DryRun"_s, responseSchema<api::DryRunWithLosses>()},
        {u"DryRunAnswer"_s, responseSchema<api::DryRunResponse>()},
        {u"DryRunCall"_s, creationSchema<api::DryRunCall>()},
        {u"DryRunInput"_s, creationSchema<api::DryRunInput>()},
        {u"Enabled"_s, changeSchema<api::User>()},
        {u"EndedSessions"_s, responseSchema<api::EndedSessions>()},
        {u"Environment"_s, responseSchema<api::Environment>()},
        {u"EnvironmentInput"_s, creationSchema<api::Environment>()},
        {u"EnvironmentTarget"_s, responseSchema<api::EnvironmentTarget>()},
        {u"EnvironmentTypeEdit"_s, changeSchema<api::EnvironmentTypeEdit>()},
        {u"WatchRule"_s, responseSchema<api::WatchRule>()},
        {u"WatchRuleEdit"_s, replacementSchema<api::WatchRule>()},
        {u"Explanation"_s, responseSchema<api::Explanation>()},
        {u"GitopsAppMapping"_s, responseSchema<api::GitopsAppMapping>()},
        {u"GitopsAppMappingInput"_s, creationSchema<api::WrittenGitopsAppMapping>()},
        {u"GitopsObservation"_s, responseSchema<api::GitopsObservation>()},
        {u"Grant"_s, responseSchema<api::HeldRole>()},
        {u"GrantInput"_s, creationSchema<api::GrantResponse>()},
        {u"GroupRole"_s, responseSchema<api::GroupRole>()},
        {u"GroupRoleInput"_s, creationSchema<api::GroupRoleResponse>()},
        {u"Emergency"_s, responseSchema<api::Emergency>()},
        {u"GroupVotes"_s, responseSchema<api::GroupVotes>()},
        {u"Invitation"_s, responseSchema<api::Invitation>()},
        {u"InvitationInput"_s, creationSchema<api::Invitee>()},
        {u"Job"_s, responseSchema<api::Job>()},
        {u"KeyChange"_s, responseSchema<api::KeyChange>()},
        {u"KeyChanges"_s, responseSchema<api::KeyChanges>()},
        {u"KmsStatus"_s, responseSchema<api::KmsStatus>()},
        {u"KnownValue"_s, responseSchema<api::KnownValue>()},
        {u"KnownValueReport"_s, responseSchema<api::KnownValueReport>()},
        {u"LintFinding"_s, responseSchema<api::LintFinding>()},
        {u"Location"_s, responseSchema<api::Location>()},
        {u"Objection"_s, responseSchema<api::Objection>()},
        {u"OpenedInvitation"_s, responseSchema<api::OpenedInvitation>()},
        {u"Overview"_s, responseSchema<api::Overview>()},
        {u"PatchRequest"_s, creationSchema<api::AccessRequest>()},
        {u"PlainValue"_s, responseSchema<api::PlainValue>()},
        {u"Policy"_s, responseSchema<api::Policy>()},
        {u"PolicyApprover"_s, responseSchema<api::PolicyApprover>()},
        {u"PolicyEdit"_s, replacementSchema<api::WrittenPolicy>()},
        {u"PolicyInput"_s, creationSchema<api::WrittenPolicy>()},
        {u"PolicyTie"_s, responseSchema<api::PolicyTie>()},
        {u"Project"_s, responseSchema<api::Project>()},
        {u"ProjectInput"_s, creationSchema<api::Project>()},
        {u"ProjectStatusEdit"_s, changeSchema<api::Project>()},
        {u"Protection"_s, responseSchema<api::Protection>()},
        {u"ProtectionInput"_s, creationSchema<api::ProtectionInput>()},
        {u"ProtectionRemoval"_s, creationSchema<api::ProtectionRemoval>()},
        {u"Quorum"_s, responseSchema<api::Quorum>()},
        {u"RequestDraft"_s, creationSchema<api::PlacedDraft>()},
        {u"RequestHistory"_s, responseSchema<api::RequestHistory>()},
        {u"RequestPreview"_s, responseSchema<api::RequestPreview>()},
        {u"RequestReport"_s, responseSchema<api::Report<api::RequestReportRow>>()},
        {u"RequestReportRow"_s, responseSchema<api::RequestReportRow>()},
        {u"RequestSet"_s, responseSchema<api::RequestSet>()},
        {u"ResolvedSecret"_s, responseSchema<api::ResolvedSecret>()},
        {u"NameErasure"_s, responseSchema<api::NameErasure>()},
        {u"RevokedTokens"_s, responseSchema<api::RevokedAccess>()},
        {u"Rewrapped"_s, responseSchema<api::Rewrapped>()},
        {u"Role"_s, responseSchema<api::Role>()},
        {u"RoleInput"_s, creationSchema<api::Role>()},
        {u"RolePermissionsEdit"_s, changeSchema<api::Role>()},
        {u"ScimToken"_s, responseSchema<api::ScimToken>()},
        {u"ScimTokenInput"_s, creationSchema<api::ScimToken>()},
        {u"SecondFactor"_s, responseSchema<api::SecondFactor>()},
        {u"SecretAcknowledgement"_s, changeSchema<api::SecretAcknowledgement>()},
        {u"SecretDetails"_s, responseSchema<api::SecretDetails>()},
        {u"SecretDueEdit"_s, replacementSchema<api::SecretDueEdit>()},
        {u"SetOutline"_s, responseSchema<api::SetOutline>()},
        {u"SecretHistoryEntry"_s, responseSchema<api::SecretHistoryEntry>()},
        {u"SecretKey"_s, responseSchema<api::SecretKey>()},
        {u"SecretWatchEdit"_s, changeSchema<api::SecretDetails>()},
        {u"SecretsSummary"_s, responseSchema<api::SecretsSummary>()},
        {u"SignedInUser"_s, responseSchema<api::SignedInUser>()},
        {u"StartedComparison"_s, responseSchema<api::StartedComparison>()},
        {u"Store"_s, responseSchema<api::Store>()},
        {u"StoreAgent"_s, responseSchema<api::StoreAgent>()},
        {u"StoreAliasDrop"_s, changeSchema<api::StoreAliasDrop>()},
        {u"StoreDiscoveryEdit"_s, changeSchema<api::Store>()},
        {u"StoreNameEdit"_s, changeSchema<api::StoreNameEdit>()},
        {u"TimelineEvent"_s, responseSchema<api::TimelineEvent>()},
        {u"Trust"_s, responseSchema<api::Trust>()},
        {u"TrustInput"_s, creationSchema<api::Trust>()},
        {u"Undo"_s, responseSchema<api::Undo>()},
        {u"User"_s, responseSchema<api::User>()},
        {u"UserEdit"_s, changeSchema<api::UserEdit>()},
        {u"UserIdentity"_s, responseSchema<api::UserIdentity>()},
        {u"UserIdentityInput"_s, creationSchema<api::UserIdentity>()},
        {u"UserInput"_s, creationSchema<api::User>()},
        {u"UserSession"_s, responseSchema<api::UserSession>()},
        {u"ValueChecks"_s, responseSchema<api::ValueChecks>()},
        {u"ValueFinding"_s, responseSchema<api::ValueFinding>()},
        {u"ValueLink"_s, responseWithSecretSchema<api::ValueLink>()},
        {u"ValueLinkInput"_s, creationSchema<api::ValueLink>()},
        {u"WantedValue"_s, responseSchema<api::WantedValue>()},
        {u"Workflow"_s, responseSchema<api::Workflow>()},
        {u"WorkflowEdit"_s, replacementSchema<api::WrittenWorkflow>()},
        {u"WorkflowInput"_s, creationSchema<api::WrittenWorkflow>()},
        {u"WrapInfo"_s, responseSchema<api::ListedWrap>()},
        {u"WrittenEnvironment"_s, responseSchema<api::WrittenEnvironment>()},
        {u"WrittenGitopsAppMapping"_s, responseSchema<api::WrittenGitopsAppMapping>()},
        {u"WrittenGrant"_s, responseSchema<api::GrantResponse>()},
        {u"WrittenGroupRole"_s, responseSchema<api::GroupRoleResponse>()},
        {u"WrittenPolicy"_s, responseSchema<api::WrittenPolicy>()},
        {u"WrittenWorkflow"_s, responseSchema<api::WrittenWorkflow>()},
    };
}

} // namespace sb::openapi
