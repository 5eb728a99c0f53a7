// Access requests: what a requester asks for, along with the request's votes, history and values.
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
#include "shared/api/value_type.h"

#include <algorithm>

namespace sb::api {

/// Don't add a third type, because much of the code assumes that any request that isn't a patch is
/// a read. Implement a new way to change a secret as a patch with a flag and an agent ability, like
/// delete.
enum class RequestType { Patch, Read };
enum class Decision { Approve, Reject };

constexpr EnumNames<RequestType, 2> enumNames(RequestType)
{
    return {{{RequestType::Patch, u"patch"}, {RequestType::Read, u"read"}}};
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
    /// The approver role that the vote counts toward. Set only if the request has several approver
    /// groups.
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

/// A question or a reply on a request. It doesn't count as a vote.
struct Comment
{
    QUuid id = {};
    QUuid requestId = {};
    QUuid authorId = {};
    QString authorName = {};
    QString authorEmail = {};
    QString text = {};
    core::Timestamp createdAt = {};
    /// True if the comment isn't sent to any of the request's channels. Set only in the response to
    /// adding the comment.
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

/// Background on earlier requests. shared/api/request_text.h formats it for display.
struct RequestHistory
{
    /// True if the requester has made no earlier request for the project, not counting withdrawn
    /// ones.
    bool isFirstForProject = false;
    /// When a request last changed the secret. The server doesn't see changes that were made in
    /// other ways.
    std::optional<core::Timestamp> lastChangeAt = {};
    /// The name of the person who requested that change.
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
    /// The same warning codes as in AccessRequest::warnings.
    QStringList warnings = {};
    /// The value to submit with the undo once the requester has accepted the warnings.
    std::optional<bool> overwriteNewer = {};
    /// The text of the warning `exposes_hidden_value`, if the undo has that warning.
    QString exposureText = {};

    bool operator==(const UndoPreview &) const = default;

    static constexpr auto fields()
    {
        return FieldList{field("warnings", &UndoPreview::warnings).readable(),
                         field("overwrite_newer", &UndoPreview::overwriteNewer).readableIfSet(),
                         field("exposure_text", &UndoPreview::exposureText).readableIfSet()};
    }
};

/// The executed undo of a change.
struct Undo
{
    static constexpr QLatin1StringView schemaName{"Undo"};

    core::Timestamp at = {};
    /// The next three members are set only if the caller may see the undo request. The secret's
    /// team also gets the requester.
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
    /// The requester's display name, or their email address if they have no display name.
    QString requesterName = {};
    /// Unlike the name, which some identity providers let users choose, the email address can't be
    /// chosen freely.
    QString requesterEmail = {};
    OpenEnum<RequestType> type = RequestType::Patch;
    QString justification = {};
    OpenEnum<RequestStatus> status = RequestStatus::Pending;
    QUuid workflowId = {};
    std::optional<QUuid> policyId = {};
    QString targetProviderType = {};
    QJsonObject targetProviderConfig = {};
    QString targetSecretRef = {};
    std::optional<QUuid> secretId = {};
    /// The display name (shared/api/secret_name.h).
    QString secretName = {};
    /// An empty list in a read request means all keys of the secret.
    QStringList targetKeys = {};
    /// The keys whose values the agent generates, each with a `length` and an `alphabet`.
    QJsonObject generatedValues = {};
    /// The subset of `targetKeys` that the patch removes.
    QStringList removedKeys = {};
    /// The keys of a patch that were plain when it was submitted, except those that get a value
    /// from a time when they were hidden. The request never shows the values of its other keys.
    /// Only used within the server.
    QStringList plainKeys = {};
    /// Maps each key that was submitted with a type to the name of its ValueType. It isn't shown to
    /// anyone, because a type such as `null` gives the value away.
    QJsonObject valueTypes = {};
    /// True if the patch deletes the whole secret. Such a patch has no keys.
    bool deletesSecret = false;
    /// True if the patch undoes the delete request that `undoesId` refers to. Such a patch has no
    /// keys.
    bool restoresSecret = false;
    /// For a delete or a restore: the only version that the agent may act on.
    QString targetVersion = {};
    /// This member and the next one never leave the server.
    std::optional<core::Timestamp> targetVersionCreatedAt = {};
    /// For a restore, or the undo of a teammate's change: true if its workflow requires less than
    /// the workflow of the undone request did.
    bool hasWeakerRule = false;
    /// True if the secret's team may read the justification in the history. Only used within the
    /// server.
    bool sharesReason = false;
    /// The executed patch or delete that this request undoes.
    std::optional<QUuid> undoesId = {};
    /// The `version_before`, `version_after` and `executed_at` of the request that is being undone.
    QJsonObject undone = {};
    /// For an undo: whether it may overwrite the newer values that were known when it was
    /// submitted.
    std::optional<bool> overwriteNewer = {};
    /// Set once an undo of this patch is executed.
    std::optional<Undo> undo = {};
    /// For a patch: the due date of the secret once the patch is executed.
    std::optional<core::Timestamp> dueAt = {};
    AskedValues askedValues = {};
    /// The prefix of the provider's configuration and `targetSecretRef`, joined by a slash.
    QString effectiveRef = {};
    std::optional<QString> kvMount = {};
    /// True if `kvMount` was the store's default mount when the request was submitted.
    bool isDefaultMount = false;
    /// The store name that voters see. As long as no such store exists, this is the name that the
    /// requester typed.
    std::optional<QString> clusterName = {};
    /// The request has no `clusterName`, and is for the store that is or once was `default`.
    std::optional<bool> unnamedStore = {};
    /// Unset while the request has no store.
    std::optional<QUuid> storeId = {};
    /// The store's current name and its aliases. Only used within the server.
    QStringList storeNames = {};
    std::optional<QUuid> projectId = {};
    std::optional<QString> environment = {};
    /// The environment's type when the request was submitted.
    std::optional<OpenEnum<EnvironmentType>> environmentType = {};
    /// True if one of the environment's targets covers the location. Otherwise, any project and
    /// environment were merely named in the request.
    bool isOwned = false;
    std::optional<QUuid> jobId = {};
    /// For a patch: nothing is written before this time.
    std::optional<core::Timestamp> notBefore = {};
    /// `correctsId` is the request that was withdrawn in favor of this one, and `correctedById` is
    /// the request that replaced this one.
    std::optional<QUuid> correctsId = {};
    std::optional<QUuid> correctedById = {};
    /// Only for callers who may see the corrected request. Not set in lists.
    std::optional<Correction> correction = {};
    /// Every member of a set has both of these. A set has the ID of its first request.
    std::optional<QUuid> setId = {};
    std::optional<std::int64_t> setSize = {};
    /// The state of the whole set.
    std::optional<RequestSet> set = {};
    /// True if this pending member has all its approvals, and only waits for the rest of its set.
    std::optional<bool> waitsForSet = {};
    int commentCount = 0;
    /// For a pending request: the newest comment by somebody other than the requester or the
    /// caller. Comments on approvals don't count. Lists include it only if they include `summary`.
    std::optional<Comment> colleagueComment = {};
    /// Like `colleagueComment`, but with the newest comment of each colleague, oldest first.
    std::vector<Comment> colleagueComments = {};
    /// Set only in responses to GET, and only for callers who may approve the request. Lists
    /// include it only if they include `summary`. If it's unset, the values might not have been
    /// checked.
    std::optional<ValueChecks> valueChecks = {};
    /// For a read: how long after the first reveal the requester may reveal the values again.
    std::optional<std::int64_t> accessSeconds = {};
    /// For a repeat reveal: the request whose access it uses.
    std::optional<QUuid> accessRequestId = {};
    /// The next two members are set once the timed access has started.
    std::optional<core::Timestamp> accessEndsAt = {};
    std::optional<bool> accessIsRunning = {};
    /// These two are set only while the timed access is running. Not set in lists.
    std::optional<bool> mayRevealAgain = {};
    std::optional<bool> mayEndAccess = {};
    /// The temporary database users of the whole access, oldest first. Not set in lists.
    std::vector<DatabaseUser> databaseUsers = {};
    /// Summarizes how many database users are omitted from short lists.
    QString foldedUsersText = {};
    /// Describes the access that is granted by a request for a database user. Lists include it only
    /// if they include `summary`. It contains times, see `withLocalTimes`.
    QString databaseAccessText = {};
    QString rejectReason = {};
    QString failureReason = {};
    /// Describes the failure if the change was written but its rollout failed. Lists include it
    /// only if they include `summary`.
    QString rolloutFailure = {};
    /// Set to `unknown` if a patch ended without a result, so an agent may have written its values.
    QString outcome = {};
    /// What users can check in the store if the outcome is unknown. Not set in lists.
    QString whatToCheck = {};
    /// Versions of the secret before and after a patch, as the store names them.
    QString versionBefore = {};
    QString versionAfter = {};
    /// For an executed read: the version that the values came from, if the agent reported it.
    QString versionRead = {};
    /// The agent's note about its work, or the reason why an approved request is still waiting. Not
    /// set in lists.
    QString note = {};
    /// For an executed read: when the next unrevealed value will be deleted.
    std::optional<core::Timestamp> valuesExpireAt = {};
    /// The total across all approver groups.
    int requiredApprovals = 0;
    /// The number of approvals that currently count or, once the request is decided, that counted
    /// at the time. With several approver groups, a vote counts only if a group needs it.
    int approveCount = 0;
    /// Set only if the request has several approver groups.
    std::optional<Quorum> quorum = {};
    /// Set only if the caller asks for it.
    std::optional<PossibleApprovers> possibleApprovers = {};
    /// Set only if the request received an emergency approval.
    std::optional<Emergency> emergency = {};
    /// True if the request is pending and its requester has alerted the emergency approvers. Only
    /// used within the server.
    bool isUrgent = false;
    /// Whether the caller can close the emergency review. Set only along with `emergency`.
    std::optional<bool> mayReview = {};
    /// Only set if the caller can approve the request in an emergency. Not set in lists.
    std::optional<bool> mayUseEmergency = {};
    /// True if the caller may vote now: the request is pending and not overdue, and the caller is
    /// eligible and hasn't voted yet.
    bool mayDecide = false;
    /// Whether the caller can still cancel or reject the request. Not set in lists.
    std::optional<bool> mayCancel = {};
    std::optional<bool> mayReject = {};
    /// Not set in lists.
    std::optional<bool> mayCorrect = {};
    std::optional<bool> mayComment = {};
    std::optional<bool> mayUndo = {};
    /// Whether the caller may open the secret's page. Not set in lists.
    std::optional<bool> maySeeSecret = {};
    /// While the request is open, this is set for its voters and for callers who may list the
    /// secret. After execution, it's set for everyone, provided that the agent reported the keys.
    /// Not set in lists.
    std::optional<KeyChanges> keyChanges = {};
    /// The part of the justification that matched the workflow's pattern.
    QString ticket = {};
    /// For a request from a pipeline: the details of the run from its token, such as repository and
    /// ref.
    QJsonObject pipelineRun = {};
    /// `pipelineRun` as a sentence.
    QString pipelineText = {};
    /// For a locked secret: the signed text (shared/lock/order.h), and the agent that it's
    /// addressed to.
    QString order = {};
    std::optional<QUuid> orderAgentId = {};
    /// Armoured SSH signatures of the order. The first is the requester's.
    QStringList signatures = {};
    /// The agent's proof that it has executed the order, in base64.
    QString receipt = {};
    /// Lists only include it on request.
    std::optional<RequestSummary> summary = {};
    /// Only for the requester of a pending request. Not set in lists.
    std::optional<Reminders> reminders = {};
    /// Warning codes for voters. Their texts are in shared/model/request_warning.h.
    QStringList warnings = {};
    QStringList warningTexts = {};
    /// The level of each warning, using the same levels as RequestTag.
    QStringList warningLevels = {};
    /// The request that the `newer_change` or `other_request_waits` warning refers to, if the
    /// caller may see it.
    std::optional<QUuid> otherRequestId = {};
    QString progressText = {};
    QString approvalEffect = {};
    core::Timestamp expiresAt = {};
    core::Timestamp createdAt = {};
    core::Timestamp updatedAt = {};
    /// Oldest first. Not set in lists.
    std::optional<std::vector<Approval>> approvals = {};
    /// Set only for callers other than the requester who can currently decide the request. Not set
    /// in lists.
    std::optional<RequestHistory> history = {};
    /// The URL of the request's web page. Empty if the server has no web pages or no public URL.
    QString url = {};
    /// The raw response, which clients keep for display. It contains no secret values.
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

    /// True if a colleague or link holder has yet to enter a value. Until then, the request can't
    /// be approved in any way.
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

    /// True if values are waiting to be revealed. The status alone doesn't show this, because it
    /// stays `executed` afterward.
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
            field("plain_keys", &R::plainKeys),
            field("value_types", &R::valueTypes),
            field("deletes_secret", &R::deletesSecret).readableIfSet(),
            field("restores_secret", &R::restoresSecret).readableIfSet(),
            field("target_version", &R::targetVersion).readableIfSet(),
            field("target_version_created_at", &R::targetVersionCreatedAt),
            field("has_weaker_rule", &R::hasWeakerRule),
            field("shares_reason", &R::sharesReason),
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
            field("set_id", &R::setId).readableIfSet(),
            field("set_size", &R::setSize),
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
    /// The event as a line in the request's thread, such as `Jonas approved for “security”.` Empty
    /// for technical steps, which appear only in the details.
    QString text = {};
    /// The comment or reason that the actor gave.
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

/// Describes a value that an agent has read for the requester. It doesn't contain the value itself.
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
