// Typed client for users, invitations and API tokens. BrokerClient has login and logout.
#pragma once

#include "shared/api/invitation.h"
#include "shared/api/signed_in_user.h"
#include "shared/client/typed_response.h"

namespace sb::client {

struct NewUser
{
    api::User user = {};
    /// Password that the server generated. The server returns it only once. Empty for service
    /// accounts and for passwords that the caller chose.
    core::SecretBytes password = {};
};

struct NewInvitation
{
    api::Invitation invitation = {};
    /// The link, which the server returns only once. Empty if it was sent by email.
    core::SecretBytes url = {};
};

struct NewToken
{
    api::ApiToken token = {};
    /// The server returns it only once.
    core::SecretBytes secret = {};
};

class UserApi
{
public:
    /// `broker` must outlive this object.
    explicit UserApi(const BrokerClient &broker);

    /// Returns the caller.
    const Method<api::SignedInUser> me;
    const Method<Page<api::User>, PageRequest> list;
    /// Creates a user from their email address, name and kind. For a person, the server generates
    /// the password.
    const Method<NewUser, api::User, KeyText> create;
    /// Changes the name, the email address or both.
    const Method<void, QUuid, api::UserEdit> edit;
    const Method<void, QUuid, bool> setEnabled;
    /// The user must change the password at the next login. All their sessions and tokens end.
    const Method<void, QUuid, core::SecretBytes> setPassword;
    /// Resets the counter of failed logins.
    const Method<void, QUuid> unlock;
    /// Replaces a disabled user's name and address with a placeholder.
    const Method<void, QUuid> eraseName;

    /// Invites one person, or renews their unused invitation.
    const Method<NewInvitation, api::Invitee, KeyText> invite;
    /// Returns the invitation, including the delivery status of its email.
    const Method<api::Invitation, QUuid> invitation;
    const Method<Page<api::Invitation>, PageRequest> invitations;

    /// The first argument of these methods is the user.
    const Method<Page<api::ApiToken>, QUuid, PageRequest> tokens;
    const Method<NewToken, QUuid, api::NewApiToken, KeyText> makeToken;
    const Method<void, QUuid, QUuid> revokeToken;
    /// Revokes all tokens of the user.
};

} // namespace sb::client
