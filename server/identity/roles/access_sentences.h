// Says who holds a role, and where that may differ from what an administrator wanted. Sentences
// about holdings have placeholders (sentence_text.h). Warnings have none.
#pragma once

#include "shared/api/access_result.h"

#include <vector>

namespace sb::domain {

struct PlacedGrant
{
    api::HeldRole grant = {};
    QString roleName = {};
    /// The scope, as `grantPlaceText` writes it.
    QString place = {};
};

/// Returns `everywhere` or `in folder shop/`. `projectName` is empty if the reader may not see it.
[[nodiscard]] QString grantPlaceText(const api::Scope &scope, const QString &projectName);

/// Returns `“a” and “b”`. A long list ends with the number of the others.
[[nodiscard]] QString someNamesText(const QStringList &names, qsizetype most = 10);

/// Returns `the role “approver” everywhere, through the group “leads”`. `holdings` are all that one
/// user has of one role, at least one.
[[nodiscard]] QString heldRoleText(const std::vector<PlacedGrant> &holdings, bool namesGroups);

/// Has no placeholders.
[[nodiscard]] QString groupRoleSentence(const QString &group, int knownMembers,
                                        const QString &roleName, const QString &place);

/// Returns the warning for a group without known members. `known` are the groups that have some.
[[nodiscard]] QString emptyGroupWarning(const QString &group, const QStringList &known);

/// Returns `Ada King can approve requests in folder shop/.`
[[nodiscard]] QString grantSummary(const QString &person, const api::Role &role,
                                   const PlacedGrant &held);

/// The names of the workflows that name a role.
struct RoleInWorkflows
{
    /// The role's own.
    QStringList permissions = {};
    QStringList inEmergency = {};
    QStringList asApprover = {};
};

/// Returns a sentence for each thing that workflows let the role do. It has no placeholders.
[[nodiscard]] QString workflowAbilityText(const RoleInWorkflows &role);

/// Returns whether the scope has each limit of the folder, so that it can cover nothing else,
/// whichever stores and environments are added later.
[[nodiscard]] bool staysInFolder(const api::Scope &scope, const api::Scope &folder);

/// Returns a warning if the scope switches permissions of the role off. Otherwise it is empty.
[[nodiscard]] QString validateScopedRole(const api::Role &role, const api::Scope &scope);

} // namespace sb::domain
