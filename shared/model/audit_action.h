// The actions of the audit trail, with names for filters. server/audit/audit_phrases.cpp has the
// words for their events.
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
/// Returns the action itself if it is unknown, because another release may have others.
[[nodiscard]] QString auditActionName(const QString &action);

} // namespace sb::model
