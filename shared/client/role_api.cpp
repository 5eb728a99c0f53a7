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
                  codec::JsonWriter json;
                  json.beginObject()
                      .field(u"permissions", role.permissions)
                      .field(u"description", role.description)
                      .endObject();
                  return change(contract::pathOf(routes::role, role.id), json.take(), tag);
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
