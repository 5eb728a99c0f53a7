// Builds sentences about who holds a role, and warnings about where that may differ from what an
// administrator intended. The sentences contain placeholders (sentence_text.h), but the warnings
// don't.
#pragma once

#include "shared/api/access_result.h"

#include <vector>

namespace sb::domain {

struct PlacedGrant
{
    api::HeldRole grant = {};
    QString roleName = {};
    /// The scope in words, from `grantPlaceText`.
    QString place = {};
};

/// Returns `everywhere` or `in folder shop/`. `projectName` is empty if the reader may not see it.
[[nodiscard]] QString grantPlaceText(const api::Scope &scope, const QString &projectName);

/// Returns a list such as `“a” and “b”`. After `most` names, the rest are only counted.
[[nodiscard]] QString someNamesText(const QStringList &names, qsizetype most = 10);

/// Returns a phrase such as `the role “approver” everywhere, through the group “leads”`. `holdings`
/// contains all of one user's grants of one role, and must not be empty.
[[nodiscard]] QString heldRoleText(const std::vector<PlacedGrant> &holdings, bool namesGroups);

/// Returns a sentence that says which role a group's members will have. It contains no
/// placeholders.
[[nodiscard]] QString groupRoleSentence(const QString &group, int knownMembers,
                                        const QString &roleName, const QString &place);

/// Returns the warning for a group that has no known members. `known` lists the groups that do have
/// members.
[[nodiscard]] QString emptyGroupWarning(const QString &group, const QStringList &known);

/// Returns a sentence such as `Ada King can approve requests in folder shop/.`
[[nodiscard]] QString grantSummary(const QString &person, const api::Role &role,
                                   const PlacedGrant &held);

/// The names of the workflows that refer to a role.
struct RoleInWorkflows
{
    /// The role's own permissions.
    QStringList permissions = {};
    QStringList inEmergency = {};
    QStringList asApprover = {};
};

/// Returns one sentence for each thing that workflows allow the role to do. The text contains no
/// placeholders.
[[nodiscard]] QString workflowAbilityText(const RoleInWorkflows &role);

/// Returns whether the scope includes every restriction of the folder, so that it can't cover
/// anything outside it, no matter which stores and environments are added later.
[[nodiscard]] bool staysInFolder(const api::Scope &scope, const api::Scope &folder);

/// Returns a warning if the scope disables any of the role's permissions, or an empty string
/// otherwise.
[[nodiscard]] QString validateScopedRole(const api::Role &role, const api::Scope &scope);

} // namespace sb::domain
