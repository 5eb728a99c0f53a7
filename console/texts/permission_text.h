// Display texts for permissions, roles and grants. The wording itself is in
// shared/model/permission.h.
#pragma once

#include "shared/api/role.h"

namespace sb::console {

[[nodiscard]] QString withCapitalStart(QString text);
[[nodiscard]] QString withSmallStart(QString text);
/// Turns a description into a one-line label without a final full stop.
[[nodiscard]] QString withoutFullStop(const QString &text);

/// Returns e.g. `Approve requests`.
[[nodiscard]] QString permissionLabel(const QString &key);
/// Returns the key and the description, for a tool tip.
[[nodiscard]] QString permissionTip(const QString &key);
/// Returns `Approve requests, see agents`, `Everything` or `No permissions`.
[[nodiscard]] QString permissionsText(const QStringList &keys);
/// Returns the phrase that follows “can”, e.g. `approve requests and see agents` or `do
/// everything`. A long list ends with a count. Empty if there are no permissions.
[[nodiscard]] QString abilitiesText(const QStringList &keys);

/// False for a permission that the server ignores in a grant with this scope.
[[nodiscard]] bool hasEffectIn(const api::Scope &scope, const QString &key);
/// Returns `Approves requests in folder crm/prod/`. `place` is the scope in words.
[[nodiscard]] QString grantSentence(const api::Role &role, const api::Scope &scope,
                                    const QString &place);
/// Returns `on-call (emergency)` for tables, which have no room for a sentence.
[[nodiscard]] QString markedRoleName(const QString &name, bool isEmergencyRole);

} // namespace sb::console
