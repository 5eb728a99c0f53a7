#include "shared/client/user_session_api.h"

#include "shared/client/typed_method.h"

namespace sb::client {

using namespace Qt::StringLiterals;
namespace routes = contract::routes;

UserSessionApi::UserSessionApi(const BrokerClient &broker)
    : list(broker, PagesAt{routes::userSessions}), end(broker, deletionAt(routes::userSession)),
      endOthers(broker, deletionAt(routes::userSessions))
{}

} // namespace sb::client
