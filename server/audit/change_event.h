// A change that `GET /events` sends to clients, and the rule for who may see it.
#pragma once

#include "server/audit/event_position.h"
#include "server/platform/common/caller.h"
#include "shared/api/audit_event.h"

#include <optional>

#include <QUuid>

namespace sb::domain {

/// Prefix of the actions that report the rollout of a patch.
inline constexpr QStringView rolloutActions = u"request.gitops_observation_";

inline bool isAboutRollout(const api::AuditEvent &event)
{
    return event.action.startsWith(rolloutActions);
}

struct ChangeEvent
{
    EventPosition position = {};
    api::AuditEvent audit = {};
    /// The access request of the event: the resource itself, or the request of a wrap or job. Taken
    /// from the resource, not from the correlation id, which clients can choose.
    std::optional<QUuid> accessRequest = {};
    /// The secret of that request, or the secret whose keys a job inspects.
    std::optional<QUuid> secretId = {};
    /// The size of the event's row as text, in bytes.
    qint64 size = 0;
};

/// Returns whether `listener` may see an event that doesn't belong to an access request. Users
/// always see events about their own account, and `audit.read` shows everything. Other events
/// require the permission that manages or lists the resource. Each permission must be held
/// globally.
/// Returns false for the events of an access request, which are shown to whoever may see the
/// request.
[[nodiscard]] bool mayReceive(const Caller &listener, const ChangeEvent &event);

} // namespace sb::domain
