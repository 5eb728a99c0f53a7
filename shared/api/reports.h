// The rows of the reports on grants and requests. They contain names instead of IDs, and identify
// users by email address.
#pragma once

#include "shared/api/value_kinds.h"

namespace sb::api {

/// Declares a time field for a report. Reports use whole seconds.
template <typename Row, typename Time>
constexpr auto reportedTime(const char *name, Time Row::*time)
{
    return field(name, time).writtenAs(codec::TimeFormat::Ts);
}

/// A grant with its user.
struct AccessReportRow
{
    QUuid id = {};
    QString email = {};
    QString name = {};
    /// `person` or `service`.
    QString kind = {};
    bool enabled = false;
    bool secondFactor = false;
    QString role = {};
    /// The role's permissions that take effect in this scope.
    QStringList permissions = {};
    /// Such as `environment=prod, project=shop`, or `everywhere`.
    QString scope = {};
    /// The identity provider's groups that give the user this role. The role may also have been
    /// granted directly.
    QStringList fromGroups = {};
    QString grantedBy = {};
    core::Timestamp grantedAt = {};
    std::optional<core::Timestamp> endsAt = {};
    std::optional<core::Timestamp> lastLoginAt = {};
    std::optional<core::Timestamp> lastRequestAt = {};
    std::optional<core::Timestamp> lastVoteAt = {};
    /// API tokens that are neither revoked nor expired.
    int tokens = 0;
    int trusts = 0;
    /// True if the role comes from a group, but the user can also log in without the identity
    /// provider.
    bool passwordKeepsRole = false;
    /// A human-readable scope, such as `Environment shop/prod` or `Everywhere`.
    QString whereText = {};
    /// These two mean the same as in Role.
    QString workflowText = {};
    bool isEmergencyRole = false;

    bool operator==(const AccessReportRow &) const = default;

    static constexpr QLatin1StringView schemaName{"AccessReportRow"};

    static constexpr auto fields()
    {
        using R = AccessReportRow;
        return FieldList{
            field("email", &R::email).readable(),
            field("name", &R::name).readableIfSet(),
            field("kind", &R::kind).readable(),
            field("enabled", &R::enabled).readable(),
            field("second_factor", &R::secondFactor).readable(),
            field("role", &R::role).readable(),
            field("permissions", &R::permissions).readable(),
            field("scope", &R::scope).readable(),
            field("from_groups", &R::fromGroups).readableIfSet(),
            field("granted_by", &R::grantedBy).readableIfSet(),
            reportedTime("granted_at", &R::grantedAt).readable(),
            reportedTime("ends_at", &R::endsAt).readableIfSet(),
            reportedTime("last_login_at", &R::lastLoginAt).readableIfSet(),
            reportedTime("last_request_at", &R::lastRequestAt).readableIfSet(),
            reportedTime("last_vote_at", &R::lastVoteAt).readableIfSet(),
            field("tokens", &R::tokens).readable(),
            field("trusts", &R::trusts).readable(),
            field("id", &R::id).readable(),
            field("password_keeps_role", &R::passwordKeepsRole).readableIfSet(),
            field("where_text", &R::whereText).readableIfSet().computed(),
            field("workflow_text", &R::workflowText).readableIfSet().computed(),
            field("is_emergency_role", &R::isEmergencyRole).readableIfSet().computed()};
    }
};

struct ReportedVote
{
    QString voter = {};
    /// `approve` or `reject`.
    QString decision = {};
    core::Timestamp at = {};
    /// False if the voter had lost the right to vote when the request was decided.
    bool counts = true;

    bool operator==(const ReportedVote &) const = default;

    static constexpr bool isStoredAsJson = true;

    static constexpr auto fields()
    {
        using V = ReportedVote;
        return FieldList{
            field("voter", &V::voter).readable(), field("decision", &V::decision).readable(),
            reportedTime("at", &V::at).readable(), field("counts", &V::counts).readable()};
    }
};

struct RequestReportRow
{
    QUuid id = {};
    core::Timestamp createdAt = {};
    QString requester = {};
    QString type = {};
    QString project = {};
    QString environment = {};
    QString environmentType = {};
    QString provider = {};
    QString store = {};
    QString kvMount = {};
    QString secret = {};
    QStringList keys = {};
    /// True for a read of every key, and for a change that replaces, deletes or restores the whole
    /// secret.
    bool allKeys = false;
    QStringList removedKeys = {};
    QString justification = {};
    QString ticket = {};
    QString workflow = {};
    /// Oldest first.
    std::vector<ReportedVote> votes = {};
    QString status = {};
    QString outcome = {};
    std::optional<core::Timestamp> decidedAt = {};
    std::optional<core::Timestamp> finishedAt = {};
    QString versionBefore = {};
    QString versionAfter = {};
    /// When the requester first saw a value.
    std::optional<core::Timestamp> revealedAt = {};
    /// For a repeat reveal: the request whose approval covers it.
    std::optional<QUuid> accessRequestId = {};
    /// True if the workflow approves requests automatically.
    bool noApprover = false;
    /// True if the requester approved their own request, by vote or in an emergency.
    bool selfApproved = false;
    /// Who gave the emergency approval, if any.
    QString emergencyBy = {};
    QString emergencyReason = {};
    QString reviewedBy = {};
    std::optional<core::Timestamp> reviewedAt = {};
    QString reviewComment = {};
    /// The display name (shared/api/secret_name.h).
    QString secretName = {};
    /// These two mean the same as in AccessRequest.
    bool deletesSecret = false;
    bool restoresSecret = false;
    /// The temporary database users that this request created.
    QStringList databaseUsers = {};
    /// Set once all of these database users are confirmed as removed.
    std::optional<core::Timestamp> databaseUsersRemovedAt = {};

    bool operator==(const RequestReportRow &) const = default;

    [[nodiscard]] QString shownName() const { return secretName.isEmpty() ? secret : secretName; }

    static constexpr QLatin1StringView schemaName{"RequestReportRow"};

    static constexpr auto fields()
    {
        using R = RequestReportRow;
        return FieldList{
            field("id", &R::id).readable(),
            reportedTime("created_at", &R::createdAt).readable(),
            field("requester", &R::requester).readable(),
            field("type", &R::type).readable(),
            field("project", &R::project).readableIfSet(),
            field("environment", &R::environment).readableIfSet(),
            field("environment_type", &R::environmentType).readableIfSet(),
            field("provider", &R::provider).readable(),
            field("store", &R::store).readableIfSet(),
            field("kv_mount", &R::kvMount).readableIfSet(),
            field("secret", &R::secret).readable(),
            field("keys", &R::keys).readable(),
            field("all_keys", &R::allKeys).readable(),
            field("removed_keys", &R::removedKeys).readableIfSet(),
            field("justification", &R::justification).readableIfSet(),
            field("ticket", &R::ticket).readableIfSet(),
            field("workflow", &R::workflow).readable(),
            field("votes", &R::votes).readable(),
            field("status", &R::status).readable(),
            field("outcome", &R::outcome).readableIfSet(),
            reportedTime("decided_at", &R::decidedAt).readableIfSet(),
            reportedTime("finished_at", &R::finishedAt).readableIfSet(),
            field("version_before", &R::versionBefore).readableIfSet(),
            field("version_after", &R::versionAfter).readableIfSet(),
            reportedTime("revealed_at", &R::revealedAt).readableIfSet(),
            field("access_request_id", &R::accessRequestId).readableIfSet(),
            field("no_approver", &R::noApprover).readable(),
            field("self_approved", &R::selfApproved).readable(),
            field("emergency_by", &R::emergencyBy).readableIfSet(),
            field("emergency_reason", &R::emergencyReason).readableIfSet(),
            field("reviewed_by", &R::reviewedBy).readableIfSet(),
            reportedTime("reviewed_at", &R::reviewedAt).readableIfSet(),
            field("review_comment", &R::reviewComment).readableIfSet(),
            field("secret_name", &R::secretName).readableIfSet().computed(),
            field("deletes_secret", &R::deletesSecret).readableIfSet(),
            field("restores_secret", &R::restoresSecret).readableIfSet(),
            field("database_users", &R::databaseUsers).readableIfSet(),
            reportedTime("database_users_removed_at", &R::databaseUsersRemovedAt).readableIfSet()};
    }
};

/// The query parameter that requests only the access report's warnings, without any rows.
inline constexpr QLatin1StringView onlyWarningsQuery{"only_warnings"};

/// One page of a report.
template <typename Row> struct Report
{
    std::vector<Row> items = {};
    /// Describes what is missing from the report because it was archived. Empty if nothing is
    /// missing.
    QString archiveNote = {};
    /// Clients fill this in from the Link header. Empty on the last page.
    QString nextCursor = {};
    /// These two are set only on the first page of the access report. `groups` has a sentence for
    /// each role granted to a group, and `warnings` is about accounts that can bypass the identity
    /// provider.
    QStringList groups = {};
    QStringList warnings = {};

    static constexpr auto fields()
    {
        const FieldList common{field("items", &Report::items).readable(),
                               field("archive_note", &Report::archiveNote).readableIfSet()};
        if constexpr (std::is_same_v<Row, AccessReportRow>)
            return common.with(field("groups", &Report::groups).readableIfSet(),
                               field("warnings", &Report::warnings).readableIfSet());
        else
            return common;
    }
};

} // namespace sb::api
