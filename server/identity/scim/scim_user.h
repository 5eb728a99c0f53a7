// A user as an identity provider describes them over SCIM 2.0 (RFC 7643).
#pragma once

#include "server/identity/scim/scim_text.h"
#include "shared/core/timestamp.h"

#include <QUuid>

namespace sb::domain {

struct ScimUser
{
    /// The ID that SCIM clients use. It isn't the same as the account's ID.
    QUuid id = {};
    QString userName = {};
    /// The provider's own ID for the person.
    QString externalId = {};
    QString displayName = {};
    QString givenName = {};
    QString familyName = {};
    QString formattedName = {};
    /// The work email address.
    QString email = {};
    bool active = true;
    core::Timestamp createdAt = {};
    core::Timestamp updatedAt = {};
};

/// Applies the operations in order, ignoring attributes that the server doesn't store. Fails with
/// InvalidField for an invalid value, or if the user ends up without a userName.
[[nodiscard]] core::Result<ScimUser> withOperations(ScimUser user,
                                                    const std::vector<ScimOperation> &operations);
/// Returns the name that people see. May be empty.
[[nodiscard]] QString nameOf(const ScimUser &user);
/// Returns the normalized email address for the account: the work address or, failing that, the
/// userName. Fails with InvalidField if neither is a valid address.
[[nodiscard]] core::Result<QString> emailOf(const ScimUser &user);

} // namespace sb::domain
