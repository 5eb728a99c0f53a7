// Who is on a secret's team (invariant S20).
#pragma once

#include "server/platform/common/scope_match.h"
#include "shared/model/permission.h"

namespace sb::domain {

/// The team sees the finished changes of the secret at `place`, and may ask to undo them.
[[nodiscard]] inline bool isOnTeam(const Caller &user, const ScopeTarget &place)
{
    return holdsFor(user, model::permissions::secretList, place) &&
           holdsFor(user, model::permissions::secretRequest, place);
}

} // namespace sb::domain
