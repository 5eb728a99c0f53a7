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
    /// The provider's own ID of the group.
    QString externalId = {};
    core::Timestamp createdAt = {};
    core::Timestamp updatedAt = {};
};

/// A change of a group's members. `Replace` removes all others.
struct ScimMembers
{
    ScimAction action = ScimAction::Add;
    /// IDs of SCIM users, in lower case.
    QStringList ids = {};
};

struct ScimGroupChange
{
    ScimGroup group = {};
    /// In their order.
    std::vector<ScimMembers> members = {};
};

/// Applies the operations to a group, except those for its members, which it returns. Fails with
/// InvalidField for a wrong value, and if the group has no displayName afterwards.
[[nodiscard]] core::Result<ScimGroupChange>
withOperations(ScimGroup group, const std::vector<ScimOperation> &operations);

} // namespace sb::domain
