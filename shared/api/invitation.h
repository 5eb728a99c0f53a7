// Invitations of colleagues.
#pragma once

#include "shared/api/enum_names.h"
#include "shared/api/value_kinds.h"

namespace sb::api {

enum class InvitationStatus {
    /// The email is waiting for its first or next delivery attempt.
    Queued,
    /// The mail server accepted the email.
    Sent,
    /// The server gave up on sending the email.
    Failed,
    /// No mail server is configured, so the link was shown to the inviter.
    Shown,
    Accepted,
    Expired,
    /// A change to the account or the inviter invalidated the link.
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
    /// Changes each time the invitation is renewed.
    QUuid id = {};
    QString email = {};
    /// Null if an identity provider is used, because the account is then created on the first
    /// login.
    QUuid userId = {};
    /// The names of all roles that the account currently has.
    QStringList roles = {};
    QString inviterEmail = {};
    OpenEnum<InvitationStatus> status = InvitationStatus::Queued;
    /// A human-readable status that includes `mailError`.
    QString statusText = {};
    /// Why the last delivery attempt failed, if the status is `queued` or `failed`.
    QString mailError = {};
    core::Timestamp createdAt = {};
    /// Unset if an identity provider is used.
    std::optional<core::Timestamp> expiresAt = {};
    /// The raw response that the client received, without the link.
    QJsonObject source = {};

    bool operator==(const Invitation &) const = default;

    /// The link appears only in the response to creating the invitation, and only if the status is
    /// `shown`.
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

/// The request body for inviting one person.
struct Invitee
{
    QString email = {};
    /// The role to grant, with no scope and no end date.
    std::optional<QUuid> roleId = {};
    /// Used only for a new account. A renewal keeps the existing name, and an identity provider
    /// supplies its own.
    QString displayName = {};

    static constexpr auto fields()
    {
        return FieldList{field("email", &Invitee::email).requiredToCreate().ofLength(3, 254),
                         field("role_id", &Invitee::roleId).creatable(),
                         field("display_name", &Invitee::displayName).creatable().ofLength(0, 200)};
    }
};

/// Everything that is shown to someone who opens an invitation link.
struct OpenedInvitation
{
    QString email = {};
    QString inviterName = {};
    QString inviterEmail = {};
    /// Not included in the response.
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
