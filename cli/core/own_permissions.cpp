#include "cli/core/own_permissions.h"

#include "shared/contract/routes.h"
#include "shared/model/permission.h"

#include <algorithm>
#include <map>

#include <QJsonArray>
#include <QJsonObject>

namespace sb::cli {

using namespace Qt::StringLiterals;
namespace permissions = model::permissions;
namespace routes = contract::routes;

namespace {

/// Returns the permission that the list requires, or an empty string if any logged-in user may read
/// it.
QString permissionFor(QLatin1StringView route)
{
    static const std::map<QLatin1StringView, QString> needed{
        {QLatin1StringView(routes::users), permissions::userEdit},
        {QLatin1StringView(routes::agents), permissions::agentList},
        {QLatin1StringView(routes::stores), permissions::agentList},
        {QLatin1StringView(routes::jobs), permissions::agentList},
        {QLatin1StringView(routes::accessReport), permissions::auditRead},
        {QLatin1StringView(routes::auditActors), permissions::auditRead},
        {QLatin1StringView(routes::policiesLint), permissions::policyEdit},
        {QLatin1StringView(routes::secrets), permissions::secretList}};
    const auto found = needed.find(route);
    return found == needed.end() ? QString() : found->second;
}

} // namespace

bool mayList(const char *route, const std::function<QJsonValue()> &me)
{
    const QString needed = permissionFor(QLatin1StringView(route));
    if (needed.isEmpty())
        return true;
    const QJsonValue caller = me();
    // Check the effective permissions first, because an API token may have fewer than its account.
    if (!caller[u"permissions"].toArray().contains(needed))
        return false;
    const QJsonArray grants = caller[u"grants"].toArray();
    return model::findPermission(needed)->scopable ||
           std::any_of(grants.begin(), grants.end(), [&](const QJsonValue &grant) {
               return grant[u"scope"].toObject().isEmpty() &&
                      grant[u"permissions"].toArray().contains(needed);
           });
}

} // namespace sb::cli
