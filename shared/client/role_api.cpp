#include "shared/client/role_api.h"

#include "shared/client/typed_method.h"

namespace sb::client {

using namespace Qt::StringLiterals;
namespace routes = contract::routes;

RoleApi::RoleApi(const PeopleApi &people)
    : list(people, PagesAt{routes::roles}), get(people, callAt(routes::role)),
      create(people, creationAt(routes::roles)),
      replace(people,
              [](const api::Role &role, const EntityTag &tag) {
                  // Servers before 0.6.0 have only the route for permissions.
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
      remove(people, deletionAt(routes::role)), grants(people, PagesAt{routes::userRoles}),
      grantsOf(people, PagesAt{routes::userRolesOf}),
      grantsOfRole(people,
                   [](const QUuid &role, const PageRequest &page) {
                       return pageOf(contract::pathOf(routes::userRoles), page,
                                     {{u"role_id"_s, role.toString(QUuid::WithoutBraces)}});
                   }),
      grant(people, creationAt(routes::userRoles)), revoke(people, deletionAt(routes::userRole))
{}

} // namespace sb::client
