// Common header for every `…_routes.cpp`: the table to add routes to, and short aliases.
#pragma once

#include "server/platform/http/refusal.h"
#include "server/platform/http/route.h"
#include "server/platform/rest/object_response.h"
#include "shared/contract/routes.h"
#include "shared/model/permission.h"

#include <utility>

namespace sb::handlers {

using http::AuthClass;
using http::Idempotency;
using http::orRefuse;
using http::Request;
using http::Response;
using http::Route;
using http::WorkerPool;
namespace names = contract::query_names;
namespace paths = contract::routes;
namespace permissions = model::permissions;

/// For bodies of a few short strings, such as those that a client sends without a login.
inline constexpr qint64 smallBodyLimit = 64 * 1024;
/// Route options for a paginated list that any user may read.
inline const Route paged{.query = {names::limit, names::cursor}};

/// Collects routes. `options` holds everything about a route except its method, path and handler.
/// Without it, the route is open to any logged-in user.
///
/// Handlers keep references to the arguments of their `add…Routes` function, so never pass it a
/// temporary.
class Routes
{
public:
    void get(const char *path, http::Handler handler) { get(path, {}, std::move(handler)); }

    void post(const char *path, http::Handler handler) { post(path, {}, std::move(handler)); }

    void remove(const char *path, http::Handler handler) { remove(path, {}, std::move(handler)); }

    void get(const char *path, Route options, http::Handler handler)
    {
        add(http::Method::Get, path, std::move(options), std::move(handler));
    }

    void post(const char *path, Route options, http::Handler handler)
    {
        add(http::Method::Post, path, std::move(options), std::move(handler));
    }

    void put(const char *path, Route options, http::Handler handler)
    {
        add(http::Method::Put, path, std::move(options), std::move(handler));
    }

    void patch(const char *path, Route options, http::Handler handler)
    {
        add(http::Method::Patch, path, std::move(options), std::move(handler));
    }

    void remove(const char *path, Route options, http::Handler handler)
    {
        add(http::Method::Delete, path, std::move(options), std::move(handler));
    }

    http::RouteTable table;

private:
    void add(http::Method method, const char *path, Route route, http::Handler handler)
    {
        route.method = method;
        route.path = path;
        route.handler = std::move(handler);
        table.push_back(std::move(route));
    }
};

} // namespace sb::handlers
