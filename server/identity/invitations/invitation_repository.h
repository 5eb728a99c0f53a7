// Queries for the `invitations` table, which contains each person's most recent invitation.
#pragma once

#include "server/identity/invitations/invitation_rules.h"
#include "server/platform/common/page.h"
#include "server/platform/database/transaction.h"

namespace sb::storage {

struct InvitationRow
{
    QUuid id = {};
    QString email = {};
    QUuid inviterId = {};
    bool hasMail = false;
    /// When users sign in with an identity provider, the next three members are empty. `sealedLink`
    /// is also empty if no email is sent.
    std::optional<QUuid> userId = {};
    QByteArray linkHash = {};
    QByteArray sealedLink = {};
};

namespace invitations {

/// Adds the invitation and queues its email. Replaces any earlier invitation for the same account
/// or, if there is no account, for the same address. Returns whether one was replaced. The caller
/// must hold user_roles::lockChanges.
bool put(Transaction &tx, const InvitationRow &invitation);
[[nodiscard]] std::optional<api::Invitation> find(Transaction &tx, const QUuid &id);
/// Oldest first.
[[nodiscard]] domain::Page<api::Invitation> list(Transaction &tx, const domain::PageRequest &page);
/// Returns whether the user has an invitation that was never accepted, even if its link no longer
/// works.
[[nodiscard]] bool hasUnused(Transaction &tx, const QUuid &userId);

/// Returns nullopt if the link is unknown, used, replaced, invalidated or expired.
[[nodiscard]] std::optional<api::OpenedInvitation> findByLink(Transaction &tx,
                                                              const QByteArray &linkHash);
/// Marks the link as used. Returns false in the cases where `findByLink` returns nullopt. The
/// caller must lock the user's row.
[[nodiscard]] bool accept(Transaction &tx, const QByteArray &linkHash);
/// Invalidates the invitation link for this account, if there is one.
void endFor(Transaction &tx, const QUuid &userId);
/// Invalidates the links that this user created, and returns how many there were.
int endAllBy(Transaction &tx, const QUuid &inviterId);

/// Returns nullopt if the email is outdated because its invitation was replaced or is no longer
/// valid.
[[nodiscard]] std::optional<domain::InvitationMail> findMail(Transaction &tx, const QUuid &mailId);
/// Deletes an email's encrypted link. Call this once there will be no more delivery attempts.
void forgetLink(Transaction &tx, const QUuid &mailId);

} // namespace invitations

} // namespace sb::storage
