// A group as an identity provider describes it over SCIM 2.0 (RFC 7643).
#pragma once

#include "server/identity/scim/scim_text.h"
#include "shared/core/timestamp.h"

#include <QStringList>
#include <QUuid>

namespace sb::domain {

struct ScimGroup
{
    QUuid id = {};
    QString displayName = {};
    /// The provider's own ID for the group.
    QString externalId = {};
    core::Timestamp createdAt = {};
    core::Timestamp updatedAt = {};
};

/// A change to a group's members. With `Replace`, every member who isn't in `ids` is removed.
struct ScimMembers
{
    ScimAction action = ScimAction::Add;
    /// IDs of SCIM users, in lower case.
    QStringList ids = {};
};

struct ScimGroupChange
{
    ScimGroup group = {};
    /// The membership changes, in the order of the operations.
    std::vector<ScimMembers> members = {};
};

/// Applies the operations to a group. Operations on its members aren't applied, but returned in
/// `members`. Fails with InvalidField for an invalid value, or if the group ends up without a
/// displayName.
[[nodiscard]] core::Result<ScimGroupChange>
withOperations(ScimGroup group, const std::vector<ScimOperation> &operations);

} // namespace sb::domain
