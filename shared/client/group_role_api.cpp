#include "shared/client/group_role_api.h"

#include "shared/client/typed_method.h"

namespace sb::client {

using namespace Qt::StringLiterals;
namespace routes = contract::routes;

GroupRoleApi::GroupRoleApi(const BrokerClient &broker)
    : list(broker, PagesAt{routes::groupRoles}), create(broker, creationAt(routes::groupRoles)),
      remove(broker, deletionAt(routes::groupRole))
{}

} // namespace sb::client
