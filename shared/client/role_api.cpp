#include "shared/client/role_api.h"

#include "shared/client/typed_method.h"

namespace sb::client {

using namespace Qt::StringLiterals;
namespace routes = contract::routes;

RoleApi::RoleApi(const BrokerClient &broker)
    : list(broker, PagesAt{routes::roles}), get(broker, callAt(routes::role)),
      create(broker, creationAt(routes::roles)),
      replace(broker,
              [](const api::Role &role, const EntityTag &tag) {
                  // Use the newer route only if the description changed, because servers before
                  // version 0.6.0 have only the route for permissions.
                  const bool isDescribed =
                      role.description != role.source.value(u"description").toString();
                  codec::JsonWriter json;
                  json.beginObject().field(u"permissions", role.permissions);
                  if (isDescribed)
                      json.field(u"description", role.description);
                  json.endObject();
                  return change(contract::pathOf(
                                    isDescribed ? routes::role : routes::rolePermissions, role.id),
                                json.take(), tag);
              }),
      remove(broker, deletionAt(routes::role)), grants(broker, PagesAt{routes::userRoles}),
      grantsOf(broker, PagesAt{routes::userRolesOf}),
      grantsOfRole(broker,
                   [](const QUuid &role, const PageRequest &page) {
                       return pageOf(contract::pathOf(routes::userRoles), page,
                                     {{u"role_id"_s, role.toString(QUuid::WithoutBraces)}});
                   }),
      grant(broker, creationAt(routes::userRoles)), revoke(broker, deletionAt(routes::userRole))
{}

} // namespace sb::client
