// The actions in the audit trail, with display names for filters. The descriptions of their events
// are in server/audit/audit_phrases.cpp.
#pragma once

#include <span>

#include <QString>

namespace sb::model {

struct AuditAction
{
    /// Such as `request.approve`.
    QStringView action;
    /// Such as `Approve request`.
    QStringView name;
};

[[nodiscard]] std::span<const AuditAction> auditActions();
/// Returns the action's display name. Falls back to the action itself, because other releases may
/// have actions that we don't know.
[[nodiscard]] QString auditActionName(const QString &action);

} // namespace sb::model
