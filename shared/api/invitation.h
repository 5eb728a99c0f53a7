// Invitations of colleagues.
#pragma once

#include "shared/api/enum_names.h"
#include "shared/api/value_kinds.h"

namespace sb::api {

enum class InvitationStatus {
    /// The mail waits for its first or next attempt.
    Queued,
    /// The mail server has taken the mail.
    Sent,
    /// The server has given up the mail.
    Failed,
    /// There is no mail server, so the inviter has got the link.
    Shown,
    Accepted,
    Expired,
    /// The account or the inviter was changed in a way that ends the link.
    Ended,
};

constexpr EnumNames<InvitationStatus, 7> enumNames(InvitationStatus)
{
    return {{{InvitationStatus::Queued, u"queued"},
             {InvitationStatus::Sent, u"sent"},
             {InvitationStatus::Failed, u"failed"},
             {InvitationStatus::Shown, u"shown"},
             {InvitationStatus::Accepted, u"accepted"},
             {InvitationStatus::Expired, u"expired"},
             {InvitationStatus::Ended, u"ended"}}};
}

struct Invitation
{
    /// Each renewal has a new one.
    QUuid id = {};
    QString email = {};
    /// Null with an identity provider, at which the first login creates the account.
    QUuid userId = {};
    /// Names of all roles that the account has now.
    QStringList roles = {};
    QString inviterEmail = {};
    OpenEnum<InvitationStatus> status = InvitationStatus::Queued;
    /// The status in sentences, with `mailError`.
    QString statusText = {};
    /// Why the last attempt at a queued or failed mail has failed.
    QString mailError = {};
    core::Timestamp createdAt = {};
    /// Absent with an identity provider.
    std::optional<core::Timestamp> expiresAt = {};
    /// The answer that a client read, without the link.
    QJsonObject source = {};

    bool operator==(const Invitation &) const = default;

    /// Only the answer to the creation has it, and only with the status `shown`.
    static constexpr QLatin1StringView secretMember{"url"};

    static constexpr auto fields()
    {
        using I = Invitation;
        return FieldList{field("id", &I::id).readable(),
                         field("email", &I::email).readable().titled("e-mail"),
                         field("user_id", &I::userId).readableIfSet(),
                         field("roles", &I::roles).readable(),
                         field("inviter_email", &I::inviterEmail).readable().titled("inviter"),
                         field("status", &I::status).readable().computed(),
                         field("status_text", &I::statusText).readable().computed(),
                         field("mail_error", &I::mailError).readableIfSet().computed(),
                         field("created_at", &I::createdAt).readable(),
                         field("expires_at", &I::expiresAt).readableIfSet()};
    }
};

/// The body that invites one person.
struct Invitee
{
    QString email = {};
    /// Is granted without a scope and an end.
    std::optional<QUuid> roleId = {};
    /// For a new account. A renewal keeps the name, and an identity provider has its own.
    QString displayName = {};

    static constexpr auto fields()
    {
        return FieldList{field("email", &Invitee::email).requiredToCreate().ofLength(3, 254),
                         field("role_id", &Invitee::roleId).creatable(),
                         field("display_name", &Invitee::displayName).creatable().ofLength(0, 200)};
    }
};

/// All that the holder of a link learns.
struct OpenedInvitation
{
    QString email = {};
    QString inviterName = {};
    QString inviterEmail = {};
    /// The answer does not have it.
    QUuid userId = {};

    static constexpr auto fields()
    {
        using O = OpenedInvitation;
        return FieldList{
            field("email", &O::email).readable(), field("inviter_name", &O::inviterName).readable(),
            field("inviter_email", &O::inviterEmail).readable(), field("user_id", &O::userId)};
    }
};

} // namespace sb::api
