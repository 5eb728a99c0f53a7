#include "server/platform/common/permission_rules.h"

#include "shared/core/json_pointer.h"
#include "shared/core/wording.h"
#include "shared/model/permission.h"

#include <algorithm>
#include <vector>

using namespace Qt::StringLiterals;

namespace sb::domain {

namespace {

QString unknownPermission(const QString &permission)
{
    return core::unknownWord(u"permission", permission, model::allPermissions());
}

QStringList missingPermissions(const Caller &user, const QStringList &permissions)
{
    QStringList missing;
    for (const QString &permission : permissions) {
        if (!user.holdsGlobally(permission))
            missing += permission;
    }
    missing.removeDuplicates();
    return missing;
}

core::Result<void> checkMayTakeOverNow(const Caller &taker, const AccountPower &account)
{
    const QStringList permissions =
        account.followsGroups ? model::allPermissions() : account.permissions;
    if (const QStringList missing = missingPermissions(taker, permissions); !missing.isEmpty())
        return core::failure(
            core::ErrorCode::Escalation,
            (account.followsGroups
                 ? u"Identity provider groups can give this user any role, so you need every "
                   u"permission without a scope. You are missing: %1."_s
                 : u"This would let you act as this user. To do that, you need all of their "
                   u"permissions, without a scope. You are missing: %1."_s)
                .arg(missing.join(u", "_s)));
    if (taker.holdsGlobally(model::permissions::userRoleEdit))
        return {};
    if (permissions.contains(model::permissions::secretApprove))
        return core::failure(core::ErrorCode::Escalation,
                             u"This would let you log in as a user who can approve requests. That "
                             u"requires the permission user_role.edit, granted without a scope."_s);
    if (permissions.contains(model::permissions::secretRequest) &&
        taker.holdsSomewhere(model::permissions::secretApprove))
        return core::failure(
            core::ErrorCode::Escalation,
            u"This would let you request secrets as this user and approve the requests yourself. "
            u"That requires the permission user_role.edit, granted without a scope."_s);
    return {};
}

} // namespace

bool hasRoutePermission(const Caller &user, const QString &permission)
{
    const model::Permission *known = model::findPermission(permission);
    return known && known->scopable ? user.holdsSomewhere(permission)
                                    : user.holdsGlobally(permission);
}

bool maySeeGrants(const Caller &user)
{
    return user.holdsGlobally(model::permissions::userRoleEdit) || maySeePeople(user);
}

bool maySeePeople(const Caller &user)
{
    return user.holdsGlobally(model::permissions::userEdit) ||
           user.holdsGlobally(model::permissions::auditRead);
}

core::Failure lacksGlobally(const QString &permission)
{
    return core::failure(core::ErrorCode::MissingPermission,
                         u"You need the permission %1, granted without a scope."_s.arg(permission));
}

core::Result<void> checkPermissionList(const QStringList &permissions, const QString &pointer)
{
    std::vector<core::ErrorDetail> faults;
    for (qsizetype i = 0; i < permissions.size() && faults.size() < core::maxValidationErrors;
         ++i) {
        const QString place = core::jsonPointer(pointer, QString::number(i));
        if (!model::findPermission(permissions[i]))
            faults.push_back({place, unknownPermission(permissions[i])});
        else if (permissions.indexOf(permissions[i]) < i)
            faults.push_back({place, u"is listed twice"_s});
    }
    if (!faults.empty())
        return core::failure(
            core::Error{.code = core::ErrorCode::InvalidValue, .details = std::move(faults)});
    return {};
}

core::Result<void> checkNoEscalation(const Caller &granter, const QStringList &permissions)
{
    const QStringList missing = missingPermissions(granter, permissions);
    if (!missing.isEmpty())
        return core::failure(core::ErrorCode::Escalation,
                             u"To grant a permission, you must have it yourself, without a scope. "
                             u"You are missing: %1."_s.arg(missing.join(u", "_s)));
    return {};
}

core::Result<void> checkLasts(const Caller &user, const QStringList &permissions,
                              const std::optional<core::Timestamp> &until)
{
    Caller later = user;
    std::erase_if(later.grants, [&](const Grant &grant) {
        return grant.endsAt && (!until || *grant.endsAt < *until);
    });
    QStringList ending = missingPermissions(later, permissions);
    ending.removeIf([&](const QString &permission) { return !user.holdsGlobally(permission); });
    if (ending.isEmpty())
        return {};
    return core::failure(core::ErrorCode::Escalation,
                         u"You cannot grant a role for longer than your own grant of %1 lasts. Ask "
                         u"an administrator whose grant has no end date."_s.arg(
                             ending.size() > 3 ? u"these permissions"_s : ending.join(u", "_s)));
}

core::Result<void> checkHoldsAll(const Caller &user)
{
    if (auto held = checkNoEscalation(user, model::allPermissions()); !held)
        return held;
    return checkLasts(user, model::allPermissions());
}

core::Result<void> checkMayTakeOver(const Caller &taker, const AccountPower &account)
{
    if (auto may = checkMayTakeOverNow(taker, account); !may)
        return may;
    if (auto lasts = checkLasts(taker, account.followsGroups ? model::allPermissions()
                                                             : account.permissions);
        !lasts)
        return lasts;
    // Check again without the caller's expiring grants. If the account could act as the second
    // person in a request, the caller's user_role.edit must be permanent.
    Caller later = taker;
    std::erase_if(later.grants, [](const Grant &grant) { return grant.endsAt.has_value(); });
    return checkMayTakeOverNow(later, account)
               ? core::Result<void>()
               : checkLasts(taker, {model::permissions::userRoleEdit});
}

core::Result<void> checkMayWeaken(const Caller &taker, const QStringList &permissions)
{
    if (checkMayTakeOverNow(taker, {.permissions = permissions}))
        return checkMayTakeOver(taker, {.permissions = permissions});
    const QStringList missing = missingPermissions(taker, permissions);
    return core::failure(
        core::ErrorCode::Escalation,
        missing.isEmpty()
            ? u"This role is assigned to users. To remove secret.request or secret.approve from "
              u"it, you need the permission user_role.edit, granted without a scope."_s
            : u"This role is assigned to users. To remove a permission from it, you must have that "
              u"permission without a scope. You are missing: %1."_s.arg(missing.join(u", "_s)));
}

} // namespace sb::domain
