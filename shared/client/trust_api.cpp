#include "shared/client/trust_api.h"

#include "shared/client/typed_method.h"

namespace sb::client {

namespace routes = contract::routes;

TrustApi::TrustApi(const BrokerClient &broker)
    : list(broker, PagesAt{routes::userTrusts}),
      create(broker,
             [](const QUuid &userId, const api::Trust &trust, const KeyText &key) {
                 return creation(contract::pathOf(routes::userTrusts, userId), key,
                                 api::creationBody(trust));
             }),
      remove(broker, deletionAt(routes::userTrust))
{}

} // namespace sb::client
