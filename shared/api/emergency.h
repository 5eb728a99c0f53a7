// A request that one person has approved without votes, and the review that must follow.
#pragma once

#include "shared/api/value_kinds.h"

namespace sb::api {

struct Emergency
{
    /// The person who gave the emergency approval.
    QUuid userId = {};
    QString userName = {};
    QString userEmail = {};
    QString reason = {};
    core::Timestamp createdAt = {};
    /// These are set once the review is closed.
    std::optional<QUuid> reviewerId = {};
    QString reviewerName = {};
    QString reviewerEmail = {};
    QString reviewComment = {};
    std::optional<core::Timestamp> reviewedAt = {};
    /// While the review is open: the names of some of the people who can close it.
    QStringList reviewers = {};

    bool operator==(const Emergency &) const = default;

    static constexpr QLatin1StringView schemaName{"Emergency"};

    static constexpr auto fields()
    {
        using E = Emergency;
        return FieldList{field("user_id", &E::userId).readable(),
                         field("user_name", &E::userName).readable(),
                         field("user_email", &E::userEmail).readable(),
                         field("reason", &E::reason).readable(),
                         field("created_at", &E::createdAt).readable(),
                         field("reviewer_id", &E::reviewerId).readableIfSet(),
                         field("reviewer_name", &E::reviewerName).readableIfSet(),
                         field("reviewer_email", &E::reviewerEmail).readableIfSet(),
                         field("review_comment", &E::reviewComment).readableIfSet(),
                         field("reviewed_at", &E::reviewedAt).readableIfSet(),
                         field("reviewers", &E::reviewers).readableIfSet()};
    }
};

/// Returns e.g. `Bo (bo@example.org) gave emergency approval without a vote: “The shop is down”`.
[[nodiscard]] QString emergencyText(const Emergency &emergency);
/// Describes who closed the review, or who can close it.
[[nodiscard]] QString reviewText(const Emergency &emergency);
/// Describes who can give an emergency approval. `holders` are their names. Returns an empty string
/// if `roleName` is empty.
[[nodiscard]] QString emergencyRoleText(const QString &roleName, const QStringList &holders);

} // namespace sb::api
