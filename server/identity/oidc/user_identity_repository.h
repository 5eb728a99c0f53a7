// Queries for the `user_identities` table, which links users to their identities at an identity
// provider.
#pragma once

#include "server/platform/database/transaction.h"
#include "shared/api/user_identity.h"

#include <optional>
#include <utility>
#include <vector>

#include <QString>
#include <QStringList>
#include <QUuid>

namespace sb::storage {

namespace user_identities {

/// Returns the ID of the user who is linked to this identity.
[[nodiscard]] std::optional<QUuid> findUser(Transaction &tx, const QString &issuer,
                                            const QString &subject);
[[nodiscard]] std::optional<api::UserIdentity> find(Transaction &tx, const QString &issuer,
                                                    const QUuid &userId);
/// Returns the user with this external ID. That's the ID by which SCIM refers to the person, and it
/// isn't the same as the subject.
[[nodiscard]] std::optional<QUuid> findByExternalId(Transaction &tx, const QString &issuer,
                                                    const QString &externalId);
/// Returns the user's external ID, or an empty string if no login has reported one that differs
/// from the subject.
[[nodiscard]] QString externalIdOf(Transaction &tx, const QString &issuer, const QUuid &userId);
void setExternalId(Transaction &tx, const QString &issuer, const QUuid &userId,
                   const QString &externalId);
/// Returns false if the identity or the user already has a link at this issuer.
[[nodiscard]] bool insert(Transaction &tx, const QString &issuer, const QString &subject,
                          const QUuid &userId);
/// Returns whether the user is linked to an identity of any issuer.
[[nodiscard]] bool isLinked(Transaction &tx, const QUuid &userId);
/// Removes the link, and also clears the groups that other issuers reported for the user. Returns
/// false if there was no link.
[[nodiscard]] bool remove(Transaction &tx, const QString &issuer, const QUuid &userId);

/// Moves all links to another issuer, and returns the affected users with their subjects. Skips any
/// user or subject that already has a link there.
[[nodiscard]] std::vector<std::pair<QUuid, QString>> moveAll(Transaction &tx, const QString &from,
                                                             const QString &to);
/// Returns the email addresses of all users who are linked to the issuer.
[[nodiscard]] QStringList emailsAt(Transaction &tx, const QString &issuer);
/// Returns all issuers with links.
[[nodiscard]] QStringList issuers(Transaction &tx);

/// Updates the user's email address and display name to the provider's values. Keeps the old
/// address if another user has the new one.
void follow(Transaction &tx, const QUuid &userId, const QString &email, const QString &displayName);
/// Removes a password that an administrator chose and that its owner has never replaced.
/// Returns false if there is none.
[[nodiscard]] bool removeInitialPassword(Transaction &tx, const QUuid &userId);
void removePassword(Transaction &tx, const QUuid &userId);

} // namespace user_identities

} // namespace sb::storage
