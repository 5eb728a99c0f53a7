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
    /// The secret of that request, or the one whose keys a job inspects.
    std::optional<QUuid> secretId = {};
};

/// Returns whether the identity may see an event that belongs to no access request. Users always
/// see events of their own account. `audit.read` shows everything. Otherwise the permission that
/// manages or lists the resource is needed. Each permission must be held globally.
/// Events of an access request are shown to users who may see the request.
[[nodiscard]] bool mayReceive(const Caller &listener, const ChangeEvent &event);

} // namespace sb::domain
