#include "server/platform/common/caller.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace sb::domain {

bool Caller::mayUse(const QString &permission) const
{
    return !tokenPermissions || tokenPermissions->contains(permission);
}

bool Caller::holdsGlobally(const QString &permission) const
{
    return mayUse(permission) && std::any_of(grants.begin(), grants.end(), [&](const Grant &grant) {
               return grant.scope.empty() && grant.permissions.contains(permission);
           });
}

bool Caller::holdsSomewhere(const QString &permission) const
{
    return mayUse(permission) && std::any_of(grants.begin(), grants.end(), [&](const Grant &grant) {
               return grant.permissions.contains(permission);
           });
}

QString Caller::actor() const
{
    switch (kind) {
    case IdentityKind::Person:
    case IdentityKind::Service:
        return u"user:"_s + id.toString(QUuid::WithoutBraces);
    case IdentityKind::Agent:
        return u"agent:"_s + id.toString(QUuid::WithoutBraces);
    case IdentityKind::Scim:
        return u"scim_token:"_s + id.toString(QUuid::WithoutBraces);
    case IdentityKind::System:
        return u"system"_s;
    case IdentityKind::Anonymous:
        break;
    }
    return u"anonymous"_s;
}

} // namespace sb::domain
