#include "console/session/server_search.h"

#include "console/session/broker_apis.h"
#include "console/session/transport.h"
#include "console/style/tr.h"
#include "shared/client/proxy_lookup.h"

namespace sb::console {

using namespace Qt::StringLiterals;
using client::ApiError;

namespace {

/// A connection to one address, owned by its context.
struct Probe final : QObject
{
    Probe(const client::TransportSettings &settings, const QUrl &server, QObject *context)
        : QObject(context), apis(settings, server)
    {}

    BrokerApis apis;
};

/// True if the response comes from a Secret Broker server, which rejects a call without a token
/// with one of its own error codes. A 404 means that the address has the wrong path.
bool isBroker(const client::ApiResult<api::SignedInUser> &response)
{
    return response || (!response.error().codeName.isEmpty() && response.error().status != 404);
}

ApiError notABrokerError(const QUrl &server, int status)
{
    return ApiError::malformed(
        tr("%1 is not a Secret Broker server.").arg(server.toDisplayString()), status);
}

} // namespace

void findServer(const ConnectionProfile &profile, bool hasScheme, QObject *context,
                client::ResponseCallback<QUrl> callback)
{
    ConnectionProfile tried = profile;
    if (!hasScheme && client::isThisMachine(profile.server.host()))
        tried.server.setScheme(u"http"_s);
    const auto settings = transportFor(tried);
    if (!settings)
        return callback(
            client::apiFailure({.kind = ApiError::Kind::Refused, .error = settings.error()}));
    auto *probe = new Probe(*settings, tried.server, context);
    const auto decide =
        [=, callback = std::move(callback)](const client::ApiResult<api::SignedInUser> &response) {
            if (isBroker(response))
                return callback(tried.server);
            if (tried.server != profile.server)
                return findServer(profile, true, context, callback);
            const ApiError &error = response.error();
            const bool isStranger = error.kind == ApiError::Kind::Malformed && error.status < 300;
            callback(client::apiFailure(isStranger ? notABrokerError(tried.server, error.status)
                                                   : error));
        };
    // The proxy lookup may use the network and must not block the window.
    client::lookUpProxies(tried.server, context, [=] { probe->apis.users.me(context, decide); });
}

} // namespace sb::console
