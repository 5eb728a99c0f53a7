// A user as an identity provider describes them over SCIM 2.0 (RFC 7643).
#pragma once

#include "server/identity/scim/scim_text.h"
#include "shared/core/timestamp.h"

#include <QUuid>

namespace sb::domain {

struct ScimUser
{
    /// The ID that SCIM clients use. It differs from that of the account.
    QUuid id = {};
    QString userName = {};
    /// The provider's own ID of the person.
    QString externalId = {};
    QString displayName = {};
    QString givenName = {};
    QString familyName = {};
    QString formattedName = {};
    /// The work address.
    QString email = {};
    bool active = true;
    core::Timestamp createdAt = {};
    core::Timestamp updatedAt = {};
};

/// Applies the operations in their order. Ignores attributes that the server does not store. Fails
/// with InvalidField for a wrong value, and if the user has no userName afterwards.
[[nodiscard]] core::Result<ScimUser> withOperations(ScimUser user,
                                                    const std::vector<ScimOperation> &operations);
/// Returns the name that people see. May be empty.
[[nodiscard]] QString nameOf(const ScimUser &user);
/// Returns the normalised e-mail address for the account: the work address, or else the userName.
/// Fails with InvalidField if neither is an address.
[[nodiscard]] core::Result<QString> emailOf(const ScimUser &user);

} // namespace sb::domain
