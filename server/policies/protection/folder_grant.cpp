#include "server/policies/protection/folder_grant.h"

#include "server/platform/common/selector_keys.h"
#include "shared/core/wording.h"

#include <algorithm>

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

bool haveOneHolder(const FolderGrant &one, const FolderGrant &other)
{
    return one.holder == other.holder && one.userId == other.userId;
}

api::Scope underAnyStoreName(api::Scope scope)
{
    scope.erase(clusterKey);
    return scope;
}

} // namespace

QString FolderGrant::text() const
{
    return userId.isNull() ? u"the group %1"_s.arg(core::quoted(holder)) : holder;
}

bool FolderGrant::hasHolderAmong(const std::vector<FolderGrant> &grants) const
{
    return std::ranges::any_of(
        grants, [this](const FolderGrant &other) { return haveOneHolder(*this, other); });
}

bool FolderGrant::isAmong(const std::vector<FolderGrant> &grants) const
{
    return std::ranges::any_of(grants, [this](const FolderGrant &other) {
        return haveOneHolder(*this, other) && other.scope == scope;
    });
}

std::optional<core::Timestamp> inheritedEnd(const FolderGrant &grant, std::vector<FolderGrant> held)
{
    std::erase_if(held, [&](const FolderGrant &other) { return !haveOneHolder(grant, other); });
    const auto hasOtherScope = [&](const FolderGrant &former) {
        return underAnyStoreName(former.scope) != underAnyStoreName(grant.scope);
    };
    if (!std::ranges::all_of(held, hasOtherScope))
        std::erase_if(held, hasOtherScope);
    std::optional<core::Timestamp> latest;
    for (const FolderGrant &former : held) {
        if (!former.endsAt)
            return std::nullopt;
        latest = std::max(latest, former.endsAt);
    }
    return latest;
}

} // namespace sb::domain
