#include "shared/client/gitops_api.h"

#include "shared/client/typed_method.h"

namespace sb::client {

using namespace Qt::StringLiterals;
namespace routes = contract::routes;

namespace {

/// The server waits for ArgoCD during this call.
constexpr std::chrono::seconds discoveryTimeout(60);

} // namespace

GitopsApi::GitopsApi(const BrokerClient &broker)
    : endpoints(broker, PagesAt{routes::argocdEndpoints}),
      createEndpoint(broker,
                     [](const api::ArgocdEndpoint &endpoint, const core::SecretBytes &token,
                        const KeyText &key) {
                         codec::JsonWriter json;
                         json.beginObject();
                         api::writeNewFields(json, endpoint);
                         json.base64(u"token_b64", viewOf(token)).endObject();
                         return creation(contract::pathOf(routes::argocdEndpoints), key,
                                         json.take());
                     }),
      setEndpointEnabled(broker, switchAt(routes::argocdEndpointEnabled)),
      removeEndpoint(broker, deletionAt(routes::argocdEndpoint)),
      applications(broker,
                   [](const QUuid &endpointId) {
                       return ApiCall{.path =
                                          contract::pathOf(routes::argocdEndpointApps, endpointId),
                                      .timeout = discoveryTimeout};
                   }),
      mappings(broker, PagesAt{routes::gitopsAppMappings}),
      createMapping(
          broker,
          [](const api::GitopsAppMapping &mapping, const api::Scope &rules, const KeyText &key) {
              codec::JsonWriter json;
              json.beginObject();
              api::writeNewFields(json, mapping);
              for (const auto &[name, rule] : rules)
                  json.field(name, rule);
              json.endObject();
              return creation(contract::pathOf(routes::gitopsAppMappings), key, json.take());
          }),
      removeMapping(broker, deletionAt(routes::gitopsAppMapping)),
      observations(broker, callAt(routes::requestGitops))
{}

} // namespace sb::client
