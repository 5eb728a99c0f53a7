// Access requests: what a requester asks for, the votes on it, its history and its values.
#pragma once

#include "shared/api/asked_value.h"
#include "shared/api/database_user.h"
#include "shared/api/emergency.h"
#include "shared/api/generated_value.h"
#include "shared/api/key_changes.h"
#include "shared/api/location.h"
#include "shared/api/quorum.h"
#include "shared/api/request_set.h"
#include "shared/api/request_summary.h"
#include "shared/api/value_findings.h"

#include <algorithm>

namespace sb::api {

/// There are only two kinds, and much code takes a request that is no patch for a read. So a new
/// way to change a secret is a patch with a flag and an ability of agents, as a delete is.
enum class RequestType { Patch, Read };
enum class RequestStatus { Pending, Approved, Rejected, Cancelled, Executed, Failed, Expired };
enum class Decision { Approve, Reject };

constexpr EnumNames<RequestType, 2> enumNames(RequestType)
{
    return {{{RequestType::Patch, u"patch"}, {RequestType::Read, u"read"}}};
}

constexpr EnumNames<RequestStatus, 7> enumNames(RequestStatus)
{
    return {{{RequestStatus::Pending, u"pending"},
             {RequestStatus::Approved, u"approved"},
             {RequestStatus::Rejected, u"rejected"},
             {RequestStatus::Cancelled, u"cancelled"},
             {RequestStatus::Executed, u"executed"},
             {RequestStatus::Failed, u"failed"},
             {RequestStatus::Expired, u"expired"}}};
}

constexpr EnumNames<Decision, 2> enumNames(Decision)
{
    return {{{Decision::Approve, u"approve"}, {Decision::Reject, u"reject"}}};
}

/// A user's vote on a request.
struct Approval
{
    QUuid id = {};
    QUuid requestId = {};
    QUuid approverId = {};
    QString approverName = {};
    QString approverEmail = {};
    OpenEnum<Decision> decision = Decision::Approve;
    QString comment = {};
    /// False if the voter was disabled or lost the right to vote before the request was decided.
    bool counts = true;
    /// The role of the group for which the vote counts. Only if the request has several groups.
    QString groupName = {};
    core::Timestamp createdAt = {};

    bool operator==(const Approval &) const = default;

    static constexpr QLatin1StringView schemaName{"Approval"};

    static constexpr auto fields()
    {
        return FieldList{
            field("id", &Approval::id).readable(),
            field("request_id", &Approval::requestId),
            field("approver_id", &Approval::approverId).readable(),
            field("approver_name", &Approval::approverName).readableIfSet().computed(),
            field("approver_email", &Approval::approverEmail).readableIfSet().computed(),
            field("decision", &Approval::decision).readable(),
            field("comment", &Approval::comment).readableIfSet(),
            field("counts", &Approval::counts).readable().computed(),
            field("group_name", &Approval::groupName).readableIfSet().computed(),
            field("created_at", &Approval::createdAt).readable()};
    }
};

/// A question or an answer about a request. It is no vote.
struct Comment
{
    QUuid id = {};
    QUuid requestId = {};
    QUuid authorId = {};
    QString authorName = {};
    QString authorEmail = {};
    QString text = {};
    core::Timestamp createdAt = {};
    /// Only set for its author, when it is added: no channel of the request gets a message.
    std::optional<bool> nobodyIsTold = {};

    bool operator==(const Comment &) const = default;

    static constexpr QLatin1StringView schemaName{"Comment"};

    static constexpr auto fields()
    {
        return FieldList{
            field("id", &Comment::id).readable(),
            field("request_id", &Comment::requestId).readable(),
            field("author_id", &Comment::authorId).readable(),
            field("author_name", &Comment::authorName).readable().computed(),
            field("author_email", &Comment::authorEmail).readable().computed(),
            field("text", &Comment::text).readable().requiredToCreate().ofLength(1, 4000),
            field("created_at", &Comment::createdAt).readable(),
            field("nobody_is_told", &Comment::nobodyIsTold).readableIfSet().computed()};
    }
};

/// How a request differs from the one that it corrects.
struct Correction
{
    /// One sentence for each difference. They may contain times, see `withLocalTimes`.
    QStringList changes = {};
    /// The comments on the corrected request, oldest first.
    std::vector<Comment> comments = {};

    bool operator==(const Correction &) const = default;

    static constexpr QLatin1StringView schemaName{"Correction"};

    static constexpr auto fields()
    {
        return FieldList{field("changes", &Correction::changes).readable(),
                         field("comments", &Correction::comments).readable()};
    }
};

/// What came before a request. shared/api/request_text.h has the words for it.
struct RequestHistory
{
    /// The requester has made no earlier request for the project, except withdrawn ones.
    bool isFirstForProject = false;
    /// When a request has last changed the secret. The server does not see other changes.
    std::optional<core::Timestamp> lastChangeAt = {};
    /// The name of its requester.
    QString lastChangeBy = {};

    bool operator==(const RequestHistory &) const = default;

    static constexpr auto fields()
    {
        using H = RequestHistory;
        return FieldList{field("is_first_for_project", &H::isFirstForProject).readable(),
                         field("last_change_at", &H::lastChangeAt).readableIfSet(),
                         field("last_change_by", &H::lastChangeBy).readableIfSet()};
    }
};

/// What a requester should know before they ask to undo a change.
struct UndoPreview
{
    /// Codes as in a request.
    QStringList warnings = {};
    /// What the undo sends once its requester has accepted these warnings. Servers up to version
    /// 0.4.0 neither send nor take it.
    std::optional<bool> overwriteNewer = {};

    bool operator==(const UndoPreview &) const = default;

    static constexpr auto fields()
    {
        return FieldList{field("warnings", &UndoPreview::warnings).readable(),
                         field("overwrite_newer", &UndoPreview::overwriteNewer).readableIfSet()};
    }
};

/// The executed undo of a change.
struct Undo
{
    static constexpr QLatin1StringView schemaName{"Undo"};

    core::Timestamp at = {};
    /// These three are only for callers who may see the undo.
    std::optional<QUuid> requestId = {};
    std::optional<QUuid> requesterId = {};
    QString requesterName = {};

    bool operator==(const Undo &) const = default;

    static constexpr auto fields()
    {
        return FieldList{field("at", &Undo::at).readable(),
                         field("request_id", &Undo::requestId).readableIfSet(),
                         field("requester_id", &Undo::requesterId).readableIfSet(),
                         field("requester_name", &Undo::requesterName).readableIfSet()};
    }
};

struct AccessRequest
{
    QUuid id = {};
    QUuid requesterId = {};
    /// The display name, or the e-mail address when there is none.
    QString requesterName = {};
    /// People can choose their name at some identity providers, but not their address.
    QString requesterEmail = {};
    OpenEnum<RequestType> type = RequestType::Patch;
    QString justification = {};
    OpenEnum<RequestStatus> status = RequestStatus::Pending;
    QUuid workflowId = {};
    std::optional<QUuid> policyId = {};
    QString targetProviderType = {};
    QJsonObject targetProviderConfig = {};
    QString targetSecretRef = {};
    /// Unset in answers of servers up to version 0.3.0.
    std::optional<QUuid> secretId = {};
    /// The name to print (shared/api/secret_name.h). Servers up to version 0.4.0 send none.
    QString secretName = {};
    /// An empty list in a read request means all keys of the secret.
    QStringList targetKeys = {};
    /// Keys whose values the agent makes, each with the `length` and `alphabet` of its value.
    QJsonObject generatedValues = {};
    /// Those of `targetKeys` that the patch removes.
    QStringList removedKeys = {};
    /// The patch has no keys, and deletes the whole secret.
    bool deletesSecret = false;
    /// The patch has no keys, and undoes the delete `undoesId`.
    bool restoresSecret = false;
    /// For these two: the only version that the agent may delete or restore.
    QString targetVersion = {};
    /// The next two never leave the server.
    std::optional<core::Timestamp> targetVersionCreatedAt = {};
    /// For a restore: its workflow asks for less than that of the delete did.
    bool hasWeakerRule = false;
    /// The executed patch whose keys this one sets back, or the delete that it takes back.
    std::optional<QUuid> undoesId = {};
    /// Its `version_before`, `version_after` and `executed_at`.
    QJsonObject undone = {};
    /// For an undo: it may overwrite the newer values that were known at its submission.
    std::optional<bool> overwriteNewer = {};
    /// Set once an undo of this patch is executed.
    std::optional<Undo> undo = {};
    /// For a patch: the due date of the secret once the patch is executed.
    std::optional<core::Timestamp> dueAt = {};
    AskedValues askedValues = {};
    /// The prefix of the provider's configuration and `targetSecretRef`, joined by a slash.
    QString effectiveRef = {};
    std::optional<QString> kvMount = {};
    /// `kvMount` was the default mount of the store at the submission.
    bool isDefaultMount = false;
    /// The store's name as the voters see it, or what was typed while there is no such store.
    std::optional<QString> clusterName = {};
    /// The request is for the store without a name. Set it only to true, because servers up to
    /// version 0.4.0 refuse the member.
    std::optional<bool> unnamedStore = {};
    /// Unset while the request has no store, and in answers of servers up to version 0.4.0.
    std::optional<QUuid> storeId = {};
    /// Today's name and aliases of that store. Only the server has them.
    QStringList storeNames = {};
    std::optional<QUuid> projectId = {};
    std::optional<QString> environment = {};
    /// The type that the environment had at the submission.
    std::optional<OpenEnum<EnvironmentType>> environmentType = {};
    /// A target of the environment claims the location. Otherwise, the request only named its
    /// project and environment, if any.
    bool isOwned = false;
    std::optional<QUuid> jobId = {};
    /// For a patch: nothing is written before this time.
    std::optional<core::Timestamp> notBefore = {};
    /// The request that was withdrawn for this one, and the other way round.
    std::optional<QUuid> correctsId = {};
    std::optional<QUuid> correctedById = {};
    /// Only for callers who may see the corrected request. Not set in lists.
    std::optional<Correction> correction = {};
    /// The first request of a set is submitted with `setSize`, and the others with `setId`. Every
    /// stored member has both.
    std::optional<QUuid> setId = {};
    std::optional<std::int64_t> setSize = {};
    /// The state of the whole set.
    std::optional<RequestSet> set = {};
    /// True if this pending member has all its approvals, and only waits for the rest of its set.
    std::optional<bool> waitsForSet = {};
    int commentCount = 0;
    /// For a pending request: the newest comment by somebody other than the requester or the
    /// caller. Comments on approvals don't count. Lists only have it along with `summary`.
    std::optional<Comment> colleagueComment = {};
    /// Like `colleagueComment`, but with the newest comment of each colleague, oldest first.
    std::vector<Comment> colleagueComments = {};
    /// Only in responses to GET, and only for callers who may approve the request. Lists only have
    /// it along with `summary`. If it's unset, the values may not have been checked.
    std::optional<ValueChecks> valueChecks = {};
    /// For a read: for how long after the first reveal the requester may look again.
    std::optional<std::int64_t> accessSeconds = {};
    /// For a repeat reveal: the request whose access it uses.
    std::optional<QUuid> accessRequestId = {};
    /// The next two are set once that access has started.
    std::optional<core::Timestamp> accessEndsAt = {};
    std::optional<bool> accessIsRunning = {};
    /// Set while it runs, but not in lists.
    std::optional<bool> mayRevealAgain = {};
    std::optional<bool> mayEndAccess = {};
    /// The temporary database users of the whole access, oldest first. Not set in lists.
    std::vector<DatabaseUser> databaseUsers = {};
    /// Counts those that short lists omit.
    QString foldedUsersText = {};
    /// Describes the access of a request for a database user. Lists only have it along with
    /// `summary`. It has times, see `withLocalTimes`.
    QString databaseAccessText = {};
    QString rejectReason = {};
    QString failureReason = {};
    /// A sentence if the change was written but its rollout failed. Lists only have it along with
    /// `summary`.
    QString rolloutFailure = {};
    /// `unknown`: a patch has ended without a result, and an agent may have written its values.
    QString outcome = {};
    /// What users can check in the store if the outcome is unknown. Not set in lists.
    QString whatToCheck = {};
    /// Versions of the secret before and after a patch, as the store names them.
    QString versionBefore = {};
    QString versionAfter = {};
    /// For an executed read: the version that has its values, if the agent has told it.
    QString versionRead = {};
    /// What the agent has noted about its work, or why an approved request still waits. Not set in
    /// lists.
    QString note = {};
    /// For an executed read: when the next value is deleted that the requester has not revealed.
    std::optional<core::Timestamp> valuesExpireAt = {};
    /// Of all groups together.
    int requiredApprovals = 0;
    /// Approve votes that count now. After the decision: those that counted then. With several
    /// groups, a vote counts only if a group needs it.
    int approveCount = 0;
    /// Only if the request has several groups.
    std::optional<Quorum> quorum = {};
    /// Only for a caller who asks for them. Servers up to version 0.5.0 send none.
    std::optional<PossibleApprovers> possibleApprovers = {};
    /// Only if somebody has approved the request in an emergency.
    std::optional<Emergency> emergency = {};
    /// The requester of the pending request has called those who can approve it in an emergency.
    /// Only the server has this.
    bool isUrgent = false;
    /// Only with `emergency`: whether the caller can close its review.
    std::optional<bool> mayReview = {};
    /// Only set if the caller can approve the request in an emergency. Not set in lists.
    std::optional<bool> mayUseEmergency = {};
    /// The caller may vote now: the request is pending and not overdue, and the caller is eligible
    /// and has not voted.
    bool mayDecide = false;
    /// Whether the caller can still cancel or reject the request. Not set in lists.
    std::optional<bool> mayCancel = {};
    std::optional<bool> mayReject = {};
    /// Not set in lists, or by servers up to version 0.2.0.
    std::optional<bool> mayCorrect = {};
    std::optional<bool> mayComment = {};
    std::optional<bool> mayUndo = {};
    /// The caller may open the page of the secret. Not set in lists.
    std::optional<bool> maySeeSecret = {};
    /// While the request is open: for its voters, and for callers who may list the secret. After it
    /// is executed: for all, if the agent has reported the keys. Not set in lists.
    std::optional<KeyChanges> keyChanges = {};
    /// What the workflow's pattern has found in the justification.
    QString ticket = {};
    /// If a pipeline has asked: what its token says about the run, such as repository and ref.
    QJsonObject pipelineRun = {};
    /// The same as a sentence.
    QString pipelineText = {};
    /// For a locked secret: the signed text (shared/lock/order.h), and the agent that gets it.
    QString order = {};
    std::optional<QUuid> orderAgentId = {};
    /// Armoured SSH signatures of the order. The first is the requester's.
    QStringList signatures = {};
    /// The agent's proof that it has executed the order, in base64.
    QString receipt = {};
    /// Servers up to version 0.3.0 send none.
    std::optional<RequestSummary> summary = {};
    /// Only for the requester of a pending request. Not set in lists.
    std::optional<Reminders> reminders = {};
    /// Codes for the voters. shared/model/request_warning.h has their texts.
    QStringList warnings = {};
    QStringList warningTexts = {};
    /// The level of each warning, as in a tag.
    QStringList warningLevels = {};
    /// The request of which `newer_change` or `other_request_waits` warns, if the caller may see
    /// it.
    std::optional<QUuid> otherRequestId = {};
    QString progressText = {};
    QString approvalEffect = {};
    core::Timestamp expiresAt = {};
    core::Timestamp createdAt = {};
    core::Timestamp updatedAt = {};
    /// Oldest first. Only the answer with a single request has them.
    std::optional<std::vector<Approval>> approvals = {};
    /// Only the answer with a single request has it, for others who may decide it now.
    std::optional<RequestHistory> history = {};
    /// The address of the request's page. Empty if the server has no pages or no public address.
    QString url = {};
    /// The answer that a client read, for display. It has no secret value.
    QJsonObject source = {};

    bool operator==(const AccessRequest &) const = default;

    [[nodiscard]] QString shownName() const
    {
        return secretName.isEmpty() ? effectiveRef : secretName;
    }

    [[nodiscard]] bool isPatch() const { return type == RequestType::Patch; }

    [[nodiscard]] bool deletesOrRestores() const { return deletesSecret || restoresSecret; }

    [[nodiscard]] bool isPending() const { return status == RequestStatus::Pending; }

    [[nodiscard]] bool isSigned() const { return !order.isEmpty(); }

    [[nodiscard]] bool isToReview() const { return emergency && !emergency->reviewedAt; }

    /// Nobody and nothing can approve such a request.
    [[nodiscard]] bool lacksValues() const
    {
        return std::any_of(askedValues.begin(), askedValues.end(),
                           [](const AskedValue &value) { return !value.enteredAt; });
    }

    [[nodiscard]] bool hasValueProblem() const { return valueChecks && valueChecks->hasProblem(); }

    [[nodiscard]] bool isProduction() const
    {
        return environmentType && *environmentType == EnvironmentType::Prod;
    }

    /// Whether values wait for the requester. The status is `executed` before and after that.
    [[nodiscard]] bool isReadyToReveal() const
    {
        return status == RequestStatus::Executed && valuesExpireAt.has_value();
    }

    /// A request body that contains a response-only field is rejected.
    static constexpr bool refusesResponseFields = true;

    // NOLINTNEXTLINE(readability-function-size): a table with one line for each member
    static constexpr auto fields()
    {
        using R = AccessRequest;
        return FieldList{
            field("id", &R::id).readable(),
            field("requester_id", &R::requesterId).readable(),
            field("requester_name", &R::requesterName).readableIfSet().computed(),
            field("requester_email", &R::requesterEmail).readableIfSet().computed(),
            field("type", &R::type).readable(),
            field("justification", &R::justification).readable().creatable().ofLength(0, 4000),
            field("status", &R::status).readable(),
            field("workflow_id", &R::workflowId).readable().computed(),
            field("policy_id", &R::policyId).readableIfSet().computed(),
            field("target_provider_type", &R::targetProviderType).readable().requiredToCreate(),
            field("target_provider_config", &R::targetProviderConfig).readable().creatable(),
            field("target_secret_ref", &R::targetSecretRef)
                .readable()
                .requiredToCreate()
                .ofLength(1, 1024),
            field("secret_id", &R::secretId).readableIfSet(),
            field("secret_name", &R::secretName).readableIfSet().computed(),
            field("target_keys", &R::targetKeys).readable(),
            field("generated_values", &R::generatedValues).readableIfSet(),
            field("removed_keys", &R::removedKeys).readableIfSet(),
            field("deletes_secret", &R::deletesSecret).readableIfSet(),
            field("restores_secret", &R::restoresSecret).readableIfSet(),
            field("target_version", &R::targetVersion).readableIfSet(),
            field("target_version_created_at", &R::targetVersionCreatedAt),
            field("has_weaker_rule", &R::hasWeakerRule),
            field("undoes_id", &R::undoesId).readableIfSet(),
            field("undone", &R::undone).readableIfSet(),
            field("overwrite_newer", &R::overwriteNewer).readableIfSet(),
            field("undo", &R::undo).readableIfSet().computed(),
            field("due_at", &R::dueAt).readableIfSet().creatable(),
            field("asked_values", &R::askedValues).readableIfSet(),
            field("effective_ref", &R::effectiveRef),
            field("kv_mount", &R::kvMount),
            field("is_default_mount", &R::isDefaultMount),
            field("cluster_name", &R::clusterName).readableIfSet().creatable().ofLength(0, 253),
            field("unnamed_store", &R::unnamedStore).readableIfSet().creatable().computed(),
            field("store_id", &R::storeId).readableIfSet(),
            field("project_id", &R::projectId),
            field("environment", &R::environment).creatable(),
            field("environment_type", &R::environmentType),
            field("is_owned", &R::isOwned),
            group("target_scope", field("project_id", &R::projectId).readable(),
                  field("environment", &R::environment).readable(),
                  field("environment_type", &R::environmentType).readableIfSet()),
            group("location", field("provider_type", &R::targetProviderType).readable(),
                  field("cluster_name", &R::clusterName).readableIfSet(),
                  field("kv_mount", &R::kvMount).readableIfSet(),
                  field("effective_ref", &R::effectiveRef).readable()),
            field("job_id", &R::jobId).readableIfSet(),
            field("not_before", &R::notBefore).readableIfSet().creatable(),
            field("corrects_id", &R::correctsId).readableIfSet().creatable(),
            field("corrected_by_id", &R::correctedById).readableIfSet(),
            field("correction", &R::correction).readableIfSet().computed(),
            field("set_id", &R::setId).readableIfSet().creatable(),
            field("set_size", &R::setSize).creatable(),
            field("set", &R::set).readableIfSet().computed(),
            field("waits_for_set", &R::waitsForSet).readableIfSet().computed(),
            field("comment_count", &R::commentCount).readableIfSet(),
            field("colleague_comment", &R::colleagueComment).readableIfSet().computed(),
            field("colleague_comments", &R::colleagueComments).readableIfSet().computed(),
            field("value_checks", &R::valueChecks).readableIfSet().computed(),
            field("access_seconds", &R::accessSeconds).readableIfSet().creatable(),
            field("access_request_id", &R::accessRequestId).readableIfSet(),
            field("access_ends_at", &R::accessEndsAt).readableIfSet().computed(),
            field("access_is_running", &R::accessIsRunning).readableIfSet().computed(),
            field("may_reveal_again", &R::mayRevealAgain).readableIfSet().computed(),
            field("may_end_access", &R::mayEndAccess).readableIfSet().computed(),
            field("database_users", &R::databaseUsers).readableIfSet().computed(),
            field("folded_users_text", &R::foldedUsersText).readableIfSet().computed(),
            field("database_access_text", &R::databaseAccessText).readableIfSet().computed(),
            field("reject_reason", &R::rejectReason).readableIfSet(),
            field("failure_reason", &R::failureReason).readableIfSet(),
            field("rollout_failure", &R::rolloutFailure).readableIfSet().computed(),
            field("outcome", &R::outcome).readableIfSet(),
            field("what_to_check", &R::whatToCheck).readableIfSet().computed(),
            field("version_before", &R::versionBefore).readableIfSet(),
            field("version_after", &R::versionAfter).readableIfSet(),
            field("version_read", &R::versionRead).readableIfSet(),
            field("note", &R::note).readableIfSet().computed(),
            field("values_expire_at", &R::valuesExpireAt).readableIfSet().computed(),
            field("required_approvals", &R::requiredApprovals).readable().computed(),
            field("approve_count", &R::approveCount).readable().computed(),
            field("quorum", &R::quorum).readableIfSet().computed(),
            field("possible_approvers", &R::possibleApprovers).readableIfSet().computed(),
            field("emergency", &R::emergency).readableIfSet().computed(),
            field("may_review", &R::mayReview).readableIfSet().computed(),
            field("may_use_emergency", &R::mayUseEmergency).readableIfSet().computed(),
            field("may_decide", &R::mayDecide).readable().computed(),
            field("may_cancel", &R::mayCancel).readableIfSet().computed(),
            field("may_reject", &R::mayReject).readableIfSet().computed(),
            field("may_correct", &R::mayCorrect).readableIfSet().computed(),
            field("may_comment", &R::mayComment).readableIfSet().computed(),
            field("may_undo", &R::mayUndo).readableIfSet().computed(),
            field("may_see_secret", &R::maySeeSecret).readableIfSet().computed(),
            field("key_changes", &R::keyChanges).readableIfSet().computed(),
            field("ticket", &R::ticket).readableIfSet(),
            field("pipeline_run", &R::pipelineRun).readableIfSet(),
            field("pipeline_text", &R::pipelineText).readableIfSet().computed(),
            field("order_text", &R::order),
            field("order", &R::order).readableIfSet().computed(),
            field("order_agent_id", &R::orderAgentId),
            field("signatures", &R::signatures).readableIfSet(),
            field("receipt", &R::receipt).readableIfSet(),
            field("summary", &R::summary).readableIfSet().computed(),
            field("reminders", &R::reminders).readableIfSet().computed(),
            field("warnings", &R::warnings).readable().computed(),
            field("warning_texts", &R::warningTexts).readableIfSet().computed(),
            field("warning_levels", &R::warningLevels).readableIfSet().computed(),
            field("other_request_id", &R::otherRequestId).readableIfSet().computed(),
            field("progress_text", &R::progressText).readableIfSet().computed(),
            field("approval_effect", &R::approvalEffect).readableIfSet().computed(),
            field("expires_at", &R::expiresAt).readable(),
            field("created_at", &R::createdAt).readable(),
            field("updated_at", &R::updatedAt).readable(),
            field("approvals", &R::approvals).readableIfSet().computed(),
            field("history", &R::history).readableIfSet().computed(),
            field("url", &R::url).readableIfSet().computed()};
    }
};

/// An audit event of a request. It has no secret value.
struct TimelineEvent
{
    QUuid id = {};
    /// The audit action, for example `request.approve`.
    QString type = {};
    core::Timestamp at = {};
    QString actor = {};
    QString actorDisplay = {};
    QString resource = {};
    /// `success`, `failure` or `denied`.
    QString status = {};
    QJsonObject data = {};
    /// The event as a line of the request's thread, such as `Jonas approved for “security”.` Empty
    /// for technical steps, which belong to the details.
    QString text = {};
    /// What the actor has written with it: a comment or a reason.
    QString quote = {};

    bool operator==(const TimelineEvent &) const = default;

    static constexpr auto fields()
    {
        using E = TimelineEvent;
        return FieldList{field("type", &E::type).readable(),
                         field("id", &E::id).readable(),
                         field("at", &E::at).readable(),
                         field("actor", &E::actor).readable(),
                         field("actor_display", &E::actorDisplay).readableIfSet(),
                         field("resource", &E::resource).readable(),
                         field("status", &E::status).readable(),
                         field("data", &E::data).readable(),
                         field("text", &E::text).readableIfSet(),
                         field("quote", &E::quote).readableIfSet()};
    }
};

/// A value that an agent has read for the requester, without the value itself.
struct WrapInfo
{
    QUuid id = {};
    QString keyName = {};
    bool consumed = false;
    core::Timestamp expiresAt = {};

    bool operator==(const WrapInfo &) const = default;

    static constexpr auto fields()
    {
        return FieldList{
            field("id", &WrapInfo::id).readable(),
            field("key_name", &WrapInfo::keyName).readableIfSet(),
            field("consumed", &WrapInfo::consumed).readable(),
            field("expires_at", &WrapInfo::expiresAt).readable().writtenAs(codec::TimeFormat::Ts)};
    }
};

} // namespace sb::api
