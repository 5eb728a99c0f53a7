// Table user_identities: who a user is at an identity provider.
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

/// Returns the user's ID.
[[nodiscard]] std::optional<QUuid> findUser(Transaction &tx, const QString &issuer,
                                            const QString &subject);
[[nodiscard]] std::optional<api::UserIdentity> find(Transaction &tx, const QString &issuer,
                                                    const QUuid &userId);
/// Returns the user whom the provider knows by this ID, which SCIM uses, too. It is not the
/// subject.
[[nodiscard]] std::optional<QUuid> findByExternalId(Transaction &tx, const QString &issuer,
                                                    const QString &externalId);
/// Returns that ID, or an empty text if no login has told another one than the subject.
[[nodiscard]] QString externalIdOf(Transaction &tx, const QString &issuer, const QUuid &userId);
void setExternalId(Transaction &tx, const QString &issuer, const QUuid &userId,
                   const QString &externalId);
/// Returns false if the identity or the user already has a link at this issuer.
[[nodiscard]] bool insert(Transaction &tx, const QString &issuer, const QString &subject,
                          const QUuid &userId);
/// Returns whether the user is linked to an identity of any issuer.
[[nodiscard]] bool isLinked(Transaction &tx, const QUuid &userId);
/// Also forgets the groups that other issuers have told. Returns false if there was no link.
[[nodiscard]] bool remove(Transaction &tx, const QString &issuer, const QUuid &userId);

/// Moves all links to another issuer, and returns the users with their subjects. Leaves out
/// those that have a link there.
[[nodiscard]] std::vector<std::pair<QUuid, QString>> moveAll(Transaction &tx, const QString &from,
                                                             const QString &to);
/// Returns the e-mail addresses of all users with a link to the issuer.
[[nodiscard]] QStringList emailsAt(Transaction &tx, const QString &issuer);
/// Returns all issuers with links.
[[nodiscard]] QStringList issuers(Transaction &tx);

/// Sets what the provider says of a user. Keeps the address if another user has the new one.
void follow(Transaction &tx, const QUuid &userId, const QString &email, const QString &displayName);
/// Removes a password that an administrator chose and that its owner has never replaced.
/// Returns false if there is none.
[[nodiscard]] bool removeInitialPassword(Transaction &tx, const QUuid &userId);
void removePassword(Transaction &tx, const QUuid &userId);

} // namespace user_identities

} // namespace sb::storage
